// What a Node refuses or guarantees at its limits: entry sizes, futures at shutdown, quorums and restores.
#ifdef PAXOSCOPE_SERVERS

#include <csignal>
#include <future>
#include <stdexcept>

#include "node/files/state_files.h"
#include "node/host/state/restored_positions.h"
#include "node/node.h"
#include "node/store/requests.h"
#include "processes.h"
#include "protocols.h"

namespace node_guards_test {

using namespace paxoscope;
using namespace paxoscope::test;
using Kind = Ending::Kind;

struct Sizes final : StateMachine<std::string> {
  std::string apply(LogIndex, const std::string& entry) override {
    ++applied;
    return std::to_string(entry.size());
  }
  std::unique_ptr<Parts> snapshot() override { return parts_of(applied); }
  Result<void> restore(Parts&) override { return {}; }
  uint64_t applied = 0;
};

struct Server {
  explicit Server(const std::vector<int>& ports = free_ports(1), ServerId id = 1,
                  const std::vector<ServerId>& absent = {}) {
    NodeOptions options;
    options.found_without = absent;
    options.id = id;
    options.data = scratch.file("data");
    options.patience_ms = kLongTimeoutMs;
    for (const int port : ports)
      options.servers.push_back(
          {static_cast<ServerId>(options.servers.size() + 1), "127.0.0.1", static_cast<uint16_t>(port)});
    auto opened = Node<std::string>::open(server_protocols(), options, machine);
    REQUIRE(opened);
    node = std::move(*opened);
  }
  ~Server() {
    if (node) node->stop();
  }
  void start() {
    running = std::async(std::launch::async, [this]() noexcept { (void)node->run(); });
  }

  Scratch scratch;
  Sizes machine;
  std::unique_ptr<Node<std::string>> node;
  std::future<void> running;  ///< Its destructor waits for the node to stop.
};

/// The longest string whose encoding, with its length, is within the limit.
constexpr size_t kLongestEntry = NodeCore::kMaxEntryBytes - 4;

TEST_SUITE("node guards") {
  TEST_CASE("a node refuses a state machine that has applied entries") {
    Server server;
    server.start();
    REQUIRE(server.node->propose_command("entry").get().kind == Kind::done);
    server.node->stop();
    server.running.get();
    server.node.reset();
    const auto reopened = Node<std::string>::open(server_protocols(), {}, server.machine);
    REQUIRE_FALSE(reopened);
    CHECK(reopened.error().text.find("already applied entries") != std::string::npos);
  }

  TEST_CASE("futures resolve when a node is destroyed without having run") {
    Server server;
    std::future<Ending> futures[] = {server.node->propose_command("entry"), server.node->open_session(),
                                     server.node->perform_snapshot(),
                                     server.node->query([] { return std::string(); })};
    server.node.reset();
    for (auto& future : futures) CHECK(future.get().kind == Kind::never);
  }

  TEST_CASE("futures resolve when an exception leaves run()") {
    Server server;
    auto future = server.node->query([]() -> std::string { throw std::runtime_error("from the query"); });
    CHECK_THROWS_AS((void)server.node->run(), std::runtime_error);
    REQUIRE(future.wait_for(std::chrono::seconds(0)) == std::future_status::ready);
    CHECK(future.get().kind == Kind::unknown);
  }

  TEST_CASE(
      "a request with a callback from a second thread stops the program before it can corrupt the log") {
    const Scratch scratch;
    const pid_t child = ::fork();
    if (child == 0) {
      const rlimit no_core_dump = {};
      ::setrlimit(RLIMIT_CORE, &no_core_dump);
      (void)std::signal(SIGABRT, SIG_DFL);
      ::dup2(::creat(scratch.file("errors").c_str(), S_IRUSR | S_IWUSR), STDERR_FILENO);
      ::setenv("TMPDIR", scratch.file("").c_str(), 1);
      Server server;
      server.start();
      server.node->propose_command("from any thread").wait();
      server.node->propose("from the wrong thread", [](const Ending&) {});
      ::_exit(0);
    }
    int status = 0;
    REQUIRE(::waitpid(child, &status, 0) == child);
    CHECK(WIFSIGNALED(status));
    CHECK(read_file(scratch.file("errors")).find("use post()") != std::string::npos);
  }

  TEST_CASE("an entry above the limit is refused, with or without a session") {
    Server server;
    server.start();
    const CommandId id{std::stoull(server.node->open_session().get().text), 1};
    const std::string too_long(kLongestEntry + 1, 'x');
    for (const Ending& ending :
         {server.node->propose_command(too_long).get(), server.node->propose_command(id, too_long).get()}) {
      CHECK(ending.kind == Kind::refused);
      CHECK(ending.text.find("the limit is 8 MiB") != std::string::npos);
    }
    CHECK(server.node->propose_command(id, too_long.substr(1)).get().text == std::to_string(kLongestEntry));
  }

  TEST_CASE("large entries that are proposed at once enter the log one after another") {
    Server server;
    server.start();
    REQUIRE(server.node->propose_command("elect a leader").get().kind == Kind::done);
    constexpr int kEntries = 4;
    int applied = 0;
    LogIndex length_after_first = 0;
    auto all_applied = server.node->core().submit([&](const NodeCore::Done& done) {
      for (int i = 0; i < kEntries; ++i)
        server.node->propose(std::string(kLongestEntry / 2 + 1, 'x'), [&, done](const Ending& ending) {
          const NodeStatus status = server.node->status();
          if (applied == 0) length_after_first = status.length;
          if (++applied == kEntries) done({ending.kind, std::to_string(status.length - length_after_first)});
        });
    });
    CHECK(all_applied.get().text == std::to_string(kEntries - 1));
  }

  TEST_CASE("change_members needs a reachable majority, and a pending change ends when the node stops") {
    const std::vector<int> ports = free_ports(3);
    Server first(ports, 1, {3}), second(ports, 2, {3});
    first.start();
    second.start();
    REQUIRE(
        eventually([&] { return first.node->query([] { return std::string(); }).get().kind == Kind::done; }));
    const auto change_to = [&](const std::vector<ServerId>& members) {
      return first.node->core().submit(
          [&first, members](const NodeCore::Done& done) { first.node->change_members(members, done); });
    };
    auto with_third = change_to({1, 3}), only_third = change_to({3});  // Both wait for it at the same time.
    CHECK(with_third.get().kind == Kind::never);
    CHECK(only_third.get().text.starts_with("server 3 is unreachable"));
    CHECK(change_to({}).get().kind == Kind::refused);
    CHECK(first.node->propose_command("abc").get().text == "3");

    auto forced = first.node->core().submit([&](const NodeCore::Done& done) {
      first.node->force_change_members({1, 3}, done);
    });
    first.node->stop();
    CHECK(forced.get().text == "the server is shutting down");
  }

  TEST_CASE("a stopped node refuses every request, so that no caller retries for ever") {
    Server server;
    server.start();
    REQUIRE(server.node->propose_command("abc").get().kind == Kind::done);
    server.node->stop();
    Ending ending;
    // Only a request that races with the stop may end otherwise.
    for (int tries = 0; tries < 10'000 && ending.kind != Kind::refused; ++tries)
      ending = server.node->propose_command("abc").get();
    CHECK(ending.cause == Ending::Cause::stopped);
    CHECK(server.node->open_session().get().kind == Kind::refused);
    CHECK(native::error_of(ending).starts_with("-TRYAGAIN"));
  }

  TEST_CASE("a restored cluster accepts no session ID that the original issued after its backup") {
    Server original;
    original.start();
    const auto open_session = [](Server& server) {
      return std::stoull(server.node->open_session().get().text);
    };
    std::vector<uint64_t> issued{open_session(original)};
    const std::string backup = original.node->perform_snapshot().get().text;
    for (int i = 0; i < 20; ++i) issued.push_back(open_session(original));
    for (int copies = 0; copies < 2; ++copies) {
      Server copy;
      copy.start();
      open_session(copy);  // This one has the same ID as the original's first.
      const std::shared_ptr<Parts> parts = *native::open_saved_state(backup);
      const auto restore = [&](const NodeCore::Done& done) { copy.node->bring_state(parts, done); };
      REQUIRE(copy.node->core().submit(restore).get().kind == Kind::done);
      std::vector<uint64_t> own(20);
      for (uint64_t& session : own) session = open_session(copy);
      for (const uint64_t session : issued)
        CHECK(copy.node->propose_command({session, 1}, "entry").get().kind == Kind::refused);
      issued.insert(issued.end(), own.begin(), own.end());
    }
  }

  TEST_CASE("positions stay exact in a double through 300 successive restores") {
    for (const uint64_t random : {uint64_t{0}, uint64_t{0x9e3779b97f4a7c15}, UINT64_MAX}) {
      LogIndex last = 0;
      for (int restores = 0; restores < 300; ++restores) {
        const uint64_t gap = native::restore_gap(last, random);
        REQUIRE(gap >= native::kMinRestoreGap);
        last += gap;
      }
      CHECK(last < uint64_t{1} << 53);
    }
  }
}

}  // namespace node_guards_test

#endif
