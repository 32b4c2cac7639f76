"""embed_reference.py OUTPUT FILE...: writes embedded_data_file() from the files, given in the order of DataFile."""

import sys
from pathlib import Path


def main(output: str, files: list[str]) -> None:
    """Writes each file as a raw string literal."""
    texts = "".join(f'    R"reference({Path(file).read_text(encoding="utf-8")})reference",\n' for file in files)
    Path(output).parent.mkdir(parents=True, exist_ok=True)
    Path(output).write_text(
        '#include "reference/data_files.h"\n\n'
        "std::string_view paxoscope::reference::embedded_data_file(DataFile file) {\n"
        f"  static constexpr std::string_view kTexts[] = {{\n{texts}  }};\n"
        "  return kTexts[static_cast<size_t>(file)];\n"
        "}\n",
        encoding="utf-8",
    )


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:])
