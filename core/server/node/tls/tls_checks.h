// Checks of certificates beyond what the TLS handshake verifies, and a log of failed handshakes.
#pragma once

#include <openssl/ssl.h>

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"

namespace paxoscope::native {

class CertificateWatch;  // node/tls/certificate_watch.h

/// Inspects the certificates that `context` loaded from `directory`. Fails if one has expired; otherwise
/// returns warnings for the operator.
Result<std::vector<std::string>> inspect_certificates(SSL_CTX* context, const std::string& directory);
/// The same at `now_s`, in seconds since 1970. `watch` remembers which warnings it has given.
Result<std::vector<std::string>> inspect_certificates(SSL_CTX* context, const std::string& directory,
                                                      CertificateWatch& watch, int64_t now_s);

/// Succeeds if `certificate` entitles its holder to act as the server at `host`: it must name that host,
/// and must not be restricted to clients.
Result<void> check_server_certificate(X509* certificate, const std::string& host);

/// Passes messages on, but each distinct one at most once a minute, because peers retry continuously.
class ThrottledLog {
 public:
  using Sink = std::function<void(const std::string&)>;

  explicit ThrottledLog(Sink sink) : sink_(std::move(sink)) {}
  void write(const std::string& message, int64_t time_ms);

 private:
  Sink sink_;
  std::map<std::string, int64_t> written_ms_;
};

}  // namespace paxoscope::native
