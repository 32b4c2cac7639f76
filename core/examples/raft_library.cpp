// Bring your own state machine: a counter that three Raft servers replicate. They share one process here;
// normally each has its own.
#include <paxoscope/node/node.h>
#include <paxoscope/protocols.h>

#include <array>
#include <iostream>
#include <thread>

using namespace paxoscope;

class Counter final : public StateMachine<uint64_t> {
 public:
  std::string apply(LogIndex, const uint64_t& amount) override { return std::to_string(total_ += amount); }
  std::unique_ptr<Parts> snapshot() override { return parts_of(total_); }
  Result<void> restore(Parts& parts) override {
    if (!read_parts(parts, total_)) return fail("this is not a snapshot of a counter");
    return {};
  }

 private:
  uint64_t total_ = 0;
};

/// Retries a request until it succeeds, which is safe for a command that has a CommandId.
template <class Request>
std::string until_done(Request request) {
  for (;;) {
    const Ending ending = request().get();
    if (ending.kind == Ending::Kind::done) return ending.text;
    if (ending.kind == Ending::Kind::refused) return "refused: " + ending.text;
  }
}

int main() {
  NodeOptions options;
  options.servers = {{1, "127.0.0.1", 7331}, {2, "127.0.0.1", 7332}, {3, "127.0.0.1", 7333}};
  std::array<Counter, 3> counters;
  std::vector<std::unique_ptr<Node<uint64_t>>> servers;
  for (Counter& counter : counters) {
    options.data = "counter-" + std::to_string(++options.id);
    auto server = Node<uint64_t>::open(server_protocols(), options, counter);
    if (!server) return std::cerr << server.error().text << '\n', 1;
    servers.push_back(std::move(*server));
  }
  std::vector<std::jthread> threads;
  threads.reserve(servers.size());
  for (const auto& server : servers) threads.emplace_back([&server] { (void)server->run(); });

  // The same command goes to two servers and is applied once.
  const CommandId id{std::stoull(until_done([&] { return servers[0]->open_session(); })), 1};
  std::cout << "total " << until_done([&] { return servers[0]->propose_command(id, 5); }) << '\n';
  std::cout << "retry " << until_done([&] { return servers[1]->propose_command(id, 5); }) << '\n';
  if (servers[0]->perform_snapshot().get().kind == Ending::Kind::done) std::cout << "snapshot is durable\n";

  for (const auto& server : servers) server->stop();
}
