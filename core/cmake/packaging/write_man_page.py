"""Writes a program's man page from its --help, so that the two always agree.

Usage: write_man_page.py PROGRAM VERSION OUTPUT
"""

import os
import re
import subprocess
import sys
import time
from dataclasses import dataclass, field
from pathlib import Path

SUMMARIES = {
    "paxoscope": "visualize, simulate, test and run consensus protocols",
    "paxoscope-desktop": "consensus visualizer in a desktop window",
}
ENTRY = re.compile(r"  (\S.*?)(?: {2,}(\S.*))?")


@dataclass
class Entry:
    """An option, an argument or a subcommand, with the lines that explain it."""

    term: str
    lines: list[str]


@dataclass
class Help:
    """The parts of a --help text."""

    usage: str = ""
    introduction: list[str] = field(default_factory=list)
    options: list[Entry] = field(default_factory=list)
    subcommands: list[Entry] = field(default_factory=list)
    remarks: list[str] = field(default_factory=list)


def read_help(*command: str) -> Help:
    return parse_help(subprocess.run([*command, "--help"], stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout)


def parse_help(text: str) -> Help:
    """Reads the layout of ui/arguments/help.cpp. Raises ValueError for another layout, rather than lose a section."""
    result = Help()
    entries = result.options
    for line in filter(str.strip, text.splitlines()):
        if line.startswith("Usage: "):
            result.usage = line.removeprefix("Usage: ")
        elif re.fullmatch(r"\w[\w ]*:", line):
            entries = result.subcommands if line == "Subcommands:" else result.options
        elif entry := ENTRY.fullmatch(line):
            entries.append(Entry(entry[1], [entry[2]] if entry[2] else []))
        elif line.startswith(" ") and entries:
            entries[-1].lines.append(line.strip())
        else:
            (result.remarks if result.options else result.introduction).append(line.strip())
    lacks_subcommands = "SUBCOMMAND" in result.usage and not result.subcommands
    if not result.usage or lacks_subcommands or not any(entry.term.startswith("-") for entry in result.options):
        raise ValueError(f"cannot find the usage line, the options or the subcommands in this --help:\n{text}")
    return result


def escape(text: str) -> str:
    """Returns a line of text as roff. The leading \\& keeps a full stop or an apostrophe from starting a request."""
    text = text.replace("\\", r"\e").replace("-", r"\-").replace("'", r"\(aq")
    return r"\&" + re.sub(r"[^\x00-\x7f]", lambda match: rf"\[u{ord(match[0]):04X}]", text)


def describe_entries(entries: list[Entry]) -> list[str]:
    lines = []
    for entry in entries:
        if entry.term == "-h,--help":
            continue
        lines += [".TP", rf"\fB{escape(entry.term)}\fR"]
        previous = ""
        for line in entry.lines:
            if previous and re.match(r"[\w-]+: ", line) and re.match(r"[\w-]+: |.*:$", previous):
                lines.append(".br")  # The items of a list each start a line.
            lines.append(escape(line))
            previous = line
    return lines


def describe_options(page: Help) -> list[str]:
    return describe_entries(page.options) + [line for text in page.remarks for line in (".PP", escape(text))]


def man_page(program: Path, version: str) -> str:
    name = program.name
    page = read_help(str(program))
    date = time.strftime("%Y-%m-%d", time.gmtime(int(os.environ.get("SOURCE_DATE_EPOCH", time.time()))))
    lines = [f'.TH {name.upper()} 1 {date} "Paxoscope {version}" "User Commands"', ".nh", ".ad l"]
    lines += [".SH NAME", rf"{name} \- {SUMMARIES[name]}", ".SH SYNOPSIS", escape(page.usage)]
    lines += [".SH DESCRIPTION", *map(escape, page.introduction), *describe_entries(page.subcommands)]
    lines += [".SH OPTIONS", ".TP", r"\fB\-h, \-\-help\fR", "Print a summary of the options and exit"]
    lines += describe_options(page)
    if page.subcommands:
        lines.append(".SH SUBCOMMANDS")
    for entry in page.subcommands:
        subcommand = read_help(str(program), entry.term)
        lines += [f'.SS "{name} {entry.term}"', rf"\fB{escape(subcommand.usage)}\fR", ".PP"]
        lines += [*map(escape, subcommand.introduction), *describe_options(subcommand)]
    lines += [".SH SEE ALSO", *(f".BR {other} (1)" for other in SUMMARIES if other != name)]
    lines += [".PP", r"\fBpaxoscope open\fR serves the full manual under \fIdocs/\fR."]
    return "\n".join(lines) + "\n"


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    Path(sys.argv[3]).write_text(man_page(Path(sys.argv[1]).resolve(), sys.argv[2]), encoding="ascii")
