"""The library's reference matches the public headers. Needs Doxygen."""

import importlib
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "web/cmake"))
write_reference = importlib.import_module("write_reference")

HEADER = """\
// Counts things. It is small.
#pragma once

namespace paxoscope {
namespace detail {
/// Hidden.
struct Helper {};
}  // namespace detail

class Elsewhere;  // a/elsewhere.h

// A plain comment, e.g. this one,
// on two lines. Its second sentence.
template <class T>
class Counter {
 public:
  // ---- A section's title
  void reset();

  // A remark on what follows.

  int value() const;
  void add(int amount);
  /// Adds a Pair<A, B> or `x | <y>` to #1 @once -- a*b at 100%. More.
  void add(const char* url = "http://a.b");
  bool is_empty() const;  // True at first.
  Counter();
  struct Part {};
  void copy() = delete;
  bool operator==(const Counter&) const;
  int field = 0;  ///< Data.

 private:
  /// Hidden.
  struct Secret {
    void leak();
  };
  void grow();
};

/// Returns a counter:
///   make().add(1)
Counter<int> make();
}  // namespace paxoscope
"""

SECTION = r"""### `a/counter.h`

Counts things.

| Name | Description |
|---|---|
| **`Counter`** | A plain comment, e.g. this one, on two lines. |
| `Counter::add()` | Adds a Pair&lt;A, B&gt; or `x \| <y>` to #1 @once -- a\*b at 100%. |
| `Counter::is_empty()` | True at first. |
| Other members | `reset`, `value`, `Part` |
| `make()` | Returns a counter. |
"""


class Reference(unittest.TestCase):
    maxDiff = None

    def test_the_page_is_current(self):
        self.assertEqual(
            write_reference.PAGE.read_text(encoding="utf-8").splitlines(),
            write_reference.describe(write_reference.public_headers()).splitlines(),
            "Regenerate it with: python3 web/cmake/write_reference.py",
        )

    def test_public_names_get_the_first_sentence_of_any_comment(self):
        page = write_reference.describe({"Group": {"a/counter.h": HEADER}})
        self.assertEqual(page.partition("## Group\n\n")[2], SECTION)
