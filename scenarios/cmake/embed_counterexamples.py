"""embed_counterexamples.py OUTPUT FILE...: writes scenarios/broken and scenarios/counterexamples as C++ tables.

The page fetches the same data from counterexamples.json, which is written beside OUTPUT.
"""

import json
import sys
from pathlib import Path


def read_scripts(path: Path) -> list[list[str]]:
    """Returns the fields of each CounterexampleScript. scenarios/counterexamples/README.md describes the format."""
    scripts = []
    for paragraph in path.read_text(encoding="utf-8").split("\n\n"):
        lines = [line.strip() for line in paragraph.splitlines() if line.strip() and not line.startswith("#")]
        if not lines:
            continue
        switches, separator, protocols = lines[0].partition(" in ")
        settings = "\n".join(line for line in lines[1:] if " = " in line)
        steps = ";".join(step.strip() for line in lines[1:] if " = " not in line for step in line.split(";") if step)
        if not separator or not steps:
            sys.exit(f"{path}: expected 'SWITCH in PROTOCOL...' and then steps, but found '{lines[0]}'")
        scripts.append([switches, protocols, settings, steps])
    return scripts


def main(output: str, files: list[str]) -> None:
    """Writes the definitions of the functions in known_counterexamples.h, and the page's file."""
    paths = sorted(map(Path, files))
    scenarios = {path.stem: path.read_text(encoding="utf-8") for path in paths if path.suffix == ".toml"}
    scripts = [script for path in paths if path.suffix == ".txt" for script in read_scripts(path)]
    scenario_rows = "".join(f'    {{"{name}", R"toml({text})toml"}},\n' for name, text in scenarios.items())
    script_rows = "".join(
        f'    {{"{switches}", "{protocols}", R"toml({settings})toml", "{steps}"}},\n'
        for switches, protocols, settings, steps in scripts
    )
    Path(output).parent.mkdir(parents=True, exist_ok=True)
    page_data = json.dumps({"scripts": scripts, "scenarios": scenarios}, ensure_ascii=False)
    Path(output).with_name("counterexamples.json").write_text(page_data, encoding="utf-8")
    Path(output).write_text(
        '#include "engine/debug/known_counterexamples.h"\n\n'
        "namespace paxoscope {\n\n"
        "std::span<const CounterexampleScript> counterexample_scripts() {\n"
        f"  static constexpr CounterexampleScript kScripts[] = {{\n{script_rows}  }};\n"
        "  return kScripts;\n"
        "}\n\n"
        "std::string_view known_counterexample(std::string_view switch_id) {\n"
        f"  static constexpr const char* kRows[][2] = {{\n{scenario_rows}  }};\n"
        "  for (const auto& row : kRows)\n"
        "    if (switch_id == row[0]) return row[1];\n"
        "  return {};\n"
        "}\n\n"
        "}  // namespace paxoscope\n",
        encoding="utf-8",
    )


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:])
