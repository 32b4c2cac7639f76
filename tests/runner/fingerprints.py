"""Decides whether anything has changed since a suite passed.

No suite declares what it reads, because such a list can be incomplete. Every source file counts as an input of every
suite.
"""

import hashlib
import os
from collections.abc import Iterable, Iterator
from pathlib import Path

from builds import SITES
from suite import Suite

# These are not sources. package-lock.json decides what node_modules has.
IGNORED_AT_TOP = {".git", "build", "node_modules"}
IGNORED_ANYWHERE = {"__pycache__"}
PROGRAMS_OF_TARGET = {"samples": "sample-*", "fuzzers": "fuzz-*"}


def digest(values: Iterable[object]) -> str:
    return hashlib.sha256(repr(list(values)).encode()).hexdigest()


def stamp(path: Path) -> tuple[int, ...]:
    """Returns a value that changes with each write to `path`, even with one that restores the earlier content."""
    try:
        status = path.stat()
    except OSError:
        return ()
    return status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns


def source_stamps(root: Path) -> Iterator[object]:
    """Yields the names and stamps of the checkout's files, whether or not Git knows them. It follows symbolic links."""
    visited = set()
    for directory, subdirectories, files in os.walk(root, followlinks=True):
        real_path = os.path.realpath(directory)
        yield directory, real_path
        if real_path in visited:
            subdirectories.clear()
            continue
        visited.add(real_path)
        ignored = IGNORED_ANYWHERE | (IGNORED_AT_TOP if Path(directory) == root else set())
        subdirectories[:] = sorted(set(subdirectories) - ignored)
        yield [(name, stamp(Path(directory, name))) for name in sorted(files)]


class Fingerprints:
    """Reads the sources' stamps when it is created. Create it before building, so that a later edit is not missed."""

    def __init__(self, build_directory: Path, environment: dict[str, str]) -> None:
        self._build_directory = build_directory
        self._common = digest([*source_stamps(build_directory.parent), *sorted(environment.items())])

    def of(self, suite: Suite, deep: bool, environment: dict[str, str]) -> str:
        """Returns a hash of the sources, the environment, the installed commands and the suite's built targets."""
        # Installing or upgrading a command changes its directory.
        commands = [stamp(Path(directory)) for directory in environment["PATH"].split(os.pathsep)]
        settings = ((name, value) for name, value in sorted(environment.items()) if name.startswith("PAXOSCOPE_"))
        commands += [stamp(Path(value)) for name, value in settings if name.endswith("_BIN") or os.path.isfile(value)]
        files = sorted({file for pair in suite.needed_targets(deep) for file in self._built(*pair) if file.is_file()})
        built = [(file, hashlib.sha256(file.read_bytes()).digest()) for file in files]
        return digest([self._common, deep, commands, built])

    def _built(self, preset: str, target: str) -> Iterable[Path]:
        """A build also depends on its options and on the system's headers, which show in these files."""
        if preset in SITES:
            return SITES[preset].glob("[!.]*")
        directory = self._build_directory / preset
        # A target that is no file, such as `samples`, stands for several programs.
        parts = directory.glob(PROGRAMS_OF_TARGET[target]) if target in PROGRAMS_OF_TARGET else []
        return [directory / target, directory / "CMakeCache.txt", *parts]
