"""What the runner knows about a suite."""

import enum
from collections.abc import Callable
from dataclasses import dataclass

from counting import SuiteRun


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
    real_time: bool = False  # It starts servers, nodes or browsers, which wait for the clock much of their time.
    needs_root: bool = False  # Other users skip it.
    repeats: str = ""  # What it counts, if these are repetitions such as seeds. It is then one test case.
    deep_repeats: str = ""  # The same, if only its deep run counts repetitions.
    stage: Stage = Stage.FUNCTIONAL

    def needed_targets(self, deep: bool) -> list[tuple[str, str]]:
        """Returns pairs of a CMake preset and a target."""
        words = self.targets.split() + self.optional_targets.split() + (self.deep_targets.split() if deep else [])
        return [(word.split("/")[0], word.split("/")[1]) for word in words]

    def needed_tools(self, deep: bool) -> list[str]:
        return self.tools.split() + (self.deep_tools.split() if deep else [])

    def repetitions(self, deep: bool) -> str:
        return self.repeats or (self.deep_repeats if deep else "")
