"""The checks that read C++ source notice an incompatible change, and accept a move."""

import json
import tempfile
import unittest
from pathlib import Path

import declarations
import layout

SOURCE = Path(__file__).resolve().parents[2]
HEADER = """#pragma once
namespace paxoscope::raft {
enum class Role : uint8_t { follower, leader = 2 };
inline constexpr int kLow = 1 << 4, kHigh = 1'000;
template <class T, class State = Memory<T>>
class Log final {
 public:
  using Entry = T;
  explicit Log(int size) : size_{size}, hidden_(0) {}
  [[nodiscard]] std::optional<T> at(int index) const { return {}; }
  bool operator<(const Log&) const;
  std::function<void(int)> on_append = {};

 private:
  int size_, hidden_;
};
template <class T>
void append(Log<T>& log) requires requires { log.at(1); } {}
namespace detail { struct Helper {}; }
}  // namespace paxoscope::raft
"""


class SourceReadersTest(unittest.TestCase):
    def source_tree(self, files):
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in {"cmake/installed-headers.txt": "log.h", **files}.items():
            (root / "core" / name).parent.mkdir(parents=True, exist_ok=True)
            (root / "core" / name).write_text(text)
        return root

    def losses(self, files):
        return declarations.losses(declarations.describe(self.source_tree({"log.h": HEADER})), self.source_tree(files))

    def test_a_reordered_field_is_noticed(self):
        header = (SOURCE / "core/node/host/hello.h").read_text().replace("m.seed, m.cluster", "m.cluster, m.seed")
        reordered = layout.describe(self.source_tree({"node/host/hello.h": header}))
        for release in ("94a3fe2", "6f9e6d80", "a6b796cd", "4b5bd5d4", "a58d9801", "399863af", "6a78ff73"):
            released = json.loads((SOURCE / "tests/compat" / release / "layout.json").read_text())
            hello = {"node: fields Hello": released["node: fields Hello"]}
            self.assertIn("version cluster seed", layout.changes(hello, reordered)[0])

    def test_every_public_name_is_listed(self):
        scopes = {
            "paxoscope::raft": "Log Role append kHigh kLow",
            "paxoscope::raft::Role": "follower leader",
            "paxoscope::raft::Log": "Entry at on_append operator<",
        }
        self.assertEqual(declarations.describe(self.source_tree({"log.h": HEADER})), {"log.h": scopes})

    def test_a_renamed_hidden_or_unreachable_name_is_noticed(self):
        self.assertEqual(self.losses({"log.h": HEADER.replace("> at(", "> get(")}), ["log.h: paxoscope::raft::Log::at"])
        self.assertEqual(len(self.losses({"log.h": HEADER.replace("public:", "private:")})), 4)
        self.assertEqual(len(self.losses({"log.h": "", "other.h": HEADER})), 11)

    def test_a_struct_that_grows_is_noticed_unless_it_lists_its_released_members(self):
        struct = "struct Traffic { static constexpr int kMax = 9; int sent = 0, dropped = 0; int sum() const; %s };"
        released = declarations.struct_members(self.source_tree({"log.h": struct % ""}))
        self.assertEqual(released, {"Traffic": "sent dropped"})
        for addition, changes in (
            ("void clear() { sent = 0; }", 0),
            ("int queued = 0;", 1),
            ("private: int queued_ = 0;", 1),
            ("int queued = 0; PAXO_RELEASED_MEMBERS(sent, dropped);", 0),
        ):
            changed = declarations.changed_structs(released, self.source_tree({"log.h": struct % addition}))
            self.assertEqual(len(changed), changes, addition)

    def test_a_name_may_move_to_an_included_header_or_a_base_class(self):
        self.assertEqual(self.losses({"log.h": '#include "other.h"', "other.h": HEADER}), [])
        base = HEADER.replace("Log final", "Base")
        for log in ("struct Log : Base<int> {};", "using Log = Base<int>;"):
            self.assertEqual(self.losses({"log.h": f"{base} namespace paxoscope::raft {{ {log} }}"}), [])
