#include "scenarios/run/run.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/text.h"
#include "scenarios/run/script_action.h"
#include "world/initial_logs.h"

namespace paxoscope {

/// Gives the terms of the initial logs their colours, in ascending order.
static void add_initial_epochs(const World& world, TimelineBuilder& timeline) {
  if (!has_initial_entries(world.config())) return;
  std::set<Epoch> epochs;
  for (const World::Host& host : world.hosts()) {
    ServerView view;
    host.storage().describe({1, kMaxInitialEntries}, view);
    for (const LogCell& cell : view.cells) epochs.insert(cell.epoch);
  }
  for (const Epoch& epoch : epochs) timeline.add_epoch(epoch);
}

// --- playing

void Run::start() {
  now_ = fresh_state();
  tip_.reset();
  ended_ = false;
  previous_.reset();
  detail_.reset();
  traced_.reset();
  before_crash_.clear();
  flags_.clear();
  checkpoints_.clear();
  interval_ = kFirstInterval;
  timeline_ = TimelineBuilder();
  RunRecorder recorder = recorder_for(now_, &timeline_, nullptr);
  recorder.event_begins(EventInfo{});
  add_initial_epochs(now_.world, timeline_);
  for (const auto* flight : now_.world.flights()) recorder.sent(flight->info, flight->message);
  uint8_t flags = after_event(now_, recorder);
  flags |= after_steps(now_, scenario_, 0, &timeline_);
  flags_.push_back(flags);
  checkpoints_.push_back(now_);
}

const JournalEntry* Run::journal_entry(uint64_t after_event) const {
  const auto found = std::lower_bound(journal_.begin(), journal_.end(), after_event,
                                      [](const JournalEntry& entry, uint64_t e) { return entry.after_event < e; });
  return found != journal_.end() && found->after_event == after_event ? &*found : nullptr;
}

bool Run::play_script(State& state, TimeUs limit_us, RunRecorder& recorder) const { return play_script_action(state, limit_us, recorder); }

bool Run::play(State& state, TimelineBuilder* timeline, EventParts* parts, uint8_t* flags) const {
  if (state.world.event() >= kMaxRunEvents) return false;
  RunRecorder recorder = recorder_for(state, timeline, parts);
  const size_t reached_before = state.director.reached().size();
  bool played = false;
  if (const JournalEntry* entry = journal_entry(state.world.event())) {
    wait_for(state, *entry);
    played = act_on_world(state, entry->action, recorder, EventKind::action).has_value();
  }
  if (!played) played = play_script(state, scenario_.duration_us, recorder);
  if (!played) {
    const TimeUs next = state.world.next_event_us();
    played = next >= 0 && next <= scenario_.duration_us && step_world(state, recorder);
  }
  if (!played) return false;
  uint8_t seen = after_event(state, recorder);
  seen |= after_steps(state, scenario_, reached_before, timeline);
  if (flags != nullptr) *flags = seen;
  return true;
}

bool Run::extend() {
  if (ended_) return false;
  uint8_t flags = 0;
  // Time passes up to an action of the script that is refused; where nothing else follows, the last event's state stays.
  const TimeUs next = tip().world.next_event_us();
  std::optional<World> last;
  if (next < 0 || next > scenario_.duration_us) last = tip().world;
  if (!play(tip(), &timeline_, nullptr, &flags)) {
    if (last) tip().world = std::move(*last);
    ended_ = true;
    return false;
  }
  flags_.push_back(flags);
  remember(tip());
  return true;
}

void Run::remember(const State& state) {
  if (state.world.event() % interval_ != 0) return;
  checkpoints_.push_back(state);
  if (checkpoints_.size() <= kMaxCheckpoints) return;
  interval_ *= 2;
  std::vector<State> kept;
  for (State& checkpoint : checkpoints_)
    if (checkpoint.world.event() % interval_ == 0) kept.push_back(std::move(checkpoint));
  checkpoints_ = std::move(kept);
}

// --- moving in time

const RunState& Run::checkpoint_before(uint64_t event) const {
  const auto after = std::upper_bound(checkpoints_.begin(), checkpoints_.end(), event,
                                      [](uint64_t e, const State& state) { return e < state.world.event(); });
  return *(after - 1);
}

RunState Run::state_at(uint64_t event) const {
  const State& checkpoint = checkpoint_before(event);
  const uint64_t here = now_.world.event();
  State state = here <= event && here >= checkpoint.world.event() ? now_ : checkpoint;
  while (state.world.event() < event) play(state, nullptr, nullptr, nullptr);
  return state;
}

void Run::go_to(uint64_t event) {
  if (event == this->event()) return;
  if (event == this->event() + 1) previous_ = now_;
  if (event == tip_event()) {
    now_ = std::move(*tip_);
    tip_.reset();
    return;
  }
  State there = state_at(event);
  if (!tip_) tip_ = std::move(now_);
  now_ = std::move(there);
}

namespace {

uint8_t flags_of(StepUnit unit) {
  switch (unit) {
    case StepUnit::event: return 0xff;
    case StepUnit::delivery: return kFlagDelivery;
    case StepUnit::change: return kFlagChange;
    case StepUnit::decided: return kFlagDecided;
    case StepUnit::leader: return kFlagLeader;
    case StepUnit::narration: return kFlagNarration;
    case StepUnit::settled: return kFlagSettled;
    case StepUnit::violation: return kFlagViolation;
    case StepUnit::message:
    case StepUnit::line: return 0;
  }
  return 0xff;
}

}  // namespace

bool Run::violates(std::string_view check_id, uint64_t event) const {
  if (!violation_at(event)) return false;
  const size_t earlier = event == 0 ? 0 : state_at(event - 1).checker.violations().size();
  const State after = state_at(event);
  const std::vector<Violation>& all = after.checker.violations();
  return std::any_of(all.begin() + static_cast<std::ptrdiff_t>(earlier), all.end(),
                     [&](const Violation& violation) { return violation.check == check_id; });
}

void Run::repeat_event(const std::function<void()>& before) const {
  if (event() == 0) return;
  State state = state_at(event() - 1);
  before();
  play(state, nullptr, nullptr, nullptr);
}

bool Run::meets(const Stop& stop, uint64_t event) const {
  if (stop.unit == StepUnit::event) return true;
  if (stop.unit == StepUnit::line) return executes(stop.message, event);
  if (stop.unit == StepUnit::violation && !stop.message.empty()) return violates(stop.message, event);
  if (stop.unit != StepUnit::message) return (flags_[event] & flags_of(stop.unit)) != 0;
  const auto& arrows = timeline().arrows;  // ascending by the event that sent them
  auto arrow = std::partition_point(arrows.begin(), arrows.end(),
                                    [&](const ArrowRecord& a) { return a.sent_event < event; });
  for (; arrow != arrows.end() && arrow->sent_event == event; ++arrow)
    if (arrow->name == stop.message) return true;
  return false;
}

/// Stops at a violation: then the answer is false although the run moved, so that whoever plays stops too.
bool Run::step_alone(const Stop& to) {
  const uint64_t from = event();
  for (uint64_t next = from + 1;; ++next) {
    if (next > tip_event()) {
      if (tip_ && next - 1 == tip_event()) go_to(tip_event());
      if (to.unit == StepUnit::event) previous_ = now_;
      if (!extend()) return event() != from;
    }
    const bool violation = violation_at(next);
    if (!meets(to, next) && !violation && !pauses(next)) continue;
    go_to(next);
    return !violation;
  }
}

bool Run::step_back_alone(const Stop& to) {
  if (event() == 0) return false;
  uint64_t target = event() - 1;
  while (target > 0 && !meets(to, target)) --target;
  go_to(target);
  return true;
}

bool Run::run_alone(TimeUs until_us) {
  const uint64_t from = event();
  const auto& times = timeline_.timeline().event_times_us;
  for (uint64_t next = from + 1;; ++next) {
    if (next > tip_event()) {
      if (tip_) go_to(tip_event());
      const TimeUs script = now_.director.due_us(now_.world.now_us(), now_.progress);
      const TimeUs world = now_.world.next_event_us();
      const JournalEntry* entry = journal_entry(event());
      const bool journal = entry != nullptr && entry->at_us <= until_us;
      const bool due = journal || (script >= 0 && script <= until_us) || (world >= 0 && world <= until_us);
      if (!due || !extend()) return event() != from;
    }
    if (times[next] > until_us) {  // An action that begins with a hold is due before it happens.
      go_to(next - 1);
      return event() != from;
    }
    if (!violation_at(next) && !pauses(next)) continue;
    go_to(next);
    return false;
  }
}

bool Run::seek(uint64_t event) {
  const uint64_t from = this->event();
  if (event > tip_event()) {
    go_to(tip_event());
    while (tip_event() < event && extend()) continue;
  } else {
    go_to(event);
  }
  follow_clock();
  return this->event() != from;
}

bool Run::seek_alone(TimeUs time_us) {
  const uint64_t from = event();
  const auto& times = timeline_.timeline().event_times_us;
  if (time_us >= times.back()) {
    go_to(tip_event());
    run_alone(std::min(time_us, scenario_.duration_us));
  } else {
    const auto after = std::upper_bound(times.begin(), times.end(), std::max<TimeUs>(time_us, 0));
    go_to(static_cast<uint64_t>(after - times.begin()) - 1);
  }
  return event() != from;
}

}  // namespace paxoscope
