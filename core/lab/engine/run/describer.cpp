#include "engine/run/describer.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "engine/run/outcome_sentences.h"
#include "engine/run/properties/log_conflicts.h"
#include "engine/run/properties/old_leaders.h"
#include "kinds/kinds.h"
#include "view/difference.h"
#include "view/fields.h"
#include "view/lookup.h"
#include "view/variables.h"
#include "world/describe.h"
#include "world/describe_names.h"
#include "world/describe_outline.h"
#include "world/state_changes.h"

namespace paxoscope {
namespace {

constexpr LogWindow kNoEntries{1, 0};

/// Adds what clients sent and received during an event, and the futures that it settled.
void add_client_activity(const World& before, const World& after, EventParts& parts) {
  const History& history = after.history();
  for (uint64_t at = before.history().length() + 1; at <= history.length(); ++at) {
    parts.clients.push_back(history.at(at));
    if (parts.info.kind == EventKind::client && !history.at(at).ends() && !is_client(parts.info.server))
      parts.info.server = history.at(at).server;
  }
  const FutureTable& futures = after.futures();
  if (futures.settled() == before.futures().settled()) return;
  for (uint64_t number = futures.first(); number <= futures.made(); ++number)
    if (futures.at(number).settled_event == after.event()) parts.settled.push_back(futures.at(number));
}

/// Plays the event after `state`, whose world equals `before`, and returns all that was seen of it.
EventParts replay_parts(const Simulation& simulation, const CodeTrace& code, const World& before,
                        RunState& state, const std::vector<std::string>& names, InspectedServers& inspected) {
  const Protocol<Command>& protocol = simulation.protocol();
  EventParts parts;
  parts.names = names;
  const std::vector<ExecutedLine> lines = code.replay(state, &parts);
  parts.change_notes = explain_changes(
      before, state.world, {code.pseudo_code(), protocol.info().rules, lines, parts.notes}, names, inspected);
  if (const World::Flight* flight = before.flight(parts.info.message_id))
    parts.arrived = describe_with_names(protocol, flight->info, flight->message, names);
  add_client_activity(before, state.world, parts);
  parts.chatter = !simulation.has_flag(before.event() + 1, kFlagChange);
  explain_event(parts, before, state.world, code.pseudo_code(), lines);
  return parts;
}

/// Returns the messages that were sent from `first_us` to `last_us`, in order.
std::span<const ArrowRecord> arrows_sent_between(const Timeline& timeline, TimeUs first_us, TimeUs last_us) {
  const auto first = std::partition_point(timeline.arrows.begin(), timeline.arrows.end(),
                                          [&](const ArrowRecord& arrow) { return arrow.sent_us < first_us; });
  const auto last = std::partition_point(first, timeline.arrows.end(),
                                         [&](const ArrowRecord& arrow) { return arrow.sent_us <= last_us; });
  return {std::to_address(first), std::to_address(last)};
}

/// Returns the event that caused a periodic timeout, or 0, and describes it in `text`. Such a timeout acts on
/// what the server has heard: the newest heartbeat reply from the leader that it examined, or else from
/// anyone.
uint64_t cause_of_timer(const Simulation& simulation, const EventParts& parts, std::string* text) {
  if (parts.info.kind != EventKind::timer || parts.notes.empty()) return 0;
  ServerId leader = 0;
  for (const NoteView& note : parts.notes)
    for (const Field& value : note.values)
      if (value.id == kPreviousLeaderNote) leader = value.value.epoch.owner;
  const TimeUs since_us = simulation.now_us() - 2 * simulation.scenario().world.election_timeout_us;
  const ArrowRecord* best = nullptr;
  const auto arrows = arrows_sent_between(simulation.timeline(), since_us, simulation.now_us());
  for (size_t i = arrows.size(); i-- > 0;) {
    const ArrowRecord& arrow = arrows[i];
    const bool heard = arrow.to == parts.info.server && arrow.fate == MessageFate::delivered &&
                       arrow.end_event != 0 && arrow.end_event < parts.info.number &&
                       arrow.family == MessageFamily::heartbeat && arrow.traits.is_reply();
    if (!heard) continue;
    const bool better =
        best == nullptr || (best->from != leader && arrow.from == leader) ||
        ((best->from == leader) == (arrow.from == leader) && best->end_event < arrow.end_event);
    if (better) best = &arrow;
  }
  if (best == nullptr) return 0;
  *text = "heartbeat reply from " + server_name(parts.names, best->from);
  return best->end_event;
}

/// As cause_of_timer(), for protocols whose messages restart timers. The cause is the message that last
/// restarted this one, from the server's leader or from the candidate that it voted for.
uint64_t cause_of_restarted_timer(const Timeline& timeline, const EventParts& parts, const World& before,
                                  std::string* text) {
  const World::Host* host = parts.info.kind == EventKind::timer ? before.host(parts.info.server) : nullptr;
  if (host == nullptr) return 0;
  const ServerView server = describe_host(before, *host, kNoEntries, parts.names);
  const ServerId heard = server.epoch.owner;
  for (const TimerView& timer : server.timers) {
    if (timer.id != parts.info.timer || heard == 0 || heard == server.id) continue;
    const TimeUs started_us = before.now_us() - (timer.period_us - timer.remaining_us);
    const auto arrows = arrows_sent_between(
        timeline, started_us - World::kTickUs - timeline.longest_flight_us, started_us + World::kTickUs);
    for (size_t i = arrows.size(); i-- > 0;) {
      const ArrowRecord& arrow = arrows[i];
      const bool started = arrow.to == server.id && arrow.from == heard &&
                           arrow.fate == MessageFate::delivered &&
                           std::abs(arrow.end_us - started_us) <= World::kTickUs;
      if (!started) continue;
      *text = concat("last ", arrow.name, " from ", server_name(parts.names, heard));
      return arrow.end_event;
    }
  }
  return 0;
}

/// Gives a timeout its cause, which the simulator does not record.
void add_timer_cause(const Simulation& simulation, const EventParts& parts, const World& before,
                     EventView& event) {
  if (event.cause_event != 0) return;
  event.cause_event = simulation.protocol().info().traits.timers_restart
                          ? cause_of_restarted_timer(simulation.timeline(), parts, before, &event.cause_text)
                          : cause_of_timer(simulation, parts, &event.cause_text);
}

/// Returns whether the current event's sentences may quote more of the state than describe_outline() has.
/// That is so for the initial event, for an action, and for the event at which a violation shows.
bool quotes_whole_state(const Simulation& simulation) {
  const EventKind kind = simulation.timeline().origins[simulation.event()].kind;
  if (kind == EventKind::initial || kind == EventKind::action || kind == EventKind::script) return true;
  const std::vector<Violation>& violations = simulation.state().checker.violations();
  return std::any_of(violations.begin(), violations.end(), [&](const Violation& violation) {
    return !violation.events.empty() && violation.events.back() == simulation.event();
  });
}

void mark_new_votes(ServerView& server, const ServerView& old) {
  for (CertificateView& certificate : server.certificates) {
    const auto was =
        std::find_if(old.certificates.begin(), old.certificates.end(), [&](const CertificateView& one) {
          return one.kind == certificate.kind && one.index == certificate.index &&
                 one.epoch == certificate.epoch;
        });
    for (VoteView& vote : certificate.votes) {
      const auto is_same = [&](const VoteView& one) {
        return one.signer == vote.signer && one.request == vote.request;
      };
      const auto count = [&](const CertificateView& in) {
        return std::count_if(in.votes.begin(), in.votes.end(), is_same);
      };
      // Votes are listed in order of arrival, so of several equal ones it is the last that are new.
      const auto earlier = std::count_if(certificate.votes.data(), &vote, is_same);
      vote.changed = was == old.certificates.end() || earlier >= count(*was);
    }
  }
}

/// Marks the fields, rows and cells of `seen` that differ from `before`, and records their old values.
void mark_changed_values(Observation& seen, const Observation& before) {
  for (StoreView& store : seen.stores)
    for (const StoreView& old : before.stores)
      for (StoreView::Row& row : store.rows)
        if (old.server == store.server && row.index > old.applied) {
          row.changed = true;
          for (const StoreView::Row& was : old.rows)
            if (was.key == row.key) row.old = was.value;
        }
  for (ServerView& server : seen.servers) {
    if (server_of(before, server.id) == nullptr) continue;
    const ServerView& old = *server_of(before, server.id);
    mark_new_votes(server, old);
    for (Field& field : server.fields)
      for (const Field& was : old.fields)
        if (same_field(was, field) && !(was.value == field.value)) field.old = was.value;
    mark_changed_details(server, old);
    if (server.status != ServerStatus::down) list_discarded(server, old);
    for (RegisterCell& cell : server.registers)
      cell.changed = std::none_of(old.registers.begin(), old.registers.end(), [&](const RegisterCell& was) {
        return was.key == cell.key && was.stamp == cell.stamp;
      });
    for (LogCell& cell : server.cells) {
      const LogCell* was = cell_at(old, cell.index);
      cell.changed = was == nullptr || was->attempt_id != cell.attempt_id || was->state != cell.state ||
                     was->epoch != cell.epoch || was->phase != cell.phase;
    }
  }
}

/// Makes the run look like one of a protocol without a shadow log.
void hide_futures(Observation& seen) {
  seen.has_shadow_log = false;
  seen.lives.clear();
  for (ServerView& server : seen.servers) server.shadow_log = {};
}

}  // namespace

const Describer::ReplayedEvent& Describer::current_event() const {
  const uint64_t event = simulation_.event();
  if (replayed_ && replayed_->event == event) return *replayed_;
  if (event == 0) return replayed_.emplace(ReplayedEvent{});
  RunState state = simulation_.previous_state();
  return replayed_.emplace(replay(state));
}

Describer::ReplayedEvent Describer::replay(RunState& state) const {
  ReplayedEvent replayed{state.world.event() + 1, state};
  InspectedServers inspected;
  replayed.parts = replay_parts(simulation_, code_, replayed.before->world, state, names_, inspected);
  return replayed;
}

void Describer::explain_by_evidence(Observation& seen) const {
  const CheckView* check = violation_in_log(seen);
  if (check == nullptr || check->attempt_id == 0) return;
  const std::vector<Violation>& violations = simulation_.state().checker.violations();
  const auto violation = std::find_if(violations.begin(), violations.end(),
                                      [&](const Violation& one) { return one.check == check->id; });
  if (violation == violations.end() || violation->events.empty()) return;
  const uint64_t event = violation->events.front();
  if (event == 0 || event >= seen.event.number) return;
  RunState state = simulation_.state_at(event - 1);
  const ReplayedEvent replayed = replay(state);
  const auto is_cancellation = [](const World::Told& told) { return told.news.fate == Fate::never; };
  if (std::none_of(state.world.told().begin(), state.world.told().end(), is_cancellation)) return;
  EventView earlier =
      describe_event(replayed.parts, describe_without_flights(state.world, kNoEntries, names_));
  seen.event.reasons =
      concat("The evidence is event ", event, ": ", earlier.title, earlier.title.ends_with('.') ? "" : ".");
  if (!earlier.reasons.empty()) append_item(seen.event.reasons, " ", earlier.reasons);
  seen.event.deciding_values = std::move(earlier.deciding_values);
  seen.event.notes = std::move(earlier.notes);
}

void Describer::mark_lost(Observation& seen) const {
  const Timeline& timeline = simulation_.timeline();
  const std::vector<OriginRecord>& origins = timeline.origins;
  const std::vector<TimeUs>& times = timeline.event_times_us;
  for (ServerView& server : seen.servers) {
    if (server.status != ServerStatus::down) continue;
    // Several actions can share a crash's time, so find the last one before which the server was running.
    for (auto span = timeline.downs.rbegin(); span != timeline.downs.rend() && server.discarded.empty();
         ++span) {
      if (span->server != server.id || span->paused || span->from_us > simulation_.now_us()) continue;
      const auto [first, last] = std::equal_range(times.begin(), times.end(), span->from_us);
      const auto earliest = std::max<uint64_t>(static_cast<uint64_t>(first - times.begin()), 1);
      for (uint64_t at = std::min(static_cast<uint64_t>(last - times.begin()) - 1, simulation_.event());
           at >= earliest; --at) {
        if (origins[at].server != server.id ||
            (origins[at].kind != EventKind::action && origins[at].kind != EventKind::script))
          continue;
        auto [known, added] = before_crash_.try_emplace(at);
        if (added) {
          const Observation earlier =
              describe_without_flights(simulation_.state_at(at - 1).world, kNoEntries, names_);
          const ServerView* running = server_of(earlier, server.id);
          known->second = running != nullptr ? *running : server;
        }
        if (known->second.status == ServerStatus::down) continue;
        list_discarded(server, known->second);
        break;
      }
    }
  }
}

Observation Describer::observe(const LogWindow& window, const std::vector<std::string>& names) const {
  return complete(describe_with_names(simulation_.state().world, window, names), window);
}

EventView Describer::event(const std::vector<std::string>& names) const {
  const RunState& after = simulation_.state();
  if (quotes_whole_state(simulation_))
    return complete(describe_without_flights(after.world, kNoEntries, names), kNoEntries).event;
  // A trace asks for every event once and in order, and needs the state only in outline.
  validate_caches(names);
  // An action has returned above, and so leaves a gap.
  if (std::exchange(inspected_event_, simulation_.event()) + 1 != simulation_.event()) inspected_.clear();
  const RunState& before = simulation_.previous_state();
  RunState replayed = before;
  const EventParts parts = replay_parts(simulation_, code_, before.world, replayed, names, inspected_);
  EventView event = describe_event(parts, describe_outline(after.world, names));
  add_global_outcomes(event, before, after, names);
  add_timer_cause(simulation_, parts, before.world, event);
  return event;
}

void Describer::validate_caches(const std::vector<std::string>& names) const {
  if (revision_ == simulation_.revision() && names_ == names) return;
  names_ = names;
  revision_ = simulation_.revision();
  replayed_.reset();
  before_crash_.clear();
  inspected_.clear();
}

Observation Describer::complete(Observation seen, const LogWindow& window) const {
  const std::vector<std::string> names = seen.names;
  validate_caches(names);
  const RunState& state = simulation_.state();
  const ReplayedEvent& replayed = current_event();
  if (replayed.before)
    mark_changed_values(seen, describe_without_flights(replayed.before->world, window, names));
  mark_old_leaders(simulation_.timeline(), simulation_.event(), seen);
  mark_lost(seen);
  mark_overwritten_entries(seen, state.checker.violated());
  state.chosen.describe(state.world, window, seen);
  drop_dissenting_learners(seen);
  state.authors.attribute(simulation_.timeline(), seen);
  seen.protocol = simulation_.options().protocol;
  seen.checks = state.checker.describe_with_names(names);
  const bool has_registers = kind_of(seen).has_registers;
  if (has_registers) seen.zones = zones_of(seen.operations);
  mark_order(seen.operations, state.checker.applied(), state.checker.history(), has_registers);
  if (seen.has_shadow_log && !simulation_.scenario().shows_futures) hide_futures(seen);
  seen.event = describe_event(replayed.parts, seen);
  if (replayed.before) add_global_outcomes(seen.event, *replayed.before, state, names);
  explain_by_evidence(seen);
  if (replayed.before) add_timer_cause(simulation_, replayed.parts, replayed.before->world, seen.event);
  return seen;
}

}  // namespace paxoscope
