#include "node/tls/certificate_watch.h"

#include <openssl/err.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <ctime>
#include <memory>

#include "base/text.h"

namespace paxoscope::native {

namespace {

/// A date that cannot be read fails every handshake, so it counts as long past.
int64_t not_after_s(const X509* certificate) {
  std::tm parts{};
  return ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &parts) == 1 ? ::timegm(&parts) : 0;
}

std::string subject_text(const X509* certificate) {
  std::array<char, 128> text{};
  X509_NAME_oneline(X509_get_subject_name(certificate), text.data(), text.size());
  return text.data();
}

bool is_same_authority(const X509* a, const X509* b) {
  return X509_subject_name_cmp(a, b) == 0 && EVP_PKEY_eq(X509_get0_pubkey(a), X509_get0_pubkey(b)) == 1;
}

std::vector<const X509*> trusted_certificates(X509_STORE* store) {
  std::vector<const X509*> certificates;
  STACK_OF(X509)* all = X509_STORE_get1_all_certs(store);
  const int count = std::max(sk_X509_num(all), 0);
  certificates.reserve(count);
  for (int i = 0; i < count; ++i) certificates.push_back(sk_X509_value(all, i));
  sk_X509_pop_free(all, X509_free);  // The store keeps its own references.
  return certificates;
}

}  // namespace

CertificateWatch::CertificateWatch(SSL_CTX* context, const std::string& directory) {
  const std::string own_path = directory + "/cert.pem", ca_path = directory + "/ca.pem";
  X509* own = SSL_CTX_get0_certificate(context);
  certificates_.push_back({CertificateRole::server, "the certificate " + own_path, not_after_s(own)});

  X509_STORE* store = SSL_CTX_get_cert_store(context);
  std::vector<const X509*> trusted = trusted_certificates(store);
  // A CA that was renewed with the same key may be listed twice. Handshakes use whichever is valid.
  const auto add_authority = [&](CertificateRole role, const X509* authority) {
    int64_t expires_s = not_after_s(authority);
    std::erase_if(trusted, [&](const X509* other) {
      if (!is_same_authority(authority, other)) return false;
      expires_s = std::max(expires_s, not_after_s(other));
      return true;
    });
    const char* kind = role == CertificateRole::authority ? "the CA certificate " : "another CA certificate ";
    certificates_.push_back({role, concat(kind, subject_text(authority), " in ", ca_path), expires_s});
  };

  // Only the chain that verification builds counts, because cert.pem may hold certificates that it skips.
  STACK_OF(X509)* offered = nullptr;
  SSL_CTX_get0_chain_certs(context, &offered);
  const std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> check(X509_STORE_CTX_new(),
                                                                              X509_STORE_CTX_free);
  if (check && X509_STORE_CTX_init(check.get(), store, own, offered) == 1) {
    X509_verify_cert(check.get());
    const STACK_OF(X509)* chain = X509_STORE_CTX_get0_chain(check.get());
    for (int i = 1; i < sk_X509_num(chain); ++i) {
      const X509* issuer = sk_X509_value(chain, i);
      if (i >= X509_STORE_CTX_get_num_untrusted(check.get())) {
        add_authority(CertificateRole::authority, issuer);
      } else {
        certificates_.push_back(
            {CertificateRole::intermediate,
             concat("the intermediate certificate ", subject_text(issuer), " in ", own_path),
             not_after_s(issuer)});
      }
    }
  }
  std::erase_if(trusted, [own](const X509* other) { return X509_cmp(own, other) == 0; });
  while (!trusted.empty()) add_authority(CertificateRole::other_authority, trusted.front());
  ERR_clear_error();
}

Result<void> CertificateWatch::check(int64_t now_s) const {
  for (const Watched& certificate : certificates_) {
    if (certificate.role != CertificateRole::other_authority && now_s >= certificate.expires_s)
      return fail(concat(certificate.name, " expired on ", utc_minute_text(certificate.expires_s),
                         "; create a new one with `paxoscope certificates`"));
  }
  return {};
}

std::vector<std::string> CertificateWatch::take_warnings(int64_t now_s) {
  constexpr int64_t kHourSeconds = 3'600;
  std::vector<std::string> warnings;
  for (Watched& certificate : certificates_) {
    const int64_t left_s = certificate.expires_s - now_s;
    if (left_s > kWarningSeconds) continue;
    const bool is_needed = certificate.role != CertificateRole::other_authority;
    const int64_t interval_s = is_needed && left_s <= kDaySeconds ? kHourSeconds : kDaySeconds;
    // The calendar clock can also jump back.
    const bool is_due = !certificate.warned_s || std::abs(now_s - *certificate.warned_s) >= interval_s ||
                        (left_s <= 0 && *certificate.warned_s < certificate.expires_s);
    if (!is_due) continue;
    certificate.warned_s = now_s;
    const char* advice = !is_needed
                             ? "; replace the certificates that it issued, and remove it from that file"
                         : left_s > 0 ? "; replace it before then, and restart this server"
                                      : ", so new TLS connections fail; replace it, and restart this server";
    warnings.push_back(concat(certificate.name, left_s > 0 ? " expires on " : " expired on ",
                              utc_minute_text(certificate.expires_s), advice));
  }
  return warnings;
}

std::vector<CertificateExpiry> CertificateWatch::expiries(int64_t now_s) const {
  std::vector<CertificateExpiry> earliest;
  for (const Watched& certificate : certificates_) {
    const CertificateExpiry expiry{certificate.role, certificate.expires_s, certificate.expires_s - now_s};
    const auto known = std::ranges::find(earliest, certificate.role, &CertificateExpiry::role);
    if (known == earliest.end())
      earliest.push_back(expiry);
    else if (expiry.expires_s < known->expires_s)
      *known = expiry;
  }
  return earliest;
}

std::string utc_minute_text(int64_t time_s) {
  const std::time_t time = time_s;
  std::tm parts{};
  std::array<char, 32> text{};
  if (::gmtime_r(&time, &parts) == nullptr) return "an unreadable date";
  return {text.data(), std::strftime(text.data(), text.size(), "%Y-%m-%d %H:%M UTC", &parts)};
}

}  // namespace paxoscope::native
