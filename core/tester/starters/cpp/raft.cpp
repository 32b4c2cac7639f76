// Your Raft. The manual's page "Writing Raft from scratch" describes each stage.
//
//   make && paxoscope test --part election -- ./raft
#include <random>

#include "node.h"

constexpr int kTemporarilyUnavailable = 11;

class Raft {
 public:
  explicit Raft(Node& node) : node_(node) {
    // Stage 1: handle "request_vote" and "append_entries".
    for (const char* operation : {"read", "write", "cas"})
      node_.on(operation, [this](const Message& request) { on_client_request(request); });
  }

  /// Runs once, when the node knows its name and its peers.
  void start() { reset_election_timer(); }

 private:
  void reset_election_timer() {
    node_.cancel(election_timer_);
    const std::chrono::milliseconds timeout(std::uniform_int_distribution<int>(300, 600)(random_));
    election_timer_ = node_.after(timeout, [this] { on_election_timeout(); });
  }

  void on_election_timeout() {
    // Stage 1: start an election, with node_.call(peer, body, on_reply) for each of node_.peers().
    log_line("election timeout in term " + std::to_string(term_));
    reset_election_timer();
  }

  void on_client_request(const Message& request) {
    // Stage 2: on the leader, append the request to the log. Stage 3: reply when its entry is applied.
    node_.reply(request, {{"type", "error"}, {"code", kTemporarilyUnavailable}, {"text", "not the leader"}});
  }

  Node& node_;
  // By default std::random_device asks the processor, which would make a seed's runs differ.
  std::mt19937 random_{std::random_device("/dev/urandom")()};
  int64_t term_ = 0;
  std::string role_ = "follower";
  Node::Timer election_timer_;
};

int main() {
  Node node;
  Raft raft(node);
  node.run([&raft] { raft.start(); });
}
