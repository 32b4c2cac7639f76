#include "node/socket/channel.h"

#include <filesystem>

#include "node/address.h"
#include "node/platform/clock.h"
#include "node/tls/tls_checks.h"

namespace paxoscope::native {

namespace ssl = boost::asio::ssl;

namespace {

struct LoggingTlsContext {
  explicit LoggingTlsContext(ThrottledLog::Sink sink) : log(std::move(sink)) {}
  ThrottledLog log;
  ssl::context context{ssl::context::tls};
};

/// The slot in which an OpenSSL context points to its ThrottledLog.
int handshake_log_slot() {
  static const int slot = SSL_CTX_get_ex_new_index(0, nullptr, nullptr, nullptr, nullptr);
  return slot;
}

}  // namespace

Result<void> Channel::check_server(const std::string& host) {
  if (!secured_) return {};
  return check_server_certificate(::SSL_get0_peer_certificate(secured_->native_handle()), host);
}

size_t Channel::try_write(std::string_view bytes) {
  if (secured_) return 0;
  boost::system::error_code error;
  if (!socket_.non_blocking()) socket_.non_blocking(true, error);
  return error ? 0 : socket_.write_some(boost::asio::buffer(bytes.data(), bytes.size()), error);
}

std::string Channel::describe(boost::system::error_code error) {
  const long verdict = secured_ ? ::SSL_get_verify_result(secured_->native_handle()) : X509_V_OK;
  // Asio's host name check fails without setting a reason.
  if (verdict == X509_V_ERR_UNSPECIFIED) return "the certificate is not valid for that host";
  return verdict == X509_V_OK ? error.message() : ::X509_verify_cert_error_string(verdict);
}

void Channel::remember_remote(bool outgoing) {
  boost::system::error_code error;
  const auto remote = socket_.remote_endpoint(error);
  const std::string host = error ? "an unknown address" : remote.address().to_string();
  // The port of an incoming connection differs every time and would defeat the throttling.
  remote_ = outgoing ? text_of(ServerAddress{0, host, remote.port()}) : host + " (incoming)";
}

void Channel::log_failed_handshake(boost::system::error_code error) {
  if (!tls_ || !is_open()) return;
  if (auto* log = static_cast<ThrottledLog*>(::SSL_CTX_get_ex_data(tls_->native_handle(), handshake_log_slot())))
    log->write("TLS handshake with " + remote_ + " failed: " + describe(error), now_ms());
}

Result<Tls> open_tls(const std::string& folder, std::function<void(const std::string&)> log) {
  const auto owner = std::make_shared<LoggingTlsContext>(std::move(log));
  const Tls tls(owner, &owner->context);
  ::SSL_CTX_set_ex_data(tls->native_handle(), handshake_log_slot(), &owner->log);
  // Without this, OpenSSL answers an attempt to resume a session with a fatal alert.
  constexpr unsigned char kSessionContext[] = "paxoscope";
  ::SSL_CTX_set_session_id_context(tls->native_handle(), kSessionContext, sizeof kSessionContext);
  boost::system::error_code error;
  const auto load = [&](const char* name, auto&& take) -> Result<void> {
    const std::string path = folder + "/" + name;
    if (!std::filesystem::exists(path)) return fail("--tls: " + path + " does not exist; create it with `paxoscope certificates`");
    take(path);
    if (error) return fail(path + " cannot be used for TLS: " + error.message());
    return {};
  };
  ::SSL_CTX_set_min_proto_version(tls->native_handle(), TLS1_3_VERSION);
  tls->set_verify_mode(ssl::verify_peer | ssl::verify_fail_if_no_peer_cert, error);
  for (const Result<void>& loaded :
       {load("ca.pem", [&](const std::string& path) { tls->load_verify_file(path, error); }),
        load("cert.pem", [&](const std::string& path) { tls->use_certificate_chain_file(path, error); }),
        load("key.pem", [&](const std::string& path) { tls->use_private_key_file(path, ssl::context::pem, error); })})
    if (!loaded) return tl::unexpected<Error>(loaded.error());
  if (::SSL_CTX_check_private_key(tls->native_handle()) != 1) return fail(folder + "/key.pem does not match cert.pem");
  return tls;
}

}  // namespace paxoscope::native
