// The simulator's global state at every event of a run. It uses nothing of the account, whose claims it
// judges.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "engine/run/simulation.h"

namespace paxoscope::story_test {

/// Returns whether a server in epoch `one` refuses a leader of `other`.
inline bool is_higher(const Epoch& one, const Epoch& other) {
  return other.is_term || one.is_term ? one.number > other.number : one > other;
}

inline bool is_equal(const Epoch& one, const Epoch& other) {
  return !is_higher(one, other) && !is_higher(other, one);
}

inline bool carries_now(const World& world, ServerId from, ServerId to) {
  const World::Link& link = world.link(from, to);
  return link.up && link.loss_permille < 1000 && !link.is_in_outage(world.now_us());
}

inline std::vector<Configuration> configurations_in(const Durable<Command>& log) {
  std::vector<Configuration> known;
  log.configurations(known);
  return known;
}

/// Returns the newest configuration that a running server knows to be final. Its ID is 0 if there is none.
inline Configuration final_configuration(const World& world) {
  Configuration newest{};
  for (const World::Host& host : world.hosts())
    if (host.status == ServerStatus::up)
      for (const Configuration& one : configurations_in(host.storage()))
        if ((one.committed || one.begins <= host.facts.decided) && one.id > newest.id) newest = one;
  return newest;
}

/// Returns whether `leader` could decide an entry now. `linked` says which links carry messages.
template <class Linked>
bool can_decide(const World& world, const World::Host& leader, const Linked& linked) {
  if (leader.status != ServerStatus::up || !leader.facts.leads) return false;
  ServerSet willing = 0;
  for (const World::Host& peer : world.hosts())
    if (peer.status == ServerStatus::up && peer.disk.state() != DiskState::full &&
        !is_higher(peer.facts.promised, leader.facts.leads) &&
        (&peer == &leader || (linked(world, leader.id, peer.id) && linked(world, peer.id, leader.id))))
      willing |= server_bit(peer.id);
  const Quorum quorum = leader.server->quorum(leader.facts.length + 1);
  return count_of(willing & quorum.members) >= quorum.count &&
         count_of(willing & quorum.outgoing) >= quorum.outgoing_count &&
         (!world.traits().reconfigures || final_configuration(world).id <= leader.facts.runs);
}

class GlobalRecord : private Recorder {
 public:
  struct Message {
    ServerId from = 0;
    ServerId to = 0;
    MessageLabel label;
    bool has_snapshot = false;
    uint64_t sent_event = 0;
    uint64_t arrived_event = UINT64_MAX;

    [[nodiscard]] bool is(std::string_view type) const { return type_of(label) == type; }
  };
  /// A server's state from `event` on. A server that is down has only its log.
  struct State {
    uint64_t event = 0;
    ServerStatus status = ServerStatus::down;
    Facts facts = {};
    Aims aims = {};
    std::shared_ptr<const Durable<Command>> log = {};
  };
  struct Decision {
    uint64_t identity = 0;
    Command command;
    uint64_t event = 0;
  };
  /// A time in which no leader could decide. The start-up is none.
  struct Gap {
    TimeUs from_us = 0;
    TimeUs to_us = INT64_MAX;
  };

  /// Replays the run up to `until_us`, also beyond the scenario's end.
  GlobalRecord(const Simulation& simulation, TimeUs until_us)
      : protocol_(simulation.protocol()), state_(simulation.state_at(0)) {
    for (const World::Flight* flight : state_.world.flights()) sent(flight->info, flight->message);
    look(true);
    while (state_.world.now_us() <= until_us && simulation.replay_onwards(state_, *this))
      look(actions.contains(state_.world.event()));
  }

  /// Returns the state after `event`. It is that of a server that is down if `id` does not exist yet.
  [[nodiscard]] const State& at(ServerId id, uint64_t event) const {
    const std::vector<State>& all = states.at(id);
    const auto after = std::partition_point(all.begin() + 1, all.end(),
                                            [&](const State& one) { return one.event <= event; });
    return after[-1];
  }
  /// Returns whether `holds` is true of server `id` in some state from event `first` to `last`.
  template <class Predicate>
  [[nodiscard]] bool ever(ServerId id, uint64_t first, uint64_t last, const Predicate& holds) const {
    const State* end = states.at(id).data() + states.at(id).size();
    for (const State* state = &at(id, first); state != end && state->event <= last; ++state)
      if (holds(*state)) return true;
    return false;
  }
  template <class Predicate>
  [[nodiscard]] bool any_message(const Predicate& holds) const {
    return std::any_of(messages.begin(), messages.end(), [&](const auto& one) { return holds(one.second); });
  }
  [[nodiscard]] LogIndex decided_at(uint64_t event) const {
    LogIndex decided = 0;
    for (const auto& server : states) decided = std::max(decided, at(server.first, event).facts.decided);
    return decided;
  }
  [[nodiscard]] uint64_t next_action(uint64_t event) const {
    const auto next = actions.upper_bound(event);
    return next != actions.end() ? next->first : UINT64_MAX;
  }
  [[nodiscard]] const World& last_world() const { return state_.world; }

  std::map<uint64_t, Message> messages;  ///< By ID.
  std::map<uint64_t, Action> actions;    ///< By event.
  std::map<ServerId, std::vector<State>> states;
  std::map<LogIndex, Decision> decisions;  ///< The first that any server has made at each index.
  std::vector<TimeUs> times_us;            ///< By event.
  std::vector<Gap> gaps;

 private:
  void event_begins(const EventInfo& info) override {
    if (info.kind == EventKind::action || info.kind == EventKind::script) actions[info.number] = info.action;
  }
  void sent(const FlightInfo& flight, const Envelope& message) override {
    messages[flight.id] = {flight.from, flight.to, protocol_.label(message),
                           protocol_.state_in(message) != nullptr, flight.sent_event};
  }
  void delivered(const FlightInfo& flight) override {
    messages.at(flight.id).arrived_event = state_.world.event();
  }

  void look(bool at_all) {
    const World& world = state_.world;
    times_us.push_back(world.now_us());
    bool has_leader = false;
    for (const World::Host& host : world.hosts()) {
      has_leader = has_leader || can_decide(world, host, carries_now);
      if (at_all || host.id == world.touched()) look_at(host);
    }
    has_started_ = has_started_ || has_leader || state_.progress.is_disturbed();
    const bool is_open = !gaps.empty() && gaps.back().to_us == INT64_MAX;
    if (has_leader && is_open) gaps.back().to_us = world.now_us();
    if (has_leader && is_open && gaps.back().from_us == world.now_us()) gaps.pop_back();
    if (!has_leader && !is_open && has_started_) {
      if (gaps.empty() || gaps.back().to_us != world.now_us()) gaps.push_back({world.now_us()});
      gaps.back().to_us = INT64_MAX;
    }
  }

  void look_at(const World::Host& host) {
    std::vector<State>& all = states[host.id];
    if (all.empty()) all.push_back({.log = protocol_.empty()});
    State state{state_.world.event(), host.status, {}, {}, host.storage().copy()};
    if (host.server) std::tie(state.facts, state.aims) = std::pair(host.facts, host.server->aims());
    for (LogIndex index = all.back().facts.decided + 1; index <= state.facts.decided; ++index)
      if (const Command* command = state.log->at(index))
        decisions.try_emplace(index, Decision{state.log->identity(index), *command, state.event});
    all.push_back(std::move(state));
  }

  const Protocol<Command>& protocol_;
  RunState state_;
  bool has_started_ = false;
};

}  // namespace paxoscope::story_test
