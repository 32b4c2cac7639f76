"""Rewrites web/docs/library-reference.md from the comments of the library's public headers. Needs Doxygen.

Usage: write_reference.py

tests/reference/test_reference.py fails if the page is stale.
"""

import html
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "web/docs/library-reference.md"

INTRODUCTION = """\
# Library reference

<!-- web/cmake/write_reference.py generates this page from the headers' comments. -->

These are the public headers of the [C++ library](library.md). Include them as `<paxoscope/node/node.h>`. The headers
that they include are installed too, but are internal: do not include those, because any release may move them.

Names are in the namespace `paxoscope`. Each type and function comes with the first sentence of its comment. The header
has the signature, a struct's fields and the whole contract."""

# Patterns for the names that C++ makes public, but that only the library uses. A name also stands for its members.
INTERNAL = r"""
    (\w+::)?detail
    (.+::)?(fields|broken_fact)
    NodeCore::(?!metrics$|resign$).+
    native::(StateFiles|read_state_file|stream_state_file|state_file_of)
    omnipaxos::(WritePosition|install_snapshot|deep_copy)
    omnipaxos::OmniPaxos::(next_configuration|release)
    (.+::)\w+_elapsed_ticks
    raft::Raft::(agreed|granted|refused|heard_count|round|confirmed_round|steps|trace_(?!lines)\w+)
    Finder EntryFinder OutlineWriter server_label
    World::(touched|actor|marked|played|waiting_in_tray|signing_clients|was_signed|\w+_situation)
""".split()

DOXYFILE = """
INPUT = headers
RECURSIVE = YES
STRIP_FROM_PATH = headers
EXTRACT_ALL = YES
AUTOLINK_SUPPORT = NO
MARKDOWN_SUPPORT = NO
SEARCH_INCLUDES = NO
GENERATE_HTML = NO
GENERATE_LATEX = NO
GENERATE_XML = YES
XML_PROGRAMLISTING = NO
HAVE_DOT = NO
QUIET = YES
WARNINGS = NO
"""


@dataclass(frozen=True, order=True)
class Entry:
    """A type or a function."""

    line: int
    name: str  # Qualified, but without `paxoscope::`.
    is_function: bool
    owner: str  # The class of a member, or else empty.
    summary: str

    def label(self) -> str:
        """Returns the name as Markdown. A member's name needs no namespace, because it follows its class."""
        name = "::".join(self.name.split("::")[-2:]) if self.owner else self.name
        return f"`{name}()`" if self.is_function else f"`{name}`"


def read_list(name: str) -> list[str]:
    """Returns the lines of a list in core/cmake, with its `##` headings but without its comments."""
    return re.findall(r"^(?:## |[^#\n]).*", (ROOT / "core/cmake" / name).read_text(encoding="utf-8"), re.M)


def for_doxygen(source: str) -> str:
    """Turns a header's plain comments into documentation, and keeps Doxygen from reading commands in any comment."""
    lines: list[str] = []
    # Doxygen would list a forward declaration, or give its comment to the next class.
    for line in re.sub(r"(?m)^(class|struct) \w+;.*", "", source).splitlines():
        comment = re.fullmatch(r'((?:[^"/]|"(?:[^"\\]|\\.)*"|/(?!/))*)//(?:/<?)?(.*)', line)
        if comment:
            code, text = comment.groups()
            text = re.sub(r'[\\@<>&#%$"]|::|---?', r"\\\g<0>", text)
            if re.match(r" (\\--|NOLINT|namespace\b)", text):  # A section's title, or a remark for a tool.
                line = code
            elif code.strip():
                line = f"{code}///<{text}" if code.rstrip().endswith((";", ",", "}")) else code
            elif text.startswith("   "):  # A row of a list or of an example ends the sentence before it.
                line = f"///\n///{text}"
            else:
                line = f"{code}///{text}"
        lines.append(line)
    # Doxygen would attach a comment that a blank line follows to the next declaration.
    return "/// @file\n" + re.sub(r"\n(?: *///.*\n)+\n", "\n\n", "\n".join(lines) + "\n")


def summary_of(element: Element) -> str:
    """Returns the first sentence of an element's comment."""
    paragraphs = (*element.findall("briefdescription/para"), *element.findall("detaileddescription/para"))
    text = " ".join("".join(paragraphs[0].itertext()).split()) if paragraphs else ""
    return re.sub(r":$", ".", re.split(r"(?<=[.?])(?<!e\.g\.)(?<!i\.e\.)(?<! al\.)(?<!…\?) ", text)[0])


def is_listed(member: Element, owner: str) -> bool:
    """Leaves out data, operators, destructors, a class's type aliases, and constructors without a comment."""
    kinds = ("function", "enum") if owner else ("function", "enum", "typedef")
    return (
        member.get("prot") == "public"
        and member.get("kind") in kinds
        and member.findtext("name", "").isidentifier()
        and not member.findtext("argsstring", "").endswith("delete")
        and (member.findtext("name") != owner.rpartition("::")[2] or summary_of(member) != "")
    )


def entries_of(compound: Element) -> Iterator[tuple[str, Entry]]:
    """Yields the entries of one of Doxygen's classes, concepts or namespaces, each with its header."""
    outermost, *scope = re.sub(r"<.*>", "", compound.findtext("compoundname", "")).split("::")
    if outermost != "paxoscope" or compound.get("prot", "public") != "public":
        return
    owner = "" if compound.get("kind") == "namespace" else "::".join(scope)
    # A nested type without a comment is only named among its class's members.
    is_minor = not summary_of(compound) and len(scope) > 1 and scope[-2][0].isupper()
    found = [(compound, owner, "::".join(scope[:-1]) if is_minor else "")] if owner else []
    for member in compound.iter("memberdef"):
        if is_listed(member, owner):
            found.append((member, "::".join([*scope, member.findtext("name", "")]), owner))
    for element, name, member_of in found:
        if not re.match(rf"({'|'.join(INTERNAL)})(::|$)", name):
            location = element.findall("location")[0].attrib
            is_function = element.get("kind") == "function"
            yield location["file"], Entry(int(location["line"]), name, is_function, member_of, summary_of(element))


def run_doxygen(sources: dict[str, str]) -> tuple[dict[str, str], dict[str, list[Entry]]]:
    """Returns each header's summary, and its entries in the order of their lines."""
    summaries: dict[str, str] = {}
    entries: dict[str, list[Entry]] = {header: [] for header in sources}
    with tempfile.TemporaryDirectory() as directory:
        for header, text in sources.items():
            copy = Path(directory, "headers", header)
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_text(for_doxygen(text), encoding="utf-8")
        subprocess.run(["doxygen", "-"], input=DOXYFILE, text=True, cwd=directory, check=True)
        for file in Path(directory, "xml").glob("*.xml"):
            for compound in ElementTree.parse(file).iter("compounddef"):
                if compound.get("kind") == "file":
                    summaries[compound.findall("location")[0].attrib["file"]] = summary_of(compound)
                for header, entry in entries_of(compound):
                    entries[header].append(entry)
    return summaries, {header: sorted(found) for header, found in entries.items()}


def as_markdown(text: str) -> str:
    """Escapes a comment, apart from what it has in backticks."""
    parts = re.split(r"(`[^`]+`)", text)
    parts[::2] = (re.sub(r"[\\*\[`]|\b_", r"\\\g<0>", html.escape(part, quote=False)) for part in parts[::2])
    return "".join(parts).replace("|", r"\|")


def table_of(entries: list[Entry]) -> str:
    """Gives each name one row, with the first comment of its overloads. A class's members without one share a row."""
    by_name: dict[str, Entry] = {}
    for entry in entries:
        if entry.name not in by_name or (entry.summary and not by_name[entry.name].summary):
            by_name[entry.name] = entry
    rows = ["| Name | Description |", "|---|---|"]
    for entry in (entry for entry in by_name.values() if not entry.owner):
        members = [member for member in by_name.values() if member.owner == entry.name]
        label = entry.label() if entry.is_function else f"**{entry.label()}**"
        rows.append(f"| {label} | {as_markdown(entry.summary)} |")
        rows += [f"| {member.label()} | {as_markdown(member.summary)} |" for member in members if member.summary]
        if others := [f"`{member.name.rpartition('::')[2]}`" for member in members if not member.summary]:
            rows.append(f"| {'Other members' if len(others) < len(members) else 'Members'} | {', '.join(others)} |")
    return "\n".join(rows)


def describe(groups: dict[str, dict[str, str]]) -> str:
    """Returns the page, from each heading's headers and their text."""
    summaries, entries = run_doxygen({header: text for group in groups.values() for header, text in group.items()})
    overview, sections = ["| For | Headers |", "|---|---|"], []
    for heading, headers in groups.items():
        links = (f"[`{header}`](#{re.sub(r'[/.]', '', header)})" for header in headers)
        overview.append(f"| {heading} | {', '.join(links)} |")
        sections.append(f"## {heading}")
        for header in headers:
            sections += [f"### `{header}`", as_markdown(summaries[header]), table_of(entries[header])]
    return "\n\n".join([INTRODUCTION, "\n".join(overview), *filter(None, sections)]) + "\n"


def public_headers() -> dict[str, dict[str, str]]:
    """Returns the text of each public header, under its heading."""
    roots = [ROOT / line.split()[0] for line in read_list("include-roots.txt")]
    groups: dict[str, dict[str, str]] = {}
    for line in read_list("public-headers.txt"):
        if line.startswith("## "):
            group = groups.setdefault(line.removeprefix("## "), {})
        elif files := [root / line for root in roots if (root / line).is_file()]:
            group[line] = files[0].read_text(encoding="utf-8")
        else:
            raise ValueError(f"public-headers.txt names {line}, which is in none of the include roots")
    return groups


if __name__ == "__main__":
    if len(sys.argv) != 1:
        sys.exit(__doc__)
    try:
        PAGE.write_text(describe(public_headers()), encoding="utf-8")
    except (OSError, ValueError, subprocess.CalledProcessError) as error:
        sys.exit(f"write_reference.py: {error}")
