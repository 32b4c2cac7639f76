// Parses one line of JSON into a flat list of views, without allocating per line.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace paxoscope::traces {

enum class JsonType : uint8_t { absent, null, boolean, number, string, array, object };

/// A value in a parsed line. Its members or elements directly follow it in the list.
struct JsonValue {
  JsonType type = JsonType::absent;
  mutable bool looked_up = false;  ///< operator[] has returned this member, so its key is understood.
  uint32_t size = 1;               ///< The number of values in this subtree, including this one.
  std::string_view key;            ///< In an object: the member's name, with its escapes.
  std::string_view text;           ///< A scalar as written; a string without its quotes, with its escapes.

  struct Iterator {
    const JsonValue* value;
    const JsonValue& operator*() const { return *value; }
    void operator++() { value += value->size; }
    bool operator!=(const Iterator& other) const { return value != other.value; }
  };
  [[nodiscard]] Iterator begin() const { return {this + 1}; }
  [[nodiscard]] Iterator end() const { return {this + size}; }

  /// Returns the member called `name`, or a value of type `absent`.
  const JsonValue& operator[](std::string_view name) const;
  [[nodiscard]] bool present() const { return type != JsonType::absent; }
  /// Returns whether the value is present and not null.
  [[nodiscard]] bool given() const { return type > JsonType::null; }
  [[nodiscard]] bool is_true() const { return type == JsonType::boolean && text == "true"; }
  /// Returns a number, or a string of digits, if it is a whole number that is not negative.
  [[nodiscard]] std::optional<uint64_t> whole_number() const;
  /// Returns a number times `factor`, rounded, if its magnitude is at most `limit`.
  [[nodiscard]] std::optional<int64_t> scaled(double factor, int64_t limit) const;
};

/// Returns the text of a JSON string with its escapes resolved. A lone surrogate is kept, as invalid UTF-8.
std::string unescape_json(std::string_view text);

class JsonLineParser {
 public:
  /// Parses a line that holds one object. The result points into `line`, and is valid until the next call.
  Result<const JsonValue*> parse(std::string_view line);

 private:
  bool parse_value(std::string_view key, int depth);
  bool parse_children(char closing, int depth);
  bool parse_string(std::string_view& text);
  bool parse_number();
  bool take(std::string_view word);
  bool take_digits();
  void skip_space();

  std::string_view line_;
  size_t position_ = 0;
  bool is_too_deep_ = false;
  std::vector<JsonValue> values_;
};

}  // namespace paxoscope::traces
