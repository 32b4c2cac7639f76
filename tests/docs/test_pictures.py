"""Every picture in the README and the manual is generated, and every page about a screen has one."""

import re
import unittest
from pathlib import Path

from pages import DOCS, ROOT, Page, markdown_pages

PICTURES = ROOT / "ui/pictures"
SCREEN_PAGES = "authoring controls exports lab omnipaxos operating-servers teaching traces user-guide"


def pictures_of(page):
    return {Path(link).name for link in re.findall(r"!\[[^\]]+\]\(([^)]+)\)", page.prose)}


class Pictures(unittest.TestCase):
    def test_the_pictures_that_are_shown_are_those_that_are_generated(self):
        shown = set().union(*map(pictures_of, markdown_pages()))
        generated = set(re.findall(r"^\w+ ([\w-]+\.(?:png|gif))\b", (PICTURES / "generate.sh").read_text(), re.M))
        stored = {path.name for path in PICTURES.iterdir() if path.suffix in (".png", ".gif")}
        self.assertEqual(shown, generated)
        self.assertEqual(stored, generated)

    def test_every_page_about_a_screen_has_a_picture(self):
        self.assertEqual([name for name in SCREEN_PAGES.split() if not pictures_of(Page(DOCS / f"{name}.md"))], [])
