"""Builds the targets that the chosen suites need."""

import re
import shutil
import subprocess
from dataclasses import dataclass
from itertools import chain
from pathlib import Path

from process import ROOT, Shell
from suite import Suite

# The presets in the order in which they are built, with the tools that each needs. Each build's suites run while the
# next one is built. AddressSanitizer comes last, because its many suites keep all processors busy until the end.
PRESET_TOOLS = {
    "native": ["compiler"],
    "web": ["emscripten"],
    "published": ["emscripten"],  # The `web` preset builds this site on request.
    "fuzz": ["compiler", "clang"],
    "tsan": ["compiler"],
    "asan": ["compiler"],
}
# The published site is tested as it is installed.
SITES = {"web": ROOT / "build/web", "published": ROOT / "build/site"}
# The order of the large programs within a preset: the protocols, then the command, which most suites need, and then the
# layers from the bottom up. All other targets are small, and share the last step.
BUILD_ORDER = [
    "test-protocols",
    # The command, and its parts that CMake may leave out.
    "paxoscope paxoscope_node paxoscope_simulation hocon-support",
    "test-core",
    "test-textbook",
    "test-scenarios",
    "test-server-sim",
    "test-native",
    "test-testing",
    "test-ui",
]
# The protocols' results wait for nothing else: this target is built alone, and its suite runs ahead of the next step.
FIRST_TARGET = "native/test-protocols"


def plan(suites: list[Suite], deep: bool) -> dict[str, list[str]]:
    """Returns the targets of each preset that has any, in the order of the builds."""
    needed = dict.fromkeys(pair for suite in suites for pair in suite.needed_targets(deep))
    targets = {preset: [target for owner, target in needed if owner == preset] for preset in PRESET_TOOLS}
    return {preset: names for preset, names in targets.items() if names}


@dataclass(frozen=True)
class Step:
    """Targets of one preset that are built together. Their suites run while the next step is built."""

    name: str
    preset: str
    targets: list[str]


def steps(suites: list[Suite], deep: bool, jobs: int) -> list[Step]:
    """Divides the plan into steps. A test program is often a single unit, so a step has one for each job."""
    result = []
    for preset, targets in plan(suites, deep).items():
        first = [target for target in targets if f"{preset}/{target}" == FIRST_TARGET]
        large = [[word for word in line.split() if word in targets and word not in first] for line in BUILD_ORDER]
        large = [program for program in large if program]
        groups = [first, *(list(chain(*large[start : start + jobs])) for start in range(0, len(large), jobs))]
        groups.append([target for target in targets if target not in chain(*groups)])
        groups = [group for group in groups if group]
        for number, group in enumerate(groups, 1):
            result.append(Step(f"build {preset}" + (f" {number}" if len(groups) > 1 else ""), preset, group))
    return result


class Build:
    """One preset's build directory. It remembers the targets that it cannot provide."""

    def __init__(self, directory: Path, deep: bool, jobs: int) -> None:
        self._directory, self._preset, self._deep, self._jobs = directory, directory.name, deep, jobs
        self._is_configured: bool | None = None  # None until the first step.
        self._failed_outputs: set[str] = set()
        self._broken: set[str] = set()
        self._left_out: dict[str, str] = {}  # Why CMake has left out a target, and what to install.

    def make(self, shell: Shell, targets: list[str]) -> bool:
        """Builds as many of the targets as possible. Returns False if it met an error that no earlier step met."""
        shell.environment |= {"NINJA_STATUS": "[%f/%t] ", "PAXOSCOPE_JOBS": str(self._jobs)}
        if self._preset in SITES:
            succeeded = self._make_site(shell)
            self._broken.update([] if succeeded else targets)
            return succeeded
        is_first = self._is_configured is None
        if is_first:
            self._is_configured = self._configure(shell)
        if not self._is_configured:
            self._broken.update(targets)
            return not is_first
        targets = [target for target in targets if target not in self._left_out]
        self._broken.update(self._needing_failed_outputs(targets))
        targets = [target for target in targets if target not in self._broken]
        if not targets:
            return True
        status, output = shell.run("cmake", "--build", self._directory, "-j", self._jobs, "-t", *targets, "--", "-k0")
        if status != 0:
            self._failed_outputs.update(re.findall(r"^FAILED: (?:\[code=\d+] )?(\S+)", output, re.MULTILINE))
            self._broken.update(self._needing_failed_outputs(targets) or targets)
        return status == 0

    def obstacle(self, target: str) -> str | None:
        """Returns why a target does not exist after its step, or None if it was built."""
        if target in self._left_out:
            return f"{target} is left out, because {self._left_out[target]}"
        return f"{target} could not be built" if target in self._broken else None

    def _configure(self, shell: Shell) -> bool:
        options = {
            "WERROR_WITH": shell.environment.get("PAXOSCOPE_WERROR_WITH", ""),
            "POINTER_CHECKS": int(self._deep),
            "OPTIMISE_TESTS": int(self._deep),
        }
        definitions = [f"-DPAXOSCOPE_{name}={value}" for name, value in options.items()]
        if shell.run("cmake", "-S", self._directory.parents[1], "--preset", self._preset, *definitions)[0] != 0:
            return False
        lines = (self._directory / "left-out.txt").read_text().splitlines()
        self._left_out = dict(line.split(" ", 1) for line in lines)
        return True

    def _make_site(self, shell: Shell) -> bool:
        if self._preset == "web":
            return shell.run("web/run.sh", "--build")[0] == 0
        shutil.rmtree(SITES[self._preset], ignore_errors=True)
        install = ["cmake", "--install", "build/web", "--prefix", SITES[self._preset]]
        return all(shell.run(*command)[0] == 0 for command in (["web/run.sh", "--publish", "--build"], install))

    def _needing_failed_outputs(self, targets: list[str]) -> list[str]:
        """Returns the targets that cannot be built, because a file that they need has already failed to."""
        if not self._failed_outputs:
            return []
        ninja = re.search(r"(?m)^CMAKE_MAKE_PROGRAM:\w+=(.*)", (self._directory / "CMakeCache.txt").read_text())[1]

        def files(target: str) -> list[str]:
            graph = subprocess.run([ninja, "-t", "graph", target], cwd=self._directory, capture_output=True, text=True)
            return re.findall(r'\[label="(.*?)"]', graph.stdout)

        return [target for target in targets if not self._failed_outputs.isdisjoint(files(target))]


def build(shell: Shell, preset: str, targets: list[str], deep: bool, jobs: int) -> bool:
    """Builds the targets in one step. tests/bench/build.py calls this in each commit that it times."""
    return Build(ROOT / "build" / preset, deep, jobs).make(shell, targets)


def steps_done(log: str) -> str:
    """Returns Ninja's latest progress in a build's log, such as "41/160", or an empty string."""
    return (re.findall(r"^\[(\d+/\d+)[],]", log, re.MULTILINE) or [""])[-1]
