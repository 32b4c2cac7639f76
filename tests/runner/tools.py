"""The tools that suites need, and their installation."""

import os
import shutil
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path

from process import ROOT


@dataclass(frozen=True)
class Tool:
    """Something to install. Its lists are strings of words."""

    packages: str = ""  # Debian packages.
    recipes: str = ""  # Functions of tests/packages/dependencies.sh that install the rest.
    commands: str = ""  # What must then exist. `a|b` accepts either, and {NAME} is an environment variable.


TOOLS = {
    "compiler": Tool(recipes="provide_test_compiler"),
    "emscripten": Tool(recipes="provide_site_tools"),
    "clang": Tool("clang-14 libclang-rt-14-dev", commands="clang++-14"),
    "benchmark": Tool("libbenchmark-dev"),
    "gdb": Tool("gdb", commands="gdb"),
    "lldb": Tool("lldb", commands="lldb"),
    "doxygen": Tool("doxygen", commands="doxygen"),
    "git": Tool("git", commands="git"),
    "make": Tool("make", commands="make"),
    "node": Tool(recipes="provide_node", commands="node"),
    "npm": Tool(recipes="provide_node provide_node_modules", commands="npm"),
    "redis": Tool("redis-tools python3-redis", commands="redis-cli"),
    "curl": Tool("curl openssl", commands="curl openssl"),
    "wget": Tool("wget perl", commands="wget shasum"),
    "ffmpeg": Tool("ffmpeg", commands="ffmpeg ffprobe"),
    "xvfb": Tool("xvfb xauth libgl1-mesa-dri xdotool x11-utils", commands="xvfb-run xdotool xprop setxkbmap"),
    "chromium": Tool(
        "chromium chromium-headless-shell libgl1-mesa-dri libegl1 libegl-mesa0 libgles2 fonts-dejavu-core",
        commands="{PAXOSCOPE_CHROMIUM}|/usr/bin/chromium|/usr/bin/chromium-browser|/usr/bin/google-chrome",
    ),
    "other-browsers": Tool("firefox-esr webkit2gtk-driver"),
    "go": Tool("procps", "provide_go", "{PAXOSCOPE_GO_BIN}/go"),
    "old-go": Tool("golang-go procps", "provide_old_go", "{PAXOSCOPE_OLD_GO_BIN}/go"),
    "ruby": Tool("ruby"),
    "java": Tool("default-jdk-headless"),
    "linters": Tool(
        "clang-format-14 clang-tidy-22 shellcheck mypy libbenchmark-dev",  # clang-tidy parses the benchmarks too.
        commands="clang-format-14 clang-tidy-22 shellcheck mypy",
    ),
    "packaging": Tool(
        "git dpkg-dev file lintian desktop-file-utils", commands="git dpkg-deb lintian desktop-file-validate"
    ),
    "qemu": Tool("qemu-user", commands="qemu-aarch64"),
    "debootstrap": Tool("git debootstrap", commands="git debootstrap"),
    "conda": Tool(commands="{MAMBA_EXE}|micromamba|mamba|{CONDA_EXE}|conda"),
}
# A suite names a tool as "go?" if it does without the tool where that cannot be installed.
OPTIONAL = "?"
# Without one of these a suite fails. Without another tool it is skipped, because not every system offers that tool.
REQUIRED = {"node", "npm", "redis", "curl", "make", "linters"}
# These must be installed before the first build is configured.
FOUND_BY_CMAKE = {"benchmark"}


def install(names: list[str], environment: dict[str, str]) -> dict[str, str] | None:
    """Installs the tools that are missing. Returns the environment in which they work, or None after an error."""
    tools = [TOOLS[name.removesuffix(OPTIONAL)] for name in names]
    packages = dict.fromkeys(package for tool in tools for package in tool.packages.split())
    recipes = dict.fromkeys(recipe for tool in tools for recipe in tool.recipes.split())
    steps = [". core/cmake/install-packages.sh", ". tests/packages/dependencies.sh", "choose_test_python"]
    steps += [f"provide_packages {' '.join(packages)}", *recipes, 'env -0 >"$1"']
    with tempfile.NamedTemporaryFile() as saved:
        # The terminal stays attached, because sudo may ask for a password.
        if subprocess.run(["sh", "-c", " && ".join(steps), "sh", saved.name], cwd=ROOT, env=environment).returncode:
            return None
        return dict(os.fsdecode(entry).split("=", 1) for entry in Path(saved.name).read_bytes().split(b"\0") if entry)


def missing_command(names: list[str], environment: dict[str, str]) -> str | None:
    """Returns a command of these tools that does not exist, if there is one."""

    class Variables(dict):
        def __missing__(self, name: str) -> str:
            return f"${name}"

    for name in names:
        for command in [] if name.endswith(OPTIONAL) else TOOLS[name].commands.split():
            choices = command.format_map(Variables(environment)).split("|")
            if not any(shutil.which(choice, path=environment["PATH"]) for choice in choices):
                return " or ".join(choices)
    return None
