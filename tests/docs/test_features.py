"""Each row of the manual's feature tables names a test that exists."""

import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "web/docs/features.md"
# A file, optionally followed by the names of some of its tests, each in a comment.
CITATION = re.compile(r"`(tests/[^`]+)`((?:<!-- .+? -->)*)")
TEST_NAME = re.compile(r'TEST_CASE\(\s*"([^"]+)"')


def problems(row: str) -> list[str]:
    """Returns what is wrong with the last column of a table row."""
    citations = CITATION.findall(row.rstrip(" |").rsplit("|", 1)[-1])
    if not citations:
        return [f"no test is named in: {row}"]
    found = []
    for file, comments in citations:
        names = re.findall(r"<!-- (.+?) -->", comments) or [""]
        path = ROOT / file
        if not path.is_file():
            found.append(f"{file} does not exist")
        elif path.parent.name == "examples":
            if not (ROOT / "core/examples" / f"{path.stem}.cpp").is_file():
                found.append(f"no example prints {file}")
        else:
            tests = TEST_NAME.findall(path.read_text())
            found += [f"{file} has no test named “{name}”" for name in names if name not in tests]
    return found


class Features(unittest.TestCase):
    def test_every_feature_names_an_existing_test(self) -> None:
        rows = [line for line in PAGE.read_text().splitlines() if re.match(r"\| (?!Feature \|)", line)]
        self.assertGreater(len(rows), 60)
        self.assertEqual([problem for row in rows for problem in problems(row)], [])

    def test_a_wrong_citation_is_noticed(self) -> None:
        file = "`tests/foundations/test_codec.cpp`"
        for cell in ("", "`tests/none.cpp`", file, f"{file}<!-- bytes -->"):
            self.assertTrue(problems(f"| a | b | {cell} |"), cell)
