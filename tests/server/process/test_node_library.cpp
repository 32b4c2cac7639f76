// The calls with which a program embeds a server: futures, sessions, gossip and the shared register.
#ifdef PAXOSCOPE_SERVERS

#include <thread>

#include "node/files/state_files.h"
#include "node/host/peers/address_book.h"
#include "node/host/state/session_table.h"
#include "node/register/register_node.h"
#include "protocols.h"
#include "serve_processes.h"

namespace node_library_test {

using namespace paxoscope;
using namespace paxoscope::test;
using Kind = Ending::Kind;

struct Amount {
  Amount(uint64_t number = 0, size_t padding_bytes = 0) : value(number), padding(padding_bytes, ' ') {}
  uint64_t value;
  std::string padding;
};
template <class A>
void fields(A& a, Amount& m) {
  a(m.value, m.padding);
}

class Total final : public StateMachine<Amount> {
 public:
  std::string apply(LogIndex, const Amount& amount) override { return std::to_string(total += amount.value); }
  std::unique_ptr<Parts> snapshot() override { return parts_of(total); }
  Result<void> restore(Parts& parts) override {
    return read_parts(parts, total) ? Result<void>() : fail("not a total");
  }
  uint64_t total = 0;
};

NodeOptions options_for(ServerId id, const std::vector<int>& ports, const Scratch& scratch) {
  NodeOptions options;
  options.id = id;
  options.data = scratch.file(std::to_string(id));
  options.patience_ms = kLongTimeoutMs;
  for (const int port : ports)
    options.servers.push_back(
        {static_cast<ServerId>(options.servers.size() + 1), "127.0.0.1", static_cast<uint16_t>(port)});
  return options;
}

/// Runs a Node or a RegisterNode on a thread of its own.
template <class Server>
class Running {
 public:
  explicit Running(Result<std::unique_ptr<Server>, NodeFailure> opened) {
    REQUIRE(opened);
    server_ = std::move(*opened);
    thread_ = std::thread([this] { (void)server_->run(); });
  }
  ~Running() { stop(); }
  void stop() {
    server_->stop();
    if (thread_.joinable()) thread_.join();
  }
  Server* operator->() const { return server_.get(); }

 private:
  std::unique_ptr<Server> server_;
  std::thread thread_;
};

struct TotalServer {
  explicit TotalServer(const NodeOptions& options)
      : node(Node<Amount>::open(server_protocols(), options, machine)) {}
  std::string read() {
    return node->query([this] { return std::to_string(machine.total); }).get().text;
  }
  Kind restore(const std::shared_ptr<Parts>& parts) {
    return node->core()
        .submit([&](const NodeCore::Done& done) { node->bring_state(parts, done); })
        .get()
        .kind;
  }
  CommandId first_command() { return {std::stoull(node->open_session().get().text), 1}; }

  Total machine;
  Running<Node<Amount>> node;
};

TEST_SUITE("node library") {
  TEST_CASE("a command with a session is applied once, whichever server gets the retry") {
    for (const char* protocol : {"raft-both", "omnipaxos"}) {
      CAPTURE(protocol);
      const Scratch scratch;
      const std::vector<int> ports = free_ports(3);
      std::vector<std::unique_ptr<TotalServer>> servers;
      for (ServerId id = 1; id <= 3; ++id) {
        NodeOptions options = options_for(id, ports, scratch);
        options.protocol = protocol;
        servers.push_back(std::make_unique<TotalServer>(options));
      }
      const CommandId first = servers[0]->first_command();
      CHECK(servers[0]->node->propose_command(first, 5).get().text == "5");
      CHECK(servers[2]->node->propose_command(100).get().text == "105");
      servers[0]->node.stop();
      CHECK(servers[1]->node->propose_command(first, 5).get().text == "5");
      CHECK(servers[1]->node->propose_command({first.session, 2}, 1).get().text == "106");
      for (const CommandId bad : {first, CommandId{first.session + 1'000, 1}, CommandId{first.session, 0}})
        CHECK(servers[2]->node->propose_command(bad, 7).get().kind == Kind::refused);
      CHECK(servers[2]->read() == "106");
      CHECK(servers[0]->node->propose_command(1).get().kind == Kind::refused);
    }
  }

  TEST_CASE("a node's trace has its futures, under the user's labels") {
    const Scratch scratch;
    NodeOptions options = options_for(1, free_ports(1), scratch);
    options.protocol = "omnipaxos";
    options.trace = scratch.file("trace");
    Total machine;
    auto opened = Node<Amount>::open(server_protocols(), options, machine);
    REQUIRE(opened);
    (*opened)->label_entries([](const Amount& amount) { return "add " + std::to_string(amount.value); });
    {
      const Running<Node<Amount>> node(std::move(opened));
      CHECK(node->propose_command(5).get().text == "5");
    }
    for (const char* text : {R"("label":"add 5")", R"("state":"resolved")"})
      CHECK(read_file(options.trace).find(text) != std::string::npos);
  }

  TEST_CASE("perform_snapshot resolves once the snapshot is durable, and sessions survive compaction") {
    const Scratch scratch;
    const NodeOptions options = options_for(1, free_ports(1), scratch);
    CommandId id;
    std::string path;
    {
      TotalServer server(options);
      id = server.first_command();
      CHECK(server.node->propose_command(id, 5).get().text == "5");
      path = server.node->perform_snapshot().get().text;
      REQUIRE(native::open_saved_state(path));
      // The log is compacted after another 8 MiB.
      const auto compacted = [&] {
        return server.node->query([&] { return std::to_string(server.node->status().begins); }).get().text !=
               "0";
      };
      REQUIRE(eventually([&] {
        server.node->propose_command(Amount(0, 1 << 19)).wait();
        return compacted();
      }));
    }
    {
      TotalServer restarted(options);
      CHECK(restarted.node->propose_command(id, 5).get().text == "5");
      CHECK(restarted.read() == "5");
    }
    const Scratch elsewhere;
    TotalServer copy(options_for(1, free_ports(1), elsewhere));
    CHECK(copy.restore(*native::open_saved_state(path)) == Kind::done);
    CHECK(copy.node->propose_command(id, 5).get().kind ==
          Kind::refused);  // Sessions stay with their cluster.
    CHECK(copy.read() == "5");
  }

  TEST_CASE("the least recently used session expires, also after a snapshot of several parts") {
    native::SessionTable table;
    for (uint64_t id = 1; id <= native::SessionTable::kMaxSessions; ++id)
      table.put({id, 1, std::string(100, 'r')});
    table.put({1, 2, "used again"});
    const auto parts = table.snapshot_before(parts_of(uint64_t{42}));
    native::SessionTable restored;
    uint64_t machine = 0;
    REQUIRE(restored.restore(*parts));
    CHECK((read_parts(*parts, machine) && machine == 42));
    restored.put({50'000, 0, ""});
    CHECK(restored.find(2) == nullptr);
    CHECK(restored.find(3) != nullptr);
    CHECK(restored.find(1)->reply == "used again");
    restored.put({3, 2, std::string(native::SessionTable::kMaxReplyBytes, 'r')});
    CHECK(restored.find(1) == nullptr);
    CHECK_FALSE(restored.restore(*parts_of(uint64_t{42})));
  }

  TEST_CASE("gossip spreads addresses and the leader from any seed, and follows a server that moves") {
    const auto address = [](ServerId id) { return "host-" + std::to_string(id); };
    std::map<std::string, raft::Gossip> servers;
    for (ServerId id = 1; id <= 5; ++id)  // Each one knows only its predecessor.
      servers.emplace(address(id),
                      raft::Gossip({id, 1, address(id)}, {address(std::max(id - 1, 1U))}, 2, id));
    const auto settle = [&] {
      for (int round = 0; round < 200; ++round)
        for (auto& [at, server] : servers) {
          server.tick();
          for (const raft::GossipMessage& message : server.take_outgoing())
            if (servers.contains(message.to)) servers.at(message.to).handle(message);
        }
    };
    servers.at(address(3)).learn_leader(7, 3);
    servers.at(address(1)).learn_leader(6, 1);
    settle();
    servers.erase(address(2));
    servers.emplace("moved", raft::Gossip({2, 1, "moved"}, {address(4)}, 2, 9));
    settle();
    for (const auto& [at, server] : servers) {
      CHECK(server.leader() == 3);
      REQUIRE(server.contacts().size() == 5);
      CHECK(*server.address_of(2) == "moved");
    }
  }

  TEST_CASE("an announced address replaces only one that fails, and is given up if it fails, too") {
    using native::AddressBook;
    const ServerAddress own{1, "127.0.0.1", 1}, proxy{2, "127.0.0.1", 20}, announced{2, "127.0.0.1", 22};
    CHECK(AddressBook(announced, false, {}).gossip().empty());
    AddressBook book(own, false, {});
    CHECK_FALSE(book.receive("damaged"));
    CHECK(book.receive(AddressBook(announced, true, {}).gossip()));
    CHECK(AddressBook(own, false, book.contacts()).gossip() == book.gossip());
    CHECK_FALSE(book.reroute(proxy, true, 0));
    CHECK_FALSE(book.reroute(proxy, true, 10'000));
    CHECK_FALSE(book.reroute(proxy, false, 10'001));
    CHECK(book.reroute(proxy, false, 11'000) == announced);
    CHECK(book.reroute(announced, false, 15'000) == proxy);
    CHECK(book.reroute(proxy, false, 19'000) == announced);
    CHECK_FALSE(book.reroute(announced, true, 19'100));
    CHECK_FALSE(book.reroute(announced, false, 99'000));
  }

  TEST_CASE("register nodes buffer concurrent requests, store a retry once and outlive a minority") {
    const Scratch scratch;
    const std::vector<int> ports = free_ports(3);
    RegisterSettings settings;
    settings.one_at_a_time = true;
    const auto open = [&](ServerId id) {
      return RegisterNode::open(options_for(id, ports, scratch), settings);
    };
    Running<RegisterNode> first(open(1));
    std::vector<std::future<Ending>> buffered;
    for (const char* value : {"a", "b", "c"}) buffered.push_back(first->write(value));
    std::future<Ending> read = first->read();
    Running<RegisterNode> second(open(2)), third(open(3));
    for (auto& write : buffered) CHECK(write.get().kind == Kind::done);
    CHECK(read.get().text == "c");
    CHECK(first->write("once", {7, 1}).get().kind == Kind::done);
    CHECK(second->write("later").get().kind == Kind::done);
    CHECK(first->write("once", {7, 1}).get().kind == Kind::done);
    CHECK(first->write("older", {7, 0}).get().cause == Ending::Cause::stale_sequence);
    first.stop();
    CHECK(third->write("once", {7, 1}).get().kind == Kind::refused);
    CHECK(third->read().get().text == "later");
    CHECK(third->write(std::string(65'537, 'v')).get().kind == Kind::refused);
  }
}

}  // namespace node_library_test

#endif
