// `paxoscope serve` as real processes on the loopback, with their disks.
#ifdef PAXOSCOPE_SERVERS

#include "serve_processes.h"
#include "tests/effort.h"

using namespace paxoscope::test;

namespace {

std::string ask_server(const Cluster& servers, size_t id, const std::vector<std::string_view>& words) {
  return paxoscope::test::ask(servers.port(id), words);
}

}  // namespace

TEST_SUITE("serve") {
  TEST_CASE("what is written stays when the leader is killed, and when all are") {
    Cluster servers(3);
    CHECK(ask_server(servers, 1, {"SET", "x", "1"}) == "+OK");
    CHECK(ask_server(servers, 2, {"INCR", "x"}) == ":2");
    const size_t leader = servers.leader(1), other = leader % 3 + 1;
    servers.kill(leader);
    CHECK(ask_server(servers, other, {"GET", "x"}) == "2");
    CHECK(ask_server(servers, other, {"SET", "y", "after"}) == "+OK");
    servers.start(leader);
    CHECK(ask_server(servers, leader, {"MGET", "x", "y", "z"}) == "2 after (none)");
    for (size_t id = 1; id <= 3; ++id) servers.kill(id);
    for (size_t id = 1; id <= 3; ++id) servers.start(id);
    CHECK(ask_server(servers, 3, {"MGET", "x", "y"}) == "2 after");
  }

  TEST_CASE("a client that does not wait for answers gets them in order, and reads what it wrote") {
    Cluster servers(3);
    RedisClient client(servers.port(2));
    std::string commands, expected;
    for (int i = 0; i < 3000; ++i) {
      const std::string value = std::to_string(i);
      commands += paxoscope::resp::command(std::vector<std::string_view>{"SET", "x", value});
      if (i % 100 == 0) commands += paxoscope::resp::command(std::vector<std::string_view>{"GET", "x"});
    }
    client.send(commands);
    for (int i = 0; i < 3000; ++i) {
      REQUIRE(client.reply() == "+OK");
      if (i % 100 == 0) REQUIRE(client.reply() == std::to_string(i));
    }
  }

  TEST_CASE("without a quorum a request ends with an error, and with one it is done again") {
    Cluster servers(3, {"--timeout-ms", "300"});
    REQUIRE(eventually([&] { return ask_server(servers, 1, {"SET", "x", "1"}) == "+OK"; }));
    servers.kill(2);
    servers.kill(3);
    const std::string write = ask_server(servers, 1, {"SET", "x", "2"}), read = ask_server(servers, 1, {"GET", "x"});
    CAPTURE(write);
    CHECK((write.rfind("-UNKNOWN", 0) == 0 || write.rfind("-TRYAGAIN", 0) == 0));
    CHECK(read.rfind("-TRYAGAIN", 0) == 0);
    RedisClient here(servers.port(1));
    CHECK(here.ask({"READONLY"}) == "+OK");
    CHECK(here.ask({"GET", "x"}) == "1");
    servers.start(2);
    CHECK(eventually([&] { return ask_server(servers, 1, {"SET", "x", "3"}) == "+OK"; }));  // at first nobody leads
  }

  TEST_CASE("a leader that was stopped while another one took over does not answer from its old state") {
    Cluster servers(3, {"--reads", "lease"});
    for (int i = 1; i <= 3; ++i) {
      const std::string value = std::to_string(i);
      CHECK(ask_server(servers, 1, {"SET", "x", "old"}) == "+OK");
      const size_t leader = servers.leader(1), other = leader % 3 + 1;
      RedisClient client(servers.port(leader));
      CHECK(client.ask({"GET", "x"}) == "old");
      servers[leader].freeze();
      while (ask_server(servers, other, {"SET", "x", value}) != "+OK") {  // at first it may be passed on to the old leader, and lost
      }
      client.send(paxoscope::resp::command(std::vector<std::string_view>{"GET", "x"}));
      servers[leader].signal(SIGCONT);
      CHECK(client.reply() == value);
    }
  }

  TEST_CASE("a full disk: no room is said, nothing is lost, and with room it goes on") {
    const SmallDisk disk(static_cast<int>(effort(100, 100, 40)));
    if (!disk) return;
    const std::vector<int> ports = free_ports(2);
    const std::vector<std::string> arguments{"serve", "--id", "1", "--peers", "1=" + std::to_string(ports[0]), "--data", disk.file("d"),
                                             "--clients", std::to_string(ports[1]), "--page", "off", "--timeout-ms", "500"};
    auto server = std::make_unique<Process>(arguments);
    server->line();
    RedisClient client(ports[1]);
    const std::string value(1 << 19, 'v');
    REQUIRE(eventually([&] { return client.ask({"SET", "k0", value + "0"}) == "+OK"; }));
    std::string reply = "+OK";
    int last = 0;
    for (int i = 1; i < 1'000 && reply.rfind("-FULL", 0) != 0; ++i) {  // on a slow machine a write may end as unknown before
      const std::string key = "k" + std::to_string(i % 40);
      reply = client.ask({"SET", key, value + std::to_string(i)}).value_or("(no answer)");
      if (reply == "+OK") last = i;
    }
    CHECK(reply.rfind("-FULL", 0) == 0);
    disk.leave_room(500);
    REQUIRE(eventually([&] { return client.ask({"SET", "x", "after"}) == "+OK"; }));
    server->end(SIGKILL);
    server = std::make_unique<Process>(arguments);
    server->line();
    CHECK(insist(ports[1], {"GET", "x"}) == "after");
    // A later write to the same key may have taken effect although it timed out.
    const std::string kept = insist(ports[1], {"GET", "k" + std::to_string(last % 40)});
    REQUIRE(kept.starts_with(value));
    CHECK(std::stoi(kept.substr(value.size())) >= last);
    CHECK(std::stoi(kept.substr(value.size())) % 40 == last % 40);
  }

  TEST_CASE("keys are there over HTTP, too, for who asks this server by its name") {
    const Cluster servers(1);
    const int page = servers.page(1);
    for (const std::string value : {"1\n2", "1", "-1", ""}) {
      CHECK(http(page, "PUT /keys/a%20b", value) == "200 ");
      CHECK(http(page, "GET /keys/a%20b") == "200 " + value);
    }
    CHECK(http(page, "DELETE /keys/a%20b") == "200 ");
    CHECK(http(page, "GET /keys/a%20b") == "404 ");
    CHECK(http(page, "GET /keys/a HTTP/1.1\r\nHost: attacker.example\r\nX:").substr(0, 3) == "403");
    CHECK(http(page, "OPTIONS /keys/a").substr(0, 3) == "405");
    CHECK(http(page, "GET /register").substr(0, 3) == "404");
  }

  TEST_CASE("with certificates a server talks to nobody whose own is of another authority") {
    const Scratch scratch;
    const std::string used = scratch.file("used"), own = scratch.file("own/127.0.0.1"), foreign = scratch.file("foreign/127.0.0.1");
    for (const char* authority : {"own", "foreign"}) CHECK(Process({"certificates", scratch.file(authority), "127.0.0.1"}).wait() == 0);
    CHECK(Process({"certificates", scratch.file("own"), "127.0.0.1"}).wait() == 2);  // it has one
    std::filesystem::create_directory_symlink(own, used);
    Cluster servers(3, {"--tls", used, "--timeout-ms", "500"});
    const auto health = [&] { return http(servers.page(1), "GET /health").substr(0, 3); };
    REQUIRE(eventually([&] { return health() == "200"; }));
    CHECK(RedisClient(servers.port(1)).ask({"GET", "x"}) == std::nullopt);
    servers.kill(2);
    servers.kill(3);
    std::filesystem::remove(used);
    std::filesystem::create_directory_symlink(foreign, used);
    servers.start(3);
    CHECK(servers[1].line_with("certificate").starts_with("TLS handshake with 127.0.0.1"));
    CHECK(health() == "503");
    servers.kill(3);
    std::filesystem::remove(used);
    std::filesystem::create_directory_symlink(own, used);
    servers.start(3);
    REQUIRE(eventually([&] { return health() == "200"; }));
  }

  TEST_CASE("a signal ends a server, and who talks something else is told so") {
    Cluster servers(1);
    CHECK(ask_server(servers, 1, {"SET", "x", "1"}) == "+OK");
    RedisClient browser(servers.port(1));
    browser.send("GET / HTTP/1.1\r\n\r\n");
    CHECK(browser.reply().value_or("").starts_with("-ERR "));
    CHECK(browser.reply() == std::nullopt);
    CHECK(servers[1].end(SIGTERM) == 0);
  }
}

#endif
