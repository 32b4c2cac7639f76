#include "analysis/availability/progress_check.h"

#include <utility>

#include "world/connectivity.h"

namespace paxoscope {

const char* verdict_id(ProgressVerdict verdict) {
  constexpr const char* kIds[] = {"available", "recovering", "unstable", "stuck"};
  return kIds[static_cast<size_t>(verdict)];
}

ProgressCheck::ProgressCheck(World world, Goal goal)
    : world_(std::move(world)), goal_(goal), idle_(world_, {}) {}

bool ProgressCheck::advance(uint64_t& budget) {
  if (!idle_.advance(budget) || !advance_lasting_survey(budget)) return false;
  if (goal_ == Goal::outcome && !is_stall_in_doubt()) return true;
  if (idle().has_changed) {
    if (!now_) now_.emplace(world_, idle());
    while (!now_->has_ended() && budget > 0) now_->advance(budget);
    if (!now_->has_ended()) return false;
  }
  if (goal_ == Goal::report) write_report();
  return true;
}

bool ProgressCheck::advance_lasting_survey(uint64_t& budget) {
  const auto is_known = [&] {
    return (lasting_ && lasting_->has_ended()) || (goal_ == Goal::outcome && outcome() != RunOutcome::stuck);
  };
  if (!lasting_ && !is_known()) lasting_.emplace(idle().has_changed ? idle_.world() : world_, idle());
  while (!is_known() && budget > 0) lasting_->advance(budget);
  return is_known();
}

bool ProgressCheck::has_lasting_answers() const {
  return idle().serves_writes || (lasting_ && lasting_->outlook().first_answer_us >= 0);
}

bool ProgressCheck::is_stall_in_doubt() const {
  return !has_lasting_answers() && lasting_ && lasting_->outlook().unknown != 0;
}

RunOutcome ProgressCheck::outcome() const {
  const bool has_answers =
      has_lasting_answers() || (is_stall_in_doubt() && now_ && now_->outlook().has_answers());
  return !has_answers ? RunOutcome::stuck : idle().is_unstable ? RunOutcome::unstable : RunOutcome::recovers;
}

bool ProgressCheck::is_inconclusive() const {
  if (outcome() == RunOutcome::stuck) return is_stall_in_doubt() && !lacks_any_quorum(idle_.world());
  return is_stall_in_doubt() || idle().is_inconclusive;
}

void ProgressCheck::write_report() {
  constexpr uint32_t kMaxElectionsIfAvailable = 3;
  report_ = {.start_us = world_.now_us(), .idle = idle(), .now = (now_ ? now_ : lasting_)->outlook()};
  report_.is_inconclusive = is_inconclusive();
  if (now_) report_.later = lasting_->outlook();
  if (outcome() == RunOutcome::stuck) {
    const ProgressTrial* failed = lasting_->failed_trial();
    const ProgressTrial& trial = failed != nullptr ? *failed : idle_;
    report_.verdict = ProgressVerdict::stuck;
    report_.diagnosis = diagnose_stall(trial);
    report_.is_certain = lacks_any_quorum(trial.world()) && Connectivity(world_).potential_leaders() == 0;
    return;
  }
  if (outcome() == RunOutcome::unstable) {
    report_.verdict = ProgressVerdict::unstable;
    report_.diagnosis = diagnose_instability(idle_);
  } else if (!report_.now.is_prompt || idle().elections > kMaxElectionsIfAvailable) {
    report_.verdict = ProgressVerdict::recovering;
  }
}

ProgressReport check_progress(const World& world) {
  ProgressCheck check(world);
  uint64_t budget = UINT64_MAX;
  check.advance(budget);
  return check.report();
}

}  // namespace paxoscope
