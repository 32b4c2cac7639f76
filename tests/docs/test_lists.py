"""The manual's generated lists match the built command and the sources."""

import importlib
import sys
import tempfile
import unittest
from pathlib import Path

from pages import DOCS, ROOT
from shell import PROGRAM

sys.path.append(str(ROOT / "web/cmake"))
write_lists = importlib.import_module("write_lists")


class Lists(unittest.TestCase):
    def test_no_list_is_stale(self):
        if stale := write_lists.stale_pages(DOCS, write_lists.all_lists(str(PROGRAM))):
            names = ", ".join(path.name for path in stale)
            self.fail(f"Stale lists in {names}. Regenerate them with: python3 web/cmake/write_lists.py {PROGRAM}")


class Generator(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def rewritten(self, text):
        (self.directory / "a.md").write_text(text, encoding="utf-8")
        return list(write_lists.stale_pages(self.directory, {"x": "new"}).values())

    def test_only_a_stale_block_is_rewritten(self):
        fresh = "before\n<!-- generated: x -->\n\nnew\n\n<!-- end -->\nafter\n"
        self.assertEqual(self.rewritten(fresh.replace("new", "old")), [fresh])
        self.assertEqual(self.rewritten(fresh), [])

    def test_blocks_must_match_the_lists(self):
        start, end = "<!-- generated: x -->\n", "<!-- end -->\n"
        for text, message in (
            ("no block\n", "exactly one block"),
            (2 * (start + end), "exactly one block"),
            (start + "prose\n" + start + end, "without its"),
            ("<!-- generated: y -->\n" + end, "do not exist"),
        ):
            with self.subTest(text), self.assertRaisesRegex(ValueError, message):
                self.rewritten(text)

    def test_limits_are_read_from_plain_constants(self):
        header = self.directory / "a.h"
        header.write_text("constexpr size_t kA = 20'000, kB = size_t{2} << 20, kC = 64 * 1024, kD = 2 * kA;\n")
        self.assertEqual(write_lists.quantity(header, "kA"), "20,000")
        self.assertEqual(write_lists.quantity(header, "kA", "us"), "20 ms")
        self.assertEqual(write_lists.quantity(header, "kB", "bytes"), "2 MiB")
        self.assertEqual(write_lists.quantity(header, "kC", "bytes"), "64 KiB")
        for name in ("kD", "kMissing"):
            with self.subTest(name), self.assertRaisesRegex(ValueError, f"must define {name} once"):
                write_lists.quantity(header, name)

    def test_help_in_another_layout_is_refused(self):
        parse_help = importlib.import_module("write_man_page").parse_help
        text = "Usage: p [OPTIONS] SUBCOMMAND\nOptions:\n  -h,--help  Help\nSubcommands:\n  run  Run\n"
        self.assertEqual([entry.term for entry in parse_help(text).subcommands], ["run"])
        for old, new in (("Usage: ", ""), ("Subcommands:", "SUBCOMMANDS:"), ("  -h,--help", "      --help")):
            with self.subTest(old), self.assertRaisesRegex(ValueError, "cannot find"):
                parse_help(text.replace(old, new))

    def test_a_flag_keeps_its_constraints(self):
        self.assertEqual(
            write_lists.describe_flag("--count,--number UINT:INT in [1 - 1000]=3 Excludes: --all --none"),
            ("`--count N`, `--number N`", ["From 1 to 1,000.", "Default: `3`.", "Excludes `--all`, `--none`."]),
        )
