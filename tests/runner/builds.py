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
    "fuzz": ["compiler", "clang"],
    "tsan": ["compiler"],
    "asan": ["compiler"],
}
SITE = ROOT / "build/site"


def plan(suites: list[Suite], deep: bool) -> dict[str, list[str]]:
    """Returns the targets of each preset that has any, in the order of the builds."""
    needed = dict.fromkeys(pair for suite in suites for pair in suite.needed_targets(deep))
    targets = {preset: [target for owner, target in needed if owner == preset] for preset in PRESET_TOOLS}
    return {preset: names for preset, names in targets.items() if names}


def build(shell: Shell, preset: str, targets: list[str], deep: bool, jobs: int) -> bool:
    """Returns whether all targets were built. The site is also installed, so that its tests see no object files."""
    options = ["-DPAXOSCOPE_WERROR=ON", f"-DPAXOSCOPE_POINTER_CHECKS={deep:d}", f"-DPAXOSCOPE_OPTIMISE_TESTS={deep:d}"]
    commands = [
        ["cmake", "--preset", preset, *([] if preset == "web" else options)],  # web/run.sh shares the site's build.
        ["cmake", "--build", "--preset", preset, "-j", jobs, "--target", *targets, "--", "-k", 0],
    ]
    if preset == "web":
        shutil.rmtree(SITE, ignore_errors=True)
        commands.append(["cmake", "--install", "build/web", "--prefix", SITE])
    shell.environment["NINJA_STATUS"] = "[%f/%t] "
    return all(shell.run(*command)[0] == 0 for command in commands)


def steps_done(log: str) -> str:
    """Returns Ninja's latest progress in a build's log, such as "41/160", or an empty string."""
    return (re.findall(r"^\[(\d+/\d+)\] ", log, re.MULTILINE) or [""])[-1]
