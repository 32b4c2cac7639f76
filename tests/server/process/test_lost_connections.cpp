// A server that loses its terminal, and connections whose other machine has vanished.
#ifdef PAXOSCOPE_SERVERS

#include <doctest/doctest.h>
#include <netinet/tcp.h>

#include <boost/asio/io_context.hpp>
#include <string>
#include <thread>

#include "node/io/clients.h"
#include "node/io/join.h"
#include "node/store/store_service.h"
#include "protocols.h"
#include "serve_processes.h"

namespace lost_connection_tests {

using namespace paxoscope;
using namespace paxoscope::native;
using namespace paxoscope::test;

#ifdef __APPLE__
constexpr int kIdleOption = TCP_KEEPALIVE;
#else
constexpr int kIdleOption = TCP_KEEPIDLE;
#endif

/// Returns after how many seconds this process probes the idle connection that it has accepted from
/// `client`: 0 if it never does, and -1 if there is no such connection.
int keepalive_seconds(int client) {
  sockaddr_in own{}, remote{};
  socklen_t size = sizeof own;
  ::getsockname(client, reinterpret_cast<sockaddr*>(&own), &size);
  for (int socket = 0; socket < 1'024; ++socket) {
    size = sizeof remote;
    if (::getpeername(socket, reinterpret_cast<sockaddr*>(&remote), &size) != 0 ||
        remote.sin_family != AF_INET || remote.sin_port != own.sin_port)
      continue;
    int enabled = 0, seconds = 0;
    size = sizeof enabled;
    ::getsockopt(socket, SOL_SOCKET, SO_KEEPALIVE, &enabled, &size);
    ::getsockopt(socket, IPPROTO_TCP, kIdleOption, &seconds, &size);
    return enabled != 0 ? seconds : 0;
  }
  return -1;
}

TEST_SUITE("lost connections") {
  TEST_CASE("the outcome of a join is unknown if the connection is lost after the request") {
    using boost::asio::ip::tcp;
    boost::asio::io_context context;
    tcp::acceptor listener(context, tcp::v4());
    listener.bind({boost::asio::ip::address_v4::loopback(), 0});
    const ServerAddress address{0, "127.0.0.1", listener.local_endpoint().port()};
    const auto error = [&] { return ask_to_join(address, {}, nullptr).error().text; };
    CHECK(error().starts_with("--join: cannot reach"));
    listener.listen();
    std::thread server([&] { listener.accept().wait(tcp::socket::wait_read); });
    CHECK(error().starts_with("it is unknown whether"));
    server.join();
  }

  TEST_CASE("SIGHUP stops a server as SIGTERM does, unless it was started with the signal ignored") {
    const auto previous = ::signal(SIGHUP, SIG_DFL);
    Cluster servers(1);
    CHECK(servers[1].end(SIGHUP) == 0);
    ::signal(SIGHUP, SIG_IGN);
    servers.start(1);
    ::signal(SIGHUP, previous);
    servers[1].signal(SIGHUP);
    for (const char* value : {"1", "2"}) CHECK(ask(servers.port(1), {"SET", "x", value}) == "+OK");
  }

  TEST_CASE("the client port and the peer port probe idle connections within a minute") {
    const Scratch scratch;
    const std::vector<int> ports = free_ports(2);
    NodeOptions options;
    options.id = 1;
    options.servers = {{1, "127.0.0.1", static_cast<uint16_t>(ports[0])}};
    options.data = scratch.file("data");
    StoreService store([] { return uint64_t{0}; });
    const auto node = NodeCore::open(server_protocols(), options, store.machine(), nullptr).value();
    Clients clients(node->context(), store.attach(*node), nullptr);
    REQUIRE(clients.listen({0, "127.0.0.1", static_cast<uint16_t>(ports[1])}));
    for (const int port : ports) {
      const int client = connected_to(port);
      while (keepalive_seconds(client) < 0) node->context().run_one();
      CHECK(keepalive_seconds(client) > 0);
      CHECK(keepalive_seconds(client) <= 60);
      ::close(client);
    }
  }
}

}  // namespace lost_connection_tests

#endif
