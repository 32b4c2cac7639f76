// What an operator sees and does when servers die, lose data, or get options that do not apply.
#ifdef PAXOSCOPE_SERVERS

#include <sys/resource.h>

#include "node/files/file_storage.h"
#include "node/files/state_files.h"
#include "serve_processes.h"
#include "tests/text.h"

namespace recovery_test {

using namespace paxoscope;
using namespace paxoscope::test;
namespace fs = std::filesystem;

/// Starts a server with `options`, stops it, and returns its warnings.
std::string warnings_of(const std::string& data, const std::vector<std::string>& options) {
  std::vector<std::string> arguments{"serve", "--data", data, "--clients", "off", "--page", "off"};
  arguments.insert(arguments.end(), options.begin(), options.end());
  Process server(arguments, true);
  std::string warnings;
  for (std::string line; !(line = server.line()).starts_with("server 1 is at"); warnings += line)
    REQUIRE(!line.empty());
  return warnings;
}

TEST_SUITE("serve recovery") {
  TEST_CASE("dead servers are replaced after the log was compacted") {
    for (const std::string protocol : {"raft-both", "raft", "omnipaxos"}) {
      CAPTURE(protocol);
      Cluster servers(3, {"--protocol", protocol});
      CHECK(ask(servers.port(1), {"SET", "keep", "me"}) == "+OK");
      REQUIRE(servers.compact({1, 2, 3}));
      servers.replace(3);
      servers.replace(2);  // This one also replays configurations that it is not part of.
      servers.kill(1);
      CHECK(ask(servers.port(2), {"GET", "keep"}) == "me");
      CHECK(ask(servers.port(3), {"SET", "x", "1"}) == "+OK");
    }
  }

  TEST_CASE("a server that missed a join follows the new server") {
    for (const std::string protocol : {"raft-both", "omnipaxos"}) {
      CAPTURE(protocol);
      Cluster servers(3, {"--protocol", protocol});
      CHECK(ask(servers.port(3), {"SET", "x", "1"}) == "+OK");
      servers.kill(3);
      CHECK(ask(servers.port(1), {"SET", "x", "2"}) == "+OK");
      const std::vector<int> ports = free_ports(2);
      Process fourth({"serve", "--data", servers.folder(4), "--clients", std::to_string(ports[1]), "--page",
                      "off", "--timeout-ms", kLongTimeout, "--join",
                      std::to_string(servers.port_for_servers(1)), "--at", std::to_string(ports[0])});
      REQUIRE(fourth.line().starts_with("server 4 is at"));
      REQUIRE(eventually([&] { return includes(ask(ports[1], {"MEMBERS"}), "id=4,"); }));
      REQUIRE(eventually([&] { return ask(servers.port(1), {"LEAD", "4"}).front() == '+'; }));
      servers.start(3);
      CHECK(ask(servers.port(3), {"GET", "x"}) == "2");
    }
  }

  TEST_CASE("a peer that lost its data directory is reported and not shown as connected") {
    for (const std::string protocol : {"raft-both", "register"}) {
      CAPTURE(protocol);
      Cluster servers(3, {"--protocol", protocol});
      const auto third_is_connected = [&] {
        const std::string members = ask(servers.port(1), {"MEMBERS"});
        return includes(members, "id=3,") && includes(members.substr(members.find("id=3,")), ",connected");
      };
      servers.kill(2);  // The write then shows that servers 1 and 3 have stored each other's identity.
      CHECK(ask(servers.port(1), {"SET", "x", "1"}) == "+OK");
      CHECK(eventually(third_is_connected));
      servers.kill(3);
      fs::remove_all(servers.folder(3));
      servers.start(3);
      CHECK(includes(servers[1].line_with("refused a connection from server 3"), "original data directory"));
      CHECK(includes(servers[3].line_with("to server 1 was refused"), "original data directory"));
      for (int i = 0; i < 50; ++i, ::usleep(15'000)) REQUIRE_FALSE(third_is_connected());
    }
  }

  TEST_CASE("options without effect get a warning") {
    const Scratch scratch;
    const std::string port = std::to_string(free_ports(1).front());
    const auto with_reads = [&](const std::string& protocol, const std::string& reads) {
      return warnings_of(scratch.file(protocol + reads),
                         {"--id", "1", "--peers", "1=" + port, "--protocol", protocol, "--reads", reads});
    };
    CHECK(includes(with_reads("raft", "lease"), "--reads lease is ignored"));
    CHECK(includes(with_reads("multipaxos", "lease"), "--reads lease is ignored"));
    CHECK(includes(with_reads("omnipaxos", "quorum"), "--reads quorum is ignored"));
    CHECK(includes(with_reads("register", "log"), "--reads log is ignored"));
    CHECK(with_reads("raft-both", "lease") == "");
    CHECK(with_reads("multipaxos", "log") == "");

    Cluster used(1);
    CHECK(ask(used.port(1), {"SET", "x", "1"}) == "+OK");
    used.kill(1);
    CHECK(includes(warnings_of(used.folder(1), {"--join", port, "--at", port}), "--join is ignored"));
  }

  TEST_CASE("SNAPSHOT names an intact file") {
    Cluster servers(1);
    CHECK(ask(servers.port(1), {"SET", "x", std::string(100'000, 'x')}) == "+OK");
    const fs::path first = ask(servers.port(1), {"SNAPSHOT"});
    for (const auto& file : fs::directory_iterator(first.parent_path()))
      if (file.path() == first || file.path().extension() == ".state") fs::resize_file(file, 5'000);
    // Crashes leave torn files for the same index, with any suffix.
    for (const char* seed : {"0000000000000000", "ffffffffffffffff"})
      fs::copy(first, first.parent_path() / (first.filename().string().substr(0, 17) + seed + ".state"));
    const std::string second = ask(servers.port(1), {"SNAPSHOT"});
    CHECK(native::open_saved_state(second));
    fs::remove(second);
    CHECK(native::open_saved_state(ask(servers.port(1), {"SNAPSHOT"})));
  }

  TEST_CASE("a backup shares no file with the server") {
    Cluster servers(1);
    CHECK(ask(servers.port(1), {"SET", "x", "1"}) == "+OK");
    CHECK(fs::hard_link_count(ask(servers.port(1), {"SNAPSHOT"})) == 1);
  }

  TEST_CASE("a backup stays until its owner removes it") {
    Cluster servers(1);
    CHECK(ask(servers.port(1), {"SET", "x", "1"}) == "+OK");
    const std::string removed = ask(servers.port(1), {"SNAPSHOT"});
    const std::string kept = ask(servers.port(1), {"SNAPSHOT"});
    const std::string local = ask(servers.port(1), {"SNAPSHOT", "LOCAL"});
    REQUIRE(fs::remove(removed));
    servers.kill(1);
    servers.start(1);
    REQUIRE(eventually([&] { return ask(servers.port(1), {"SNAPSHOT"}).front() == '/'; }));
    for (int round = 0; round < 2; ++round) REQUIRE(servers.compact({1}));
    CHECK(native::open_saved_state(kept));
    CHECK(native::open_saved_state(local));
  }

  TEST_CASE("a server with a truncated log does not start") {
    Cluster servers(1);
    for (int i = 0; i < 20; ++i) CHECK(ask(servers.port(1), {"SET", std::to_string(i), "value"}) == "+OK");
    servers.kill(1);
    for (const auto& file : fs::directory_iterator(servers.folder(1))) fs::resize_file(file, 2'048);
    Process server(servers.arguments(1), true);
    REQUIRE(includes(server.line(), "truncated"));
    CHECK(server.wait() == 1);
  }

  TEST_CASE("logs and snapshots are written and read while no file descriptor is free") {
    const Scratch scratch;
    auto folder = native::open_folder(scratch.file("d"));
    REQUIRE(folder);
    native::FileStorage storage(
        std::move(*folder), [](const auto& job) { job(); }, 4'096);
    REQUIRE(storage.load([](std::string_view, bool) -> Result<void> { return {}; }));

    rlimit usual{};
    ::getrlimit(RLIMIT_NOFILE, &usual);
    const rlimit low{256, usual.rlim_max};
    ::setrlimit(RLIMIT_NOFILE, &low);
    std::vector<int> taken;
    int failures = 0;
    const auto take_all = [&] {
      for (int descriptor = 0; (descriptor = ::dup(1)) >= 0;) taken.push_back(descriptor);
    };
    const auto done = [&](const Result<void, StorageError>& how) {
      failures += how ? 0 : 1;
      take_all();
    };
    take_all();
    for (LogIndex index = 1; index <= 10; ++index) {
      storage.begin("everything", done);
      storage.write_state(index, "part", done);
      storage.write_state(index, "", done);
      const auto parts = storage.read_state(index);
      failures += parts && (*parts)->next() == "part" ? 0 : 1;
    }
    for (const int descriptor : taken) ::close(descriptor);
    ::setrlimit(RLIMIT_NOFILE, &usual);
    CHECK(failures == 0);
  }

  TEST_CASE("idle connections to the peer port do not lock a member out") {
    Cluster servers(2);
    servers.kill(2);
    std::vector<std::unique_ptr<RedisClient>> idle(300);
    for (auto& connection : idle) connection = std::make_unique<RedisClient>(servers.port_for_servers(1));
    servers.start(2);
    CHECK(idle.front()->reply() == std::nullopt);
    CHECK(eventually([&] { return ask(servers.port(2), {"SET", "x", "1"}) == "+OK"; }));
  }
}

}  // namespace recovery_test

#endif
