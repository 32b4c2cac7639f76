// What operators rely on: servers that move, learners, health checks and metrics.
#ifdef PAXOSCOPE_SERVERS

#include <fstream>

#include "serve_processes.h"
#include "tests/text.h"

namespace operations_test {

using namespace paxoscope::test;
using Words = std::vector<std::string>;

Words operator+(Words words, const Words& more) {
  words.insert(words.end(), more.begin(), more.end());
  return words;
}

/// Returns the value of one sample on /metrics, or -1.
long metric(int port, const std::string& name) {
  const std::string page = http(port, "GET /metrics");
  const size_t at = page.find("\npaxoscope_" + name + " ");
  return at == std::string::npos ? -1 : std::stol(page.substr(page.find(' ', at)));
}

/// A server that joins `cluster` through server 1.
struct Joiner {
  Joiner(const Cluster& cluster, size_t number, const Words& options) {
    const std::vector<int> ports = free_ports(2);
    port = ports[1];
    arguments = Words{"serve",
                      "--data",
                      cluster.folder(number),
                      "--page",
                      "off",
                      "--clients",
                      std::to_string(port),
                      "--at",
                      std::to_string(ports[0]),
                      "--join",
                      std::to_string(cluster.port_for_servers(1))} +
                Words{"--timeout-ms", kLongTimeout} + options;
  }
  std::string start() {
    process.reset();
    process = std::make_unique<Process>(arguments, true);
    return process->line();
  }

  int port;
  Words arguments;
  std::unique_ptr<Process> process;
};

TEST_SUITE("serve operations") {
  TEST_CASE("servers that restart at new addresses are found without restarting the others") {
    Cluster servers(3);
    CHECK(ask(servers.port(1), {"SET", "x", "1"}) == "+OK");
    const std::vector<int> moved = free_ports(2);
    const auto at = [&](size_t id) {
      return servers.arguments(id) + Words{"--at", std::to_string(moved[id - 2])};
    };
    std::vector<std::unique_ptr<Process>> movers;
    for (const size_t id : {2, 3}) {
      CHECK(ask(servers.port(id), {"GET", "x"}) == "1");
      servers.kill(id);
    }
    for (const size_t id : {2, 3}) {
      movers.push_back(std::make_unique<Process>(at(id)));
      REQUIRE(includes(movers.back()->line(), "is at 127.0.0.1:" + std::to_string(moved[id - 2])));
    }
    CHECK(ask(servers.port(3), {"SET", "x", "2"}) == "+OK");
    // Servers 2 and 3 can learn each other's address only from server 1.
    for (const size_t id : {2, 3})
      REQUIRE(eventually([&] {
        return includes(ask(servers.port(id), {"MEMBERS"}), std::to_string(moved[3 - id]) + ",connected");
      }));
    servers.kill(1);
    CHECK(ask(servers.port(2), {"SET", "x", "3"}) == "+OK");
    // Their command lines still have the old addresses, but their data directories have the new ones.
    movers.clear();
    for (const size_t id : {2, 3}) movers.push_back(std::make_unique<Process>(at(id)));
    for (const auto& mover : movers) mover->line();
    CHECK(ask(servers.port(3), {"GET", "x"}) == "3");
  }

  TEST_CASE(
      "a learner serves clients without a vote, through restarts and compaction, until it is promoted") {
    Cluster servers(1);
    const int voter = servers.port(1);
    CHECK(ask(voter, {"SET", "x", "1"}) == "+OK");
    Joiner learner(servers, 2, {"--learner"});
    REQUIRE(includes(learner.start(), "server 2 is at"));
    CHECK(ask(learner.port, {"INCR", "x"}) == ":2");
    CHECK(includes(ask(voter, {"MEMBERS"}), ",learner"));
    CHECK(includes(ask(voter, {"LEAD", "2"}), "-ERR server 2 is a learner"));
    CHECK(ask(voter, {"MEMBERS", "PROMOTE", "1"}) == "-ERR server 1 is not a learner");
    CHECK(ask(voter, {"MEMBERS", "PROMOTE", "99"}) == "-ERR server 99 is not a learner");

    // One of two voters could not commit anything.
    learner.process.reset();
    REQUIRE(servers.compact({1}));
    servers.kill(1);
    servers.start(1);
    CHECK(ask(voter, {"INCR", "x"}) == ":3");
    CHECK(includes(ask(voter, {"MEMBERS", "PROMOTE", "2"}), "-TRYAGAIN server 2 is unreachable"));
    REQUIRE(includes(learner.start(),
                     "server 2 is at"));  // The command line is unchanged, and there is no warning.
    CHECK(ask(learner.port, {"GET", "x"}) == "3");
    CHECK(includes(ask(learner.port, {"MEMBERS"}), "this,learner"));

    Joiner other(servers, 3, {"--learner"});
    REQUIRE(includes(other.start(), "server 3 is at"));
    CHECK(ask(other.port, {"GET", "x"}) == "3");
    CHECK(insist(learner.port, {"MEMBERS", "PROMOTE", "2"}) == "+1 2");
    CHECK(eventually([&] { return ask(voter, {"LEAD", "2"}) == "+1 2"; }));
    CHECK(metric(servers.page(1), "learners") == 1);
    CHECK(insist(voter, {"MEMBERS", "REMOVE", "3"}) == "+1 2");
    CHECK(other.process->wait() == 0);
    CHECK_FALSE(includes(ask(voter, {"MEMBERS"}), "learner"));
  }

  TEST_CASE("a protocol without learners refuses one") {
    const Cluster servers(1, {"--protocol", "omnipaxos"});
    Joiner learner(servers, 2, {"--learner"});
    CHECK(includes(learner.start(), "omnipaxos does not support learners"));
    CHECK(learner.process->wait() == 2);
  }

  TEST_CASE("/health fails without a quorum") {
    for (const char* protocol : {"raft", "omnipaxos", "register"}) {
      CAPTURE(protocol);
      Cluster servers(2, {"--protocol", protocol});
      const auto healthy = [&] {
        return http(servers.page(1), "GET /health").starts_with(R"(200 {"healthy":true)");
      };
      CHECK(eventually(healthy));
      servers[2].freeze();  // Its connections stay open.
      CHECK(http(servers.page(1), "GET /health").starts_with(R"(503 {"healthy":false)"));
      servers[2].signal(SIGCONT);
      CHECK(eventually(healthy));
    }
  }

  TEST_CASE("a new cluster says whom it waits for, until --found-without leaves that server out") {
    const Scratch scratch;
    const std::vector<int> ports = free_ports(5);
    const std::string peers =
        "1=" + std::to_string(ports[0]) + ",2=" + std::to_string(ports[1]) + ",3=" + std::to_string(ports[2]);
    const auto start = [&](size_t id, const Words& options) {
      return std::make_unique<Process>(Words{"serve", "--id", std::to_string(id), "--peers", peers, "--data",
                                             scratch.file(std::to_string(id)), "--clients", "off", "--page",
                                             std::to_string(ports[2 + id])} +
                                           options,
                                       true);
    };
    CHECK(includes(start(1, {"--found-without", "3,x"})->line(), "--found-without: 'x' is not a server ID"));
    std::ofstream(scratch.file("server.toml")) << "found_without = [3]\n";
    auto first = start(1, {}), second = start(2, {"--config", scratch.file("server.toml")});
    CHECK(includes(first->line_with("waiting for server 3"), "--found-without"));
    const std::string health = http(ports[3], "GET /health");
    CHECK(health.starts_with("503"));
    CHECK(includes(health, "waiting for server 3"));

    first.reset();
    first = start(1, {"--found-without", "3"});
    first->line_with("server 1 is at");
    CHECK(eventually([&] { return http(ports[3], "PUT /keys/x", "1").starts_with("20"); }));
    first.reset();
    CHECK(includes(start(1, {"--found-without", "3"})->line(), "--found-without is ignored"));
  }

  TEST_CASE("/metrics counts, and the --metrics port offers nothing else") {
    const int port = free_ports(1).front();
    const Cluster servers(1, {"--metrics", std::to_string(port)});
    for (const char* key : {"a", "b", "c"}) CHECK(ask(servers.port(1), {"SET", key, "1"}) == "+OK");
    CHECK(metric(port, "keys") == 3);
    CHECK(metric(port, R"(requests_total{outcome="ok"})") == 3);
    CHECK(metric(port, "redis_commands_total") == 3);
    CHECK(metric(servers.page(1), "is_leader") == 1);
    CHECK(metric(port, R"(wal_write_duration_seconds_bucket{le="+Inf"})") >= 3);
    CHECK(metric(port, R"(wal_write_duration_seconds_bucket{le="0.0025"})") >= 0);
    CHECK(http(port, "GET /keys/a").starts_with("404"));
    CHECK(http(port, "PUT /keys/a", "2").starts_with("404"));
    CHECK(http(port, "POST /health").starts_with("405"));
  }

  TEST_CASE("one key takes a few MiB of disk") {
    const Cluster servers(1);
    CHECK(ask(servers.port(1), {"SET", "x", "1"}) == "+OK");
    uintmax_t bytes = 0;
    for (const auto& file : std::filesystem::directory_iterator(servers.folder(1))) bytes += file.file_size();
    CHECK(bytes <= (2U << 20) + 4096);  // Two WAL files and a sync mark.
  }

  TEST_CASE("SIGTERM right after the ready line is a clean shutdown") {
    Cluster servers(1);
    for (int i = 0; i < 5; ++i) {
      CHECK(servers[1].end(SIGTERM) == 0);
      servers.start(1);
    }
  }
}

}  // namespace operations_test

#endif
