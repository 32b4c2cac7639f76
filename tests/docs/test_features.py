"""Each row of the manual's feature tables names a test that exists."""

import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "web/docs/features.md"
# A file, optionally followed by the name of one of its tests.
CITATION = re.compile(r"`(tests/[^`]+)`(?:: “([^”]+)”)?")
TEST_NAME = re.compile(r'TEST_CASE\(\s*"([^"]+)"')


def problems(row: str) -> list[str]:
    """Returns what is wrong with the last column of a table row."""
    citations = CITATION.findall(row.rstrip(" |").rsplit("|", 1)[-1])
    if not citations:
        return [f"no test is named in: {row}"]
    found = []
    for file, name in citations:
        path = ROOT / file
        if not path.is_file():
            found.append(f"{file} does not exist")
        elif path.parent.name == "examples":
            if not (ROOT / "core/examples" / f"{path.stem}.cpp").is_file():
                found.append(f"no example prints {file}")
        elif name not in TEST_NAME.findall(path.read_text()):
            found.append(f"{file} has no test named “{name}”")
    return found


class Features(unittest.TestCase):
    def test_every_feature_names_an_existing_test(self) -> None:
        rows = [line for line in PAGE.read_text().splitlines() if re.match(r"\| (?!Feature \|)", line)]
        self.assertGreater(len(rows), 60)
        self.assertEqual([problem for row in rows for problem in problems(row)], [])

    def test_a_wrong_citation_is_noticed(self) -> None:
        for cell in ("", "`tests/none.cpp`", "`tests/core/test_codec.cpp`", "`tests/core/test_codec.cpp`: “bytes”"):
            self.assertTrue(problems(f"| a | b | {cell} |"), cell)
