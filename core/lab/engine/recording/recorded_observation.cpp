#include "engine/recording/recorded_observation.h"

#include "base/address.h"
#include "base/sort_items.h"
#include "base/text.h"
#include "engine/recording/line_titles.h"
#include "engine/recording/step_effects.h"
#include "engine/run/properties/old_leaders.h"
#include "protocols.h"
#include "replica/configurations.h"
#include "replica/subjects.h"
#include "view/describe_text.h"
#include "view/fields.h"
#include "view/message_text.h"
#include "view/roles.h"
#include "world/describe.h"

namespace paxoscope::traces {
namespace {

constexpr size_t kMaxShownRegisters = 64, kMaxShownNotes = 32;
constexpr const char* kUnreportedEntry = "?";

/// Returns the inspector's rows after `event`.
std::vector<Field> reported_fields(const EventStore& store, ServerId id, uint64_t event, bool has_log) {
  const ServerHistory& history = store.servers().at(id);
  const ServerState state = history.state().at(event);
  const ProtocolWords& words = store.words();
  ServerView rows;
  if (std::string address = store.address(id); !address.empty())
    rows.show("Address", text_value(std::move(address)));
  if (state.reported_us < 0) return rows.fields;
  if (has_log) {
    const Protocol<Command>* protocol = find_protocol(store.protocol());
    const SubjectCatalogue* known = protocol != nullptr ? protocol->info().subjects : nullptr;
    const SubjectCatalogue names = known != nullptr ? *known : SubjectCatalogue{};
    add_field(rows, {field_id::kPromised, capital(words.epoch), names.epoch_variable},
              epoch_value(state.promised));
    if (state.disk_promised && epoch_label(*state.disk_promised) != epoch_label(state.promised))
      rows.fields.back().on_disk = epoch_value(*state.disk_promised);
    if (state.reports_accepted)
      add_field(rows, {field_id::kAcceptedBallot, "Accepted ballot", names.accepted_variable},
                epoch_value(state.accepted));
    add_field(rows, {field_id::kDecidedIndex, capital(words.final) + " up to", names.decided_variable},
              index_value(state.decided));
    add_field(rows, {field_id::kLogLength, "Log length"}, index_value(state.length));
    if (state.disk_length && state.disk_length != state.length)
      rows.fields.back().on_disk = index_value(*state.disk_length);
  }
  if (store.test().from_test()) rows.show("Applied up to", index_value(state.applied));
  for (const auto& [name, values] : history.fields()) {
    const TextId value = values.at(event);
    const std::string label = store.texts().shown(name);
    const bool repeats = std::any_of(rows.fields.begin(), rows.fields.end(),
                                     [&label](const Field& row) { return row.name == label; });
    if (value != 0 && !repeats) rows.show(label, text_value(store.texts().shown(value)));
  }
  return rows.fields;
}

void describe_reported_role(const TextPool& texts, const ServerState& state, ServerView& view) {
  static constexpr const char* kStopped[] = {"Down", "Stopped", "Paused", "Unreachable"};
  view.role = state.role;
  view.epoch = state.promised;
  view.leads = state.leads;
  const std::string key = state.role_text != 0    ? texts.shown(state.role_text)
                          : state.reported_us < 0 ? role_key(RoleId::unknown)
                                                  : role_label(state.role);
  name_role(view, parse_role_key(key));
  if (view.role_id == RoleId::unknown) view.role_text = key;  // The trace has a name of its own.
  view.activity = state.activity != 0     ? texts.shown(state.activity)
                  : state.reported_us < 0 ? "No state reported"
                                          : view.role_text;
  if (!state.stopped) return;
  view.status = state.stopped == StopReason::pause ? ServerStatus::paused : ServerStatus::down;
  if (view.status == ServerStatus::paused) return;
  if (view.leads) view.role = Role::follower;
  view.leads = {};
  view.role_id = RoleId::down;
  view.activity = view.role_text = kStopped[static_cast<size_t>(*state.stopped)];
}

/// Adds cells for the entries that the server has removed although it had to keep them.
void describe_removed_entries(const EventStore& store, const ServerHistory& history, uint64_t event,
                              const LogWindow& window, ServerView& view) {
  const ServerState state = history.state().at(event);
  for (LogIndex index = std::max(window.first, state.length + 1);
       index < window.first + window.count && index <= state.removed; ++index) {
    const ReportedEntry entry = history.entry(index, std::max<uint64_t>(state.removed_event, 1) - 1);
    LogCell& cell = view.cells.emplace_back();
    cell.index = index;
    cell.label = entry.label != 0 ? store.texts().shown(entry.label) : kUnreportedEntry;
    cell.epoch = entry.epoch;
    cell.attempt_id = entry.id != 0 || entry.label == 0 ? entry.id : index << 32U | entry.label;
    cell.removed = true;
  }
}

void describe_reported_shadow(const ReportedEntry& entry, const ShadowLogView& shadow_log, LogCell& cell) {
  const AttemptName& name = entry.shadow;
  cell.shadow = {name.proposer, name.incarnation, name.counter, entry.epoch};
  cell.low_water_mark = entry.low_water_mark;
  cell.cleaned_up = name.proposer == 0 && entry.kind == ReportedEntry::Kind::entry;
  for (const LowWaterMark& mark : shadow_log.marks)
    cell.cleaned_up |= mark.proposer == name.proposer &&
                       std::pair(mark.incarnation, mark.counter) > std::pair(name.incarnation, name.counter);
}

void describe_reported_details(const ServerState& state, ServerView& view) {
  if (state.shadow_log != nullptr) view.shadow_log = *state.shadow_log;
  if (view.status == ServerStatus::down) return;
  if (state.membership != nullptr) {
    view.configuration = state.membership->runs;
    view.joining = state.membership->joins;
    view.catch_up = state.membership->fetching;
  }
  if (state.election == nullptr || view.configuration == 0) return;
  view.election.emplace(*state.election).promised = state.promised;
  view.has_quorum_mark = state.election->round > 0;
  view.quorum_connected = state.election->quorum_connected;
  view.heard = static_cast<uint32_t>(state.election->last_round.size()) + 1;
  view.members = count_of(state.election->peers) + 1;
}

/// Replaces the configuration of all servers with those that they have reported, if any.
void describe_reported_configurations(const EventStore& store, uint64_t event, Observation& seen) {
  std::vector<Configuration> known;
  for (const auto& [id, history] : store.servers())
    if (const MembershipReport* own = history.state().at(event).membership)
      merge_configurations(own->configurations, known);
  if (known.empty()) return;
  seen.configurations = configuration_views(known);
  ServerSet removed = 0, members = 0;
  for (const Configuration& one : known) {
    removed |= members;
    members = one.members | one.outgoing | one.learners | (one.committed ? 0 : members);
  }
  // A removed server exits, which is no fault.
  for (ServerView& server : seen.servers) {
    const std::optional<StopReason> stopped = store.servers().at(server.id).state().at(event).stopped;
    if (!contains(removed & ~members, server.id) ||
        (stopped != StopReason::exit && stopped != StopReason::unreachable))
      continue;
    server.status = ServerStatus::up;
    server.role = Role::retired;
    server.configuration = 0;
    server.activity = "Removed from the cluster. " + server.role_text;
    name_role(server, RoleId::removed);
  }
}

void describe_reported_log(const EventStore& store, const ServerHistory& history, uint64_t event,
                           const LogWindow& window, ServerView& view) {
  const ServerState state = history.state().at(event);
  const uint64_t previous = event == 0 ? 0 : event - 1;
  const LogIndex decided_before = history.state().at(previous).decided;
  view.decided_index = state.decided;
  view.log_length = state.length;
  view.trimmed_to = state.trimmed;
  view.snapshot_to = state.snapshot;
  for (LogIndex index = window.first; index < window.first + window.count && index <= state.length; ++index) {
    const ReportedEntry entry = history.entry(index, event);
    if (entry.kind == ReportedEntry::Kind::hole) continue;
    LogCell& cell = view.cells.emplace_back();
    cell.index = index;
    if (index <= state.trimmed) {
      cell.state = state.snapshot != 0 ? CellState::snapshot : CellState::trimmed;
      continue;
    }
    cell.label = entry.label != 0 ? store.texts().shown(entry.label) : kUnreportedEntry;
    if (store.texts().raw(entry.label) == kEmptyEntry) cell.content = CellContent::no_op;
    cell.epoch = entry.epoch;
    cell.state = entry.stop_sign                           ? CellState::stop_sign
                 : entry.decided || index <= state.decided ? CellState::decided
                                                           : CellState::accepted;
    if (state.shadow_log != nullptr) describe_reported_shadow(entry, *state.shadow_log, cell);
    cell.durable = index <= state.disk_length.value_or(index);
    cell.changed =
        entry != history.entry(index, previous) || (index > decided_before && index <= state.decided);
    // Without an id, entries are the same if they have the same index and label. 0 means unknown.
    cell.attempt_id = entry.id != 0 || entry.label == 0 ? entry.id : index << 32U | entry.label;
  }
  describe_removed_entries(store, history, event, window, view);
  for (const auto& [key, versions] : history.registers()) {
    if (view.registers.size() == kMaxShownRegisters) break;
    if (const ReportedEntry value = versions.at(event); value.kind == ReportedEntry::Kind::entry)
      view.registers.push_back({store.texts().shown(key), store.texts().shown(value.label), value.epoch, true,
                                value != versions.at(previous)});
  }
  sort_items(view.registers, [](const RegisterCell& a, const RegisterCell& b) { return a.key < b.key; });
}

ServerView describe_reported_server(const EventStore& store, ServerId id, uint64_t event,
                                    const LogWindow& window, bool has_log) {
  const ServerHistory& history = store.servers().at(id);
  const ServerState state = history.state().at(event);
  ServerView view;
  view.id = id;
  view.name = store.names().given(id);
  view.inferred = state.inferred;
  view.members = static_cast<uint32_t>(store.servers().size());
  describe_reported_role(store.texts(), state, view);
  describe_reported_details(state, view);
  describe_reported_log(store, history, event, window, view);
  view.fields = reported_fields(store, id, event, has_log);
  for (const Field& old : reported_fields(store, id, event == 0 ? 0 : event - 1, has_log))
    for (Field& field : view.fields)
      if (same_field(field, old) && field.value.text != old.value.text) field.old = old.value;
  view.fields.insert(view.fields.begin(),
                     {state.inferred             ? "Last heard"
                      : store.test().from_test() ? "Last changed"
                                                 : "Last reported",
                      text_value(state.reported_us < 0 ? "never" : time_label(state.reported_us))});
  return view;
}

EventView describe_recorded_event(const EventStore& store, uint64_t number) {
  const Timeline& timeline = store.timeline().timeline();
  const OriginRecord& origin = timeline.origins[number];
  EventView event;
  event.number = number;
  event.time_us = timeline.event_times_us[number];
  event.kind = origin.kind;
  event.server = origin.server;
  event.message_id = origin.message_id;
  event.heartbeat = number != 0 && !store.meets(StepUnit::change, number);
  event.title = without_markup(store.title(number));
  event.subtitle = store.test().from_test() ? "" : "Each server is shown in its last reported state";
  event.reasons = without_markup(step_effects(store, number));
  if (origin.since_event != 0) {
    event.cause_event = origin.since_event;
    event.cause_text = without_markup(store.title(origin.since_event));
  }
  if (const ArrowRecord* arrow = timeline.arrow(origin.message_id);
      arrow != nullptr && arrow->sent_event < number) {
    event.cause_event = arrow->sent_event;
    event.cause_text = concat(arrow->name, " from ", store.names().of(arrow->from));
  }
  const uint64_t explained = store.notes(number).empty() ? store.event(number).explained_by : 0;
  for (const RecordedNote& note : store.notes(explained != 0 ? explained : number)) {
    if (!note.reasons && event.notes.size() == kMaxShownNotes) continue;
    std::string text = without_markup(store.texts().shown(note.text, TextPool::kMaxNoteBytes));
    if (note.reasons)
      event.reasons = std::move(text);
    else
      event.notes.push_back({store.texts().shown(note.rule), note.server, std::move(text), {}, {}});
  }
  return event;
}

/// Keeps the message that an event of the story delivers on its link, so that the cluster view shows it.
void add_story_message(const EventStore& store, uint64_t event, Observation& seen) {
  const TestedRun* test = store.test().run();
  const StoryEvent* step = test != nullptr ? test->story_at(event) : nullptr;
  const ArrowRecord* arrow = step != nullptr ? store.timeline().timeline().arrow(step->message) : nullptr;
  if (arrow == nullptr || arrow->fate != MessageFate::delivered || arrow->end_us != seen.time_us ||
      arrow->end_event > event)
    return;
  const auto later =
      std::partition_point(seen.messages.begin(), seen.messages.end(),
                           [arrow](const MessageView& one) { return one.id < arrow->message_id; });
  seen.messages.insert(later, store.timeline().message(*arrow, seen.words));
}

void describe_recorded_links(const EventStore& store, uint64_t event, Observation& seen) {
  for (const ServerView& from : seen.servers)
    for (const ServerView& to : seen.servers) {
      if (from.id == to.id) continue;
      LinkView& link = seen.links.emplace_back(
          LinkView{from.id, to.id, store.timeline().link_is_up(from.id, to.id, event)});
      link.latency_us = store.timeline().timeline().longest_flight_us;  // No message counts as delayed.
      link.in_use =
          std::any_of(seen.messages.begin(), seen.messages.end(), [&link](const MessageView& message) {
            return message.from == link.from && message.to == link.to &&
                   message.family != MessageFamily::heartbeat;
          });
    }
}

}  // namespace

ServerView describe_recorded_server(const EventStore& store, ServerId id, uint64_t event,
                                    const LogWindow& window) {
  return describe_reported_server(store, id, event, window, store.servers().at(id).registers().empty());
}

Observation observe_recorded(const EventStore& store, uint64_t event, const LogWindow& window) {
  Observation seen;
  seen.protocol = store.protocol();
  seen.words = store.words();
  if (const auto* known = find_protocol(seen.protocol); known != nullptr) {
    seen.kind = known->info().kind;
    seen.has_log = known->info().traits.has_log;
    seen.byzantine.is_signed = known->info().traits.signs_messages;
    seen.decides_one_value = known->info().traits.decides_one_value;
  } else {
    seen.has_log = std::all_of(store.servers().begin(), store.servers().end(),
                               [](const auto& server) { return server.second.registers().empty(); });
  }
  seen.event = describe_recorded_event(store, event);
  seen.time_us = seen.event.time_us;
  seen.window_first = window.first;
  ConfigurationView& configuration = seen.configurations.emplace_back();
  seen.byzantine.marked = store.byzantine(event);
  for (const auto& [id, history] : store.servers()) {
    if (is_twin(id) && history.state().at(event).reported_us < 0) continue;  // It has not started yet.
    seen.servers.push_back(describe_reported_server(store, id, event, window, seen.has_log));
    if (!contains(seen.byzantine.marked, id))
      seen.chosen_length = std::max(seen.chosen_length, seen.servers.back().decided_index);
    if (!is_twin(id)) configuration.members.push_back(id);
    const ServerState latest = history.state().latest();
    seen.has_shadow_log |= latest.shadow_log != nullptr;
    seen.has_ballot_election |= latest.election != nullptr;
  }
  describe_reported_configurations(store, event, seen);
  store.futures().describe(seen);
  for (uint32_t number = 1; number <= store.clients(); ++number) seen.clients.emplace_back().number = number;
  mark_old_leaders(store.timeline().timeline(), event, seen);
  seen.messages = store.timeline().messages(event, seen.words);
  add_story_message(store, event, seen);
  mark_stale_messages(seen);
  describe_recorded_links(store, event, seen);
  seen.operations = store.operations().describe(event);
  for (const TraceVerdict& verdict : store.verdicts(event)) {
    if (verdict.outcome == TraceVerdict::Outcome::skipped) continue;
    const bool holds = verdict.outcome == TraceVerdict::Outcome::holds;
    seen.checks.push_back({verdict.id, verdict.name, {}, holds, holds ? "" : without_markup(verdict.detail)});
  }
  return seen;
}

}  // namespace paxoscope::traces
