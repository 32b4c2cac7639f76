// Writes the lines of traces. Unlike base/json_writer.h it needs no library, and builds no tree of values.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "base/plain_line.h"
#include "base/text.h"

namespace paxoscope::traces {

/// Collects the members of a JSON object. The methods whose names end in `_if_set` leave out a zero value.
class JsonMembers {
 public:
  /// `key` needs no escaping, and `value` is JSON.
  void json(std::string_view key, std::string_view value) {
    members_.append(members_.empty() ? "\"" : ",\"").append(key).append("\":").append(value);
  }
  void number(std::string_view key, uint64_t value) { json(key, concat(value)); }
  void number_if_set(std::string_view key, uint64_t value) {
    if (value != 0) number(key, value);
  }
  void flag(std::string_view key, bool value) { json(key, value ? "true" : "false"); }
  void flag_if_set(std::string_view key, bool value) {
    if (value) flag(key, value);
  }
  void string(std::string_view key, std::string_view value) { json(key, json_string_literal(value)); }

  /// Returns the members without braces, and begins another object.
  [[nodiscard]] std::string take() { return std::exchange(members_, {}); }
  [[nodiscard]] std::string take_object() { return concat("{", take(), "}"); }

 private:
  std::string members_;
};

}  // namespace paxoscope::traces
