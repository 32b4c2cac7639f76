// Stage 1 of the tutorial on the C++ starter.
#include <random>
#include <set>

#include "node.h"

class Election {
 public:
  void run() {
    node_.on("request_vote", [this](const Message& request) {
      const bool granted = is_current(request) && (vote_.empty() || vote_ == request.src);
      if (granted) {
        vote_ = request.src;
        become("follower");
      }
      node_.reply(request, {{"type", "request_vote_ok"}, {"term", term_}, {"vote_granted", granted}});
    });
    node_.on("append_entries", [this](const Message& request) {
      const bool success = is_current(request);
      if (success) become("follower");
      node_.reply(request, {{"type", "append_entries_ok"}, {"term", term_}, {"success", success}});
    });
    node_.run([this] { become("follower"); });
  }

 private:
  void become(const std::string& role) {
    role_ = role;
    report_state({{"term", term_}, {"role", role_}});
    node_.cancel(timer_);
    timer_ = role_ == "leader"
                 ? node_.after(std::chrono::milliseconds(100), [this] { lead(); })
                 : node_.after(std::chrono::milliseconds(300 + random_() % 300), [this] { campaign(); });
  }

  bool is_current(const Message& message) {
    if (const int term = message.body.at("term"); term > term_) {
      term_ = term;
      vote_.clear();
      become("follower");
    }
    return message.body.at("term") == term_;
  }

  void campaign() {
    ++term_;
    vote_ = node_.id();
    votes_ = {node_.id()};
    become("candidate");
    const Json request{
        {"type", "request_vote"}, {"term", term_}, {"last_log_index", 0}, {"last_log_term", 0}};
    for (const std::string& peer : node_.peers())
      node_.call(peer, request, [this](const Message& reply) {
        if (!is_current(reply) || role_ != "candidate" || !reply.body.at("vote_granted")) return;
        votes_.insert(reply.src);
        if (2 * votes_.size() > node_.peers().size() + 1) lead();
      });
  }

  void lead() {
    become("leader");
    const Json heartbeat{{"type", "append_entries"}, {"term", term_},
                         {"prev_log_index", 0},      {"prev_log_term", 0},
                         {"entries", Json::array()}, {"leader_commit", 0}};
    for (const std::string& peer : node_.peers())
      node_.call(peer, heartbeat, [this](const Message& reply) { is_current(reply); });
  }

  Node node_;
  Node::Timer timer_;
  std::random_device random_{"/dev/urandom"};
  int term_ = 0;
  std::string role_, vote_;
  std::set<std::string> votes_;
};

int main() {
  Election().run();
}
