#include "swarm/swarm.h"

#include "base/text.h"
#include "fuzzing/assertion_trap.h"
#include "replica/protocol_kind.h"
#include "swarm/availability_drills.h"
#include "swarm/byzantine_progress.h"
#include "swarm/idle_drill.h"
#include "swarm/named_messages.h"
#include "swarm/schedules.h"
#include "swarm/swarm_play.h"

namespace paxoscope {

DrawOptions draw_options(const ProtocolTraits& traits) {
  // A read beside the log leaves its answer nowhere, so that a client must wait as long as one takes, disks included.
  return {.elections_write = traits.draws_timeouts || traits.elections_hurry || traits.reads_beside_log,
          .depositions = traits.reads_beside_log && traits.reconfigures,
          .short_messages = traits.reads_beside_log && traits.reconfigures,
          .majorities = !traits.flexible_quorums,
          .fixed_members = !traits.reconfigures,
          .roles = traits.decides_one_value,
          .registers = !traits.has_log,
          .rival_proposers = traits.decides_one_value,
          .stale_messages = traits.has_log && !traits.reconfigures && !traits.flexible_quorums,
          .leader_changes = traits.has_log && traits.compacts,  // Only the replicated logs compact, and have leaders.
          .server_timeouts = traits.has_log,
          .server_disks = traits.keeps_disks,
          .server_pre_vote = traits.leader_per_number,
          .learners = traits.has_learners,
          .heartbeats = traits.leader_per_number,
          .signs_messages = traits.signs_messages,
          .trims = traits.has_shadow_log};
}

DrawOptions draw_options(const ProtocolInfo& protocol) {
  DrawOptions options = draw_options(protocol.traits);
  options.textbook = protocol.textbook;
  options.kind = &kind_of(protocol);
  return options;
}

SwarmResult play_case(const Protocol<Command>& protocol, const SwarmCase& drawn, const SwitchSet& switches) {
  return SwarmPlay(protocol, drawn, switches).play();
}

SwarmPlay::SwarmPlay(const Protocol<Command>& protocol, const SwarmCase& drawn, const SwitchSet& switches, bool explain)
    : case_(drawn), world_(protocol, drawn.world, switches, drawn.world_seed, explain), checker_(world_, false) {}

SwarmResult SwarmPlay::play() {
  play_phases();
  return take_result();
}

SwarmResult SwarmPlay::take_result() {
  result_.simulated_us = world_.now_us();
  result_.events = world_.event();
  result_.decided = checker_.chosen_length();
  result_.leader_changes = checker_.leader_changes();
  if (tap_) result_.messages = tap_->take_record();
  return std::move(result_);
}

void SwarmPlay::play_phases() {
  checker_.after_event(world_);
  for (const Fault& fault : case_.faults) later_.emplace(fault.at_us, Item{true, fault, {}, false});
  for (const TimedAction& timed : case_.script) later_.emplace(timed.at_us, Item{false, {}, timed.action, false});
  if (MessageTap::is_needed(case_)) {
    tap_.emplace(case_, world_);
    schedule_message_faults(0);
  }
  run_until(case_.faults_end_us);
  if (case_.liveness && !result_.failure && case_.byzantine) {
    end_faults();
    if (auto stall = check_progress_despite_liars(simulation(), case_.heal_draw); stall && !result_.failure) result_.failure = std::move(stall);
  } else if (case_.liveness && !result_.failure) {
    calm();
    Rng rng(case_.heal_draw);
    const ProtocolKind& kind = world_.kind();
    if (!traits().has_log) {
      // Registers need only a quorum. Of other kinds, progress is required only once everything is repaired.
      if (kind.has_registers && (!case_.quiet || rng.chance_permille(500))) serve_somewhere(rng);
      if (!result_.failure) serve_everywhere();
    } else if (kind.has_fixed_coordinator) {
      finish_transactions(rng);
    } else if (!result_.failure && !(case_.quiet && rng.chance_permille(500))) {
      if (newest().open && traits().hub_suffices) hand_over_with_few(rng);
      if (!result_.failure && newest().open) hand_over();
      if (!result_.failure) decide_somewhere(rng);
    }
    if (!result_.failure && traits().has_log && !kind.has_fixed_coordinator) settle_everywhere();
    if (!result_.failure && traits().hub_suffices && world_.protocol().info().supports.relay) drill_availability(rng);
    if (!result_.failure) drill_idle_history();
  }
  if (!result_.failure) {
    checker_.at_end(world_, {.steps = 300'000, .cache_bytes = 8u << 20});
    result_.undecided = checker_.history().verdict() == Linearizable::undecided;
    take_violation();
  }
}

void SwarmPlay::drill_availability(Rng& rng) {
  const Newest now = newest();
  if (now.open || !is_timely(world_) || lengthened_timeout_us() != 0) return;
  std::optional<SwarmFailure> failure;
  if (rng.chance_permille(500)) {
    failure = check_partial_partition(simulation(), now.members, election_quorum(now.id, now.members), rng.next());
  } else if (traits().reconfigures && rng.chance_permille(500)) {
    ServerSet running = 0;
    for (const Host& host : world_.hosts())
      if (host.server) running |= server_bit(host.id);
    failure = check_reconfiguration_keeps_leader(simulation(), running, rng.next());
  }
  if (!result_.failure) result_.failure = std::move(failure);
}

void SwarmPlay::drill_idle_history() {
  const Newest before = newest();
  if (before.open) return;
  const uint32_t quorum = election_quorum(before.id, before.members & world_.config().roles.acceptors);
  const TimeUs patience_us = 2 * bound_us();
  auto stall = check_idle_history(simulation(), {before.members, quorum, patience_us, hash_of(case_.heal_draw, "idle")});
  // A message that was long on its way may have asked for the next configuration.
  if (!stall || newest().id != before.id || newest().open) return;
  fail(kStallIdle, stall->text + ": " + describe_servers());
}

// --- playing

/// Whatever is due at a time is done before the world's events of that time, as a scenario's steps are.
void SwarmPlay::run_until(TimeUs end_us) {
  while (!result_.failure) {
    const TimeUs next = world_.next_event_us();
    const TimeUs due = later_.empty() ? -1 : later_.begin()->first;
    if (due >= 0 && due <= end_us && (next < 0 || due <= next)) {
      if (due > world_.now_us()) world_.advance_to(due);
      const Item item = std::move(later_.begin()->second);
      later_.erase(later_.begin());
      if (item.is_fault)
        strike(item.fault);
      else if (item.for_good)
        stop_removed(*world_.host(item.action.a));
      else
        perform(item.action);
      continue;
    }
    if (next < 0 || next > end_us) break;
    step();
  }
  if (!result_.failure && end_us > world_.now_us()) world_.advance_to(end_us);
}

void SwarmPlay::step() {
  TrapRecorder recorder(traps_, caught_, world_, tap());
  world_.step(&recorder);
  if (tap_) schedule_message_faults(world_.now_us() + 1);  // A script cannot act within an event.
  spring_traps();
  after_event(recorder.sent_event);
  if (world_.event() < kMaxEvents) return;
  uint64_t allowed = kMaxEvents;
  for (const auto& client : world_.clients()) allowed += kEventsPerOperation * client.completed;
  if (world_.event() >= allowed) fail(kStallRunaway, "the run did not finish within " + std::to_string(world_.event()) + " events: " + describe_servers());
}

void SwarmPlay::after_event(uint64_t sent_event) {
  checker_.after_event(world_);
  if (case_.stop_removed && world_.touched() != 0 && !contains(stopping_, world_.touched())) {
    const Host& host = *world_.host(world_.touched());
    if (host.server && host.facts.left != 0) {
      // A script cannot act within an event.
      stopping_ |= server_bit(host.id);
      later_.emplace(world_.now_us() + 1, Item{false, {}, server_action(ActionKind::crash, host.id), true});
    }
  }
  take_violation();
  if (const auto storm = echoes_.after_event(world_, sent_event)) fail(kStallStorm, *storm + ": " + describe_servers());
}

void SwarmPlay::take_violation() {
  if (!checker_.violated() || result_.failure) return;
  const Violation& violation = checker_.violations().front();
  result_.failure = SwarmFailure{violation.check, violation.text, false, world_.now_us(), world_.event()};
}

/// C5: whoever may stop is gone for good, unless a later configuration wants it back.
void SwarmPlay::stop_removed(const Host& host) {
  stopping_ &= ~server_bit(host.id);
  if (!host.server || host.facts.left == 0 || contains(needed_servers(), host.id)) return;
  stopped_ |= server_bit(host.id);
  perform(server_action(ActionKind::crash, host.id));
}

/// Without disks a majority must always know what the others have lost.
bool SwarmPlay::too_many_forget(const Action& crash) const {
  if (traits().keeps_disks || contains(world_.marked(), crash.a) || (crash.kind != ActionKind::crash && crash.kind != ActionKind::wipe)) return false;
  size_t forgetful = 1;
  for (const Host& host : world_.hosts())
    if (host.id != crash.a && (!host.server || host.facts.standing == Standing::joining)) ++forgetful;
  return 2 * forgetful >= world_.hosts().size();
}

bool SwarmPlay::perform(const Action& action) {
  // A saved case would play a later action of the same instant before the event that failed.
  if (result_.failure) return false;
  if ((action.kind == ActionKind::restart && stopped(action.a)) || too_many_forget(action)) return false;
  if (action.kind == ActionKind::reconfigure) {
    for (const Host& host : world_.hosts()) {
      if (!stopped(host.id) || !contains(action.groups[0], host.id)) continue;
      stopped_ &= ~server_bit(host.id);
      perform(server_action(ActionKind::restart, host.id));
    }
  }
  // A MessageFault counts only what the servers send, so that removing a duplicate does not move other faults.
  TrapRecorder recorder(traps_, caught_, world_, action.kind == ActionKind::duplicate ? nullptr : tap());
  // Recorded first, because an action that fails an assertion does not return.
  result_.actions.push_back({world_.now_us(), case_.names_messages ? with_named_message(world_, action) : action});
  if (!world_.perform(action, EventKind::script, &recorder)) {
    result_.actions.pop_back();
    return false;
  }
  if (action.kind == ActionKind::propose || action.kind == ActionKind::reconfigure) ++proposals_;
  if (tap_) schedule_message_faults(world_.now_us());
  spring_traps();
  after_event();
  return true;
}

void SwarmPlay::strike_with_schedule(const Fault& fault) {
  Rng variants(fault.draw);
  uint64_t draw = variants.next();
  for (uint32_t left = schedule_rehearsals(fault.kind, world_); left > 0; --left) {
    SwarmPlay rehearsal = *this;
    const bool fails_assertion = trap_assertion([&] { rehearsal.run_schedule(fault.kind, draw); }).has_value();
    result_.rehearsed_events += rehearsal.world_.event() - world_.event();
    if (fails_assertion || rehearsal.result_.failure) break;
    draw = variants.next();
  }
  const size_t actions_before = result_.actions.size();
  run_schedule(fault.kind, draw);
  if (result_.actions.size() > actions_before) ++result_.faults[static_cast<size_t>(fault.kind)];
}

ControlledNetwork::Simulation SwarmPlay::simulation() {
  const auto play_before = [this](TimeUs time_us) {
    for (TimeUs next; !result_.failure && (next = world_.next_event_us()) >= 0 && next < time_us;) step();
    if (!result_.failure) world_.advance_to(time_us);
  };
  return {world_, [this](const Action& action) { return perform(action); }, play_before, [this] { return result_.failure.has_value(); }};
}

/// Other faults that fall due meanwhile wait until the schedule has ended.
void SwarmPlay::run_schedule(FaultKind kind, uint64_t draw) {
  ControlledNetwork network(simulation());
  play_schedule(kind, draw, network);
}

void SwarmPlay::strike(const Fault& fault) {
  if (is_schedule(fault.kind)) return strike_with_schedule(fault);
  deeds_.clear();
  const size_t traps_before = traps_.size();
  std::erase_if(traps_, [&](const Trap& trap) { return trap.until_us < world_.now_us(); });
  make_fault(world_, fault, case_.trim_permille, deeds_, traps_);
  if (deeds_.empty() && traps_.size() <= traps_before) return;
  // A copy: performing may strike no further fault, but reuses the list.
  const std::vector<Deed> deeds = deeds_;
  bool done = traps_.size() > traps_before;
  for (const Deed& deed : deeds) {
    if (deed.after_us == 0)
      done = perform(deed.action) || done;
    else
      later_.emplace(world_.now_us() + deed.after_us, Item{false, {}, deed.action, false});
  }
  if (done) ++result_.faults[static_cast<size_t>(fault.kind)];
}

void SwarmPlay::schedule_message_faults(TimeUs at_us) {
  const auto others = later_.lower_bound(at_us);
  for (Action& action : tap_->take_actions()) later_.emplace_hint(others, at_us, Item{false, {}, std::move(action), false});
}

/// A trap acts a moment after the message was sent: a script cannot act within an event.
void SwarmPlay::spring_traps() {
  if (caught_.empty()) return;
  for (const auto& [id, trap] : caught_) {
    const TimeUs at = world_.now_us() + 1;
    if (trap.fault == FaultKind::hold_back) {
      later_.emplace(at, Item{false, {}, message_action(ActionKind::delay, id, trap.by_us), false});
    } else if (trap.fault == FaultKind::drop) {
      later_.emplace(at, Item{false, {}, message_action(ActionKind::drop, id), false});
    } else {
      // The original is the one that comes late; its copy keeps the time.
      later_.emplace(at, Item{false, {}, message_action(ActionKind::duplicate, id), false});
      later_.emplace(at, Item{false, {}, message_action(ActionKind::delay, id, trap.by_us), false});
    }
  }
  caught_.clear();
}

}  // namespace paxoscope
