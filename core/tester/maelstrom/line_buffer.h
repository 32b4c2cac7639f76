// Cuts a stream into lines of bounded length.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace paxoscope::testing {

inline constexpr size_t kMaxNodeLineBytes = size_t{4} << 20;

class LineBuffer {
 public:
  void append(std::string_view bytes) {
    bytes_.erase(0, line_start_);
    searched_ -= line_start_;
    line_start_ = 0;
    bytes_.append(bytes);
  }

  /// Returns the next whole line without its line break. It is valid until the next append().
  std::optional<std::string_view> next_line() {
    const size_t end = bytes_.find('\n', searched_);
    if (end == std::string::npos || end - line_start_ > kMaxNodeLineBytes) {
      if (end == std::string::npos) searched_ = bytes_.size();
      return std::nullopt;
    }
    std::string_view line = rest().substr(0, end - line_start_);
    if (line.ends_with('\r')) line.remove_suffix(1);
    line_start_ = searched_ = end + 1;
    return line;
  }

  /// Returns what follows the last line that next_line() has returned.
  [[nodiscard]] std::string_view rest() const { return std::string_view(bytes_).substr(line_start_); }
  /// Once next_line() has returned nothing: whether that is because the line is too long.
  [[nodiscard]] bool has_overflowed() const { return rest().size() > kMaxNodeLineBytes; }

 private:
  std::string bytes_;
  size_t line_start_ = 0, searched_ = 0;
};

}  // namespace paxoscope::testing
