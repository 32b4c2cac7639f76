// The words for a step of a story.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "analysis/story/story.h"
#include "analysis/story/story_claim.h"

namespace paxoscope {

struct ProgressReport;  // analysis/availability/progress_check.h
struct Repair;          // analysis/availability/repair_search.h

/// What is said of a step. Its claims refer to the story's milestones, and are valid as long as those are.
struct StepClaims {
  Sentences headline;
  Sentences reason = {};
  Sentences remark = {};
  std::optional<Subject> subject = {};
  bool wants_progress = false;
  bool wants_repair = false;
};

/// The same as text.
struct ToldStep {
  std::string headline;
  std::string reason = {};
  std::string remark = {};              ///< What the script says at this event. It may be empty.
  std::optional<Subject> subject = {};  ///< The view that shows it best.
  /// The reason would say more with StepSetting::progress.
  bool wants_progress = false;
  bool wants_repair = false;  ///< The same for StepSetting::repair.
};

/// The run's current event, which must be the step's. The last step can be told at any later event too.
struct StepSetting {
  const Observation& seen;
  std::span<const LessonStep> narration = {};
  std::optional<Subject> view = {};  ///< If the step also concerns this subject, the headline is about that.
  const ProgressReport* progress = nullptr;
  const Repair* repair = nullptr;
};

StepClaims claims_of_step(const Story& story, const StoryStep& step, const StepSetting& setting);
ToldStep tell_step(const Story& story, const StoryStep& step, const StepSetting& setting);
/// Returns a few words for the strip of steps. The run must have been computed up to the step's event.
std::string step_label(const Story& story, const StoryStep& step, std::optional<Subject> view = {});
Phrases phrases_of(const ObservedRun& run);

}  // namespace paxoscope
