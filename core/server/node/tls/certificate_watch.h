// Follows the expiry of the certificates that a server loaded when it started. Times are seconds since 1970.
#pragma once

#include <openssl/ssl.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "node/node_metrics.h"

namespace paxoscope::native {

class CertificateWatch {
 public:
  static constexpr int64_t kDaySeconds = 86'400;
  static constexpr int64_t kWarningSeconds = 30 * kDaySeconds;

  /// Watches the certificates that `context` loaded from `directory`.
  CertificateWatch(SSL_CTX* context, const std::string& directory);

  /// Fails if a certificate that the server depends on has expired.
  [[nodiscard]] Result<void> check(int64_t now_s) const;
  /// Returns the warnings that are due: one a day during a certificate's last 30 days, and one an hour
  /// from its last day on. The first call after it has expired always has one.
  std::vector<std::string> take_warnings(int64_t now_s);
  /// Returns the certificate of each role that expires first.
  [[nodiscard]] std::vector<CertificateExpiry> expiries(int64_t now_s) const;

 private:
  struct Watched {
    CertificateRole role;
    std::string name;  ///< For messages: "the certificate pki/one/cert.pem".
    int64_t expires_s;
    std::optional<int64_t> warned_s = {};
  };

  std::vector<Watched> certificates_;
};

/// Formats a time as "2031-05-17 09:30 UTC".
std::string utc_minute_text(int64_t time_s);

}  // namespace paxoscope::native
