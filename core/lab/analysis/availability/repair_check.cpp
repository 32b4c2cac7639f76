#include "analysis/availability/repair_check.h"

#include "analysis/availability/stall_causes.h"

namespace paxoscope {

bool RepairCheck::advance(uint64_t& budget) {
  while (budget > 0) {
    if (!trial_) {
      trial_.emplace(world_, plan_);
      charge_for_copy(world_, budget);
    }
    if (!trial_->advance(budget)) return false;
    if (!plan_next(trial_->outcome()) && (is_confirmed_ || !plan_second_stage())) return true;
    trial_.reset();
  }
  return false;
}

bool RepairCheck::plan_next(const TrialOutcome& outcome) {
  // On unreliable links, a calm stretch after several elections may be luck.
  constexpr uint32_t kMaxElectionsIfUnreliable = 3;
  if (outcome.is_unstable || outcome.is_inconclusive) return false;
  if (outcome.is_unreliable && outcome.elections > kMaxElectionsIfUnreliable) return false;
  depends_on_luck_ |= outcome.is_unreliable || outcome.elections > 0;
  if (plan_.load == TrialPlan::Load::steady) {
    if (outcome.answer_us < 0 || !outcome.serves_writes) return false;
    if (plan_.sample == 0) first_answer_us_ = outcome.answer_us;
    plan_.load = TrialPlan::Load::none;
    return true;
  }
  plan_.load = TrialPlan::Load::steady;
  is_confirmed_ = ++plan_.sample == kSamples || !depends_on_luck_;
  return !is_confirmed_;
}

bool RepairCheck::plan_second_stage() {
  if (!world_.traits().removed_must_stop) return false;
  const World& end = trial_->world();
  const ServerSet removed = unknowingly_removed(end, Connectivity(end)) &
                            ~unknowingly_removed(world_, Connectivity(world_)) & ~plan_.stops_once_removed;
  if (removed == 0) return false;
  plan_.stops_once_removed |= removed;
  plan_.load = TrialPlan::Load::steady;
  plan_.sample = 0;
  return true;
}

}  // namespace paxoscope
