"""Builds `paxoscope` with all the mutants, and runs `fuzz` on one at a time."""

import os
import re
import shutil
import signal
import subprocess
from pathlib import Path

from mutant import Mutant
from protocol_mutants import PROTOCOL_MUTANTS
from server_mutants import SERVER_MUTANTS

MUTANTS = PROTOCOL_MUTANTS | SERVER_MUTANTS
SELECTOR = "PAXOSCOPE_MUTANT"


def condition(name: str) -> str:
    """Returns a C++ expression that is true if the environment selects this mutant."""
    selected = f'std::getenv("{SELECTOR}") && std::strcmp(std::getenv("{SELECTOR}"), "{name}") == 0'
    return f"([] {{ static const bool selected = {selected}; return selected; }}())"


def mutated_files(root: Path) -> tuple[dict[Path, str], dict[str, str]]:
    """Returns the text of each file with all mutants, and the reason for each mutant that does not apply."""
    texts: dict[Path, str] = {}
    problems: dict[str, str] = {}
    for name, mutant in MUTANTS.items():
        for edit in mutant.edits:
            path = root / edit.path
            text = texts.get(path) or "#include <cstdlib>\n#include <cstring>\n" + path.read_text()
            if text.count(edit.search) != 1:
                problems[name] = f"{edit.path} contains {text.count(edit.search)} times: {edit.search}"
                continue
            texts[path] = text.replace(edit.search, edit.replacement.replace("MUTANT", condition(name)))
    return texts, problems


def build(root: Path, work: Path) -> Path:
    """Builds a mutated copy of the source tree in `work`, and returns the program. Raises an error if that fails."""
    source, binary = work / "source", work / "build"
    shutil.rmtree(work, ignore_errors=True)
    shutil.copytree(root, source, ignore=lambda at, _: ["build", ".git", "node_modules"] if Path(at) == root else [])
    for path, text in mutated_files(source)[0].items():
        path.write_text(text)
    options = ["-DCMAKE_BUILD_TYPE=Release", "-DPAXOSCOPE_PARTS=programs", "-DPAXOSCOPE_HOCON=OFF"]
    options.append(f"-DPAXOSCOPE_FETCH_DIR={root / 'build' / 'fetched'}")
    for arguments in (
        ["-S", str(source), "-B", str(binary), "-G", "Ninja", *options],
        ["--build", str(binary), "--target", "paxoscope", "--parallel", str(os.cpu_count() or 1)],
    ):
        done = subprocess.run(["cmake", *arguments], capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise RuntimeError((done.stdout + done.stderr)[-4000:])
    return binary / "paxoscope"


def first_failure(program: Path, mutant: Mutant, selected: str, seeds: range) -> tuple[int, str] | None:
    """Fuzzes as `mutant` says, with the mutant named `selected`. Returns the first seed that fails, and its report."""
    # With more jobs, a later seed could crash the program before an earlier one is reported.
    command = [str(program), "fuzz", "--jobs", "1", "--protocol", mutant.protocol, *mutant.fuzz_options]
    command += ["--first-seed", str(seeds.start), "--seeds", str(len(seeds)), "--out", str(program.parent / "cases")]
    with subprocess.Popen(command, env={**os.environ, SELECTOR: selected}, stdout=subprocess.PIPE, text=True) as run:
        for line in run.stdout or ():
            if failure := re.match(r"seed (\d+)(?: of \S+)?: (.*)", line):
                run.kill()  # The server's fuzzer would go on to shrink the case.
                return int(failure[1]), failure[2]
    if run.returncode != 0:
        raise subprocess.CalledProcessError(run.returncode, command)
    return None


def passes_without_mutant(program: Path, mutant: Mutant, seeds: range) -> bool:
    try:
        return first_failure(program, mutant, "none", seeds) is None
    except subprocess.CalledProcessError:
        return False


def try_mutant(program: Path, name: str) -> tuple[bool, str]:
    """Returns whether some seed fails one of the mutant's checks and passes without it, and what was seen."""
    mutant = MUTANTS[name]
    seeds = range(1, mutant.max_seeds + 1)
    while seeds:
        try:
            failure = first_failure(program, mutant, name, seeds)
        except subprocess.CalledProcessError as error:
            # A crash is no particular check, so it counts only where any failure does.
            is_expected = -error.returncode in (signal.SIGABRT, signal.SIGSEGV) and not mutant.checks
            if is_expected and not passes_without_mutant(program, mutant, seeds):
                return False, "the fuzzer also fails without the mutant"
            return is_expected, f"the fuzzer ended with status {error.returncode}"
        if failure is None:
            break
        seed, report = failure
        is_expected = not mutant.checks or report.split()[0] in mutant.checks
        if is_expected and passes_without_mutant(program, mutant, range(seed, seed + 1)):
            return True, f"seed {seed} of {mutant.protocol}: {report}"
        seeds = range(seed + 1, seeds.stop)
    return False, f"it survived {mutant.max_seeds} seeds of {mutant.protocol}"
