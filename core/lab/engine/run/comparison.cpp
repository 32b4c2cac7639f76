#include "engine/run/comparison.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "engine/run/portable_action.h"
#include "engine/run/run.h"

namespace paxoscope {
namespace {

/// The outcome of moving one side.
struct SideMove {
  bool result = false;  ///< What the stepper returned.
  bool moved = false;
  TimeUs time_us = 0;  ///< The side's time afterwards.

  [[nodiscard]] bool paused() const { return moved && !result; }
};

template <class Move>
SideMove move_side(Stepper& side, const Move& move) {
  const uint64_t from = side.simulation().event();
  const bool result = move(side);
  return {result, side.simulation().event() != from, side.simulation().now_us()};
}

}  // namespace

std::vector<ScheduledAction> portable_actions(Simulation& simulation) {
  simulation.compute_journal();
  const Timeline& timeline = simulation.timeline();
  std::vector<ScheduledAction> actions;
  for (const JournalEntry& entry : simulation.journal()) {
    // A restored branch is not played to check it, so its journal may go beyond the end of the run.
    if (entry.after_event > simulation.last_event()) break;
    Action action = entry.action;
    if (action.message_id != 0) {
      const ArrowRecord* message = timeline.arrow(action.message_id);
      if (message == nullptr || !action.more_messages.empty()) continue;
      action = make_portable(action, type_of(*message), message->from, message->to);
    }
    actions.push_back({std::max(entry.at_us, timeline.event_times_us[entry.after_event]), std::move(action)});
  }
  return actions;
}

Comparison::Comparison(Simulation& left, Stepper& left_stepper, std::unique_ptr<Run> right)
    : left_(left), left_stepper_(left_stepper), right_(std::move(right)), right_stepper_(right_->stepper_) {
  PAXO_ASSERT(&left_stepper_.simulation() == &left_);
  PAXO_ASSERT(right_->beside() == nullptr && right_->journal().empty());
  sync_breakpoints();
  sync_actions();
}

Comparison::~Comparison() = default;

bool Comparison::step(const Stop& to) {
  const auto move = [&](Stepper& side) { return side.step(to); };
  const SideMove left = move_side(left_stepper_, move);
  const SideMove right = move_side(right_stepper_, move);
  if (left.moved && (!right.moved || left.time_us < right.time_us)) {
    right_stepper_.catch_up(left.time_us);
    return left.result;
  }
  if (right.moved && (!left.moved || right.time_us < left.time_us)) {
    left_stepper_.catch_up(right.time_us);
    return right.result;
  }
  return left.moved && left.result && right.result;
}

bool Comparison::step_back(const Stop& to) {
  const auto move = [&](Stepper& side) { return side.step_back(to); };
  const SideMove left = move_side(left_stepper_, move);
  const SideMove right = move_side(right_stepper_, move);
  if (left.time_us < right.time_us) left_stepper_.catch_up(right.time_us);
  if (right.time_us < left.time_us) right_stepper_.catch_up(left.time_us);
  return left.moved || right.moved;
}

bool Comparison::run_until(TimeUs until_us) {
  const auto move = [&](Stepper& side) { return side.run_until(until_us); };
  const SideMove left = move_side(left_stepper_, move);
  const SideMove right = move_side(right_stepper_, move);
  if (!left.paused() && !right.paused()) return left.moved || right.moved;
  if (left.paused() && (!right.paused() || left.time_us <= right.time_us))
    right_stepper_.catch_up(left.time_us);
  else
    left_stepper_.catch_up(right.time_us);
  return false;
}

bool Comparison::seek_time(TimeUs time_us) {
  const uint64_t left_from = left_.event();
  const uint64_t right_from = right_->event();
  const TimeUs computed_us = std::min(left_.timeline().last_time_us, right_->timeline().last_time_us);
  left_stepper_.seek_time(std::min(time_us, computed_us));
  right_stepper_.seek_time(std::min(time_us, computed_us));
  if (time_us > computed_us) run_until(std::min(time_us, left_.scenario().duration_us));
  return left_.event() != left_from || right_->event() != right_from;
}

void Comparison::seek(const ComparedMoment& moment) {
  const auto& [left, right] = moment.events;
  left ? left_.seek(*left) : left_stepper_.catch_up(moment.time_us);
  right ? void(right_->seek(*right)) : right_stepper_.catch_up(moment.time_us);
}

void Comparison::sync_breakpoints() {
  right_stepper_.set_breakpoints(left_stepper_.breakpoints());
}

void Comparison::sync_clock() {
  right_stepper_.catch_up(left_.now_us());
  // Several events can share a time. If both sides reach a step of the script now, both show that step.
  const std::vector<uint64_t>& left = left_.last_state().director.reached();
  const std::vector<uint64_t>& right = right_->simulation().last_state().director.reached();
  uint64_t target = right_->event();
  for (size_t i = 0; i < std::min(left.size(), right.size()); ++i)
    if (left[i] == left_.event() && right_->timeline().event_times_us[right[i]] == left_.now_us())
      target = right[i];
  right_->seek(target);
}

void Comparison::sync_actions() {
  std::vector<ScheduledAction> actions = portable_actions(left_);
  const bool undone =
      std::mismatch(repeated_.begin(), repeated_.end(), actions.begin(), actions.end()).first !=
      repeated_.end();
  // Acting in the right side's past would start a branch there, so it restarts instead.
  const bool in_past =
      actions.size() > repeated_.size() && right_->event() < right_->simulation().last_event();
  if (undone || in_past) {
    (void)right_->load_journal({});
    repeated_.clear();
    skipped_.clear();
  }
  for (size_t i = repeated_.size(); i < actions.size(); ++i) {
    right_stepper_.catch_up(actions[i].time_us);
    const Result<void> done =
        right_->perform(resolve_portable(right_->world(), actions[i].action), actions[i].time_us);
    if (!done) skipped_.push_back({actions[i].time_us, actions[i].action, done.error().text});
  }
  repeated_ = std::move(actions);
  sync_clock();
}

}  // namespace paxoscope
