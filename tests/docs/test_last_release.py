"""What test_docs.py cannot show by running the last release's samples: that the record and its upgrade steps are right,
and that the samples which cannot run here have lost nothing."""

import functools
import re
import subprocess
import unittest

from last_release import STEPS, recorded, upgraded_pages
from pages import DOCS, Page, markdown_pages
from shell import PROGRAM

# A command's words end where the shell's next command, a comment or the tested program begins.
COMMAND = re.compile(r"\bpaxoscope(-desktop| [a-z][a-z-]*)((?: (?!-- )[^\s|&;#]+)*)")
FLAG = re.compile(r"(?<![\w-])--[a-z][a-z-]*")


@functools.cache
def known_flags(command):
    """Returns the flags in the help of "paxoscope" + `command`, or None if this build lacks the desktop app."""
    words = f"paxoscope{command} --help".split()
    if command == "-desktop" and not PROGRAM.with_name(words[0]).exists():
        return None
    text = subprocess.run([PROGRAM.with_name(words[0]), *words[1:]], capture_output=True, text=True).stdout
    # An unknown subcommand prints the general help.
    return set(FLAG.findall(text)) if f"paxoscope{command}" in text else set()


def unknown_flags(script):
    lines = re.sub(r"\s*\\\n\s*", " ", script).splitlines()
    commands = [found for line in lines if not line.startswith("cmake") for found in COMMAND.findall(line)]
    return [
        f"paxoscope{command} {flag}"
        for command, arguments in commands
        if known_flags(command) is not None
        for flag in ("--help", *FLAG.findall(arguments))
        if flag not in known_flags(command)
    ]


def not_run(pages, language):
    return {one.code for page in pages for one in page.samples if one.language == language and not one.runnable}


class LastRelease(unittest.TestCase):
    def test_the_newest_release_is_the_recorded_one(self):
        newest = re.search(r"^\| (\d+\.\d+\.\d+) \|", Page(DOCS / "changelog.md").prose, re.M)[1]
        self.assertEqual(recorded()["version"], newest)

    def test_every_upgrade_step_applies_and_is_in_the_changelog(self):
        news = Page(DOCS / "changelog.md").prose.partition(f"\n## {recorded()['version']}\n")[0]
        for step in STEPS:
            with self.subTest(step["old"]):
                self.assertTrue(any(step["old"] in text for text in recorded()["files"].values()), "it changes nothing")
                self.assertTrue(step["changelog"] in news, f"the changelog lacks: {step['changelog']}")

    def test_commands_that_cannot_run_here_keep_their_flags(self):
        self.assertEqual([flag for code in not_run(upgraded_pages(), "sh") for flag in unknown_flags(code)], [])

    def test_javascript_that_needs_a_browser_or_a_bundler_is_still_in_the_manual(self):
        self.assertEqual(not_run(upgraded_pages(), "js") - not_run(markdown_pages(), "js"), set())

    def test_a_removed_flag_or_subcommand_is_found(self):
        script = "paxoscope test --seed 7 \\\n  --gone -- node --theirs\npaxoscope gone | jq --raw-output\n"
        self.assertEqual(unknown_flags(script), ["paxoscope test --gone", "paxoscope gone --help"])
