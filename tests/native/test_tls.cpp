// Certificates, and what servers accept and report under TLS.
#ifdef PAXOSCOPE_SERVERS

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <functional>

#include "node/address.h"
#include "node/io/socket/channel.h"
#include "node/tls/certificates.h"
#include "node/tls/tls_checks.h"
#include "serve_processes.h"

namespace tls_test {

using namespace paxoscope;
using namespace paxoscope::native;
using namespace paxoscope::test;

template <class T, void (*Free)(T*)>
std::shared_ptr<T> owned(T* object) {
  REQUIRE(object != nullptr);
  return {object, Free};
}
std::shared_ptr<BIO> open_file(const std::string& path, const char* mode) {
  return owned<BIO, BIO_free_all>(BIO_new_file(path.c_str(), mode));
}
std::shared_ptr<X509> read_certificate(const std::string& path) {
  return owned<X509, X509_free>(PEM_read_bio_X509(open_file(path, "r").get(), nullptr, nullptr, nullptr));
}

/// Edits the certificate at `path` and signs it again with the key of the CA in `pki`.
void rewrite(const std::string& pki, const std::string& path, const std::function<void(X509*)>& edit) {
  const auto key = owned<EVP_PKEY, EVP_PKEY_free>(
      PEM_read_bio_PrivateKey(open_file(pki + "/ca-key.pem", "r").get(), nullptr, nullptr, nullptr));
  const auto certificate = read_certificate(path);
  edit(certificate.get());
  REQUIRE(X509_sign(certificate.get(), key.get(), nullptr) != 0);
  REQUIRE(PEM_write_bio_X509(open_file(path, "w").get(), certificate.get()) == 1);
}

/// Removes the extensions that earlier releases did not write.
void make_old_style(X509* certificate) {
  for (const int kind :
       {NID_key_usage, NID_ext_key_usage, NID_subject_key_identifier, NID_authority_key_identifier})
    if (const int at = X509_get_ext_by_NID(certificate, kind, -1); at >= 0)
      X509_EXTENSION_free(X509_delete_ext(certificate, at));
}

bool verifies(const std::string& ca, const std::string& path, uint32_t flags) {
  const auto store = owned<X509_STORE, X509_STORE_free>(X509_STORE_new());
  X509_STORE_add_cert(store.get(), read_certificate(ca).get());
  X509_STORE_set_flags(store.get(), flags);
  const auto certificate = read_certificate(path);
  const auto check = owned<X509_STORE_CTX, X509_STORE_CTX_free>(X509_STORE_CTX_new());
  X509_STORE_CTX_init(check.get(), store.get(), certificate.get(), nullptr);
  return X509_verify_cert(check.get()) == 1;
}

/// Sends PING over TLS with the certificate in `directory`, resuming `session` if there is one, and stores
/// the new session there. Returns "resumed", "new" or "failed".
std::string ping(int port, const std::string& directory, std::shared_ptr<SSL_SESSION>& session) {
  const Tls tls = open_tls(directory).value();
  const auto connection = owned<SSL, SSL_free>(SSL_new(tls->native_handle()));
  const int socket = connected_to(port);
  SSL_set_fd(connection.get(), socket);
  if (session) SSL_set_session(connection.get(), session.get());
  const std::string command = resp::command(std::vector<std::string_view>{"PING"});
  char reply = 0;
  const auto old_handler = ::signal(SIGPIPE, SIG_IGN);
  const bool answered = SSL_connect(connection.get()) == 1 &&
                        SSL_write(connection.get(), command.data(), static_cast<int>(command.size())) > 0 &&
                        SSL_read(connection.get(), &reply, 1) == 1 && reply == '+';
  if (answered) {
    session = owned<SSL_SESSION, SSL_SESSION_free>(SSL_get1_session(connection.get()));
    SSL_shutdown(connection.get());
  }
  ::signal(SIGPIPE, old_handler);
  ::close(socket);
  if (!answered) return "failed";
  return SSL_session_reused(connection.get()) == 1 ? "resumed" : "new";
}

/// Returns the arguments of server `id` with other certificates, or with none if `directory` is empty.
std::vector<std::string> with_tls(const Cluster& servers, size_t id, const std::string& directory) {
  std::vector<std::string> arguments = servers.arguments(id);
  const auto option = std::ranges::find(arguments, "--tls");
  arguments.erase(option, option + 2);
  if (!directory.empty()) arguments.insert(arguments.end(), {"--tls", directory});
  return arguments;
}

TEST_SUITE("tls") {
  TEST_CASE("only loopback addresses and localhost count as loopback") {
    for (const char* host :
         {"127.0.0.1", "127.9.8.7", "127.1", "localhost", "LOCALHOST", "::1", "::ffff:127.0.0.1"})
      CHECK_MESSAGE(is_loopback(host), std::string(host));
    for (const char* host : {"127.example", "127.0.0.1.example", "127.0.0.1 x", "127.", "127.0.0.256",
                             "128.0.0.1", "localhost.example", "0.0.0.0", "::", "::ffff:192.0.2.1", ""})
      CHECK_MESSAGE(!is_loopback(host), std::string(host));
  }

  TEST_CASE("generated certificates pass strict verification, also under an upgraded CA") {
    const Scratch scratch;
    const std::string pki = scratch.file("pki"), ca = pki + "/ca.pem";
    const std::string old = make_certificate(pki, "old.example").value();
    CHECK(verifies(ca, old + "/cert.pem", X509_V_FLAG_X509_STRICT));
    CHECK(verifies(ca, make_client_certificate(pki, "app").value() + "/cert.pem", X509_V_FLAG_X509_STRICT));
    CHECK(upgrade_authority(pki) == false);

    for (const std::string& path : {ca, old + "/ca.pem", old + "/cert.pem"})
      rewrite(pki, path, make_old_style);
    CHECK_FALSE(verifies(ca, old + "/cert.pem", X509_V_FLAG_X509_STRICT));
    CHECK(Process({"certificates", pki, "new.example"}).wait() == 0);
    CHECK(verifies(ca, pki + "/new.example/cert.pem", X509_V_FLAG_X509_STRICT));
    CHECK(verifies(ca, old + "/cert.pem", 0));
    CHECK(verifies(old + "/ca.pem", pki + "/new.example/cert.pem", 0));
  }

  TEST_CASE("a certificate stands only for a server on a host that it names") {
    const Scratch scratch;
    const auto server = read_certificate(
        make_certificate(scratch.file("pki"), "one.example,192.0.2.1").value() + "/cert.pem");
    const auto client =
        read_certificate(make_client_certificate(scratch.file("pki"), "two.example").value() + "/cert.pem");
    CHECK(check_server_certificate(server.get(), "one.example"));
    CHECK(check_server_certificate(server.get(), "192.0.2.1"));
    for (const char* host : {"two.example", "192.0.2.2", ".example", ""})
      CHECK_FALSE(check_server_certificate(server.get(), host));
    CHECK_FALSE(check_server_certificate(client.get(), "two.example"));
  }

  TEST_CASE("a server refuses peers with the wrong certificate, and logs failed handshakes") {
    const Scratch scratch;
    const std::string pki = scratch.file("pki"), own = make_certificate(pki, "127.0.0.1").value();
    Cluster servers(2, {"--tls", own});
    servers.kill(2);
    {
      const Process impostor(with_tls(servers, 2, make_certificate(pki, "other.example").value()));
      CHECK(servers[1].line_with("its certificate is not valid for its host") != "");
    }
    const std::string client = make_client_certificate(pki, "app").value();
    std::shared_ptr<SSL_SESSION> session;
    CHECK(ping(servers.port(1), client, session) == "new");
    CHECK(ping(servers.port(1), client, session) == "resumed");

    rewrite(pki, client + "/cert.pem",
            [](X509* certificate) { X509_gmtime_adj(X509_getm_notAfter(certificate), -60); });
    session = nullptr;
    CHECK(ping(servers.port(1), client, session) == "failed");
    CHECK(servers[1].line_with("certificate has expired").starts_with("TLS handshake with 127.0.0.1"));
  }

  TEST_CASE("a restart keeps TLS, accepts an old certificate with a warning, and refuses an expired one") {
    const Scratch scratch;
    const std::string pki = scratch.file("pki"), own = make_certificate(pki, "127.0.0.1").value();
    Cluster servers(2, {"--tls", own});
    CHECK(http(servers.page(1), "PUT /keys/x", "1") == "200 ");
    servers.kill(1);
    const auto is_refused = [&](const std::string& directory, const std::string& reason) {
      Process server(with_tls(servers, 1, directory), true);
      return server.line().find(reason) != std::string::npos && server.wait() == 2;
    };
    CHECK(is_refused("", "last used with TLS"));
    CHECK(is_refused(make_client_certificate(pki, "app").value(), "is a client certificate"));
    CHECK(Process(with_tls(servers, 1, "off")).line().starts_with("server 1 is at"));

    for (const char* name : {"/ca.pem", "/cert.pem"}) rewrite(pki, own + name, make_old_style);
    {
      Process server(servers.arguments(1), true);
      CHECK(server.line().find("old-style certificate") != std::string::npos);
      REQUIRE(server.line().starts_with("server 1 is at"));
      CHECK(http(servers.page(1), "GET /keys/x") == "200 1");
    }
    rewrite(pki, own + "/cert.pem",
            [](X509* certificate) { X509_gmtime_adj(X509_getm_notAfter(certificate), -60); });
    CHECK(is_refused(own, "expired on"));
  }

  TEST_CASE("a repeated message is logged once a minute") {
    std::string lines;
    ThrottledLog log([&](const std::string& line) { lines += line; });
    for (const int64_t time_ms : {0, 59'000, 61'000}) log.write("a", time_ms);
    log.write("b", 61'000);
    CHECK(lines == "aab");
  }
}

}  // namespace tls_test

#endif
