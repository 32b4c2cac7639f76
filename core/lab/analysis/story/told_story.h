// A whole story as text, for the command line and JavaScript.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "analysis/story/step_text.h"
#include "base/result.h"

namespace paxoscope {

struct ToldStory {
  struct Step : ToldStep {
    uint64_t event = 0;
    TimeUs time_us = 0;
    StepKind kind = StepKind::progress;
    bool is_at_rest = false;  ///< It is the last, and the run has come to rest.
    bool repeats = false;     ///< At rest, the same things keep happening.
  };

  std::vector<Step> steps;
};

/// Tells the step at the run's current event, with a verdict on progress and a repair if it needs them.
ToldStep tell_step_of(const Run& run, const Story& story, const StoryStep& step,
                      std::optional<Subject> view = {});

/// Returns a copy of `run`'s current branch, or of its left side, that has been played up to `until_us` or to
/// the scenario's end. It fails if the protocol has no subjects.
Result<std::unique_ptr<Run>> played_for_story(const Run& run, TimeUs until_us);

/// Tells the steps of `run`'s current branch up to `until_us`, `until_event` or the scenario's end.
/// Of a comparison, it tells the left side. It plays a copy, and fails if the protocol has no subjects.
Result<ToldStory> tell_story(const Run& run, TimeUs until_us, uint64_t until_event = UINT64_MAX);

}  // namespace paxoscope
