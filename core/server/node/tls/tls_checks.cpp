#include "node/tls/tls_checks.h"

#include <openssl/err.h>
#include <openssl/x509v3.h>

#include <memory>

#include "base/text.h"
#include "node/platform/clock.h"
#include "node/tls/certificate_watch.h"

namespace paxoscope::native {

namespace {

bool has_extended_key_usage(X509* certificate) {
  return (X509_get_extension_flags(certificate) & EXFLAG_XKUSAGE) != 0;
}

bool is_client_only(X509* certificate) {
  return has_extended_key_usage(certificate) &&
         (X509_get_extended_key_usage(certificate) & XKU_SSL_SERVER) == 0;
}

}  // namespace

Result<std::vector<std::string>> inspect_certificates(SSL_CTX* context, const std::string& directory) {
  CertificateWatch watch(context, directory);
  return inspect_certificates(context, directory, watch, static_cast<int64_t>(unix_time_ms() / 1'000));
}

Result<std::vector<std::string>> inspect_certificates(SSL_CTX* context, const std::string& directory,
                                                      CertificateWatch& watch, int64_t now_s) {
  const std::string own_path = directory + "/cert.pem", ca_path = directory + "/ca.pem";
  X509* own = SSL_CTX_get0_certificate(context);
  if (const Result<void> valid = watch.check(now_s); !valid) return fail(valid.error().text);
  std::vector<std::string> warnings = watch.take_warnings(now_s);
  if (is_client_only(own))
    return fail(own_path + " is a client certificate; a server needs one for its host");
  if (!has_extended_key_usage(own))
    warnings.push_back(
        own_path +
        " is an old-style certificate that does not say whether it belongs to a server or a "
        "client, and strict TLS clients may reject it; reissue it with `paxoscope certificates`");

  STACK_OF(X509)* intermediates = nullptr;
  SSL_CTX_get0_chain_certs(context, &intermediates);
  const std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> check(X509_STORE_CTX_new(),
                                                                              X509_STORE_CTX_free);
  if (!check || X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(context), own, intermediates) != 1)
    return warnings;
  const bool verified = X509_verify_cert(check.get()) == 1;
  ERR_clear_error();
  if (!verified)
    warnings.push_back(concat(own_path, " does not verify against ", ca_path, ": ",
                              X509_verify_cert_error_string(X509_STORE_CTX_get_error(check.get()))));
  return warnings;
}

Result<void> check_server_certificate(X509* certificate, const std::string& host) {
  if (certificate == nullptr) return fail("it presented no certificate");
  if (is_client_only(certificate)) return fail("it presented a client certificate, not a server certificate");
  constexpr int kNotAnAddress = -2;
  int match = X509_check_ip_asc(certificate, host.c_str(), 0);
  if (match == kNotAnAddress) match = X509_check_host(certificate, host.data(), host.size(), 0, nullptr);
  // OpenSSL reads a leading dot as "any subdomain".
  if (match != 1 || host.starts_with('.'))
    return fail(concat("its certificate is not valid for its host ", quote(host)));
  return {};
}

void ThrottledLog::write(const std::string& message, int64_t time_ms) {
  constexpr int64_t kQuietMs = 60'000;
  constexpr size_t kMaxMessagesPerMinute = 100;
  std::erase_if(written_ms_, [&](const auto& written) { return time_ms - written.second >= kQuietMs; });
  if (sink_ && written_ms_.size() < kMaxMessagesPerMinute && written_ms_.emplace(message, time_ms).second)
    sink_(message);
}

}  // namespace paxoscope::native
