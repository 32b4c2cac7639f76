// What the lab works out about one side's run beyond its observation.
#pragma once

#include <optional>

#include "ui/kit/view.h"
#include "ui/views/common/progress_watch.h"
#include "ui/views/tools/causes/cause_cache.h"

namespace paxoscope::ui {

/// Refers to a run, so it must be reset whenever that is replaced.
class SideAnalysis {
 public:
  /// Call it before each frame. `shows_verdict` is false while a verdict could give away an answer. Returns
  /// whether work is left.
  bool update(const Simulation& simulation, bool playing, bool shows_verdict, bool wants_repair) {
    if (!causes_ || &causes_->simulation() != &simulation) {
      causes_.emplace(simulation);
      progress_.reset();
    }
    if (!shows_verdict) progress_.reset();
    if (shows_verdict && !progress_) progress_.emplace(simulation);
    return progress_ && progress_->update(playing, wants_repair);
  }

  void update(const Recording& recording) {
    if (!recorded_leaders_) recorded_leaders_.emplace(recording);
  }

  /// Returns the verdict on the run's present state, or null while there is none.
  [[nodiscard]] const Repair* repair() const { return progress_ ? progress_->repair() : nullptr; }
  [[nodiscard]] const ProgressReport* report() const { return progress_ ? progress_->report() : nullptr; }

  void add_to(FrameSetting& frame) const {
    frame.progress = progress_ ? &*progress_ : nullptr;
    frame.progress_is_hidden = causes_ && !progress_;
    frame.causes = causes_ ? &*causes_ : nullptr;
    frame.leaders = causes_ ? &causes_->leaders() : recorded_leaders_ ? &*recorded_leaders_ : nullptr;
  }

 private:
  std::optional<ProgressWatch> progress_;
  mutable std::optional<CauseCache> causes_;
  mutable std::optional<LeaderHistory> recorded_leaders_;
};

}  // namespace paxoscope::ui
