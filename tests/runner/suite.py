"""What the runner knows about a suite."""

import enum
import hashlib
from collections.abc import Callable
from dataclasses import dataclass

from counting import SuiteRun
from process import ROOT

# The files of the targets that are not a single program. The quick site lies among the build's own files.
QUICK_SITE = "*.wasm *js *.ts *.json* *.html *.css *.svg *.webmanifest notices.txt book docs"
SITE_FILES = {"web/site": [f"build/web/{name}" for name in QUICK_SITE.split()], "published/site": ["build/site"]}


class Stage(enum.Enum):
    FUNCTIONAL = "Functional suites (tests/run.sh)"
    LONG = "Long functional suites (--all)"
    LINT = "Linters and type checkers (--lint)"
    SANITIZE = "Sanitizers (--sanitize)"
    DEEP = "Only in the deep run (--deep)"


@dataclass(frozen=True)
class Suite:
    """A named group of tests. Its lists are strings of words."""

    name: str
    summary: str
    action: Callable[[SuiteRun], None]
    targets: str = ""  # What must be built first, each as PRESET/TARGET.
    optional_targets: str = ""  # The same, but it runs its other tests if one of these does not exist.
    deep_targets: str = ""  # What its deep run needs as well.
    tools: str = ""  # Keys of tools.TOOLS.
    deep_tools: str = ""
    reads: str = ""  # Patterns for the files and directories that decide its result, besides the built targets.
    real_time: bool = False  # It starts servers, nodes or browsers, which wait for the clock much of their time.
    needs_root: bool = False  # Other users skip it.
    repeats: str = ""  # What it counts, if these are repetitions such as seeds. It is then one test case.
    stage: Stage = Stage.FUNCTIONAL

    def needed_targets(self, deep: bool) -> list[tuple[str, str]]:
        """Returns pairs of a CMake preset and a target."""
        words = self.targets.split() + self.optional_targets.split() + (self.deep_targets.split() if deep else [])
        return [(word.split("/")[0], word.split("/")[1]) for word in words]

    def needed_tools(self, deep: bool) -> list[str]:
        return self.tools.split() + (self.deep_tools.split() if deep else [])

    def fingerprint(self) -> str:
        """Returns a hash of everything that decides the suite's result."""
        targets = self.targets.split() + self.optional_targets.split()
        patterns = [name for target in targets for name in SITE_FILES.get(target, [f"build/{target}"])]
        patterns += [*self.reads.split(), "tests/runner/*.py"]
        matches = [match for pattern in patterns for match in ROOT.glob(pattern)]
        files = {file for match in matches for file in (match, *match.rglob("*")) if file.is_file()}
        digest = hashlib.sha256()
        for file in sorted(file for file in files if "__pycache__" not in file.parts):
            digest.update(bytes(file.relative_to(ROOT)) + b"\0" + hashlib.sha256(file.read_bytes()).digest())
        return digest.hexdigest()
