// Writes and reads a sequence of values, one per line, with line ends, NUL and backslashes escaped. A list
// begins with its length. One function template that takes either class describes a format in both
// directions.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace paxoscope {

class LineWriter {
 public:
  void text(std::string_view value);
  template <class Number>
  void number(Number value) {
    text(std::to_string(static_cast<uint64_t>(value)));
  }
  /// Writes the length. The caller then visits the items.
  template <class T>
  const std::vector<T>& list(const std::vector<T>& items) {
    number(items.size());
    return items;
  }
  template <class T>
  bool present(const std::optional<T>& value) {
    number(value.has_value());
    return value.has_value();
  }
  static bool at_end() { return false; }

  std::string written;
};

/// After the first error, `failed` is set and all values are empty.
class LineReader {
 public:
  explicit LineReader(std::string_view lines) : rest_(lines) {}

  std::string line();
  void text(std::string& value) { value = line(); }
  template <class Number>
  void number(Number& value) {
    value = static_cast<Number>(number_up_to(std::numeric_limits<Number>::max()));
  }
  template <class T>
  std::vector<T>& list(std::vector<T>& items) {
    items.resize(list_length());
    return items;
  }
  template <class T>
  bool present(std::optional<T>& value) {
    if (number_up_to(1) != 0) value = T{};
    return value.has_value();
  }
  [[nodiscard]] bool at_end() const { return rest_.empty(); }
  [[nodiscard]] std::string_view rest() const { return rest_; }

  bool failed = false;

 private:
  uint64_t number_up_to(uint64_t max);
  size_t list_length();

  std::string_view rest_;
};

}  // namespace paxoscope
