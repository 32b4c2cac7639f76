"""embed_files.py OUTPUT FILE...: writes the files that `paxoscope test` carries as a C++ table."""

import sys
from pathlib import Path


def main(output: str, files: list[str]) -> None:
    """Writes the definition of the function in embedded_files.h."""
    rows = "".join(
        f'    {{"{path.parent.name}", "{path.name}", R"file({path.read_text(encoding="utf-8")})file"}},\n'
        for path in sorted(map(Path, files))
    )
    Path(output).write_text(
        '#include "embedded/embedded_files.h"\n\n'
        "std::span<const paxoscope::testing::EmbeddedFile> paxoscope::testing::embedded_files() {\n"
        f"  static constexpr EmbeddedFile kFiles[] = {{\n{rows}  }};\n"
        "  return kFiles;\n"
        "}\n",
        encoding="utf-8",
    )


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:])
