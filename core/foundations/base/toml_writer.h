// Writes TOML, one key after another. Scenario files and the fault testers' cases use it.
#pragma once

#include <concepts>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/plain_line.h"
#include "base/text.h"
#include "base/words.h"

namespace paxoscope {

class TomlWriter {
 public:
  /// Adds a comment, a table's header or an empty line.
  void line(std::string_view text) { out_.append(text).push_back('\n'); }
  /// `value` is already TOML.
  void key(std::string_view name, std::string_view value) { line(concat(name, " = ", value)); }
  template <std::integral Number>
  void key(std::string_view name, Number value) {
    key(name, concat(value));
  }
  void text(std::string_view name, std::string_view value) { key(name, json_string_literal(value)); }
  void flag(std::string_view name, bool value) { key(name, value ? "true" : "false"); }
  /// Writes the list on one line.
  void texts(std::string_view name, const std::vector<std::string>& values) {
    std::string items;
    for (const std::string& value : values)
      items += concat(items.empty() ? "" : ", ", json_string_literal(value));
    key(name, concat("[", items, "]"));
  }

  /// Returns the document, and leaves this writer empty.
  std::string take() { return std::exchange(out_, {}); }
  /// Returns the keys as an inline table instead, such as `{ a = 1, b = 2 }`. Each must be on one line.
  std::string take_inline() {
    std::string table = "{ ";
    for (const char character : std::string_view(out_).substr(0, out_.size() - 1))
      table += character == '\n' ? std::string(", ") : std::string(1, character);
    out_.clear();
    return table + " }";
  }

 private:
  std::string out_;
};

}  // namespace paxoscope
