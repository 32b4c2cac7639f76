"""A deliberate fault, as edits of the source.

In a replacement, MUTANT stands for a condition that holds only while that mutant is selected, so one build
serves them all.
"""

from typing import NamedTuple


class Edit(NamedTuple):
    path: str
    search: str  # It must occur exactly once in the file.
    replacement: str


class Mutant(NamedTuple):
    fault: str
    protocol: str
    # Only these checks count, or any if it is empty. A mutant changes the schedule, which may expose another failure.
    checks: set[str]
    edits: list[Edit]
    fuzz_options: tuple[str, ...] = ("--target", "server")
    max_seeds: int = 2000


def unless_mutant(path: str, statement: str) -> Edit:
    """Returns an edit that skips the statement that begins with this text."""
    return Edit(path, statement, "if (!MUTANT) " + statement)


def false_in_mutant(path: str, condition: str, after: str = "") -> Edit:
    """Returns an edit that makes `condition` false. `after` is the text before it, if that is needed to find it."""
    return Edit(path, after + condition, f"{after}(!MUTANT && {condition})")


def true_in_mutant(path: str, condition: str) -> Edit:
    return Edit(path, condition, f"(MUTANT || {condition})")


def replaced_in_mutant(path: str, expression: str, wrong: str) -> Edit:
    return Edit(path, expression, f"(MUTANT ? {wrong} : {expression})")


def inserted_in_mutant(path: str, statement: str, before: str) -> Edit:
    """Returns an edit that runs `statement` ahead of the one that begins with the text `before`."""
    return Edit(path, before, f"if (MUTANT) {{ {statement} }}\n{before}")
