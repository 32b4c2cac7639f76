// A secret in a URL, which keeps what a loopback port serves from the machine's other users.
#pragma once

#include <string>
#include <string_view>

namespace paxoscope::native {

class AccessToken {
 public:
  /// Draws 128 bits from the system's random source.
  AccessToken();

  /// Returns "?token=…".
  [[nodiscard]] std::string url_query() const { return "?token=" + secret_; }
  /// Returns whether `target`, a path with its query, has this token. The comparison takes the same time
  /// wherever the first wrong character is.
  [[nodiscard]] bool is_in(std::string_view target) const;

 private:
  std::string secret_;
};

}  // namespace paxoscope::native
