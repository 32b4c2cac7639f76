"""Users read version numbers. Only the changelog's table of releases names commits."""

import json
import re
import subprocess
import unittest

from pages import DOCS, ROOT, Page, markdown_pages
from shell import PROGRAM

RELEASE_ROW = re.compile(r"^\| (\d+\.\d+\.\d+) \|.*\| `([0-9a-f]{7,40})` \|$", re.M)
RELEASES = dict(RELEASE_ROW.findall(Page(DOCS / "changelog.md").text))
RELEASE_COMMIT = re.compile("|".join(commit[:7] for commit in RELEASES.values()))
ANY_COMMIT = re.compile(r"\b(?=[a-f]*\d)(?=\d*[a-f])[0-9a-f]{7,40}\b")
STRING_LITERAL = re.compile(r'"(?:[^"\\\n]|\\.)*"')


def commits_in(text):
    """Returns the hashes in Markdown text. A fixture's directory or a URL may contain one."""
    text = re.sub(r"tests/compat/\w+|https://\S+", "", RELEASE_ROW.sub("", text))
    prose = re.sub(r"```.*?```|`[^`\n]*`", "", text, flags=re.S)
    return sorted({*RELEASE_COMMIT.findall(text), *ANY_COMMIT.findall(prose)})


def output_of(*arguments):
    return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True, check=True).stdout


class Versions(unittest.TestCase):
    def test_the_current_version_is_the_same_everywhere(self):
        version = json.loads((ROOT / "package.json").read_text())["version"]
        lock = json.loads((ROOT / "package-lock.json").read_text())
        self.assertEqual([lock["version"], lock["packages"][""]["version"]], [version, version])
        self.assertEqual(output_of("--version"), f"paxoscope {version}\n")
        sections = re.findall(r"^## (\d\S*)$", Page(DOCS / "changelog.md").prose, re.M)
        self.assertEqual(sections[:1], [version])
        self.assertEqual(sections, list(dict.fromkeys([version, *RELEASES]))[: len(sections)])

    def test_no_page_names_a_commit(self):
        self.assertEqual({page.name: found for page in markdown_pages() if (found := commits_in(page.text))}, {})

    def test_no_help_text_names_a_commit(self):
        subcommands = re.findall(r"^  ([a-z][\w-]*) ", output_of("--help").partition("Subcommands:")[2], re.M)
        self.assertIn("serve-register", subcommands)
        self.assertEqual({name: found for name in subcommands if (found := commits_in(output_of(name, "--help")))}, {})

    def test_no_message_header_or_file_of_the_site_names_a_release_by_its_commit(self):
        whole = [*ROOT.glob("core/**/*.h"), *ROOT.glob("scenarios/**/*.toml"), *ROOT.glob("public/*")]
        whole += [*ROOT.glob("web/*.js"), *ROOT.glob("web/*.d.ts"), *ROOT.glob("core/examples/*")]
        texts = {path: path.read_text(encoding="utf-8", errors="replace") for path in whole if path.is_file()}
        for directory in ("core", "ui", "web"):
            for path in (*ROOT.glob(f"{directory}/**/*.cpp"), *ROOT.glob(f"{directory}/**/*.h")):
                texts.setdefault(path, " ".join(STRING_LITERAL.findall(path.read_text(encoding="utf-8"))))
        self.assertEqual([str(path) for path, text in texts.items() if RELEASE_COMMIT.search(text)], [])

    def test_a_commit_is_noticed(self):
        first = RELEASES["0.0.1"]
        self.assertEqual(commits_in(f"Since `{first}` and 0badc0de, not tests/compat/{first}/."), ["0badc0de", first])
