// The commands of one connection take effect in order, whatever happens to the leader.
#ifdef PAXOSCOPE_SERVERS

#include <future>
#include <thread>

#include "node/host/state/snapshot_header.h"
#include "node/host/state/write_order.h"
#include "node/node.h"
#include "protocols.h"
#include "replica/register_request.h"
#include "serve_processes.h"

namespace write_order_test {

using namespace paxoscope;
using namespace paxoscope::native;
using namespace paxoscope::test;

/// Remembers the entries in the order in which they were applied.
struct Journal final : StateMachine<uint64_t> {
  std::string apply(LogIndex, const uint64_t& entry) override {
    entries.push_back(entry);
    return {};
  }
  std::unique_ptr<Parts> snapshot() override { return parts_of(entries); }
  Result<void> restore(Parts& parts) override {
    if (!read_parts(parts, entries)) return fail("not a journal");
    return {};
  }
  std::vector<uint64_t> entries;
};

/// A node on its own thread. T is the entry type.
template <class T, class Machine>
class RunningNode {
 public:
  explicit RunningNode(const NodeOptions& options) {
    auto node = Node<T>::open(server_protocols(), options, machine_);
    REQUIRE(node);
    node_ = std::move(*node);
    ended_ = std::async(std::launch::async, [this] { return node_->run(); }).share();
  }
  ~RunningNode() {
    node_->stop();
    ended_.wait();
  }

  /// Calls `begin(node, machine, done)` on the node's thread.
  template <class Begin>
  std::future<Ending> call(const Begin& begin) {
    const auto promise = std::make_shared<std::promise<Ending>>();
    node_->post([this, promise, begin] {
      begin(*node_, machine_, [promise](const Ending& ending) { promise->set_value(ending); });
    });
    return promise->get_future();
  }
  NodeStatus status() {
    NodeStatus status;
    call([&](auto& node, auto&, const auto& done) {
      status = node.status();
      done({});
    }).get();
    return status;
  }
  const Result<void, NodeFailure>& wait() { return ended_.get(); }
  const Machine& machine() const { return machine_; }

 private:
  Machine machine_;
  std::unique_ptr<Node<T>> node_;
  std::shared_future<Result<void, NodeFailure>> ended_;
};
using JournalNode = RunningNode<uint64_t, Journal>;

std::future<Ending> append(JournalNode& node, uint64_t entry) {
  return node.call([entry](auto& core, auto&, const auto& done) { core.propose(entry, done); });
}

std::vector<uint64_t> read_journal(JournalNode& node) {
  std::vector<uint64_t> entries;
  REQUIRE(eventually([&] {
    const auto read = [&](auto& core, Journal& journal, const auto& done) {
      core.read([&entries, &journal, done](const Ending& ending) {
        entries = journal.entries;
        done(ending);
      });
    };
    return node.call(read).get().kind == Ending::Kind::done;
  }));
  return entries;
}

/// Streams writes through a follower while the leader's thread is paused, and checks the resulting journal.
/// The pause ends after `writes_in_pause` writes, or, if that is 0, once all writes have ended.
void stream_past_paused_leader(const char* protocol, uint32_t timeout_ms, uint64_t writes_in_pause) {
  CAPTURE(std::string(protocol));
  const Scratch scratch;
  const std::vector<int> ports = free_ports(3);
  std::vector<std::unique_ptr<JournalNode>> nodes;
  for (ServerId id = 1; id <= 3; ++id) {
    NodeOptions options;
    options.protocol = protocol;
    options.id = id;
    options.data = scratch.file(std::to_string(id));
    options.election_ms = 100;
    options.patience_ms = timeout_ms;
    for (ServerId to = 1; to <= 3; ++to)
      options.servers.push_back({to, "127.0.0.1", static_cast<uint16_t>(ports[to - 1])});
    nodes.push_back(std::make_unique<JournalNode>(options));
  }
  read_journal(*nodes[0]);
  ServerId leader = 0;
  REQUIRE(eventually([&] { return (leader = nodes[0]->status().leader) != 0; }));
  JournalNode& follower = *nodes[leader % 3];

  constexpr uint64_t kWrites = 120, kPauseAt = 10;
  std::promise<void> resume;
  std::vector<std::future<Ending>> pending;
  for (uint64_t entry = 0; entry < kWrites; ++entry) {
    if (entry == kPauseAt)
      nodes[leader - 1]->call(
          [until = resume.get_future().share()](auto&, auto&, const auto&) { until.wait(); });
    if (writes_in_pause != 0 && entry == kPauseAt + writes_in_pause) resume.set_value();
    pending.push_back(append(follower, entry));
    std::this_thread::sleep_for(std::chrono::milliseconds(4));
  }
  std::vector<Ending::Kind> kinds;
  kinds.reserve(kWrites);
  for (auto& ending : pending) kinds.push_back(ending.get().kind);
  const std::vector<uint64_t> before_resuming = read_journal(follower);
  if (writes_in_pause == 0) resume.set_value();

  read_journal(*nodes[leader - 1]);  // The old leader has passed on whatever it still held.
  const std::vector<uint64_t> journal = read_journal(follower);
  CHECK(std::ranges::adjacent_find(journal, std::greater_equal<>()) == journal.end());
  for (uint64_t entry = 0; entry < kWrites; ++entry) {
    const bool applied = std::ranges::count(journal, entry) != 0;
    if (kinds[entry] != Ending::Kind::unknown) CHECK(applied == (kinds[entry] == Ending::Kind::done));
  }
  CHECK(journal == before_resuming);  // No write takes effect after a later read.
  if (timeout_ms == kLongTimeoutMs) CHECK(journal.size() == kWrites);
}

struct Texts final : StateMachine<std::string> {
  std::string apply(LogIndex, const std::string&) override { return std::to_string(++applied); }
  std::unique_ptr<Parts> snapshot() override { return parts_of(applied); }
  Result<void> restore(Parts&) override { return fail("no snapshot suits this machine"); }
  int applied = 0;
};

NodeOptions single_node(const std::string& data, const char* protocol = "raft-both") {
  NodeOptions options;
  options.protocol = protocol;
  options.id = 1;
  options.data = data;
  options.election_ms = 50;
  options.patience_ms = kLongTimeoutMs;
  options.servers = {{1, "127.0.0.1", static_cast<uint16_t>(free_ports(1).front())}};
  return options;
}

TEST_SUITE("write order") {
  TEST_CASE("duplicates, overtaken writes and writes after a gap are skipped") {
    AppliedWrites writes;
    CHECK(writes.admit({{1, 1, 5}, 0}));
    CHECK_FALSE(writes.admit({{1, 1, 5}, 0}));
    CHECK_FALSE(writes.admit({{1, 1, 8}, 7}));
    CHECK(writes.admit({{1, 1, 7}, 5}));
    CHECK(writes.admit({{1, 1, 10}, 0}));  // The proposer gave up on 8.
    CHECK_FALSE(writes.admit({{1, 1, 8}, 7}));
    CHECK(writes.admit({{2, 1, 1}, 0}));
    CHECK_FALSE(writes.admit({{1, 2, 2}, 1}));
    CHECK(writes.admit({{1, 2, 1}, 0}));
    CHECK_FALSE(writes.admit({{1, 1, 11}, 0}));
  }

  TEST_CASE("a snapshot header keeps its writes, and formats 1 and 3 still open") {
    const HostPart host{9, 2, 7, {}};
    ByteWriter format_1;
    format_1.value(host);
    ByteWriter format_3;
    const uint32_t format = 3;
    const AppliedWrites no_writes;
    format_3(host, format, no_writes, host.learners, host.has_sessions);
    HostPart read;
    AppliedWrites writes;
    CHECK(read_snapshot_header(format_3.bytes(), read, writes));
    REQUIRE(read_snapshot_header(write_snapshot_header(host, {{{3, 4, 5}}}), read, writes));
    CHECK(writes.last(3, 4) == 5);
    REQUIRE(read_snapshot_header(format_1.bytes(), read, writes));
    CHECK(read.position == 9);
    CHECK(writes.newest.empty());
    CHECK_FALSE(read_snapshot_header(format_1.bytes() + "more", read, writes));
  }

  TEST_CASE("all pipelined writes take effect in order while the leader pauses") {
    for (const char* protocol : {"raft-both", "raft", "omnipaxos", "multipaxos"})
      stream_past_paused_leader(protocol, kLongTimeoutMs, 80);
  }
  TEST_CASE("a write that timed out does not take effect after later commands") {
    for (const char* protocol : {"raft-both", "omnipaxos", "multipaxos"})
      stream_past_paused_leader(protocol, 60, 0);
  }

  TEST_CASE("a register runs the requests of one stream one after another") {
    const Scratch scratch;
    JournalNode node(single_node(scratch.file("d"), "register"));
    std::vector<std::future<Ending>> answers;
    for (int i = 0; i < 100; ++i) {
      ByteWriter request;
      request.value(RegisterRequest{i % 2 == 0, "x", i % 2 == 0 ? std::to_string(i) : ""});
      answers.push_back(node.call([bytes = request.take()](auto& core, auto&, const auto& done) {
        core.core().propose_in_order(1, bytes, done);
      }));
    }
    for (int i = 1; i < 100; i += 2) {
      const Ending ending = answers[i].get();
      RegisterAnswer answer;
      Reader(ending.text).value(answer);
      CHECK(answer.value == std::to_string(i - 1));
    }
  }
}

TEST_SUITE("node input") {
  TEST_CASE("without TLS, a node does not open if any server has an address other than loopback") {
    const Scratch scratch;
    NodeOptions options = single_node(scratch.file("d"));
    options.require_tls = options.allow_tls_downgrade = true;
    options.servers.push_back({2, "192.0.2.1", 1});  // The node never runs, so it connects to nothing.
    Journal journal;
    const auto node = Node<uint64_t>::open(server_protocols(), options, journal);
    REQUIRE_FALSE(node);
    CHECK(node.error().text.find("start with NodeOptions::tls") != std::string::npos);
  }

  TEST_CASE("an error about a file names the field that holds its path") {
    const Scratch scratch;
    Journal journal;
    NodeOptions options = single_node(scratch.file("d"));
    options.tls = scratch.file("missing");
    CHECK(Node<uint64_t>::open(server_protocols(), options, journal)
              .error()
              .text.starts_with("NodeOptions::tls: "));
    options.tls.clear();
    options.trace = scratch.file("missing/trace");
    CHECK(Node<uint64_t>::open(server_protocols(), options, journal)
              .error()
              .text.starts_with("NodeOptions::trace: "));
  }

  TEST_CASE("an entry that cannot be decoded is refused, and one in the log stops the node") {
    const Scratch scratch;
    const NodeOptions options = single_node(scratch.file("d"));
    {
      JournalNode node(options);
      const auto garbage = [](auto& core, auto&, const auto& done) { core.core().propose("abc", done); };
      CHECK(node.call(garbage).get().kind == Ending::Kind::refused);
      CHECK(append(node, 77).get().kind == Ending::Kind::done);
      CHECK(read_journal(node) == std::vector<uint64_t>{77});
    }
    RunningNode<std::string, Texts> other_type(options);
    const auto& ended = other_type.wait();
    REQUIRE_FALSE(ended);
    CHECK(ended.error().text.starts_with("cannot apply log entry"));
    CHECK(other_type.machine().applied == 0);
  }

  TEST_CASE("a restore that is rejected does not end as done") {
    const Scratch scratch;
    const auto restore = [](auto& core, auto&, const auto& done) {
      core.bring_state(parts_of(HostPart{}), done);
    };
    const auto restore_other = [](auto& core, auto&, const auto& done) {
      core.bring_state(parts_of(5), done);
    };
    RunningNode<std::string, Texts> rejecting(single_node(scratch.file("a")));
    for (int attempt = 0; attempt < 2; ++attempt)
      CHECK(rejecting.call(restore).get().kind == Ending::Kind::refused);
    JournalNode used(single_node(scratch.file("b")));
    CHECK(used.call(restore_other).get().kind == Ending::Kind::refused);
    append(used, 1).get();
    CHECK(used.call(restore).get().kind == Ending::Kind::refused);
    JournalNode without_log(single_node(scratch.file("c"), "register"));
    CHECK(without_log.call(restore).get().kind == Ending::Kind::refused);
  }
}

}  // namespace write_order_test

#endif
