// /health as load balancers and orchestrators request it by default.
#ifdef PAXOSCOPE_SERVERS
#include <doctest/doctest.h>

#include <string>

#include "node/monitoring/monitor.h"
#include "serve_processes.h"

namespace test_health_checks {

using namespace paxoscope;
using namespace paxoscope::test;

/// Sends `request` as it is, and returns the whole response.
std::string raw_http(int port, const std::string& request) {
  const int socket = connected_to(port);
  REQUIRE(::send(socket, request.data(), request.size(), 0) == static_cast<ssize_t>(request.size()));
  std::string response = read_from(socket, std::string(1, '\0'));
  ::close(socket);
  return response;
}

TEST_SUITE("health checks") {
  TEST_CASE("HAProxy's default request, OPTIONS without a Host header, reports the server's health") {
    const int metrics_port = free_ports(1).front();
    const Cluster single(1, {"--metrics", std::to_string(metrics_port)});
    REQUIRE(ask(single.port(1), {"SET", "x", "1"}) == "+OK");
    for (const int port : {single.page(1), metrics_port}) {
      for (const std::string line :
           {"OPTIONS /health HTTP/1.0", "GET /health HTTP/1.0", "HEAD /health HTTP/1.0",
            "GET /metrics HTTP/1.0", "GET /health HTTP/1.1\r\nConnection: close"}) {
        CAPTURE(line);
        // A server that is kept waiting for longer than kHealthTimeout rightly answers 503.
        std::string response;
        eventually(
            [&] { return !(response = raw_http(port, line + "\r\n\r\n")).starts_with("HTTP/1.1 503"); });
        CHECK(response.starts_with("HTTP/1.1 200"));
      }
    }
    CHECK(raw_http(single.page(1), "GET /keys/x HTTP/1.0\r\n\r\n").ends_with("\r\n\r\n1"));
    // Other host names stay refused, and so does a browser's preflight for a write.
    CHECK(raw_http(single.page(1), "GET /health HTTP/1.0\r\nHost: other.test\r\n\r\n")
              .starts_with("HTTP/1.1 403"));
    CHECK(http(single.page(1), "OPTIONS /keys/x").starts_with("405"));
  }

  TEST_CASE("OPTIONS fails without a quorum, with a deadline below Kubernetes' default timeout") {
    Cluster servers(2);
    servers[2].signal(SIGKILL);
    servers[2].wait();
    CHECK(raw_http(servers.page(1), "OPTIONS /health HTTP/1.0\r\n\r\n").starts_with("HTTP/1.1 503"));
    CHECK(native::Monitor::kHealthTimeout <= std::chrono::milliseconds(800));
  }
}

}  // namespace test_health_checks
#endif
