#include "engine/run/simulation.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "engine/run/completeness.h"

namespace paxoscope {

Result<SwitchSet> disabled_rules(const ProtocolInfo& protocol, const Scenario& scenario,
                                 const std::vector<std::string>& switches_off) {
  SwitchSet set;
  for (const std::string& id : scenario.switches_off) protocol.turn_off(id, set);
  for (const std::string& id : switches_off)
    if (!protocol.turn_off(id, set)) return fail(concat(protocol.name, " has no rule named ", quote(id)));
  return set;
}

Simulation::Simulation(const Protocol<Command>& protocol, Scenario scenario, RunOptions options)
    : protocol_(protocol),
      scenario_(std::move(scenario)),
      options_(std::move(options)),
      state_(initial_state()) {
  start();
}

RunState Simulation::initial_state() const {
  const Result<SwitchSet> switches = disabled_rules(protocol_.info(), scenario_, options_.switches_off);
  PAXO_ASSERT(switches.has_value());
  return {protocol_, scenario_, *switches, options_.seed, options_.plays};
}

void Simulation::start() {
  tip_.reset();
  previous_.reset();
  ended_ = false;
  ++revision_;
  timeline_ = TimelineBuilder();
  flags_.assign(1, play_initial_event(state_, scenario_, &timeline_));
  checkpoints_.restart(state_);
  actors_.assign(1, 0);
}

void Simulation::truncate() {
  tip_.reset();
  previous_.reset();
  ended_ = false;
  ++revision_;
  timeline_.truncate(event());
  flags_.resize(event() + 1);
  actors_.resize(event() + 1);
  checkpoints_.truncate(event());
}

// --- playing

const JournalEntry* Simulation::entry_after(uint64_t event) const {
  const auto found = std::partition_point(
      journal_.begin(), journal_.end(), [&](const JournalEntry& entry) { return entry.after_event < event; });
  return found != journal_.end() && found->after_event == event ? &*found : nullptr;
}

std::optional<PlayedEvent> Simulation::play(RunState& state, const EventSinks& sinks, TimeUs end_us) const {
  return play_event(state, scenario_, end_us, sinks, [&](RunRecorder& recorder) {
    const JournalEntry* entry = entry_after(state.world.event());
    if (entry == nullptr) return false;
    state.world.advance_to(journal_entry_us(state, scenario_, *entry));
    return act_on_world(state, entry->action, recorder, EventKind::action).has_value();
  });
}

bool Simulation::extend() {
  if (ended_) return false;
  RunState& tip = tip_ ? *tip_ : state_;
  // The clock advances to a script action even if it is refused. When no event follows, that must be undone.
  const TimeUs next_us = tip.world.next_event_us();
  std::optional<World> last;
  if (next_us < 0 || next_us > scenario_.duration_us) last = tip.world;
  const uint64_t moments = tip.director.moments();
  const std::optional<PlayedEvent> played = play(tip, {.timeline = &timeline_}, scenario_.duration_us);
  if (!played) {
    if (last) tip.world = std::move(*last);
    ended_ = true;
    return false;
  }
  flags_.push_back(played->flags);
  actors_.push_back(tip.director.moments() == moments ? tip.world.actor() : 0);
  checkpoints_.offer(tip);
  return true;
}

bool Simulation::at_end() const {
  if (tip_ || is_cut_short(state_, scenario_)) return false;
  if (ended_) return true;
  RunState trial = state_;
  return !replay(trial);
}

// --- moving

void Simulation::go_to(uint64_t event) {
  if (event == this->event()) return;
  PAXO_ASSERT(event <= last_event());
  const bool is_next = event == this->event() + 1;
  if (is_next) previous_ = state_;
  if (event == last_event()) {
    PAXO_ASSERT(tip_.has_value());
    state_ = std::move(*tip_);
    tip_.reset();
    return;
  }
  if (is_next) {
    const bool replayed = replay(state_);
    PAXO_ASSERT(replayed && tip_.has_value());
    return;
  }
  RunState target = state_at(event);
  if (!tip_) tip_ = std::move(state_);
  state_ = std::move(target);
}

void Simulation::seek(uint64_t event) {
  go_to(std::min(event, last_event()));
  while (last_event() < event && extend()) continue;
}

bool Simulation::advance(bool keep_previous) {
  PAXO_ASSERT(!tip_);
  if (keep_previous) previous_ = state_;
  return extend();
}

bool Simulation::is_event_due(TimeUs time_us) {
  PAXO_ASSERT(!tip_);
  const JournalEntry* entry = entry_after(event());
  return next_due_us(state_) <= time_us || (entry != nullptr && entry->at_us <= time_us);
}

void Simulation::compute_journal() {
  if (journal_.empty() || journal_.back().after_event <= last_event()) return;
  const uint64_t position = event();
  seek(journal_.back().after_event);
  go_to(position);
}

// --- replaying on copies

RunState Simulation::state_at(uint64_t event) const {
  PAXO_ASSERT(event <= last_event());
  const RunState& checkpoint = checkpoints_.at_or_before(event);
  const bool current_is_nearer = this->event() <= event && this->event() >= checkpoint.world.event();
  RunState state = current_is_nearer ? state_ : checkpoint;
  while (state.world.event() < event) {
    const bool replayed = replay(state);
    PAXO_ASSERT(replayed);
  }
  return state;
}

const RunState& Simulation::previous_state() const {
  PAXO_ASSERT(event() > 0);
  if (!previous_ || previous_->world.event() + 1 != event()) return previous_.emplace(state_at(event() - 1));
  return *previous_;
}

bool Simulation::replay(RunState& copy, EventParts* parts) const {
  return play(copy, {.parts = parts}, scenario_.duration_us).has_value();
}

std::optional<PlayedEvent> Simulation::replay_onwards(RunState& copy, Recorder& listener) const {
  const std::optional<PlayedEvent> played = play(copy, {.listener = &listener}, scenario_.duration_us);
  return played ? played : play(copy, {.listener = &listener}, kMaxScenarioDurationUs);
}

void Simulation::repeat_event(const std::function<void()>& before) const {
  if (event() == 0) return;
  RunState state = state_at(event() - 1);
  before();
  replay(state);
}

std::vector<PerformedAction> Simulation::performed_actions() const {
  std::vector<PerformedAction> actions;
  RunState state = checkpoints_.at_or_before(0);
  for (uint64_t event = 1; event <= last_event(); ++event) {
    EventParts parts;
    if (!replay(state, &parts)) break;
    if (parts.moment)
      actions.push_back({event, parts.info.time_us});
    else if (parts.info.kind == EventKind::action || parts.info.kind == EventKind::script)
      actions.push_back({event, parts.info.time_us, parts.info.action});
  }
  return actions;
}

// --- changing the inputs

Result<void> Simulation::try_action(RunState trial, const JournalEntry& entry) const {
  trial.world.advance_to(journal_entry_us(trial, scenario_, entry));
  if (entry.action.hold_us > 0 && trial.world.now_us() + entry.action.hold_us > scenario_.duration_us)
    return fail("the hold lasts beyond the end of the run");
  RunRecorder recorder(protocol_, trial.director, nullptr, nullptr);
  return act_on_world(trial, entry.action, recorder, EventKind::action);
}

Result<void> Simulation::check_action(const JournalEntry& entry) const {
  PAXO_ASSERT(entry.after_event == event());
  return try_action(state_, entry);
}

void Simulation::append_action(const JournalEntry& entry) {
  PAXO_ASSERT(entry.after_event == event());
  while (!journal_.empty() && journal_.back().after_event >= event()) journal_.pop_back();
  journal_.push_back(entry);
  truncate();
  extend();
}

void Simulation::switch_journal(std::vector<JournalEntry> journal, uint64_t compute_to, uint64_t event) {
  const auto [old_rest, new_rest] =
      std::mismatch(journal_.begin(), journal_.end(), journal.begin(), journal.end());
  if (old_rest != journal_.end() || new_rest != journal.end()) {
    uint64_t shared = last_event();
    if (old_rest != journal_.end()) shared = std::min(shared, old_rest->after_event);
    if (new_rest != journal.end()) shared = std::min(shared, new_rest->after_event);
    go_to(shared);
    truncate();
  }
  journal_ = std::move(journal);
  ended_ = false;
  while (last_event() < compute_to && extend()) continue;
  go_to(std::min(event, last_event()));
}

Result<void> Simulation::load_journal(std::vector<JournalEntry> journal, JournalMismatch mismatch) {
  if (journal.size() > kMaxJournalEntries)
    return fail(concat("the journal has more than ", kMaxJournalEntries, " actions"));
  for (size_t i = 0; i < journal.size(); ++i) {
    if (i > 0 && journal[i].after_event <= journal[i - 1].after_event)
      return fail("the journal's event numbers must be strictly increasing");
    if (journal[i].after_event >= kMaxRunEvents)
      return fail(concat("the journal goes beyond the limit of ", kMaxRunEvents, " events"));
  }
  // Whether an action is possible depends on the state, so the journal is played to check it.
  std::swap(journal_, journal);
  RunState state = checkpoints_.at_or_before(0);
  for (size_t i = 0; i < journal_.size(); ++i) {
    const JournalEntry& entry = journal_[i];
    while (state.world.event() < entry.after_event && replay(state)) continue;
    const Result<void> possible = state.world.event() == entry.after_event
                                      ? try_action(state, entry)
                                      : fail(concat("the run ends before event ", entry.after_event));
    if (possible) continue;
    if (mismatch == JournalMismatch::fail) {
      journal_ = std::move(journal);
      return fail("the journal does not match this scenario: " + possible.error().text);
    }
    journal_.resize(i);
    break;
  }
  state_ = initial_state();
  start();
  return {};
}

void Simulation::switch_rules(const std::vector<std::string>& switches_off) {
  if (switches_off == options_.switches_off) return;
  options_.switches_off = switches_off;
  journal_.clear();
  state_ = initial_state();
  start();
}

void Simulation::extend_to(TimeUs duration_us, std::string source) {
  PAXO_ASSERT(duration_us > scenario_.duration_us);
  // The old end may have held back a script's action that begins with a hold, or brought a user's forward.
  const RunState& last = last_state();
  const TimeUs due_us = last.director.due_us(last.world.now_us(), last.progress);
  const bool has_shaped_run =
      (due_us >= 0 && due_us <= scenario_.duration_us && !last.director.due_is_moment() &&
       due_us + last.director.due_action().hold_us > scenario_.duration_us) ||
      std::any_of(journal_.begin(), journal_.end(),
                  [&](const JournalEntry& entry) { return entry.at_us > scenario_.duration_us; });
  scenario_.duration_us = duration_us;
  scenario_.edited_source = std::move(source);
  ended_ = false;
  if (!has_shaped_run) return;
  const uint64_t position = event();
  state_ = initial_state();
  start();
  seek(position);
}

}  // namespace paxoscope
