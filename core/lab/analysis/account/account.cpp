#include "analysis/account/account.h"

#include <algorithm>
#include <utility>

namespace paxoscope {
namespace {

const SubjectCatalogue& catalogue_of(const ObservedRun& run) {
  // It assumes least: logs may have gaps, and no type of message has a known meaning.
  static constexpr SubjectCatalogue kNeutral{{}, LogOrder::per_index, "", "", "", ""};
  const ProtocolInfo* protocol = run.protocol();
  return protocol != nullptr && protocol->subjects != nullptr ? *protocol->subjects : kNeutral;
}

}  // namespace

Account::Account(ObservedRun run, const SubjectCatalogue& catalogue)
    : run_(run),
      catalogue_(&catalogue),
      finder_(run, catalogue, log_changes_),
      checkpoints_{{finder_, 0, log_changes_.size()}} {
  if (run.simulation() != nullptr) switches_off_ = run.simulation()->options().switches_off;
}

Account::Account(ObservedRun run) : Account(run, catalogue_of(run)) {}

bool Account::follow_inputs() {
  const Simulation* simulation = run_.simulation();
  if (simulation == nullptr) return false;
  if (switches_off_ != simulation->options().switches_off) *this = Account(run_, *catalogue_);
  const std::vector<JournalEntry>& journal = simulation->journal();
  const TimeUs old_duration_us = std::exchange(duration_us_, simulation->scenario().duration_us);
  if (std::exchange(run_revision_, run_.revision()) == run_.revision() && journal == journal_ &&
      old_duration_us == duration_us_)
    return false;
  uint64_t shared = finder_.now().event;
  const auto [old_rest, new_rest] =
      std::mismatch(journal_.begin(), journal_.end(), journal.begin(), journal.end());
  if (old_rest != journal_.end()) shared = std::min(shared, old_rest->after_event);
  if (new_rest != journal.end()) shared = std::min(shared, new_rest->after_event);
  journal_ = journal;
  while (checkpoints_.back().finder.now().event > shared ||
         checkpoints_.back().finder.now().time_us > std::min(old_duration_us, duration_us_))
    checkpoints_.pop_back();
  finder_ = checkpoints_.back().finder;
  milestones_.resize(checkpoints_.back().milestones);
  log_changes_.resize(checkpoints_.back().log_changes);
  return true;
}

bool Account::advance() {
  constexpr uint64_t kCheckpointInterval = 2048;
  if (!finder_.advance(milestones_, log_changes_)) return false;
  if (run_.simulation() != nullptr && finder_.now().event % kCheckpointInterval == 0)
    checkpoints_.push_back({finder_, milestones_.size(), log_changes_.size()});
  return true;
}

void Account::catch_up() {
  follow_inputs();
  while (finder_.now().event < run_.timeline().last_event && advance()) {
  }
}

}  // namespace paxoscope
