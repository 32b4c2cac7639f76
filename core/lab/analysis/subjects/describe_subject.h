// Turns the current moment of a run into the picture of one subject.
#pragma once

#include <span>

#include "analysis/facts/observed_run.h"
#include "analysis/subjects/milestone.h"
#include "analysis/subjects/subject_picture.h"

namespace paxoscope {

struct SubjectRequest {
  ObservedRun run;
  const SubjectCatalogue& catalogue;
  const Observation& seen;  ///< The run's current event, or an earlier one.
  Subject subject;
  const Milestone* milestone = nullptr;       ///< What the headline is about, if it is about a milestone.
  std::span<const ServerSet> mergeable = {};  ///< Within each group, servers in the same state share a row.
  bool is_narrow = false;  ///< The picture is one side of a comparison, and has only the table that decides.
};

/// Says who leads, if anybody can, and what is decided, for a moment at which only heartbeats are being
/// exchanged.
std::string state_headline(const Observation& seen);

SubjectPicture describe_subject(const SubjectRequest& request);

}  // namespace paxoscope
