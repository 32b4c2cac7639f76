#include "analysis/sweep/sweep.h"

#include <utility>

#include "base/sort_items.h"
#include "protocols.h"

namespace paxoscope {

Sweep::Sweep(SweepPlan plan) : plan_(std::move(plan)), rows_(plan_.scenario.protocols.size()) {
  for (size_t i = 0; i < rows_.size(); ++i) rows_[i].protocol = find_protocol(plan_.scenario.protocols[i]);
}

bool Sweep::advance(uint64_t max_events) {
  if (!is_running()) return false;
  if (!playing_) {
    const uint64_t seed = finished_seeds() + 1;
    if (plan_.is_varied && current_seed_.empty()) phased_ = with_phase_of_seed(plan_.scenario, seed);
    playing_.emplace(*rows_[current_seed_.size()].protocol, plan_.is_varied ? phased_ : plan_.scenario, seed,
                     plan_.is_varied);
  }
  if (playing_->advance(max_events)) return true;
  current_seed_.push_back(playing_->result());
  playing_.reset();
  if (current_seed_.size() < rows_.size()) return true;
  for (size_t i = 0; i < rows_.size(); ++i) rows_[i].add(current_seed_[i]);
  current_seed_.clear();
  return is_running();
}

void Sweep::set_seeds(uint32_t seeds) {
  PAXO_ASSERT(seeds >= finished_seeds());
  plan_.seeds = seeds;
}

std::vector<SweepRow> Sweep::rows() const {
  if (finished_seeds() == 0) return {};
  std::vector<SweepRow> rows = rows_;
  if (!is_running()) sort_items(rows, ranks_before);
  return rows;
}

}  // namespace paxoscope
