#include "engine/run/run_state.h"

#include <algorithm>

#include "base/assert.h"
#include "base/quantity.h"
#include "base/text.h"
#include "kinds/kinds.h"
#include "replica/configurations.h"
#include "engine/file/server_marks.h"
#include "engine/run/properties/scores.h"
#include "view/named_text.h"
#include "world/describe.h"
#include "world/describe_names.h"

namespace paxoscope {

namespace {

bool says_quorum_lost(const Note& note) {
  for (uint8_t i = 0; i < note.value_count; ++i) {
    const NoteValue& value = note.values[i];
    if (std::string_view(value.id) == kQuorumConnectedNote) return value.number == 0;
  }
  return false;
}

bool cuts_links(ActionKind kind) {
  return kind == ActionKind::cut || kind == ActionKind::isolate || kind == ActionKind::partition ||
         kind == ActionKind::only;
}

bool is_fault(ActionKind kind) {
  return cuts_links(kind) || kind == ActionKind::crash || kind == ActionKind::wipe || kind == ActionKind::pause ||
         kind == ActionKind::add_twin || kind == ActionKind::withhold || kind == ActionKind::lie;
}

bool starts_fault(const Action& action) {
  return is_fault(action.kind) || (action.kind == ActionKind::flap && action.amount > 0) || action.disk_state() == DiskState::full;
}

ArrowRecord arrow_of(const FlightInfo& flight, const MessageLabel& label) {
  return {.message_id = flight.id, .from = flight.from, .to = flight.to, .family = label.family, .name = label.name,
          .epoch = label.epoch, .sent_us = flight.sent_us, .end_us = flight.deliver_us, .sent_event = flight.sent_event,
          .type = label.type, .traits = label.traits, .brief = label.brief, .lie = flight.lie, .slot = label.slot};
}

/// What the timeline says of the links after an action on them; "" when none is cut.
std::string cut_label(const World& world, const Action& action) {
  size_t cut = 0;
  for (const auto& from : world.hosts())
    for (const auto& to : world.hosts())
      if (from.id < to.id && from.id != identity_of(to.id) && !(world.link(from.id, to.id).up && world.link(to.id, from.id).up)) ++cut;
  if (cut == 0) return {};
  if (cuts_links(action.kind)) return describe_action(action, world.config().names);
  return quantity(cut, "link cut", "links cut");
}

/// By LaneKind.
std::array<LaneChange, 3> lane_of(const World::Host& host) {
  // By Standing.
  static constexpr Membership kMemberships[] = {Membership::member, Membership::spare, Membership::joining, Membership::retired};
  const Aims aims = host.server->aims();
  std::array<LaneChange, 3> lane;
  lane[0].kind = LaneKind::own_ballot;
  lane[0].epoch = aims.stands;
  lane[1].kind = LaneKind::leader;
  lane[1].epoch = aims.follows;
  lane[2].epoch.configuration = aims.place;
  lane[2].membership = kMemberships[static_cast<size_t>(host.facts.standing)];
  return lane;
}

/// What its lane says beyond the promised ballot, and what happened to its configuration.
void notice_lane(RunState& state, size_t position, TimelineBuilder* timeline) {
  const auto& host = state.world.hosts()[position];
  if (!host.server) return;
  KnownServer& known = state.known[position];
  if (!state.world.traits().has_log) return;
  const std::array<LaneChange, 3> lane = lane_of(host);
  const Membership now = lane[2].membership, before = known.lane[2].membership;
  const ConfigurationId runs = now == Membership::member ? lane[2].epoch.configuration : 0;
  const bool first = known.lane[2].server == 0;
  const bool left = known.ran != 0 && runs != known.ran && now != Membership::joining;
  const bool newest = std::all_of(state.known.begin(), state.known.end(),
                                  [&](const KnownServer& other) { return other.ran < runs; });
  for (size_t i = 0; i < lane.size(); ++i) {
    const bool changed = known.lane[i].server == 0 || !known.lane[i].same_as(lane[i]);
    known.lane[i] = lane[i];
    known.lane[i].server = host.id;
    if (changed && timeline != nullptr) timeline->lane_changed(known.lane[i]);
  }
  known.ran = runs;
  if (timeline == nullptr || first) return;
  if (left && before == Membership::member && state.world.traits().seals_logs)
    timeline->mark(MarkKind::stop_sign, host.id, "stop-sign decided");
  if (runs > 1 && newest) timeline->mark(MarkKind::configuration, host.id, concat("config ", runs, " starts"));
}

/// Records a change in whom the server suspects or trusts.
void notice_detector(const World::Host& host, KnownServer& known, TimelineBuilder* timeline) {
  DetectorOutput output{.server = host.id, .crashed = host.status == ServerStatus::down};
  if (host.server) {
    const Aims aims = host.server->aims();
    output.suspects = aims.suspects;
    output.trusts = aims.follows.owner;
  }
  if (output.same_as(known.detector)) return;
  known.detector = output;
  if (timeline != nullptr) timeline->detector_changed(output);
}

/// Returns the ID of the message that a `duplicate` action copies, or of that message's own original.
uint64_t duplicated_message(const Timeline& timeline, const Action& action) {
  const auto source = std::find_if(timeline.arrows.rbegin(), timeline.arrows.rend(), [&](const ArrowRecord& arrow) {
    if (action.message_id != 0) return arrow.message_id == action.message_id;
    return arrow.fate == MessageFate::flying && !arrow.held && arrow.from == action.a && arrow.to == action.b && type_of(arrow) == action.text;
  });
  if (source == timeline.arrows.rend()) return 0;
  return source->copy_of != 0 ? source->copy_of : source->message_id;
}

/// A server in no configuration has no ballots: none is shown.
Epoch shown(const Epoch& promised) {
  Epoch epoch = promised;
  if (epoch) epoch.configuration = std::max<ConfigurationId>(epoch.configuration, 1);
  return epoch;
}

/// Takes over what changed at one server. Returns flags.
uint8_t notice_server(RunState& state, size_t position, TimelineBuilder* timeline) {
  const auto& host = state.world.hosts()[position];
  KnownServer& known = state.known[position];
  const DiskFacts disk = host.storage().facts();
  const Epoch promised = host.server ? host.facts.promised : disk.promised;
  const Epoch leads = host.server ? host.facts.leads : Epoch{};
  const ConfigurationId runs = host.server ? host.facts.runs : disk.runs;
  const LogIndex decided = host.server ? host.facts.decided : disk.decided;
  uint8_t flags = 0;
  if (host.status != known.status) {
    known.status = host.status;
    if (timeline != nullptr && host.status == ServerStatus::up) timeline->comes_up(host.id);
    if (timeline != nullptr && host.status != ServerStatus::up)
      timeline->goes_down(host.id, host.status == ServerStatus::paused, host.state_lost);
    if (timeline != nullptr && host.status == ServerStatus::down) timeline->stops_leading(host.id);
  }
  // Where logs are not sealed, a configuration ends with the commit of the next one.
  const bool may_seal = decided != known.decided && !state.world.traits().seals_logs;
  const bool is_original = !is_twin(host.id), is_correct = !contains(state.world.marked(), host.id);
  if (is_original && (runs != known.runs || may_seal)) {
    if (runs != known.runs) flags |= kFlagChange;
    known.runs = runs;
    std::vector<Configuration> seen;
    host.storage().configurations(seen);
    ConfigurationId sealed = 0;
    for (size_t i = 0; i < seen.size(); ++i)
      if (successor_of(seen, i) < seen.size()) sealed = seen[i].id;
    state.progress.runs(host.id, runs, sealed);
  }
  notice_lane(state, position, timeline);
  if (is_original && state.world.traits().has_ballot_election) notice_detector(host, known, timeline);
  if (host.server && promised.is_term)
    state.authors.record(host.id, leads ? leads : known.lane[1].epoch, host.facts.length, disk.last.number);
  if (promised != known.promised && (promised || known.promised)) {
    known.promised = promised;
    const Epoch epoch = shown(promised);
    if (promised) state.director.saw_promise(host.id, promised.owner);
    state.progress.joins(epoch);
    if (timeline != nullptr) {
      timeline->stops_leading(host.id);
      timeline->promised(host.id, epoch);
      if (host.server && promised.owner == identity_of(host.id) && state.world.traits().has_log) timeline->starts_to_lead(host.id, epoch);
    }
    flags |= kFlagChange;
  }
  if (leads != known.leads) {
    if (leads) {
      state.director.saw_leader(identity_of(host.id));
      if (!is_placeholder_leader(state.world, host.id)) state.progress.leads(identity_of(host.id), leads.number);
      flags |= kFlagLeader;
      if (timeline != nullptr) {
        timeline->has_followers(host.id, leads);
        timeline->mark(MarkKind::leader_change, host.id, ballot_name(state.world.config().names, leads));
      }
    } else if (timeline != nullptr && promised == known.leads) {
      timeline->stops_leading(host.id);
    }
    known.leads = leads;
  }
  if (decided > known.decided && host.server && !is_correct && is_original) state.progress.decided_alone(host.id, decided);
  if (decided > known.decided && host.server && is_correct) {
    if (decided > state.progress.decided_index()) {
      flags |= kFlagDecided;
      if (timeline != nullptr) timeline->mark(MarkKind::decided, host.id, std::to_string(decided));
    }
    // A new transaction is not a leader change.
    const Epoch ballot = state.world.kind().has_fixed_coordinator ? Epoch{} : shown(promised);
    state.progress.decided(state.world.now_us(), host.id, decided, ballot);
  }
  if (decided != known.decided) flags |= kFlagChange;
  known.decided = decided;
  return flags;
}

/// Links, messages and faults of an action that was just performed.
void notice_action(RunState& state, const RunRecorder& recorder) {
  const Action& action = recorder.info().action;
  if (starts_fault(action)) state.progress.fault(state.world.now_us());
  if (is_disturbance(action)) state.progress.disturb(state.world.now_us());
  if (action.kind == ActionKind::wipe && !is_twin(action.a)) state.progress.lost_state(action.a);
  TimelineBuilder* timeline = recorder.timeline();
  if (timeline == nullptr) return;
  const bool heals = action.kind == ActionKind::heal || action.kind == ActionKind::heal_all;
  if (heals || cuts_links(action.kind)) timeline->links_changed(cut_label(state.world, action));
  if (action.hold_us > 0 || action.kind == ActionKind::reseed)
    for (const auto* flight : state.world.flights()) timeline->message_moved(flight->info.id, flight->info.due_us());
  if (action.kind == ActionKind::delay)
    for (const auto* flight : state.world.flights()) {
      const FlightInfo& info = flight->info;
      const ArrowRecord* arrow = action.message_id == 0 ? timeline->find(info.id) : nullptr;
      const bool named = arrow != nullptr && type_of(*arrow) == action.text && arrow->from == action.a && arrow->to == action.b &&
                         arrow->end_us != info.deliver_us;
      if (named || info.id == action.message_id) timeline->message_moved(info.id, info.deliver_us);
    }
  // A counterexample delivers every message by hand, and the arrows show that already.
  if (action.hold_us > 0 && action.kind == ActionKind::deliver) return;
  timeline->mark(MarkKind::action, action.a, describe_action(action, state.world.config().names));
}

}  // namespace

RunState::RunState(const Protocol<Command>& protocol, const Scenario& scenario, const SwitchSet& switches, uint64_t seed, Side plays,
                   bool explains)
    : world(protocol, scenario.world, switches, seed, explains),
      checker(world),
      chosen(world),
      director(&scenario, plays),
      known(world.hosts().size()) {}
RunState::RunState(const RunState&) = default;
RunState::RunState(RunState&&) noexcept = default;
RunState& RunState::operator=(RunState&&) noexcept = default;
RunState::~RunState() = default;

// --- recording

void RunRecorder::event_begins(const EventInfo& info) {
  info_ = info;
  if (listener_ != nullptr) listener_->event_begins(info);
  if (timeline_ != nullptr)
    timeline_->begin_event(info.number, info.time_us,
                           {info.kind, info.server, info.message_id, info.kind != EventKind::delivery ? info.cause_event : 0});
  if (parts_ != nullptr) parts_->info = info;
  if (parts_ != nullptr) parts_->moment = moment_;
}

void RunRecorder::count(const FlightInfo& flight, const MessageLabel& label) {
  if (label.family == MessageFamily::heartbeat) return;
  busy_ = true;
  if (!is_client(flight.from) && !is_client(flight.to)) ++peer_messages_;
}

void RunRecorder::sent(const FlightInfo& flight, const Envelope& message) {
  const MessageLabel label = protocol_.label(message);
  count(flight, label);
  if (listener_ != nullptr) listener_->sent(flight, message);
  if (parts_ != nullptr) parts_->sent.push_back(describe_with_names(protocol_, flight, message, parts_->names));
  if (timeline_ == nullptr && !director_.watches(ConditionKind::message)) return;
  director_.saw_message(type_of(label), flight.from, flight.to);
  if (timeline_ == nullptr) return;
  if (!protocol_.info().traits.has_log) timeline_->add_epoch(label.epoch);  // of several registers, each write has its colour
  ArrowRecord arrow = arrow_of(flight, label);
  if (info_.action.kind == ActionKind::duplicate) arrow.copy_of = duplicated_message(timeline_->timeline(), info_.action);
  timeline_->sent(std::move(arrow));
}

void RunRecorder::held(const FlightInfo& flight, const Envelope& message) {
  const MessageLabel label = protocol_.label(message);
  if (label.family != MessageFamily::heartbeat) busy_ = true;
  ++newly_waiting_;
  last_held_ = flight.id;
  if (parts_ != nullptr) parts_->sent.emplace_back(describe_with_names(protocol_, flight, message, parts_->names)).tray = TrayState::waiting;
  if (timeline_ == nullptr) return;
  ArrowRecord arrow = arrow_of(flight, label);
  arrow.tray = TrayState::waiting;
  arrow.held = true;
  timeline_->sent(std::move(arrow));
}

void RunRecorder::withheld(const FlightInfo& flight) {
  if (listener_ != nullptr) listener_->withheld(flight);
  const bool at_once = flight.id == last_held_;  // A standing lie covers it, so it never waits for the user.
  if (at_once) --newly_waiting_;
  if (parts_ != nullptr && at_once) parts_->sent.back().tray = TrayState::withheld;
  if (parts_ != nullptr && !at_once) parts_->withheld = flight.id;
  if (timeline_ == nullptr) return;
  ArrowRecord arrow = *timeline_->find(flight.id);
  arrow.tray = TrayState::withheld;
  arrow.held = true;
  arrow.end_us = arrow.sent_us;
  timeline_->replace(std::move(arrow));
}

void RunRecorder::released(const FlightInfo& flight, const Envelope& message) {
  const MessageLabel label = protocol_.label(message);
  if (flight.sent_event == info_.number) count(flight, label);  // Otherwise it was altered on its way.
  if (listener_ != nullptr) listener_->released(flight, message);
  if (parts_ != nullptr) parts_->sent.push_back(describe_with_names(protocol_, flight, message, parts_->names));
  director_.saw_message(type_of(label), flight.from, flight.to);
  if (timeline_ == nullptr) return;
  // The arrow begins where the sender's code produced the message, which keeps the arrows in order of their events.
  const ArrowRecord& produced = *timeline_->find(flight.id);
  ArrowRecord arrow = arrow_of(flight, label);
  arrow.sent_us = produced.sent_us;
  arrow.sent_event = produced.sent_event;
  arrow.copy_of = produced.copy_of;
  arrow.end_us = flight.due_us();
  arrow.released_event = info_.number;
  timeline_->replace(std::move(arrow));
}

void RunRecorder::delivered(const FlightInfo& flight) {
  if (listener_ != nullptr) listener_->delivered(flight);
  if (timeline_ == nullptr) return;
  const ArrowRecord* arrow = timeline_->find(flight.id);
  if (arrow == nullptr || arrow->family != MessageFamily::heartbeat) busy_ = true;
  timeline_->message_ended(flight.id, MessageFate::delivered);
}

void RunRecorder::lost(const FlightInfo& flight, bool by_person) {
  if (listener_ != nullptr) listener_->lost(flight, by_person);
  if (timeline_ != nullptr)
    timeline_->message_ended(flight.id, by_person ? MessageFate::dropped : MessageFate::lost);
}

void RunRecorder::noted(const std::vector<Note>& notes) {
  const std::span<const RuleInfo> rules = protocol_.info().rules;
  for (const Note& note : notes) {
    busy_ = true;
    if (parts_ != nullptr) parts_->notes.push_back(render_named_note(parts_->names, note, rules));
    if (director_.watches(ConditionKind::event_rule) && note.rule < rules.size())
      director_.saw_rule(rules[note.rule].id, note.server);
    if (director_.watches(ConditionKind::not_quorum_connected) && says_quorum_lost(note))
      director_.saw_quorum_lost(note.server);
  }
}

// --- moving on

bool step_world(RunState& state, RunRecorder& recorder) { return state.world.step(&recorder); }

Result<void> act_on_world(RunState& state, const Action& action, RunRecorder& recorder, EventKind kind) {
  return state.world.perform(action, kind, &recorder);
}

bool is_disturbance(const Action& action) {
  return starts_fault(action) || action.slows_disk() || ((action.kind == ActionKind::set_loss || action.kind == ActionKind::set_latency) && action.amount > 0);
}

/// A link stays up, or cut.
Action idle_action(const World& world) {
  const ServerId a = world.hosts().front().id;
  ServerId b = a;
  for (const World::Host& host : world.hosts())
    if (!is_twin(host.id)) b = host.id;  // A server has no link to its own twin.
  if (const World::Link& link = world.link(a, b); link.flap_us != 0)  // Healing would stop the flapping.
    return {.kind = ActionKind::set_loss, .a = a, .b = b, .directed = true, .amount = link.loss_permille};
  const ActionKind kind = a == b ? ActionKind::heal_all : world.link(a, b).up ? ActionKind::heal : ActionKind::cut;
  return {.kind = kind, .a = a, .b = b, .directed = true};
}

void stand_still(RunState& state, RunRecorder& recorder) {
  recorder.expect_moment();
  const auto done = state.world.perform(idle_action(state.world), EventKind::script, &recorder);
  PAXO_ASSERT(done.has_value());
}

/// Says what began with this event, if something did.
static void note_beginning(const World& world, const EventInfo& info, TimelineBuilder& timeline) {
  if (info.kind == EventKind::timer) {
    const std::string timer = is_client(info.server) ? "request" : info.timer;
    const std::string server = server_name(world.config().names, info.server);
    timeline.begins(world.traits().has_ballot_election && timer == "election"
                        ? server + "'s heartbeat round ends"
                        : concat(server, "'s ", timer, " timeout"));
  }
  if (info.kind == EventKind::action || info.kind == EventKind::script)
    timeline.begins(describe_action(info.action, world.config().names));
  if (info.kind != EventKind::client) return;
  const History& history = world.history();
  for (uint64_t at = history.length(); at > 0 && history.at(at).event == info.number; --at) {
    const HistoryEvent& one = history.at(at);
    if (one.ends()) continue;
    return timeline.begins(concat(operation_id(one.command.client, one.command.number), ": k", one.command.client, " sends ",
                                  one.command.label(), " to ", server_name(world.config().names, one.server)));
  }
}

uint8_t after_event(RunState& state, const RunRecorder& recorder) {
  World& world = state.world;
  TimelineBuilder* timeline = recorder.timeline();
  const size_t violations_before = state.checker.violations().size();
  state.chosen.look(world);
  state.checker.after_event(world, state.chosen);
  const size_t known_before = state.known.size();
  state.known.resize(world.hosts().size());  // An action may have added a spare server or a twin.
  uint8_t flags = 0;
  const EventInfo& info = recorder.info();
  for (size_t i = 0; i < world.hosts().size(); ++i)
    if (world.hosts()[i].id == world.touched() || world.event() == 0 || i >= known_before)
      flags |= notice_server(state, i, timeline);
  // Where nothing is decided, an operation that has ended is what a person waits for.
  if (!world.traits().has_log && !world.reads().empty()) flags |= kFlagDecided;
  const bool acted = info.kind == EventKind::action || info.kind == EventKind::script;
  if (acted && !recorder.moment()) notice_action(state, recorder);
  state.director.saw_event(info.kind, world.now_us());
  state.downtime.observe(world, acted, state.progress.is_disturbed());
  if (timeline != nullptr && recorder.moment()) timeline->begins(kMomentWords);
  else if (timeline != nullptr) note_beginning(world, info, *timeline);
  bool waiting = false;
  for (const auto& client : world.clients()) waiting = waiting || client.waiting();
  state.progress.clients_wait(world.now_us(), waiting);

  if (info.kind == EventKind::delivery) flags |= kFlagDelivery;
  if (recorder.filled_tray()) flags |= kFlagHeld;
  if (world.accepted_result() != nullptr) flags |= kFlagSettled;
  state.peer_messages += recorder.peer_messages();
  if (recorder.busy()) flags |= kFlagChange;
  if (world.futures().settled() != state.settled) flags |= kFlagSettled;
  for (const World::Told& told : world.told())
    if (told.news.again) flags |= kFlagSettled;
  state.settled = world.futures().settled();
  for (size_t i = violations_before; i < state.checker.violations().size(); ++i) {
    flags |= kFlagViolation;
    if (timeline != nullptr)
      timeline->mark(MarkKind::violation, world.actor(), state.checker.named_violations(world.config().names)[i].text);
  }
  return flags;
}

uint8_t after_steps(RunState& state, const Scenario& scenario, size_t reached_before,
                    TimelineBuilder* timeline) {
  for (size_t before = SIZE_MAX; before != state.director.reached().size();) {
    before = state.director.reached().size();
    state.director.look(state);
    state.director.settle(state.world.now_us(), state.world.event(), state.progress);
  }
  uint8_t flags = 0;
  for (size_t i = reached_before; i < state.director.reached().size(); ++i) {
    if (scenario.steps[i].title.empty()) continue;
    flags |= kFlagNarration;
    if (timeline != nullptr) timeline->mark(MarkKind::narration, 0, named_label(scenario.steps[i].title, narration_names(scenario)));
  }
  return flags;
}

}  // namespace paxoscope
