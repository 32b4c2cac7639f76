"""Converts the manual from Markdown to the static HTML pages that are published with the site.

Usage: write_manual.py OUTPUT_DIRECTORY [RELEASE_URL]

The navigation follows the sections and links of web/docs/index.md. The pages use no scripts and no inline styles, so
they work under the site's content security policy.
"""

import html
import re
import shutil
import sys
import tomllib
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

import markdown  # type: ignore[import]

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "web/docs"
RULES = ROOT / "core/rules"
SCENARIOS = ROOT / "scenarios"
STYLESHEET = DOCS / "manual.css"
HEADINGS = {"h1", "h2", "h3", "h4", "h5", "h6"}
MIN_SECTIONS_FOR_OUTLINE = 4

TEMPLATE = """<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy"
  content="default-src 'none'; style-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="dark light">
<title>{title}</title>
<link rel="icon" href="../icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="manual.css">
</head>
<body>
<header><a href="index.html">Paxoscope manual</a> <a href="../index.html">Open the app</a></header>
{main}
<nav aria-label="Manual">
{navigation}
</nav>
</body>
</html>
"""


@dataclass
class Section:
    """A group of pages in the navigation."""

    title: str
    pages: list[tuple[str, str]]  # (file name, label)


def text_of(element: Element) -> str:
    return "".join(element.itertext())


def page_name(source: Path) -> str | None:
    """Returns the name under which a file is published, or None if it is not a page of the manual."""
    prefix = {DOCS: "", RULES: "rules-"}.get(source.parent)
    return f"{prefix}{source.stem}.html" if prefix is not None and source.suffix == ".md" else None


def parse(source: Path) -> Element:
    """Returns a Markdown file as a <main> element. Raises ValueError if it contains malformed raw HTML."""
    text = re.sub(r"^<!--.*-->$", "", source.read_text(encoding="utf-8"), flags=re.MULTILINE)
    body = markdown.markdown(text, extensions=["tables", "fenced_code", "sane_lists"], output_format="xhtml")
    try:
        return ElementTree.fromstring(f"<main>{body}</main>")
    except ElementTree.ParseError as error:
        line = body.splitlines()[error.position[0] - 1]
        raise ValueError(f"{source}: put angle brackets and entities in backticks, near: {line}") from error


def add_anchors(main: Element) -> None:
    """Gives each heading the id that GitHub gives it, so that the same links work in Markdown and in HTML."""
    seen: Counter[str] = Counter()
    for heading in main.iter():
        if heading.tag in HEADINGS:
            slug = re.sub(r"[^\w\- ]", "", text_of(heading).lower()).replace(" ", "-")
            heading.set("id", f"{slug}-{seen[slug]}" if seen[slug] else slug)
            seen[slug] += 1


def rewrite_links(main: Element, source: Path) -> None:
    """Points links at the published pages, and at scenarios in the app. A link to another file becomes plain code."""
    for link in main.iter("a"):
        url = urlsplit(link.attrib["href"])
        if url.scheme or not url.path:
            continue
        target = (source.parent / url.path).resolve()
        if name := page_name(target):
            link.set("href", f"{name}#{url.fragment}" if url.fragment else name)
        elif target.parent == SCENARIOS and target.suffix == ".toml":
            protocol = tomllib.loads(target.read_text(encoding="utf-8"))["protocols"][0]
            link.set("href", f"../index.html#v1/{target.stem}/{protocol}")
        else:
            link.tag = "span" if len(link) else "code"
            link.attrib.clear()


def copy_pictures(main: Element, source: Path, output: Path) -> None:
    """Copies the page's pictures, and links each one to its full-size version."""
    for picture in list(main.iter("img")):
        file = source.parent / picture.attrib["src"]
        shutil.copyfile(file, output / file.name)
        image = Element("img", src=file.name, alt=picture.get("alt", ""))
        picture.tag = "a"
        picture.attrib = {"href": file.name}
        picture.append(image)


def adapt_tables(main: Element) -> None:
    for table in main.iter("table"):
        for element in table.iter():
            element.attrib.pop("style", None)  # Column alignment is an inline style, which the policy forbids.
            if element.tag == "code" and element.text:
                element.text = element.text.replace("\\|", "|")  # Python-Markdown keeps the escape; GitHub drops it.


def add_outline(main: Element) -> None:
    """Lists a long page's sections below its title."""
    headings = main.findall("h2")
    if len(headings) < MIN_SECTIONS_FOR_OUTLINE:
        return
    outline = Element("ul", {"class": "outline", "aria-label": "On this page"})
    for heading in headings:
        item = ElementTree.SubElement(outline, "li")
        ElementTree.SubElement(item, "a", href=f"#{heading.attrib['id']}").text = text_of(heading)
    main.insert(1, outline)


def read_contents() -> list[Section]:
    index = DOCS / "index.md"
    main = parse(index)
    rewrite_links(main, index)
    sections: list[Section] = []
    for element in main.iter():
        if element.tag == "h2":
            sections.append(Section(text_of(element), []))
        elif element.tag == "a" and sections:
            sections[-1].pages.append((element.attrib["href"], text_of(element)))
    return sections


def navigation(sections: list[Section], current: str) -> str:
    lines = []
    for section in sections:
        lines.append(f"<h2>{html.escape(section.title)}</h2>\n<ul>")
        for name, label in section.pages:
            mark = ' aria-current="page"' if name == current else ""
            lines.append(f'<li><a href="{html.escape(name)}"{mark}>{html.escape(label)}</a></li>')
        lines.append("</ul>")
    return "\n".join(lines)


def write_manual(output: Path, release_url: str = "RELEASE_URL") -> None:
    """Writes every page. `release_url` replaces the placeholder in the install command."""
    output.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(STYLESHEET, output / STYLESHEET.name)
    sections = read_contents()
    for source in sorted([*DOCS.iterdir(), *RULES.iterdir()]):
        name = page_name(source)
        if name is None:
            continue
        main = parse(source)
        add_anchors(main)
        rewrite_links(main, source)
        copy_pictures(main, source, output)
        adapt_tables(main)
        title = text_of(main[0])
        if name != "index.html":
            add_outline(main)
            title += " · Paxoscope manual"
        page = TEMPLATE.format(
            title=html.escape(title),
            main=ElementTree.tostring(main, encoding="unicode", method="html"),
            navigation=navigation(sections, name),
        )
        page = re.sub(r"\bRELEASE_URL/", f"{html.escape(release_url.rstrip('/'))}/", page)
        (output / name).write_text(page, encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    try:
        write_manual(Path(sys.argv[1]), *sys.argv[2:])
    except (OSError, ValueError) as failure:
        sys.exit(f"write_manual.py: {failure}")
