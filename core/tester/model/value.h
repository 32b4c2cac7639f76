// A message body of the program under test, as a tree that keeps the program's own field names.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace paxoscope::testing {

/// A transcript keeps at most this many elements of a list once its message has been recognized.
inline constexpr size_t kMaxKeptListItems = 8;

struct Value {
  enum class Kind : uint8_t { null, boolean, number, text, bytes, list, record };

  Kind kind = Kind::null;
  int64_t number =
      0;  ///< A number; 0 or 1 for a boolean; the length of bytes; in a transcript, a list's full length.
  std::string name = {};  ///< Its field name, if it is a member of a record.
  std::string text = {};  ///< Only for text. The contents of bytes are not kept.
  std::vector<Value> items =
      {};  ///< The elements of a list, or the members of a record in the program's order.
};

}  // namespace paxoscope::testing
