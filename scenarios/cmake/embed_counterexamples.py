"""embed_counterexamples.py OUTPUT FILE...: writes scenarios/broken and scenarios/counterexamples as C++ tables."""

import sys
from pathlib import Path


def scenario_row(path: Path) -> str:
    """Returns the table row for a regression scenario."""
    return f'    {{"{path.stem}", R"toml({path.read_text(encoding="utf-8")})toml"}},\n'


def script_rows(path: Path) -> str:
    """Returns a table row for each script in a file. scenarios/counterexamples/README.md describes the format."""
    rows = ""
    for paragraph in path.read_text(encoding="utf-8").split("\n\n"):
        lines = [line.strip() for line in paragraph.splitlines() if line.strip() and not line.startswith("#")]
        if not lines:
            continue
        switches, separator, protocols = lines[0].partition(" in ")
        settings = "\n".join(line for line in lines[1:] if " = " in line)
        steps = ";".join(step.strip() for line in lines[1:] if " = " not in line for step in line.split(";") if step)
        if not separator or not steps:
            sys.exit(f"{path}: expected 'SWITCH in PROTOCOL...' and then steps, but found '{lines[0]}'")
        rows += f'    {{"{switches}", "{protocols}", R"toml({settings})toml", "{steps}"}},\n'
    return rows


def main(output: str, files: list[str]) -> None:
    """Writes the definitions of the functions in known_counterexamples.h."""
    paths = sorted(map(Path, files))
    scenarios = "".join(scenario_row(path) for path in paths if path.suffix == ".toml")
    scripts = "".join(script_rows(path) for path in paths if path.suffix == ".txt")
    Path(output).parent.mkdir(parents=True, exist_ok=True)
    Path(output).write_text(
        '#include "scenarios/debug/known_counterexamples.h"\n\n'
        "namespace paxoscope {\n\n"
        "std::span<const CounterexampleScript> counterexample_scripts() {\n"
        f"  static constexpr CounterexampleScript kScripts[] = {{\n{scripts}  }};\n"
        "  return kScripts;\n"
        "}\n\n"
        "std::string_view known_counterexample(std::string_view switch_id) {\n"
        f"  static constexpr const char* kRows[][2] = {{\n{scenarios}  }};\n"
        "  for (const auto& row : kRows)\n"
        "    if (switch_id == row[0]) return row[1];\n"
        "  return {};\n"
        "}\n\n"
        "}  // namespace paxoscope\n",
        encoding="utf-8",
    )


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:])
