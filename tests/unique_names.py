#!/usr/bin/env python3
"""Checks that no type, inline function or inline variable with external linkage is defined in two files.

Two such definitions break the one-definition rule. The linker keeps one of them without a diagnostic, so the program
fails only in some builds. The scan relies on the project's layout: declarations at namespace scope start in column 0,
and every namespace ends with a "}  // namespace" comment.

Usage: tests/unique_names.py [DIRECTORY...]   (default: core ui web)
"""

import re
import sys
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

NAMESPACE_START = re.compile(r"(?:inline )?namespace\s*([\w:]*)\s*\{\s*(?://.*)?$")
NAMESPACE_END = re.compile(r"\}\s*// namespace")
PREFIX = r"(?:template <.*> )?(?:\[\[[\w:]+\]\] )?"
TYPE = re.compile(
    PREFIX + r"(?:struct|class|union|enum class|enum) (\w+(?:::\w+)*(?:<.*>)?)\s*(?:final\s*)?(?:\{|:(?!:)[^;]*\{)"
)
INLINE_VARIABLE = re.compile(r"inline [^(=]*?(\w+)(?:\[\w*\])*\s*[={]")
INLINE_FUNCTION = re.compile(PREFIX + r"(?:inline|constexpr) [^(=]*?([\w:]+|operator\S+?)\(([^)]*)")
TEMPLATE_FUNCTION = re.compile(r"(?!static )\w[^(=]*?((?:\w+(?:<[^()]*>)?::)*\w+)\(([^)]*)[^;]*\{")


def signature(match: re.Match[str]) -> str:
    """Returns a function's name and parameter types, without parameter names or default values."""
    types = [re.sub(r"\s\w+\s*(=.*)?$", "", parameter.strip()) for parameter in match[2].split(",")]
    return f"{match[1]}({', '.join(types)})"


def definitions(path: Path) -> Iterator[str]:
    """Yields the qualified names that a file defines outside anonymous namespaces."""
    namespaces: list[str] = []
    previous = ""
    for line in path.read_text(encoding="utf-8").splitlines():
        if start := NAMESPACE_START.match(line):
            namespaces.append(start[1])
        elif NAMESPACE_END.match(line):
            namespaces.pop()
        elif all(namespaces):
            if named := TYPE.match(line) or INLINE_VARIABLE.match(line):
                yield "::".join([*namespaces, named[1]])
            elif function := (TEMPLATE_FUNCTION if previous.startswith("template") else INLINE_FUNCTION).match(line):
                yield "::".join([*namespaces, signature(function)])
        previous = line


def main() -> int:
    root = Path(__file__).resolve().parent.parent
    files_of: dict[str, set[str]] = defaultdict(set)
    for directory in sys.argv[1:] or ["core", "ui", "web"]:
        for path in (root / directory).rglob("*"):
            if path.suffix in (".h", ".cpp"):
                for name in definitions(path):
                    files_of[name].add(str(path))
    clashes = {name: files for name, files in files_of.items() if len(files) > 1}
    for name, files in sorted(clashes.items()):
        print(f"-- {name} is defined in {' and '.join(sorted(files))}")
    failed = bool(clashes) or not files_of
    print(f"{len(files_of)} names scanned")
    print(f"{int(not failed)} passed, {int(failed)} failed")
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
