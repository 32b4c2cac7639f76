"""embed_counterexamples.py OUTPUT FILE...: writes the scenarios of scenarios/broken as a C++ table."""

import sys
from pathlib import Path


def main(output: str, files: list[str]) -> None:
    """Writes the definition of known_counterexample(), with a row for each file."""
    rows = ""
    for path in sorted(map(Path, files)):
        text = path.read_text(encoding="utf-8")
        rows += f'    {{"{path.stem}", R"toml({text})toml"}},\n'
    Path(output).parent.mkdir(parents=True, exist_ok=True)
    Path(output).write_text(
        '#include "scenarios/debug/known_counterexamples.h"\n\n'
        "namespace paxoscope {\n\n"
        "std::string_view known_counterexample(std::string_view switch_id) {\n"
        f"  static constexpr const char* kRows[][2] = {{\n{rows}  }};\n"
        "  for (const auto& row : kRows)\n"
        "    if (switch_id == row[0]) return row[1];\n"
        "  return {};\n"
        "}\n\n"
        "}  // namespace paxoscope\n",
        encoding="utf-8",
    )


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:])
