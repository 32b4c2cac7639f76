"""The installed headers are those of the releases, those that the manual documents, and what they include."""

import json
import re
import unittest
from pathlib import Path

from declarations import forwarding_headers, installed_headers, with_includes

SOURCE = Path(__file__).resolve().parents[2]
CORE = SOURCE / "core"
INSTALLED = installed_headers(SOURCE)


def public_headers():
    headers = {path.relative_to(CORE).as_posix() for path in (CORE / "compat").rglob("*.h")}
    for interface in (SOURCE / "tests/compat").glob("*/interface.json"):
        released = json.loads(interface.read_text()).get("headers", [])
        headers |= {name.removeprefix("paxoscope/") for name in released if name.endswith(".h")}
    for page in [*(SOURCE / "web/docs").glob("*.md"), *(CORE / "examples").glob("*.cpp")]:
        headers |= set(re.findall(r"<paxoscope/([\w/]+\.h)>", page.read_text()))
    return headers | forwarding_headers(CORE).keys()


class InstalledHeadersTest(unittest.TestCase):
    def test_every_public_header_is_installed_with_what_it_includes(self):
        self.assertIn("node/node.h", public_headers())
        self.assertEqual(sorted(with_includes(CORE, public_headers()) - INSTALLED), [])

    def test_no_installed_header_deprecates_anything(self):
        # A warning breaks every program that is compiled with -Werror.
        self.assertEqual([name for name in sorted(INSTALLED) if "[[deprecated" in (CORE / name).read_text()], [])

    def test_no_internal_header_is_installed(self):
        self.assertEqual(sorted(INSTALLED - with_includes(CORE, public_headers())), [])
