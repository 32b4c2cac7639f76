"""The structs that the last release stored or sent keep their layout."""

import json
import tempfile
import unittest
from pathlib import Path

import layout

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parents[1]
HEADER = """
enum class EntryKind : uint8_t { command, no_op };
enum class Role : uint8_t { follower, leader };
template <class A>
void fields(A& a, Mark& m) { a(m.term, m.index); }
"""


class LayoutTest(unittest.TestCase):
    def describe(self, header):
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (root / "core/protocols/raft").mkdir(parents=True)
        (root / "core/protocols/raft/marks.h").write_text(header)
        return layout.describe(root)

    def test_stored_fields_keep_their_order(self):
        self.assertEqual(layout.changes(json.loads((HERE / "layout.json").read_text()), layout.describe(SOURCE)), [])

    def test_only_a_change_to_the_stored_bytes_is_noticed(self):
        for old, new, changes in (
            ("m.term, m.index", "m.index, m.term", 1),
            ("m.index", "m.index, m.kind", 1),
            ("m.index);", "m.index); if constexpr (requires { a.hasher(); }) a.hasher().add(m.kind);", 0),
            ("command, no_op", "no_op, command", 1),
            ("no_op", "no_op, members", 0),
            ("follower, leader", "leader, follower", 0),
        ):
            changed = layout.changes(self.describe(HEADER), self.describe(HEADER.replace(old, new)))
            self.assertEqual(len(changed), changes, new)
