#include "node/tls/certificates.h"

#include <utility>  // Boost 1.74 needs it first

#include <boost/asio/ip/address.hpp>

#include <openssl/bio.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <memory>
#include <string_view>
#include <type_traits>

#include "base/text.h"
#include "node/platform/file_size_limit.h"

namespace paxoscope::native {

namespace {

constexpr int kAuthorityDays = 3650, kServerDays = 825;
constexpr std::string_view kNameBytes = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-:";

template <auto Free>
struct Freed {
  template <class Object>
  void operator()(Object* object) const {
    Free(object);
  }
};
using Key = std::unique_ptr<EVP_PKEY, Freed<EVP_PKEY_free>>;
using Certificate = std::unique_ptr<X509, Freed<X509_free>>;
using Bytes = std::unique_ptr<BIO, Freed<BIO_free>>;

struct Holder {
  Key key;
  Certificate certificate;
};

tl::unexpected<Error> openssl_failed(const std::string& what) { return fail(what + ": OpenSSL reported an error"); }

bool extend(X509* certificate, X509* issuer, int kind, const std::string& value) {
  X509V3_CTX context;
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  const std::unique_ptr<X509_EXTENSION, Freed<X509_EXTENSION_free>> extension(X509V3_EXT_conf_nid(nullptr, &context, kind, value.c_str()));
  return extension && X509_add_ext(certificate, extension.get(), -1) == 1;
}

/// "DNS:one.example,IP:10.0.0.1"; empty: these are no names of a host.
std::string alternatives_of(std::string_view hosts) {
  std::string all;
  for (size_t at = 0; at <= hosts.size();) {
    const size_t end = std::min(hosts.find(',', at), hosts.size());
    const std::string host(hosts.substr(at, end - at));
    if (host.empty() || host.find_first_not_of(kNameBytes) != std::string::npos) return "";
    boost::system::error_code no_number;
    boost::asio::ip::make_address(host, no_number);
    all += (all.empty() ? "" : ",") + std::string(no_number ? "DNS:" : "IP:") + host;
    at = end + 1;
  }
  return all;
}

bool add_authority_extensions(X509* certificate) {
  return extend(certificate, certificate, NID_key_usage, "critical,keyCertSign,cRLSign") &&
         extend(certificate, certificate, NID_subject_key_identifier, "hash");
}

/// A server is also a client of its peers. Without `alternatives` the certificate is for a client alone.
bool add_holder_extensions(X509* certificate, X509* issuer, const std::string& alternatives) {
  return extend(certificate, issuer, NID_key_usage, "critical,digitalSignature") &&
         extend(certificate, issuer, NID_ext_key_usage, alternatives.empty() ? "clientAuth" : "serverAuth,clientAuth") &&
         extend(certificate, issuer, NID_subject_key_identifier, "hash") &&
         extend(certificate, issuer, NID_authority_key_identifier, "keyid,issuer") &&
         (alternatives.empty() || extend(certificate, issuer, NID_subject_alt_name, alternatives));
}

/// `authority` null: it is one, and signs itself.
Result<Holder> make(const std::string& name, const std::string& alternatives, const Holder* authority) {
  constexpr size_t kMaxCommonNameBytes = 64;
  constexpr long kClockSkewSeconds = 3'600;
  Holder made{Key(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519")), Certificate(X509_new())};
  X509* certificate = made.certificate.get();
  uint64_t serial = 0;
  if (!made.key || certificate == nullptr || RAND_bytes(reinterpret_cast<unsigned char*>(&serial), sizeof serial) != 1)
    return openssl_failed("cannot generate a key");
  X509* issuer = authority != nullptr ? authority->certificate.get() : certificate;
  const std::string common_name = name.substr(0, kMaxCommonNameBytes);
  const auto* text = reinterpret_cast<const unsigned char*>(common_name.c_str());
  const std::unique_ptr<X509_NAME, Freed<X509_NAME_free>> subject(X509_NAME_new());
  const bool good =
      X509_set_version(certificate, X509_VERSION_3) == 1 && ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate), serial >> 1) == 1 &&
      X509_gmtime_adj(X509_getm_notBefore(certificate), -kClockSkewSeconds) != nullptr &&
      X509_time_adj_ex(X509_getm_notAfter(certificate), authority != nullptr ? kServerDays : kAuthorityDays, 0, nullptr) != nullptr &&
      subject && X509_NAME_add_entry_by_txt(subject.get(), "CN", MBSTRING_UTF8, text, -1, -1, 0) == 1 &&
      X509_set_subject_name(certificate, subject.get()) == 1 &&
      X509_set_issuer_name(certificate, X509_get_subject_name(issuer)) == 1 && X509_set_pubkey(certificate, made.key.get()) == 1 &&
      extend(certificate, issuer, NID_basic_constraints, authority != nullptr ? "critical,CA:FALSE" : "critical,CA:TRUE") &&
      (authority != nullptr ? add_holder_extensions(certificate, issuer, alternatives) : add_authority_extensions(certificate)) &&
      X509_sign(certificate, authority != nullptr ? authority->key.get() : made.key.get(), nullptr) != 0;
  if (!good) return openssl_failed("cannot create a certificate for " + name);
  return made;
}

/// A new file.
Result<void> write_file(const std::string& path, const Bytes& bytes, int mode) {
  char* text = nullptr;
  const long size = BIO_get_mem_data(bytes.get(), &text);
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
  const bool written = file >= 0 && platform::is_within_file_size_limit(static_cast<uint64_t>(size)) &&
                       ::write(file, text, static_cast<size_t>(size)) == size;
  const int error = errno;
  if (file >= 0) ::close(file);
  if (file >= 0 && !written) ::unlink(path.c_str());
  if (!written) return fail(concat("cannot write ", path, ": ", platform::describe_file_error(error)));
  return {};
}
Result<void> write_certificate(const std::string& path, const Certificate& certificate) {
  const Bytes bytes(BIO_new(BIO_s_mem()));
  if (PEM_write_bio_X509(bytes.get(), certificate.get()) != 1) return openssl_failed(path);
  return write_file(path, bytes, 0644);
}
Result<void> write_key(const std::string& path, const Key& key) {
  const Bytes bytes(BIO_new(BIO_s_mem()));
  if (PEM_write_bio_PrivateKey(bytes.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) != 1) return openssl_failed(path);
  return write_file(path, bytes, 0600);
}

/// That of the folder, or a new one.
Result<Holder> authority_in(const std::string& folder) {
  const std::string certificate = folder + "/ca.pem", key = folder + "/ca-key.pem";
  if (!std::filesystem::exists(certificate)) {
    Result<Holder> made = make("paxoscope", "", nullptr);
    if (!made) return made;
    if (const Result<void> written = write_key(key, made->key); !written) return tl::unexpected<Error>(written.error());
    if (const Result<void> written = write_certificate(certificate, made->certificate); !written) return tl::unexpected<Error>(written.error());
    return made;
  }
  const Bytes of_key(BIO_new_file(key.c_str(), "r")), of_certificate(BIO_new_file(certificate.c_str(), "r"));
  Holder kept;
  if (of_key) kept.key.reset(PEM_read_bio_PrivateKey(of_key.get(), nullptr, nullptr, nullptr));
  if (of_certificate) kept.certificate.reset(PEM_read_bio_X509(of_certificate.get(), nullptr, nullptr, nullptr));
  if (!kept.key || !kept.certificate || X509_check_private_key(kept.certificate.get(), kept.key.get()) != 1)
    return fail(concat(certificate, " and ", key, " must be a CA certificate and its private key"));
  return kept;
}

/// Creates the directory `folder`/`name` with a new certificate and key, and returns its path.
Result<std::string> issue_certificate(const std::string& folder, const std::string& name, const std::string& alternatives) {
  const std::string own = folder + "/" + name;
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) return fail(concat("cannot create ", folder, ": ", error.message()));
  const Result<Holder> authority = authority_in(folder);
  if (!authority) return tl::unexpected<Error>(authority.error());
  if (!std::filesystem::create_directory(own, error))
    return fail(concat(own, error ? " cannot be created: " + error.message() : " already exists; remove it first to issue a new certificate"));
  const Result<Holder> made = make(name, alternatives, &*authority);
  if (!made) return tl::unexpected<Error>(made.error());
  for (const Result<void>& written : {write_certificate(own + "/ca.pem", authority->certificate),
                                      write_certificate(own + "/cert.pem", made->certificate), write_key(own + "/key.pem", made->key)})
    if (!written) return tl::unexpected<Error>(written.error());
  return own;
}

}  // namespace

Result<std::string> make_certificate(const std::string& folder, const std::string& hosts) {
  const std::string alternatives = alternatives_of(hosts), name = hosts.substr(0, hosts.find(','));
  if (alternatives.empty() || name.find_first_not_of('.') == std::string::npos)
    return fail(quote(hosts) + " is not a valid host; give a name, an IP address, or several separated by commas (one.example,10.0.0.1)");
  return issue_certificate(folder, name, alternatives);
}

Result<std::string> make_client_certificate(const std::string& folder, const std::string& name) {
  if (name.find_first_not_of(std::string(kNameBytes) + "_") != std::string::npos || name.find_first_not_of('.') == std::string::npos)
    return fail("--client: " + quote(name) + " is not a valid name; use letters, digits, dots, hyphens and underscores");
  return issue_certificate(folder, name, "");
}

Result<bool> upgrade_authority(const std::string& folder) {
  const std::string path = folder + "/ca.pem";
  std::error_code error;
  if (!std::filesystem::exists(path, error)) return false;
  const Result<Holder> authority = authority_in(folder);
  if (!authority) return tl::unexpected<Error>(authority.error());
  X509* certificate = authority->certificate.get();
  char subject[32] = "";
  X509_NAME_oneline(X509_get_subject_name(certificate), subject, sizeof subject);
  // Earlier releases gave their CA this name and a single extension. Any other CA belongs to the operator.
  if (std::string_view(subject) != "/CN=paxoscope" || X509_get_ext_count(certificate) != 1) return false;
  if (!add_authority_extensions(certificate) || X509_sign(certificate, authority->key.get(), nullptr) == 0)
    return openssl_failed("cannot upgrade " + path);
  std::string staged = path + ".new";
  while (std::filesystem::exists(std::filesystem::symlink_status(staged, error))) staged += ".new";
  if (const Result<void> written = write_certificate(staged, authority->certificate); !written) return tl::unexpected<Error>(written.error());
  std::filesystem::rename(staged, path, error);
  if (error) return fail(concat("cannot replace ", path, ": ", error.message()));
  return true;
}

}  // namespace paxoscope::native
