"""Runs clang-tidy on a set of files, in as few translation units as the build allows.

clang-tidy spends several seconds of each unit on parsing the same headers. So files that the build compiles
together are checked together, and such units are merged into batches where their file-private names differ.
"""

import json
import os
import re
import shlex
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

MAX_UNITS_PER_BATCH = 8
MAX_FILES_TO_MERGE = 30  # A larger unit gains little, and is costly to check again after a clash.
ANONYMOUS_NAMESPACE = re.compile(r"^namespace \{$(.*?)^\}  // namespace$", re.MULTILINE | re.DOTALL)
DECLARED_NAME = re.compile(r"^(?!template)[A-Za-z][^(={;\[\n]*?(\w+)(?: final)?(?: : [^{\n]*)? ?[(={;\[]", re.MULTILINE)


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
    for name in (build / "joined/units.txt").read_text().split():
        joined = build / "joined" / name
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


def private_names(members: list[str], root: Path) -> set[str]:
    """Returns the names that these files declare in anonymous namespaces, and `main` if one of them defines it."""
    text = "".join((root / member).read_text() for member in members)
    names = {name for block in ANONYMOUS_NAMESPACE.findall(text) for name in DECLARED_NAME.findall(block)}
    return names | set(re.findall(r"^int (main)\(", text, re.MULTILINE))


def merge_into_batches(units: list[list[str]], root: Path) -> list[list[list[str]]]:
    """Puts each small unit into the first batch of its top-level directory with room and none of its private names."""
    batches: list[tuple[str, set[str], list[list[str]]]] = []
    for unit in (unit for unit in units if len(unit) <= MAX_FILES_TO_MERGE):
        directory, names = unit[0].split("/")[0], private_names(unit, root)
        for batch_directory, taken, batch in batches:
            if batch_directory == directory and len(batch) < MAX_UNITS_PER_BATCH and not taken & names:
                taken |= names
                batch.append(unit)
                break
        else:
            batches.append((directory, names, [unit]))
    return [[unit] for unit in units if len(unit) > MAX_FILES_TO_MERGE] + [batch for _, _, batch in batches]


def emscripten_flags() -> list[str]:
    """Returns the flags that make clang see the WebAssembly target and its headers."""
    return shlex.split(subprocess.run(["em++", "--cflags"], check=True, capture_output=True, text=True).stdout)


def link_headers(directory: Path, root: Path, build: Path) -> None:
    """Fills an include directory with the headers that the build's flags do not provide."""
    # The examples include headers by their installed names, <paxoscope/...>.
    (directory / "paxoscope").mkdir()
    for group in re.findall(r"^core/\w+", (root / "core/cmake/include-roots.txt").read_text(), re.MULTILINE):
        for entry in (root / group).iterdir():
            if entry.is_dir() or entry.suffix == ".h":
                (directory / "paxoscope" / entry.name).symlink_to(entry)
    # Emscripten's flags hide the system's headers, of which the page needs tl::expected and nlohmann-json.
    cache = (build / "CMakeCache.txt").read_text()
    for library, name in (("expected", "tl"), ("json", "nlohmann")):
        if found := re.search(rf"^header_{library}_dir:PATH=(.*)$", cache, re.MULTILINE):
            (directory / name).symlink_to(Path(found[1], name))


def check(files: list[str], root: Path, build: Path) -> str:
    """Returns clang-tidy's findings in `files` (paths relative to `root`); empty if there are none."""
    with tempfile.TemporaryDirectory() as scratch:
        return check_with(Path(scratch), files, root, build)


def check_with(scratch: Path, files: list[str], root: Path, build: Path) -> str:
    link_headers(scratch, root, build)
    flags = ["-std=c++20", "-w", "-ferror-limit=1", *build_flags(build), f"-I{scratch}"]
    # The filter is too long for a command-line argument.
    only_these = "(" + "|".join(re.escape(file) for file in files) + ")$"
    (scratch / "config").write_text(f"{(root / '.clang-tidy').read_text()}HeaderFilterRegex: '{only_these}'\n")
    tidy = ["clang-tidy-22", "--quiet", f"--config-file={scratch / 'config'}"]

    def check_batch(units: list[list[str]]) -> str:
        target = emscripten_flags() if units[0][0].startswith("web/") else []
        with tempfile.NamedTemporaryFile("w", suffix=".cpp") as source:
            source.writelines(f'#include "{root / member}"\n' for unit in units for member in unit)
            source.flush()
            result = subprocess.run([*tidy, source.name, "--", *flags, *target], capture_output=True, text=True)
        # Merged units can still clash, as through `using namespace`.
        if len(units) > 1 and "[clang-diagnostic-error]" in result.stdout:
            return check_batch(units[: len(units) // 2]) + check_batch(units[len(units) // 2 :])
        return (result.stdout or result.stderr or f"clang-tidy failed on {units}\n") if result.returncode else ""

    jobs = int(os.environ.get("PAXOSCOPE_JOBS", os.cpu_count() or 1))
    with ThreadPoolExecutor(jobs) as pool:
        return "".join(pool.map(check_batch, merge_into_batches(group_into_units(files, build), root)))
