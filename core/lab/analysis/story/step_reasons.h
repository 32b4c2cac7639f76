// The sentences of a step that depend on how the cluster stands, and that no stage's fixed text can say.
#pragma once

#include <optional>
#include <string>

#include "analysis/story/phrases.h"
#include "analysis/story/story.h"

namespace paxoscope {

/// The state after a step's event.
struct StepMoment {
  const Story& story;
  const Phrases& phrases;
  const ClusterFacts& facts;
  const EventView& event;
};

/// Returns nothing if the stage's own headline is right for this run.
std::optional<std::string> particular_headline(const StepMoment& moment, const Milestone& milestone);
/// Returns nothing if the stage's own reason is right for this run, and an empty text if there is no reason.
std::optional<std::string> particular_reason(const StepMoment& moment, const Milestone& milestone);
/// Returns what this run adds to the stage's own reason. It is mostly empty.
std::string reason_addition(const StepMoment& moment, const Milestone& milestone);
/// Returns the verb of a fault that has struck several servers, or null.
const char* plural_fault(const Milestone& milestone);

}  // namespace paxoscope
