// Two runs side by side: one script, one clock, and whatever a person does is done on both. The left one is the Run that is
// driven; the right one, which it owns, is only ever moved from here.
#include <algorithm>

#include "scenarios/run/run.h"

namespace paxoscope {

namespace {

/// What became of one side that was told to move.
struct Leg {
  template <class Go>
  Leg(Run& run, Go&& go) : from(run.event()), went(go(run)), moved(run.event() != from) {}
  uint64_t from;
  bool went;   ///< as it says: false also at an alarm or a pause
  bool moved;
  bool paused() const { return moved && !went; }
};

}  // namespace

Result<void> Run::stand_beside(const RightSide& right) {
  RunOptions options = options_;
  if (!right.protocol.empty()) options.protocol = right.protocol;
  options.seed = right.seed.value_or(options.seed);
  options.switches_off = right.switches_off;
  options.plays = Side::right;
  options.right = RightSide{kNobody};
  auto run = create(scenario_, options);
  if (!run) return tl::unexpected<Error>(run.error());
  beside_ = std::move(*run);
  beside_->pause_at(pauses_);
  done_beside_.clear();
  follow();
  return {};
}

// --- one clock

/// Plays all that happens up to this time, past alarms and pauses.
void Run::catch_up(TimeUs time_us) {
  seek_alone(time_us);
  for (uint64_t before = UINT64_MAX; event() != before;) {
    before = event();
    run_alone(time_us);
  }
}

/// To the first moment at which either side stops.
bool Run::step_both(const Stop& to) {
  const auto go = [&](Run& run) { return run.step_alone(to); };
  const Leg left(*this, go), right(*beside_, go);
  const TimeUs left_us = own_us(), right_us = beside_->own_us();
  if (left.moved && (!right.moved || left_us < right_us)) return beside_->catch_up(left_us), left.went;
  if (right.moved && (!left.moved || right_us < left_us)) return catch_up(right_us), right.went;
  return left.moved && left.went && right.went;
}

bool Run::step_back_both(const Stop& to) {
  const auto go = [&](Run& run) { return run.step_back_alone(to); };
  const Leg left(*this, go), right(*beside_, go);
  const TimeUs left_us = own_us(), right_us = beside_->own_us();
  if (left_us < right_us) catch_up(right_us);
  if (right_us < left_us) beside_->catch_up(left_us);
  return left.moved || right.moved;
}

bool Run::run_both(TimeUs until_us) {
  const auto go = [&](Run& run) { return run.run_alone(until_us); };
  const Leg left(*this, go), right(*beside_, go);
  if (!left.paused() && !right.paused()) return left.moved || right.moved;
  const TimeUs left_us = own_us(), right_us = beside_->own_us();
  if (left.paused() && (!right.paused() || left_us <= right_us)) beside_->catch_up(left_us);
  else catch_up(right_us);
  return false;
}

bool Run::seek_both(TimeUs time_us) {
  const uint64_t left = event(), right = beside_->event();
  const TimeUs known_us = std::min(timeline().last_time_us, beside_->timeline().last_time_us);
  for (Run* run : {this, beside_.get()}) run->seek_alone(std::min(time_us, known_us));
  if (time_us > known_us) run_both(std::min(time_us, end_us()));
  return event() != left || beside_->event() != right;
}

void Run::follow_clock() {
  if (!beside_) return;
  beside_->catch_up(own_us());
  // A step that both sides reach now is one moment, whatever else happens at this time.
  const auto &left = tip().director.reached(), &right = beside_->tip().director.reached();
  for (size_t i = 0; i < std::min(left.size(), right.size()); ++i)
    if (left[i] == event() && beside_->timeline().event_times_us[right[i]] == own_us()) beside_->seek(right[i]);
}

// --- the same actions

std::vector<Run::TimedAction> Run::actions_for_other_side() const {
  std::vector<TimedAction> actions;
  for (const JournalEntry& entry : journal_) {
    const TimeUs time_us = std::max(entry.at_us, timeline().event_times_us[entry.after_event]);
    if (const auto action = for_other_side(entry)) actions.emplace_back(time_us, *action);
  }
  return actions;
}

/// Messages have other numbers there: they are called by name.
std::optional<Action> Run::for_other_side(const JournalEntry& entry) const {
  Action action = entry.action;
  if (action.message_id == 0) return action;
  const ArrowRecord* message = timeline().arrow(action.message_id);
  if (message == nullptr) return std::nullopt;
  action.message_id = 0;
  action.text = message->name;
  action.a = message->from;
  action.b = message->to;
  return action;
}

void Run::follow() {
  if (!beside_) return;
  compute_journal();
  const std::vector<TimedAction> wanted = actions_for_other_side();
  const bool taken_back = std::mismatch(done_beside_.begin(), done_beside_.end(), wanted.begin(), wanted.end()).first !=
                          done_beside_.end();
  // In its past it would start a branch; it begins anew instead.
  const bool past = wanted.size() > done_beside_.size() && beside_->event() < beside_->tip_event();
  if (taken_back || past) {
    (void)beside_->load_journal({});
    done_beside_.clear();
  }
  for (size_t i = done_beside_.size(); i < wanted.size(); ++i) {
    beside_->catch_up(wanted[i].first);
    (void)beside_->perform_at(wanted[i].second, wanted[i].first);  // what is refused there it goes without
  }
  done_beside_ = wanted;
  follow_clock();
}

}  // namespace paxoscope
