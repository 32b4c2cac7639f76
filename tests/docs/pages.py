"""Reads the project's Markdown pages and their HTML versions: code samples, links and anchors."""

import functools
import os
import re
from collections import Counter
from dataclasses import dataclass
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import urlsplit

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "web/docs"
SOURCE_DIRECTORIES = ("core", "public", "scenarios", "tests", "ui", "web")
APP_SECTIONS = ("course", "lab", "practice", "solve", "reference", "teachers")

FENCE = re.compile(r"^(?P<skip><!-- not run: [^\n]+ -->\n)?```(?P<language>\w*)\n(?P<code>.*?)^```$", re.M | re.S)


@dataclass
class Sample:
    language: str
    code: str
    runnable: bool


class Page:
    """A Markdown file, or another `text` for its path."""

    def __init__(self, path, text=None):
        self.path = path
        self.name = os.path.relpath(path, ROOT)
        self.text = path.read_text(encoding="utf-8") if text is None else text
        self.samples = [Sample(m["language"], m["code"], not m["skip"]) for m in FENCE.finditer(self.text)]
        self.prose = FENCE.sub("", self.text)

    def code(self, language):
        """Returns the samples in this language that are not marked "not run"."""
        return [sample.code for sample in self.samples if sample.language == language and sample.runnable]

    def links(self):
        return re.findall(r"\]\(([^)\s]+)\)", re.sub(r"`[^`\n]*`", "", self.prose))

    def anchors(self):
        """Returns the ids that GitHub gives the headings."""
        headings = re.findall(r"^#+ (.+)$", self.prose, re.M)
        slugs = Counter(re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings)
        return {f"{slug}-{repeat}" if repeat else slug for slug, count in slugs.items() for repeat in range(count)}

    def section(self, title):
        """Returns the text under a second-level heading, or an empty string."""
        found = re.search(rf"^## {re.escape(title)}\n(.*?)(?=^## |\Z)", self.prose, re.M | re.S)
        return found[1] if found else ""


class HtmlPage(HTMLParser):
    """A generated page."""

    def __init__(self, path):
        super().__init__()
        self.path = path
        self.elements = []
        self.feed(path.read_text(encoding="utf-8"))

    def handle_starttag(self, tag, attrs):
        self.elements.append((tag, dict(attrs)))

    def attribute_values(self, *names):
        return [attributes[name] for _, attributes in self.elements for name in names if name in attributes]

    def links(self):
        return self.attribute_values("href", "src")

    def anchors(self):
        return set(self.attribute_values("id"))


def markdown_pages():
    """Returns every Markdown file of the project."""
    nested = [path for directory in SOURCE_DIRECTORIES for path in (ROOT / directory).rglob("*.md")]
    return [Page(path) for path in sorted([*ROOT.glob("*.md"), *nested])]


@functools.cache
def anchors_in(page_type, path):
    """Many links lead to the same few pages, so each is parsed once."""
    return page_type(path).anchors()


def broken_links(page):
    """Returns the relative links of a Page or HtmlPage whose file or anchor does not exist."""
    broken = []
    for link in page.links():
        url = urlsplit(link)
        if url.scheme:
            continue
        target = page.path.parent / url.path if url.path else page.path
        if url.path == "../index.html" and url.fragment in APP_SECTIONS:
            continue
        if scenario := re.fullmatch(r"v1/([\w-]+)/[\w-]+(\?step=\d+)?", url.fragment):  # A link into the app.
            if not target.exists() or not (ROOT / f"scenarios/{scenario[1]}.toml").exists():
                broken.append(link)
        elif not target.exists() or (url.fragment and url.fragment not in anchors_in(type(page), target)):
            broken.append(link)
    return broken
