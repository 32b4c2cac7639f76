#include "engine/answers/partial_repair.h"

#include <algorithm>
#include <bit>
#include <set>
#include <tuple>

namespace paxoscope {
namespace {

class RepairSearch {
 public:
  RepairSearch(const std::vector<ServerLog>& logs, size_t target, const RepairLimits& limits)
      : logs_(logs), target_(target), limits_(limits) {
    for (const ServerLog& one : logs) {
      for (const ServerLog& other : logs) {
        size_t shared = 0;
        while (shared < one.entries.size() &&
               one.entries[shared].identity == other.at(one.base + shared + 1).identity)
          ++shared;
        shared_.push_back(shared);
      }
    }
  }

  RepairPlan search() {
    State start;
    for (size_t i = 0; i < logs_.size(); ++i)
      start.copies.push_back(logs_[i].rank <= logs_[target_].rank ? Copy{}
                                                                  : prefix(i, logs_[i].entries.size()));
    if (!can_lower_anyone(start)) return {};
    add(start);
    for (size_t next = 0; next < states_.size(); ++next) {
      if (votes_for(states_[next], Copy{}) >= limits_.quorum) return {.steps = steps_to(next)};
      if (states_.size() > kMaxStates || steps_tried_ > limits_.max_steps) return {.complete = false};
      expand(next);
    }
    return {};
  }

 private:
  static constexpr size_t kMaxStates = 20'000;
  static constexpr size_t kNobody = SIZE_MAX;

  /// A server's log. The default value stands for every log that is no more up-to-date than the target's.
  struct Copy {
    uint32_t recency = 0;  ///< Above 0 if new entries follow the prefix; higher for those of a later leader.
    uint64_t term = 0;     ///< The prefix's last term.
    size_t length = 0;
    size_t source = 0;  ///< The first of `logs_` that has this prefix.
    auto operator<=>(const Copy&) const = default;
  };
  struct State {
    std::vector<Copy> copies;
    size_t leader = kNobody;
    size_t parent = kNobody;
    RepairStep step;
  };

  [[nodiscard]] size_t shared(size_t one, size_t other) const { return shared_[one * logs_.size() + other]; }
  [[nodiscard]] size_t shared(const Copy& one, const Copy& other) const {
    return std::min({shared(one.source, other.source), one.length, other.length});
  }

  [[nodiscard]] Copy prefix(size_t source, size_t length) const {
    if (length == 0) return {};
    const uint64_t term = logs_[source].entries[length - 1].term;
    const LogRank& bar = logs_[target_].rank;
    if (std::pair(term, logs_[source].base + length) <= std::pair(bar.epoch.number, bar.length)) return {};
    size_t first = 0;
    while (shared(first, source) < length) ++first;
    return {0, term, length, first};
  }

  static uint32_t votes_for(const State& state, const Copy& candidate) {
    return static_cast<uint32_t>(std::count_if(state.copies.begin(), state.copies.end(),
                                               [&](const Copy& voter) { return voter <= candidate; }));
  }

  /// Every later log is a prefix of a present one, so two of the present ones must conflict early enough.
  [[nodiscard]] bool can_lower_anyone(const State& state) const {
    for (const Copy& leader : state.copies) {
      for (const Copy& follower : state.copies) {
        const size_t agreed = shared(leader, follower), length = agreed + limits_.entries_per_message;
        if (agreed < follower.length && length < leader.length && prefix(leader.source, length) == Copy{})
          return true;
      }
    }
    return false;
  }

  void expand(size_t position) {
    const State state = states_[position];
    for (size_t server = 0; server < logs_.size(); ++server) {
      const Copy& copy = state.copies[server];
      if (copy == Copy{} || votes_for(state, copy) < limits_.quorum) continue;
      for (const bool appends : {false, true}) {
        if (!appends && (limits_.leaders_append || copy.recency != 0)) continue;
        State next{state.copies, server, position, {.leader = logs_[server].id, .appends = appends}};
        if (appends) next.copies[server].recency = kMaxServers + 1;
        add(std::move(next));
      }
    }
    for (size_t server = 0; server < logs_.size() && state.leader != kNobody; ++server)
      if (server != target_ && state.copies[server] != state.copies[state.leader])
        replicate(state, position, server);
  }

  void replicate(const State& state, size_t position, size_t server) {
    const Copy& leader = state.copies[state.leader];
    const auto send = [&](const Copy& result, LogIndex length) {
      State next{
          state.copies, state.leader, position, {logs_[state.leader].id, logs_[server].id, false, length}};
      next.copies[server] = result;
      add(std::move(next));
    };
    if (state.copies[server] != Copy{}) {
      const size_t agreed = shared(leader, state.copies[server]), step = limits_.entries_per_message;
      if (agreed == leader.length && leader.recency == 0) return;
      for (size_t length = agreed + step; length <= leader.length; length += step)
        send(prefix(leader.source, length), logs_[server].base + length);
    }
    send(leader, 0);
  }

  void add(State state) {
    ++steps_tried_;
    // Only the order of the new entries matters, and it does not matter which server has which log.
    uint32_t recencies = 1;
    for (const Copy& copy : state.copies) recencies |= 1U << copy.recency;
    for (Copy& copy : state.copies)
      copy.recency = static_cast<uint32_t>(std::popcount(recencies & ((1U << copy.recency) - 1)));
    std::vector<Copy> key = state.copies;
    std::sort(key.begin(), key.end());
    if (state.leader != kNobody) key.push_back(state.copies[state.leader]);
    if (seen_.insert(std::move(key)).second) states_.push_back(std::move(state));
  }

  [[nodiscard]] std::vector<RepairStep> steps_to(size_t position) const {
    std::vector<RepairStep> steps;
    for (; position != 0; position = states_[position].parent) steps.push_back(states_[position].step);
    std::reverse(steps.begin(), steps.end());
    return steps;
  }

  const std::vector<ServerLog>& logs_;
  const size_t target_;
  const RepairLimits limits_;
  std::vector<size_t> shared_;  ///< The length of the common prefix of each pair of logs.
  std::vector<State> states_;
  std::set<std::vector<Copy>> seen_;
  size_t steps_tried_ = 0;
};

}  // namespace

RepairPlan plan_partial_repair(const std::vector<ServerLog>& logs, size_t target,
                               const RepairLimits& limits) {
  return RepairSearch(logs, target, limits).search();
}

}  // namespace paxoscope
