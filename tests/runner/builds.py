"""Builds the targets that the chosen suites need."""

import re
import shutil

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


def plan(suites: list[Suite], deep: bool) -> dict[str, list[str]]:
    """Returns the targets of each preset that has any, in the order of the builds."""
    needed = dict.fromkeys(pair for suite in suites for pair in suite.needed_targets(deep))
    targets = {preset: [target for owner, target in needed if owner == preset] for preset in PRESET_TOOLS}
    return {preset: names for preset, names in targets.items() if names}


def build(shell: Shell, preset: str, targets: list[str], deep: bool, jobs: int) -> bool:
    """Returns whether all targets were built."""
    options = ["-DPAXOSCOPE_WERROR=ON", f"-DPAXOSCOPE_POINTER_CHECKS={deep:d}", f"-DPAXOSCOPE_OPTIMISE_TESTS={deep:d}"]
    if preset == "web":
        commands = [["web/run.sh", "--build"]]
    elif preset == "published":
        shutil.rmtree(SITES[preset], ignore_errors=True)
        install = ["cmake", "--install", "build/web", "--prefix", SITES[preset]]
        commands = [["web/run.sh", "--publish", "--build"], install]
    else:
        commands = [
            ["cmake", "--preset", preset, *options],
            ["cmake", "--build", "--preset", preset, "-j", jobs, "--target", *targets, "--", "-k", 0],
        ]
    shell.environment |= {"NINJA_STATUS": "[%f/%t] ", "PAXOSCOPE_JOBS": str(jobs)}
    return all(shell.run(*command)[0] == 0 for command in commands)


def steps_done(log: str) -> str:
    """Returns Ninja's latest progress in a build's log, such as "41/160", or an empty string."""
    return (re.findall(r"^\[(\d+/\d+)[],]", log, re.MULTILINE) or [""])[-1]
