"""Runs clang-tidy on a set of files, in as few translation units as the build allows.

clang-tidy spends most of its time on library headers, so files that the build compiles together are checked together.
"""

import json
import os
import re
import shlex
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path


def build_flags(build: Path) -> list[str]:
    """Returns every include directory and macro that any file of the build is compiled with."""
    listing = subprocess.run(["ninja", "-C", build, "-t", "compdb"], check=True, capture_output=True, text=True)
    flags: dict[str, None] = {}
    for entry in json.loads(listing.stdout):
        if entry["file"].endswith(".cpp"):
            words = shlex.split(entry["command"].replace("-isystem ", "-isystem"))
            flags.update((word, None) for word in words if word.startswith(("-I", "-isystem", "-D")))
    return [flag for flag in flags if flag != "-DNDEBUG"]


def group_into_units(files: list[str], build: Path) -> list[list[str]]:
    """Groups sources as the build joins them. A header goes with a source of its directory, or with other headers."""
    unit_of = {}
    for joined in build.glob("joined/*.cpp"):
        unit_of.update((member, joined.name) for member in re.findall(r'#include "(.*)"', joined.read_text()))
    units: dict[str, list[str]] = {}
    unit_of_directory = {}
    for source in (file for file in files if file.endswith(".cpp")):
        unit = unit_of.get(source, source)
        units.setdefault(unit, []).append(source)
        unit_of_directory[os.path.dirname(source)] = unit
    for header in (file for file in files if file.endswith(".h")):
        units.setdefault(unit_of_directory.get(os.path.dirname(header), header.split("/")[0]), []).append(header)
    return list(units.values())


def emscripten_flags() -> list[str]:
    """Returns the flags that make clang see the WebAssembly target and its headers."""
    return shlex.split(subprocess.run(["em++", "--cflags"], check=True, capture_output=True, text=True).stdout)


def check(files: list[str], root: Path, build: Path) -> str:
    """Returns clang-tidy's findings in `files` (paths relative to `root`); empty if there are none."""
    flags = ["-std=c++20", "-w", *build_flags(build)]
    only_these = "(" + "|".join(re.escape(file) for file in files) + ")$"

    def check_unit(members: list[str]) -> str:
        target = emscripten_flags() if members[0].startswith("web/") else []
        with tempfile.NamedTemporaryFile("w", suffix=".cpp") as unit:
            unit.writelines(f'#include "{root / member}"\n' for member in members)
            unit.flush()
            command = ["clang-tidy-14", "--quiet", f"--config-file={root}/.clang-tidy", f"--header-filter={only_these}"]
            result = subprocess.run([*command, unit.name, "--", *flags, *target], capture_output=True, text=True)
        return (result.stdout or result.stderr or f"clang-tidy failed on {members}\n") if result.returncode else ""

    with ThreadPoolExecutor(int(os.environ.get("PAXOSCOPE_JOBS", os.cpu_count() or 1))) as pool:
        return "".join(pool.map(check_unit, group_into_units(files, build)))
