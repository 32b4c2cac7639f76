// Servers that join, leave and hand over while the others serve; and states that take the place of old entries.
#ifdef PAXOSCOPE_SERVERS

#include "serve_processes.h"
#include "tests/effort.h"
#include "tests/text.h"

using namespace paxoscope::test;

namespace {

/// A number of INFO.
long number_of(int port, const std::string& name) {
  const std::string info = ask(port, {"INFO"});
  const size_t at = info.find(name + ":");
  return at == std::string::npos ? -1 : std::atol(info.c_str() + at + name.size() + 1);
}

/// The first start of a server that asks the one at port `to` for a number; others will reach it at port `at`.
std::vector<std::string> joining(std::vector<std::string> arguments, int to, int at) {
  arguments.insert(arguments.end(), {"--join", std::to_string(to), "--at", std::to_string(at)});
  return arguments;
}

void members_change(const std::string& protocol) {
  Cluster servers(3, {"--protocol", protocol});
  CHECK(ask(servers.port(1), {"SET", "x", "1"}) == "+OK");

  const std::vector<int> ports = free_ports(2);
  const std::vector<std::string> later{"serve", "--data", servers.folder(4), "--clients", std::to_string(ports[1]),
                                       "--page", "off", "--timeout-ms", kLongTimeout};
  auto fourth = std::make_unique<Process>(joining(later, servers.port_for_servers(2), ports[0]));
  CHECK(fourth->line().find("server 4 is at") == 0);
  REQUIRE(eventually([&] { return occurrences(ask(servers.port(1), {"MEMBERS"}), "id=") == 4; }));
  CHECK(ask(ports[1], {"GET", "x"}) == "1");
  CHECK(ask(ports[1], {"SET", "x", "2"}) == "+OK");

  // It counts: without it two of four could not go on.
  CHECK(eventually([&] { return ask(servers.port(1), {"LEAD", "1"}).front() == '+' && servers.leader(1) == 1; }));
  servers.kill(3);
  CHECK(ask(servers.port(2), {"SET", "x", "3"}) == "+OK");
  CHECK(fourth->end(SIGTERM) == 0);
  fourth = std::make_unique<Process>(later);
  CHECK(fourth->line().find("server 4 is at") == 0);
  CHECK(ask(ports[1], {"GET", "x"}) == "3");

  CHECK(insist(servers.port(2), {"MEMBERS", "REMOVE", "4"}) == "+1 2 3");
  CHECK(fourth->wait() == 0);
  CHECK(ask(servers.port(2), {"GET", "x"}) == "3");
}

void numbers_run_out(const std::string& protocol) {
  const Scratch scratch;
  const std::vector<int> for_servers = free_ports(4), clients = free_ports(4);
  const auto arguments = [&](size_t which) {
    return std::vector<std::string>{"serve", "--data", scratch.file(std::to_string(which)), "--clients", std::to_string(clients[which]),
                                    "--page", "off", "--timeout-ms", kLongTimeout};
  };
  std::vector<std::string> alone = arguments(0);
  alone.insert(alone.end(), {"--id", "62", "--peers", "62=" + std::to_string(for_servers[0]), "--protocol", protocol});
  auto older = std::make_unique<Process>(alone);
  CHECK(older->line().find("server 62 is at") == 0);
  CHECK(ask(clients[0], {"SET", "x", "1"}) == "+OK");
  for (size_t next = 1; next <= 2; ++next) {
    CHECK(number_of(clients[next - 1], "ids_left") == 3 - static_cast<long>(next));
    auto newer = std::make_unique<Process>(joining(arguments(next), for_servers[next - 1], for_servers[next]));
    const std::string id = std::to_string(62 + next);
    CHECK(newer->line().find("server " + id + " is at") == 0);
    REQUIRE(eventually([&] { return occurrences(ask(clients[next], {"MEMBERS"}), "id=") == 2; }));
    CHECK(insist(clients[next], {"MEMBERS", "REMOVE", std::to_string(61 + next)}) == "+" + id);
    CHECK(older->wait() == 0);
    CHECK(ask(clients[next], {"GET", "x"}) == "1");
    older = std::move(newer);
  }
  CHECK(number_of(clients[2], "ids_left") == 0);
  CHECK(Process(joining(arguments(3), for_servers[2], for_servers[3])).wait() == 2);
  CHECK(ask(clients[2], {"MEMBERS", "ADD", "65"}).find("-ERR there is no server 65") == 0);
}

}  // namespace

TEST_SUITE("serve members") {
  TEST_CASE("Raft: a server joins, votes, restarts and is removed") { members_change("raft-both"); }
  TEST_CASE("OmniPaxos: a server joins, votes, restarts and is removed") { members_change("omnipaxos"); }

  TEST_CASE("who joins gets a number that nobody has had, until all 64 are given away") {
    for (const char* protocol : {"raft-both", "omnipaxos"}) numbers_run_out(protocol);
  }

  TEST_CASE("a state takes the place of old entries, and goes to a server that lacks them") {
    for (const char* protocol : {"raft-both", "omnipaxos"}) {
      CAPTURE(protocol);
      Cluster servers(3, {"--protocol", protocol});
      CHECK(ask(servers.port(1), {"SET", "first", "here"}) == "+OK");
      servers.kill(3);
      const std::string value(1 << 19, 'v');
      std::string last;
      for (int i = 0; i < 1'000 && (number_of(servers.port(1), "log_begins") <= 0 || number_of(servers.port(2), "log_begins") <= 0); ++i) {
        last = std::to_string(i);
        REQUIRE(ask(servers.port(1), {"SET", "k" + std::to_string(i % 10), value}) == "+OK");
        REQUIRE(ask(servers.port(1), {"SET", "last", last}) == "+OK");
        // The log's size triggers a snapshot in the same way for every protocol, so the usual run waits for that only once.
        if (i == 10 && protocol == std::string("omnipaxos") && effort(1, 1, 0) == 0)
          for (const size_t id : {1, 2}) ask(servers.port(id), {"SNAPSHOT"});
      }
      CHECK(number_of(servers.port(1), "log_begins") > 0);
      servers.start(3);
      CHECK(ask(servers.port(3), {"MGET", "first", "last"}) == "here " + last);
      for (size_t id = 1; id <= 3; ++id) servers.kill(id);
      for (size_t id = 1; id <= 3; ++id) servers.start(id);
      CHECK(ask(servers.port(3), {"MGET", "first", "last"}) == "here " + last);
      CHECK(ask(servers.port(3), {"STRLEN", "k1"}) == ":" + std::to_string(value.size()));
      const std::string path = ask(servers.port(2), {"SNAPSHOT"});
      CAPTURE(path);
      CHECK(std::filesystem::exists(path));
    }
  }

  TEST_CASE("other servers begin with a state that was saved, and only new ones") {
    const Scratch scratch;
    const std::string saved = scratch.file("saved");
    std::string session;
    {
      Cluster servers(3);
      CHECK(ask(servers.port(1), {"MSET", "x", "1", "y", "2"}) == "+OK");
      session = ask(servers.port(1), {"SESSION"});
      std::filesystem::copy(ask(servers.port(1), {"SNAPSHOT"}), saved);
    }
    Cluster others(1, {"--protocol", "omnipaxos", "--restore", saved});
    CHECK(others[1].line_with("restored the snapshot") != "");
    CHECK(ask(others.port(1), {"MGET", "x", "y"}) == "1 2");
    CHECK(std::stoul(ask(others.port(1), {"SESSION"}).substr(1)) > std::stoul(session.substr(1)));
    others.kill(1);
    for (const bool file_is_gone : {false, true}) {  // An unchanged command line restarts the server and keeps later writes.
      if (file_is_gone) std::filesystem::remove(saved);
      others.start(1);
      CHECK(others[1].line_with("--restore is ignored") != "");
      CHECK(ask(others.port(1), {"INCR", "y"}) == (file_is_gone ? ":4" : ":3"));
      others.kill(1);
    }
    std::vector<std::string> misspelt = others.arguments(1);
    std::ranges::replace(misspelt, saved, saved + "-2");
    CHECK(Process(misspelt).wait() == 2);
    Cluster used(1);
    CHECK(ask(used.port(1), {"SET", "x", "own"}) == "+OK");
    std::filesystem::copy(ask(used.port(1), {"SNAPSHOT"}), saved);
    used.kill(1);
    std::vector<std::string> restoring = used.arguments(1);
    restoring.insert(restoring.end(), {"--restore", saved});
    CHECK(Process(restoring).wait() == 2);  // It holds data that did not come from a snapshot.
  }
}

#endif
