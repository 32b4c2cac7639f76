// Certificates, and what servers accept and report under TLS.
#ifdef PAXOSCOPE_SERVERS

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <atomic>
#include <fstream>
#include <functional>
#include <future>
#include <nlohmann/json.hpp>

#include "node/address.h"
#include "node/files/file_storage.h"
#include "node/io/loop.h"
#include "node/monitoring/monitor.h"
#include "node/socket/channel.h"
#include "node/store/store_service.h"
#include "node/tls/certificate_watch.h"
#include "node/tls/certificates.h"
#include "node/tls/tls_checks.h"
#include "protocols.h"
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

constexpr int64_t kDay = CertificateWatch::kDaySeconds;

/// Returns when a certificate expires that does so in this many days.
int64_t in_days(int64_t days) {
  static const int64_t now_s = ::time(nullptr);
  return now_s + days * kDay;
}

std::function<void(X509*)> expire_at(int64_t time_s) {
  return [time_s](X509* certificate) { ASN1_TIME_set(X509_getm_notAfter(certificate), time_s); };
}

void append_file(const std::string& from, const std::string& to) {
  std::ofstream(to, std::ios::app) << std::ifstream(from).rdbuf();
}

CertificateWatch watch_of(const std::string& directory) {
  return {open_tls(directory).value()->native_handle(), directory};
}

int64_t expiry_of(const CertificateWatch& watch, CertificateRole role) {
  for (const CertificateExpiry& expiry : watch.expiries(0))
    if (expiry.role == role) return expiry.expires_s;
  return 0;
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
    const std::string bystander = scratch.write("pki/ca.pem.new", "a renewed certificate\n");
    CHECK(Process({"certificates", pki, "new.example"}).wait() == 0);
    CHECK(read_file(bystander) == "a renewed certificate\n");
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
    const std::string reason = X509_verify_cert_error_string(X509_V_ERR_CERT_HAS_EXPIRED);
    CHECK(servers[1].line_with(reason).starts_with("TLS handshake with 127.0.0.1"));
  }

  TEST_CASE("the HTTP port, which checks no certificate, serves neither keys nor the trace") {
    const Scratch scratch;
    const std::string own = make_certificate(scratch.file("pki"), "127.0.0.1").value();
    for (const char* protocol : {"raft-both", "register"}) {
      const Cluster server(1, {"--tls", own, "--protocol", protocol});
      for (const char* request : {"GET /keys/x", "HEAD /keys/x", "PUT /keys/x", "DELETE /keys/x",
                                  "GET /register", "PUT /register", "POST /messages", "HEAD /live", "GET /"})
        CHECK_MESSAGE(http(server.page(1), request).starts_with("403"), std::string(request));
      CHECK(http(server.page(1), "GET /metrics").starts_with("200"));
    }
  }

  TEST_CASE("a restart keeps TLS, accepts an old certificate with a warning, and refuses an expired one") {
    const Scratch scratch;
    const std::string pki = scratch.file("pki"), own = make_certificate(pki, "127.0.0.1").value();
    Cluster servers(2, {"--tls", own});
    const auto has_quorum = [&] { return http(servers.page(1), "GET /health").starts_with("200"); };
    CHECK(eventually(has_quorum));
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
      CHECK(eventually(has_quorum));
    }
    rewrite(pki, own + "/cert.pem",
            [](X509* certificate) { X509_gmtime_adj(X509_getm_notAfter(certificate), -60); });
    CHECK(is_refused(own, "expired on"));
  }

  TEST_CASE("an expiring certificate is reported daily, then hourly, and at once when it has expired") {
    const Scratch scratch;
    const std::string pki = scratch.file("pki"), own = make_certificate(pki, "127.0.0.1").value();
    const int64_t end = in_days(100);
    rewrite(pki, own + "/cert.pem", expire_at(end));
    CertificateWatch watch = watch_of(own);
    const auto warnings = [&](int64_t from_s, int64_t to_s) {
      size_t count = 0;
      for (int64_t now_s = from_s; now_s < to_s; now_s += 60) count += watch.take_warnings(now_s).size();
      return count;
    };
    CHECK(warnings(end - 40 * kDay, end - 30 * kDay) == 0);
    CHECK(warnings(end - 30 * kDay, end - kDay) == 29);
    CHECK(warnings(end - kDay, end - 3'600) == 23);
    CHECK(watch.take_warnings(end - 1).at(0).find("cert.pem expires on") != std::string::npos);
    CHECK(watch.check(end - 1));
    CHECK(watch.take_warnings(end).at(0).find("cert.pem expired on") != std::string::npos);
    CHECK_FALSE(watch.check(end));
    CHECK(warnings(end, end + 7'200) == 1);
  }

  TEST_CASE("a server depends on its chain and its authority, but not on the other CAs in ca.pem") {
    const Scratch scratch;
    const std::string pki = scratch.file("pki"), own = make_certificate(pki, "127.0.0.1").value();
    const std::string other = scratch.file("other");
    REQUIRE(make_client_certificate(other, "app"));
    const auto failure = [&](int64_t days) {
      const Result<void> valid = watch_of(own).check(in_days(days));
      return valid ? std::string() : valid.error().text;
    };
    SUBCASE("the authority") {
      rewrite(pki, own + "/ca.pem", expire_at(in_days(50)));
      CHECK(expiry_of(watch_of(own), CertificateRole::authority) == in_days(50));
      CHECK(failure(50).starts_with("the CA certificate"));
      append_file(pki + "/ca.pem", own + "/ca.pem");  // The same key, with a later date.
      CHECK(failure(50).empty());
      CHECK(watch_of(own).take_warnings(in_days(50)).empty());
    }
    SUBCASE("an intermediate") {
      // The other CA, under another name, signs the one that issued the server's certificate.
      const auto name = owned<X509_NAME, X509_NAME_free>(X509_NAME_new());
      X509_NAME_add_entry_by_txt(name.get(), "CN", MBSTRING_ASC,
                                 reinterpret_cast<const unsigned char*>("root"), -1, -1, 0);
      rewrite(other, other + "/ca.pem", [&](X509* root) {
        X509_set_subject_name(root, name.get());
        X509_set_issuer_name(root, name.get());
      });
      rewrite(other, own + "/ca.pem", [&](X509* intermediate) {
        X509_set_issuer_name(intermediate, name.get());
        expire_at(in_days(50))(intermediate);
      });
      append_file(own + "/ca.pem", own + "/cert.pem");
      std::filesystem::rename(other + "/ca.pem", own + "/ca.pem");
      CHECK(expiry_of(watch_of(own), CertificateRole::intermediate) == in_days(50));
      CHECK(expiry_of(watch_of(own), CertificateRole::authority) > in_days(3'000));
      CHECK(failure(49).empty());
      CHECK(failure(50).starts_with("the intermediate certificate"));
    }
    SUBCASE("another authority") {
      rewrite(other, other + "/ca.pem", expire_at(in_days(50)));
      append_file(other + "/ca.pem", own + "/ca.pem");
      CHECK(expiry_of(watch_of(own), CertificateRole::other_authority) == in_days(50));
      CHECK(failure(60).empty());
      CHECK(watch_of(own).take_warnings(in_days(40)).at(0).starts_with("another CA certificate"));
    }
  }

  TEST_CASE("a running node reports its certificate's expiry in its log, its metrics and its health") {
    const Scratch scratch;
    const std::string pki = scratch.file("pki");
    NodeOptions options;
    options.id = 1;
    options.servers = {{1, "127.0.0.1", static_cast<uint16_t>(free_ports(1).front())}};
    options.data = scratch.file("data");
    options.tls = make_certificate(pki, "127.0.0.1").value();
    rewrite(pki, options.tls + "/cert.pem", expire_at(in_days(100)));
    std::string warnings;
    options.warn = [&](const std::string& text) { warnings += text; };
    StoreService store([] { return uint64_t{0}; });
    Loop node(options, store.machine(), open_storage(options.data).value());
    std::atomic<int64_t> days = 0;
    node.set_calendar_clock([&] { return static_cast<uint64_t>(in_days(days)) * 1'000; });
    REQUIRE(node.start(server_protocols()));
    const Monitor monitor(
        node, [](const NodeCore::Done& done) { done({}); }, nullptr);
    [[maybe_unused]] const auto finished =
        std::async(std::launch::async, [&]() noexcept { (void)node.run(); });
    const std::unique_ptr<Loop, void (*)(Loop*)> stopper(&node, [](Loop* running) { running->stop(); });

    const auto on_node = [&](const std::function<std::string()>& get) {
      return node.submit([&](const NodeCore::Done& done) { done({Ending::Kind::done, get()}); }).get().text;
    };
    const auto has_metric = [&](const std::string& line) {
      return on_node([&] { return monitor.metrics(); }).find("\npaxoscope_" + line + "\n") !=
             std::string::npos;
    };
    const auto has_warned = [&](const char* text) {
      return on_node([&] { return warnings; }).find(text) != std::string::npos;
    };
    const auto health = [&] {
      const auto ask_monitor = [&](const NodeCore::Done& done) {
        monitor.health([done](bool healthy, std::string json) {
          done({healthy ? Ending::Kind::done : Ending::Kind::never, std::move(json)});
        });
      };
      const Ending ending = node.submit(ask_monitor).get();
      nlohmann::json json = nlohmann::json::parse(ending.text);
      CHECK(json["healthy"] == (ending.kind == Ending::Kind::done));
      return json;
    };
    CHECK(has_metric(R"(certificate_expiry_timestamp_seconds{certificate="server"} )" +
                     std::to_string(in_days(100))));
    CHECK(has_metric("certificate_expired 0"));
    CHECK(health()["certificate_seconds_left"] == 100 * kDay);
    CHECK_FALSE(health().contains("warning"));
    CHECK_FALSE(has_warned("expire"));
    days = 80;
    REQUIRE(health().contains("warning"));
    CHECK(health()["healthy"] == true);
    CHECK(eventually([&] { return has_warned("expires on"); }));
    days = 100;
    CHECK(health()["healthy"] == false);
    CHECK(health().value("reason", "").starts_with("this server's certificate expired on"));
    CHECK(has_metric("certificate_expired 1"));
    CHECK(eventually([&] { return has_warned("expired on"); }));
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
