// A parser for EDN (extensible data notation), and for what Clojure's printer adds to it.
#pragma once

#include "history/readers/event.h"

namespace paxoscope::histories {

/// Parses EDN into JSON values:
///
///   nil, booleans, numbers, strings   the JSON equivalent; the suffixes N and M are dropped
///   vectors, lists                    arrays
///   maps, records                     objects; keyword keys lose their colon, and the other keys of a nested
///                                     map go into "#entries" with their values
///   sets                              {"#set": [the sorted elements]}
///   tagged collections and numbers    the value without its tag
///   anything else                     an atom with the source text, such as :ok, 1/3, \a or #uuid "…"
class EdnParser {
 public:
  explicit EdnParser(TextInput& input) : input_(input) {}

  /// Skips blanks, commas, comments, tags and discarded values. Returns the next byte, or TextInput::kEnd.
  Result<int> skip_to_value();
  /// Parses the next value, within kMaxEventBytes and kMaxNesting.
  Result<Value> parse();

 private:
  // These return false after storing the reason in `error_`.
  bool skip(uint32_t depth);
  bool parse_value(Value& value, uint32_t depth);
  bool parse_elements(int closer, Value::array_t& elements, uint32_t depth);
  bool parse_map(Value& value, uint32_t depth);
  bool parse_dispatch(Value& value, uint32_t depth);
  bool parse_string(std::string& text);
  bool parse_escape(std::string& text);
  bool parse_code_unit(uint32_t& code);
  bool append_token(std::string& token);
  bool within_limit();
  bool reject(std::string reason);

  TextInput& input_;
  uint64_t start_ = 0;  ///< The offset at which the outermost value starts.
  std::string tag_;     ///< The tag that precedes the next value, if any.
  std::string error_;
};

}  // namespace paxoscope::histories
