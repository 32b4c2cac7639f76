// The sentences of a step that depend on how the cluster stands, and that no stage's fixed text can say.
#pragma once

#include <optional>

#include "analysis/story/story.h"
#include "analysis/story/story_claim.h"

namespace paxoscope {

/// The state after a step's event.
struct StepMoment {
  const Story& story;
  const Phrases& phrases;
  const ClusterFacts& facts;
  const EventView& event;
};

/// The result is empty if the stage's own headline is right for this run.
Sentences particular_headline(const StepMoment& moment, const Milestone& milestone);
/// Returns nothing if the stage's own reason is right for this run, and no sentences if there is no reason.
std::optional<Sentences> particular_reason(const StepMoment& moment, const Milestone& milestone);
/// Returns what this run adds to the stage's own reason. It is mostly empty.
Sentences reason_addition(const StepMoment& moment, const Milestone& milestone);
/// Returns the claim for a fault that has struck several servers, or null.
const ClaimKind* plural_fault(const Milestone& milestone);

}  // namespace paxoscope
