// Collects the kinds, keys and operations of a trace that the reader does not know, so that a check is never
// skipped silently because of a misspelt name.
#pragma once

#include <array>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "base/json_parser.h"

namespace paxoscope::traces {

class UnknownNames {
 public:
  enum class Category : uint8_t { kind, key, operation, etcd_event, value };
  static constexpr size_t kMaxNames = 200;  ///< In each category.
  using Locator = std::function<std::string(uint32_t file, uint32_t line)>;

  /// Sets the line to which the following calls refer.
  void move_to(uint32_t file, uint32_t line) { here_ = {file, line}; }
  void add(Category category, std::string_view name);
  /// Adds the keys of `object` that nobody has looked up, and those of the objects in its arrays.
  void add_unread_keys(const JsonValue& object);

  [[nodiscard]] bool empty() const;
  /// Returns one sentence for each category that has names, with the first line on which each occurs.
  [[nodiscard]] std::vector<std::string> warnings(const Locator& locate) const;

 private:
  struct Names {
    std::map<std::string, std::pair<uint32_t, uint32_t>, std::less<>> first_lines;
    bool has_more = false;
  };

  std::pair<uint32_t, uint32_t> here_;
  std::array<Names, 5> names_;
};

}  // namespace paxoscope::traces
