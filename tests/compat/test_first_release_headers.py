"""Every header of release 9676fd3 can still be included, or upgrading.md names its replacement."""

import unittest
from pathlib import Path

from declarations import forwarding_headers

SOURCE = Path(__file__).resolve().parents[2]
FORWARDS = forwarding_headers(SOURCE / "core")


def can_be_included(header: str) -> bool:
    return any(path in FORWARDS or (SOURCE / "core" / path).is_file() for path in (header, f"compat/{header}"))


class FirstReleaseHeadersTest(unittest.TestCase):
    def test_each_header_exists_or_has_a_documented_replacement(self) -> None:
        headers = (SOURCE / "tests/compat/9676fd3/headers.txt").read_text().split()
        upgrading = (SOURCE / "web/docs/upgrading.md").read_text()
        self.assertIn("raft/storage.h", headers)
        missing = [header for header in headers if not can_be_included(header) and f"`{header}`" not in upgrading]
        self.assertEqual(missing, [])

    def test_forwarding_headers_lead_to_existing_headers(self) -> None:
        targets = {target for targets in FORWARDS.values() for target in targets}
        self.assertIn("world/world.h", targets)
        self.assertEqual(sorted(target for target in targets if not can_be_included(target)), [])

    def test_no_source_file_only_forwards(self) -> None:
        def only_forwards(header: Path) -> bool:
            lines = filter(None, header.read_text().splitlines())
            return all(line.startswith(("//", "#pragma once", "#include")) for line in lines)

        self.assertEqual(list(filter(only_forwards, (SOURCE / "core").rglob("*.h"))), [])
        self.assertEqual([old for old in FORWARDS if (SOURCE / "core" / old).exists()], [])
