#include "analysis/causes/fault_history.h"

#include <algorithm>

#include "base/text.h"
#include "world/placement.h"

namespace paxoscope {
namespace {

/// A timeout is blamed only on messages that were sent within this many election timeouts before it.
constexpr TimeUs kTimeoutsToLookBack = 3;
/// Flapping is blamed only if no crash or cut is.
constexpr Flapping kBlameOrder[] = {Flapping::working, Flapping::cut};

bool has_arrived(const ArrowRecord& message, uint64_t event) {
  return message.fate == MessageFate::delivered && message.end_event < event;
}

bool was_lost(const ArrowRecord& message, uint64_t event) {
  return (message.fate == MessageFate::lost || message.fate == MessageFate::dropped) &&
         message.end_event < event;
}

/// Returns the newest message from `from` to `to` that was lost, and that no later one of its type has made
/// up for. An end that is 0 stands for any server.
const ArrowRecord* newest_loss(std::span<const ArrowRecord> recent, ServerId from, ServerId to,
                               uint64_t event) {
  for (auto lost = recent.rbegin(); lost != recent.rend(); ++lost) {
    if (!was_lost(*lost, event) || (from != 0 && lost->from != from) || (to != 0 && lost->to != to)) continue;
    const auto replaces = [&](const ArrowRecord& later) {
      return later.from == lost->from && later.to == lost->to && type_of(later) == type_of(*lost) &&
             has_arrived(later, event);
    };
    if (std::none_of(recent.rbegin(), lost, replaces)) return &*lost;
  }
  return nullptr;
}

/// Returns the oldest message from `from` to `to` that has been in flight since before `sent_by_us`.
const ArrowRecord* oldest_late(std::span<const ArrowRecord> recent, ServerId from, ServerId to,
                               uint64_t event, TimeUs sent_by_us) {
  for (const ArrowRecord& message : recent)
    if (message.from == from && message.to == to && message.sent_us < sent_by_us &&
        !has_arrived(message, event) && !was_lost(message, event))
      return &message;
  return nullptr;
}

}  // namespace

std::span<const uint64_t> FaultHistory::actions_until(uint64_t event) {
  const std::vector<OriginRecord>& origins = simulation_->timeline().origins;
  while (scanned_ < event)
    if (const EventKind kind = origins[++scanned_].kind;
        kind == EventKind::action || kind == EventKind::script)
      actions_.push_back(scanned_);
  const auto end = std::upper_bound(actions_.begin(), actions_.end(), event);
  return {actions_.data(), static_cast<size_t>(end - actions_.begin())};
}

const std::pair<Connectivity, Connectivity>& FaultHistory::around(uint64_t action, Flapping flapping) {
  const auto [known, is_new] = networks_.try_emplace({action, flapping});
  if (is_new) {
    RunState state = simulation_->state_at(action - 1);
    known->second.first = Connectivity(state.world, flapping);
    simulation_->replay(state);
    known->second.second = Connectivity(state.world, flapping);
  }
  return known->second;
}

uint64_t FaultHistory::last_break(const Condition& works, uint64_t since, uint64_t event) {
  const std::span<const uint64_t> actions = actions_until(event);
  for (const Flapping flapping : kBlameOrder)
    for (auto action = actions.rbegin(); action != actions.rend() && *action > since; ++action)
      if (const auto& [before, after] = around(*action, flapping); works(before) && !works(after))
        return *action;
  return 0;
}

uint64_t FaultHistory::lasting_break(const Condition& works, uint64_t event) {
  const std::span<const uint64_t> actions = actions_until(event);
  for (const Flapping flapping : kBlameOrder)
    for (auto action = actions.rbegin(); action != actions.rend(); ++action) {
      const auto& [before, after] = around(*action, flapping);
      if (works(after)) break;
      if (works(before)) return *action;
    }
  return 0;
}

void FaultHistory::blame_message(const ArrowRecord& message, uint64_t event, TimeoutCause& cause) {
  cause.peer = message.from == cause.server ? message.to : message.from;
  cause.message_id = message.message_id;
  if (!was_lost(message, event)) {
    cause.kind = TimeoutCause::Kind::late_message;
  } else if (message.fate == MessageFate::dropped) {
    cause.fault_event = message.end_event;
  } else {
    // The sender may have stopped since it sent the message, and that would not have lost it.
    cause.fault_event = lasting_break(
        [&](const Connectivity& network) {
          return network.is_running(message.to) &&
                 (!network.is_running(message.from) || contains(network.heard_by(message.to), message.from));
        },
        message.end_event);
  }
}

std::optional<TimeoutCause> FaultHistory::explain_timeout(uint64_t event) {
  const Timeline& timeline = simulation_->timeline();
  if (event > timeline.last_event || timeline.origins[event].kind != EventKind::timer) return std::nullopt;
  const ServerId server = timeline.origins[event].server;
  RunState state = simulation_->state_at(event - 1);
  const World& world = state.world;
  if (world.host(server) == nullptr) return std::nullopt;
  const Aims before = world.host(server)->server->aims();
  const Epoch promised = world.host(server)->facts.promised;
  simulation_->replay(state);
  const Aims after = world.host(server)->server->aims();
  if (after.follows == before.follows && after.stands == before.stands &&
      world.host(server)->facts.promised == promised)
    return std::nullopt;

  const TimeUs timeout_us =
      std::max(world.config().election_timeout_us, settings_of(world.config(), server).election_timeout_us);
  const auto last =
      std::partition_point(timeline.arrows.begin(), timeline.arrows.end(),
                           [&](const ArrowRecord& message) { return message.sent_event < event; });
  const auto first = std::partition_point(timeline.arrows.begin(), last, [&](const ArrowRecord& message) {
    return message.sent_us < world.now_us() - kTimeoutsToLookBack * timeout_us;
  });
  const std::span<const ArrowRecord> recent(timeline.arrows.data() + (first - timeline.arrows.begin()),
                                            static_cast<size_t>(last - first));
  // A leader, a candidate or a proposer waits for replies from anyone.
  const ServerId leader = before.follows.owner == identity_of(server) ? 0 : before.follows.owner;
  const ArrowRecord* missing = newest_loss(recent, leader, server, event);
  // A server that follows the leader's heartbeats misses nothing if only its own replies are lost.
  const auto is_request = [](const ArrowRecord* message) {
    return message != nullptr && !message->traits.is_reply();
  };
  if (const ArrowRecord* sent = newest_loss(recent, server, leader, event);
      missing == nullptr && is_request(sent))
    missing = sent;

  TimeoutCause cause{.server = server, .peer = leader};
  if (missing == nullptr && leader != 0) {
    const auto has_quorum = [&](const Connectivity& network) { return network.reaches_quorum(leader); };
    const bool is_running = world.host(leader)->status == ServerStatus::up;
    cause.fault_event = lasting_break(
        [&](const Connectivity& network) {
          return is_running ? has_quorum(network) : network.is_running(leader);
        },
        event);
    cause.kind = is_running ? TimeoutCause::Kind::peer_cut_off : TimeoutCause::Kind::peer_stopped;
    if (cause.fault_event != 0) return cause;
    missing = oldest_late(recent, leader, server, event, world.now_us() - timeout_us / 2);
  }
  if (missing == nullptr) return std::nullopt;
  cause.kind = TimeoutCause::Kind::lost_message;
  blame_message(*missing, event, cause);
  return cause;
}

uint64_t first_cause_of(const Timeline& timeline, uint64_t event) {
  const std::vector<CauseStep> steps = causes_of(timeline, event);
  return steps.empty() ? event : steps.back().event;
}

std::string describe_timeout_cause(const TimeoutCause& cause, const Timeline& timeline,
                                   const std::vector<std::string>& names) {
  const std::string peer = server_name(names, cause.peer);
  if (cause.kind == TimeoutCause::Kind::peer_stopped) return peer + " had stopped, and sent nothing";
  if (cause.kind == TimeoutCause::Kind::peer_cut_off) return peer + " no longer reached a quorum";
  const ArrowRecord& message = *timeline.arrow(cause.message_id);
  return concat(message.name, " from ", server_name(names, message.from), " to ",
                server_name(names, message.to),
                cause.kind == TimeoutCause::Kind::late_message ? " was still in flight" : " was lost");
}

}  // namespace paxoscope
