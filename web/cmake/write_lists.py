"""Rewrites the manual's generated lists from the built command and the sources.

Usage: write_lists.py PROGRAM

In web/docs/*.md, a list stands between the lines `<!-- generated: NAME -->` and `<!-- end -->`. all_lists() gives the
names. tests/docs/test_lists.py fails if a list is stale.
"""

import importlib
import itertools
import json
import math
import re
import subprocess
import sys
import tomllib
from collections.abc import Iterable, Sequence
from operator import itemgetter
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "web/docs"
BLOCK = re.compile(r"^<!-- generated: ([^\n]+) -->\n(?:(?!<!-- generated: )[^\n]*\n)*?<!-- end -->$", re.M)
# The pages that are not named after the first word of a protocol's ID.
PROTOCOL_PAGES = {"2pc": "two-phase-commit.md", "3pc": "two-phase-commit.md#three-phase-commit"}
# For each unit of a constant, the units in which it may be shown, largest first.
UNITS = {
    "": [(1, "")],
    "bytes": [(1 << 30, " GiB"), (1 << 20, " MiB"), (1 << 10, " KiB"), (1, " bytes")],
    "us": [(60_000_000, " minutes"), (1_000_000, " s"), (1_000, " ms"), (1, " µs")],
}

sys.path.append(str(ROOT / "core/cmake/packaging"))
read_help = importlib.import_module("write_man_page").read_help


def output_of(*command: str) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout


def source(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def table(headings: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    lines = ["| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |" for row in (headings, *rows)]
    return "\n".join([lines[0], "|---" * len(headings) + "|", *lines[1:]])


def as_markdown(text: str) -> str:
    """Sets a help text's quoted commands and flags as code, with the few values that it writes after a flag."""
    code = r"(?<!\w)'([^']+)'(?!\w)|(--[a-z][\w-]*(?: (?:server|register|off)\b)?|paxoscope test -- .*)"
    return re.sub(code, lambda match: f"`{match[1] or match[2]}`", text)


def describe_flag(term: str) -> tuple[str, list[str]]:
    """Turns a term of --help, such as `--count UINT:INT in [1 - 9]=3`, into its Markdown and its constraints."""
    names, _, rest = term.partition(" ")
    if not names.startswith("-"):
        value = "…" if "..." in rest else ""
    elif choices := re.search(r"\{(.*)\}", rest):
        value = " " + choices[1].replace(",", "|")
    else:
        value = {"UINT": " N", "TEXT": " VALUE"}.get(rest[:4], "")
    notes = ["Required."] if "REQUIRED" in rest else []
    if bounds := re.search(r"\[(\d+) - (\d+)\]", rest):
        notes.append(f"From {int(bounds[1]):,} to {int(bounds[2]):,}.")
    if default := re.search(r"=(\S+)", rest):
        notes.append(f"Default: `{default[1]}`.")
    for relation, flags in re.findall(r"(Needs|Excludes):((?: --\S+)+)", rest):
        notes.append(as_markdown(f"{relation} {', '.join(flags.split())}."))
    return ", ".join(f"`{name}{value}`" for name in names.split(",")), notes


def flags(program: str, subcommand: str) -> str:
    page = read_help(program, subcommand)
    rows, value_tables = [], []
    for option in page.options:
        if option.term == "-h,--help":
            continue
        name, notes = describe_flag(option.term)
        text, values = " ".join(option.lines), [line.split(": ", 1) for line in option.lines[1:]]
        if len(values) > 1 and all(len(value) == 2 and " " not in value[0] for value in values):
            text = option.lines[0].removesuffix(":") + " (see the next table)."
            value_rows = ([f"`{value}`", as_markdown(meaning)] for value, meaning in values)
            value_tables.append(table([f"`{option.term.split()[0]}`", "Meaning"], value_rows))
        rows.append([name, " ".join([as_markdown(text), *notes])])
    remarks = [as_markdown(" ".join(page.remarks))] if page.remarks else []
    return "\n\n".join([table(["Flag", "Meaning"], rows), *value_tables, *remarks])


def protocols(program: str) -> str:
    rows = []
    for protocol in dict.fromkeys(r["protocol"] for r in json.loads(output_of(program, "rules", "--json"))["rules"]):
        name = output_of(program, "rules", "--protocol", protocol).strip().splitlines()[0]
        page = PROTOCOL_PAGES.get(protocol, protocol.partition("-")[0] + ".md")
        rows.append([f"`{protocol}`", f"[{name}]({page})"])
    return table(["ID", "Protocol"], rows)


def lesson_link(lesson: str) -> str:
    return f"[{tomllib.loads(source(f'scenarios/{lesson}.toml'))['title']}](../../scenarios/{lesson}.toml)"


def lessons(program: str) -> str:
    scenarios = map(json.loads, output_of(program, "list", "--json").splitlines())
    parts = []
    for track, members in itertools.groupby((s for s in scenarios if s["lesson"]), itemgetter("topic")):
        minutes = {s["id"]: tomllib.loads(source(f"scenarios/{s['id']}.toml"))["lesson"]["minutes"] for s in members}
        rows = [[lesson_link(lesson), f"`{lesson}`", str(time)] for lesson, time in minutes.items()]
        rows.append(["**Whole track**", "", f"**{sum(minutes.values())}**"])
        parts += [f"### {track}", table(["Lesson", "ID", "Minutes"], rows)]
    return "\n\n".join(parts)


def initializers(path: str, array: str) -> list[list[str]]:
    """Returns the fields of each element of a C++ array of flat structs. Strings lose their quotes."""
    body = re.search(rf"\b{array}\[\] = \{{(.*?)\n *\}};", source(path), re.S)
    if not body:
        raise ValueError(f"{path} does not define {array}[]")
    elements = re.findall(r"\{(.*?)\}", body[1], re.S)
    return [[text or word for text, word in re.findall(r'"([^"]*)"|(\w+)', element)] for element in elements]


def question_kinds() -> str:
    path = "core/teaching/exam/exam.cpp"
    topics = dict(re.findall(r'(k\w+) = "(.*)";', source(path)))
    rows = []
    for number, name, question, protocol, _, topic, lesson, *_ in initializers(path, "kKinds"):
        kind = number if number.isdigit() else str(constant("core/teaching/exam/kind_numbers.h", number))
        rows.append([kind, f"{name}: {question}", topics[topic], protocol, lesson_link(lesson)])
    return table(["Kind", "Question", "Topic", "Protocol", "Taught in"], rows)


def invariants() -> str:
    rows = []
    for check, title, meaning, *aliases in initializers("core/simulator/check/checker.cpp", "kChecks"):
        rows.append([f"`{check}`", ", or ".join([title.partition(":")[0], *aliases]), meaning])
    return table(["ID", "Name", "Invariant"], rows)


def constant(path: str, name: str) -> int:
    """Returns a C++ constant that is written as a number, a product or a shift, such as `size_t{64} << 10`."""
    found = re.findall(rf"constexpr [^;()]*\b{name} = ([^,;]+)[,;]", source(path))
    expression = re.sub(r"\w+\{|[}' ]", "", found[0]) if len(found) == 1 else ""
    if not re.fullmatch(r"\d+(\*\d+)*(<<\d+)?", expression):
        raise ValueError(f"{path} must define {name} once, as a number, a product or a shift")
    product, _, shift = expression.partition("<<")
    return math.prod(map(int, product.split("*"))) << int(shift or 0)


def quantity(path: str, name: str, unit: str = "") -> str:
    value = constant(path, name)
    return next(f"{value // size:,}{suffix}" for size, suffix in UNITS[unit] if value % size == 0)


def limits(rows: dict[str, str]) -> str:
    def fill(text: str) -> str:
        return re.sub(r"\{(.*?)\}", lambda match: quantity(*match[1].split()), text)

    return table(["What", "Limit"], ([what, fill(text)] for what, text in rows.items()))


def all_lists(program: str) -> dict[str, str]:
    """Returns the Markdown of every list, by name."""
    purposes = {entry.term: " ".join(entry.lines) for entry in read_help(program).subcommands}
    subcommands = ([f"[`{name}`](#{name})", as_markdown(purpose)] for name, purpose in purposes.items())
    return {
        "subcommands": table(["Subcommand", "Purpose"], subcommands),
        **{f"flags {name}": flags(program, name) for name in purposes},
        "protocols": protocols(program),
        "lessons": lessons(program),
        "question kinds": question_kinds(),
        "invariants": invariants(),
        **{f"limits {name}": limits(rows) for name, rows in tomllib.loads(source("web/docs/limits.toml")).items()},
    }


def stale_pages(directory: Path, lists: dict[str, str]) -> dict[Path, str]:
    """Returns the new text of each stale page. Raises ValueError unless the blocks and the lists match one to one."""
    pages = {path: path.read_text(encoding="utf-8") for path in sorted(directory.glob("*.md"))}
    for path, text in pages.items():
        if re.findall(r"^<!-- generated: (.+) -->$", text, re.M) != BLOCK.findall(text):
            raise ValueError(f"{path.name} has a generated block without its <!-- end --> line")
        if unknown := set(BLOCK.findall(text)) - set(lists):
            raise ValueError(f"{path.name} has blocks for lists that do not exist: {sorted(unknown)}")
    names = [name for text in pages.values() for name in BLOCK.findall(text)]
    for name in lists:
        if names.count(name) != 1:
            raise ValueError(f"the manual needs exactly one block from <!-- generated: {name} --> to <!-- end -->")

    def block(match: re.Match[str]) -> str:
        return f"<!-- generated: {match[1]} -->\n\n{lists[match[1]]}\n\n<!-- end -->"

    return {path: fresh for path, text in pages.items() if (fresh := BLOCK.sub(block, text)) != text}


def main() -> None:
    if len(sys.argv) != 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    try:
        for path, text in stale_pages(DOCS, all_lists(sys.argv[1])).items():
            path.write_text(text, encoding="utf-8")
            print(f"Rewrote {path.relative_to(ROOT)}")
    except (OSError, ValueError, subprocess.CalledProcessError) as error:
        sys.exit(f"write_lists.py: {error}")


if __name__ == "__main__":
    main()
