// Nodes in this process, with disks that the test holds up, links that it cuts and threads that it stops: what a client is told is
// true. The same tests find a mistake in the protocol that lies about the disk or about the time.
#ifdef PAXOSCOPE_SERVERS

#include <array>
#include <future>
#include <mutex>
#include <thread>

#include "links.h"
#include "mistaken_protocol.h"
#include "node/node.h"
#include "processes.h"
#include "protocols.h"

using namespace paxoscope;
using namespace paxoscope::test;

namespace {

/// Writes at once, or only when it is let go.
class HeldStorage final : public Storage {
 public:
  Result<void, StorageError> load(const std::function<Result<void>(std::string_view, bool)>&) override { return {}; }
  void begin(std::string, Done done) override { take(std::move(done)); }
  void write(std::string, Done done) override { take(std::move(done)); }
  void rest(Done done) override { done({}); }
  size_t room() const override { return SIZE_MAX; }

  void hold() {
    const std::lock_guard lock(mutex_);
    holds_ = true;
  }
  void let_go() {
    const std::lock_guard lock(mutex_);
    holds_ = false;
    for (const Done& done : std::exchange(held_, {})) done({});
  }
  bool holds_something() {
    const std::lock_guard lock(mutex_);
    return !held_.empty();
  }

 private:
  void take(Done done) {
    const std::lock_guard lock(mutex_);
    holds_ ? held_.push_back(std::move(done)) : done({});
  }

  std::mutex mutex_;
  bool holds_ = false;
  std::vector<Done> held_;
};

struct Count final : StateMachine<uint64_t> {
  std::string apply(LogIndex, const uint64_t& more) override { return std::to_string(sum += more); }
  std::unique_ptr<Parts> snapshot() override { return parts_of(sum); }
  Result<void> restore(Parts&) override { return {}; }
  uint64_t sum = 0;
};

/// A node on a thread of its own.
class Server {
 public:
  Server(const NodeOptions& options, Mistake mistake) {
    const auto rows = server_protocols();
    const auto row = std::find_if(rows.begin(), rows.end(), [&](const auto* one) { return one->info().id == options.protocol; });
    REQUIRE(row != rows.end());
    protocol_ = std::make_unique<MistakenProtocol>(**row, mistake);
    const Protocol<Payload>* const rows_here[] = {protocol_.get()};
    auto own = std::make_unique<HeldStorage>();
    storage_ = own.get();
    auto node = Node<uint64_t>::open(rows_here, options, count_, std::move(own));
    REQUIRE(node);
    node_ = std::move(*node);
    thread_ = std::thread([this] { CHECK(node_->run()); });
  }
  ~Server() {
    node_->stop();
    thread_.join();
  }

  HeldStorage& storage() { return *storage_; }
  /// What `ask` gives on the node's thread.
  template <class Ask>
  auto at_node(Ask ask) {
    std::promise<decltype(ask(*node_))> told;
    node_->post([&] { told.set_value(ask(*node_)); });
    return told.get_future().get();
  }
  std::future<Ending> add(uint64_t more) {
    return begin([more](Node<uint64_t>& node, NodeCore::Done done) { node.propose(more, std::move(done)); });
  }
  /// The thread does nothing until `until` is told; then it begins with a read, whose text is the sum.
  std::future<Ending> stop_then_read(std::shared_future<void> until) {
    return begin([this, until](Node<uint64_t>& node, NodeCore::Done done) {
      until.get();
      read_here(node, std::move(done));
    });
  }

 private:
  void read_here(Node<uint64_t>& node, NodeCore::Done done) {
    node.read([this, done = std::move(done)](Ending ending) {
      if (ending.kind == Ending::Kind::done) ending.text = std::to_string(count_.sum);
      done(ending);
    });
  }
  template <class Begin>
  std::future<Ending> begin(Begin begin) {
    const auto told = std::make_shared<std::promise<Ending>>();
    node_->post([this, told, begin = std::move(begin)] { begin(*node_, [told](const Ending& ending) { told->set_value(ending); }); });
    return told->get_future();
  }

  std::unique_ptr<MistakenProtocol> protocol_;
  HeldStorage* storage_ = nullptr;
  Count count_;
  std::unique_ptr<Node<uint64_t>> node_;
  std::thread thread_;
};

/// Three of them. Link 2 · i + j leads from server i to the other ones, in their order; all from 0.
class Servers {
 public:
  explicit Servers(Mistake mistake) {
    const std::vector<int> ports = free_ports(3);
    for (size_t from = 0; from < 3; ++from)
      for (size_t to = 0; to < 3; ++to)
        if (to != from) ways_[from][to] = links_.add(ports[to]);
    for (size_t id = 0; id < 3; ++id) {
      NodeOptions options;
      options.protocol = "raft-both";
      options.id = static_cast<ServerId>(id + 1);
      options.reads = ReadPath::lease;
      options.election_ms = 100;
      options.patience_ms = kLongTimeoutMs;
      for (size_t to = 0; to < 3; ++to)
        options.servers.push_back({static_cast<ServerId>(to + 1), "127.0.0.1", static_cast<uint16_t>(to == id ? ports[id] : ways_[id][to])});
      all_[id] = std::make_unique<Server>(options, mistake);
    }
  }
  Server& operator[](size_t server) { return *all_[server]; }
  /// Once all agree.
  size_t leader() {
    std::array<ServerId, 3> seen;
    REQUIRE(eventually([&] {
      for (size_t i = 0; i < 3; ++i) seen[i] = all_[i]->at_node([](const auto& node) { return node.status().leader; });
      return seen[0] != 0 && seen[0] == seen[1] && seen[0] == seen[2];
    }));
    return seen[0] - 1;
  }
  void set_link(size_t from, size_t to, Links::State state) { links_.set(2 * from + (to > from ? to - 1 : to), state); }
  /// As often as it takes until it is certainly there.
  void add(size_t server, uint64_t more) {
    while (all_[server]->add(more).get().kind != Ending::Kind::done) {
    }
  }

 private:
  Links links_;
  std::array<std::array<int, 3>, 3> ways_{};
  std::array<std::unique_ptr<Server>, 3> all_;
};

/// A proposal whose write the disk has not finished.
bool waits_for_disk(const char* protocol, Mistake mistake) {
  NodeOptions options;
  options.protocol = protocol;
  options.id = 1;
  options.servers = {{1, "127.0.0.1", static_cast<uint16_t>(free_ports(1).front())}};
  options.election_ms = 50;
  options.patience_ms = kLongTimeoutMs;
  Server server(options, mistake);
  CHECK(server.add(1).get().text == "1");
  server.storage().hold();
  std::future<Ending> answer = server.add(2);
  REQUIRE(eventually([&] { return server.storage().holds_something(); }));
  for (int round = 0; round < 100; ++round) server.at_node([](const auto&) { return true; });  // the node has had every chance
  const bool waits = answer.wait_for(std::chrono::seconds(0)) == std::future_status::timeout;
  server.storage().let_go();
  CHECK(answer.get().text == "3");
  return waits;
}

/// A leader is stopped and cut off, and answers a read as soon as it goes on: does it know what was written meanwhile?
bool reads_are_new(Mistake mistake) {
  Servers servers(mistake);
  const size_t leader = servers.leader(), others[] = {(leader + 1) % 3, (leader + 2) % 3};
  servers.add(leader, 1);
  std::promise<void> goes_on;
  std::future<Ending> read = servers[leader].stop_then_read(goes_on.get_future().share());
  const auto set_links = [&](Links::State state) {
    for (const size_t other : others) {
      servers.set_link(leader, other, state);
      servers.set_link(other, leader, state);
    }
  };
  set_links(Links::State::silent);
  servers.add(others[0], 10);
  goes_on.set_value();
  for (int round = 0; round < 2; ++round) servers[leader].at_node([](const auto&) { return true; });
  set_links(Links::State::open);
  return std::stoull(read.get().text) > 1;
}

}  // namespace

TEST_SUITE("node") {
  TEST_CASE("nothing is acknowledged before it is on the disk") {
    for (const char* protocol : {"raft-both", "omnipaxos"}) {
      CAPTURE(protocol);
      CHECK(waits_for_disk(protocol, Mistake::none));
      CHECK_FALSE(waits_for_disk(protocol, Mistake::answers_early));
    }
  }
  TEST_CASE("a leader that was stopped hears what time it is before it answers") {
    CHECK(reads_are_new(Mistake::none));
    // The mistake shows only if the server still leads at the moment when it is stopped.
    CHECK(eventually([] { return !reads_are_new(Mistake::late_time); }));
  }
}

#endif
