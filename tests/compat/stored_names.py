"""Lists the names that links, scenario files and saved cases refer to. A later release must still know each of them."""

import re
import subprocess
from pathlib import Path


def table_keys(source: Path):
    """Lists the keys that each table of a scenario, lesson or test case accepts, from its reader's source."""
    tables = re.compile(r'check_keys\(\s*[^,]+,\s*"([^"]+)",\s*\{([^}]*)\}')
    names = {}
    for path in (path for group in ("lab", "teaching", "tester") for path in source.glob(f"core/{group}/**/*.cpp")):
        for table, keys in tables.findall(path.read_text()):
            names.setdefault(f"keys {table}", set()).update(re.findall(r'"(\w+)"', keys))
    return names


def describe(source: Path, program: Path):
    """Returns each group's names, separated by spaces."""
    rules = subprocess.check_output([program, "rules", "--json"], text=True)
    groups = table_keys(source) | {
        "protocols": re.findall(r'"protocol": ?"([^"]+)"', rules),
        "rules": re.findall(r'"id": ?"([^"]+)"', rules),
        "scenarios": [path.stem for path in source.glob("scenarios/*.toml")],
    }
    return {group: " ".join(sorted(set(names))) for group, names in sorted(groups.items())}


def losses(released, current):
    """Returns the released names that `current` lacks."""
    return [
        f"{group}: {name}"
        for group, names in released.items()
        for name in names.split()
        if name not in current.get(group, "").split()
    ]
