// The parts of a subject's picture. Each function fills in its own members of `picture`.
#pragma once

#include <span>

#include "analysis/subjects/adoption.h"
#include "analysis/subjects/subject_picture.h"

namespace paxoscope {

/// The state that a picture shows.
struct SubjectMoment {
  const SubjectCatalogue& catalogue;
  const ObservedRun& run;
  const ClusterFacts& facts;
  const Observation& seen;
  const Milestone* milestone;  ///< Null between milestones.
  bool is_narrow = false;      ///< See SubjectRequest.

  /// Returns false for the picture from which a step's motion begins.
  [[nodiscard]] bool is_reached() const { return milestone != nullptr && milestone->event == facts.event(); }
  [[nodiscard]] bool is_at(Stage stage) const { return milestone != nullptr && milestone->stage == stage; }
};

/// Shows whom each server hears and supports.
void add_election(const SubjectMoment& moment, SubjectPicture& picture);
/// Shows each server's log with the epochs that belong to it as a whole. Servers in the same state
/// share a row if they are in one of the `mergeable` groups.
void add_logs(const SubjectMoment& moment, std::span<const ServerSet> mergeable, SubjectPicture& picture);
/// Counts the servers that have the milestone's entry, or that support its candidate.
void add_quorum(const SubjectMoment& moment, SubjectPicture& picture);
/// Marks the `compared` logs in the table of add_logs(), and orders them in the conclusion.
void add_comparison(const SubjectMoment& moment, std::span<const ComparedLog> compared,
                    SubjectPicture& picture);
/// Returns "C: 1·A length 2 > B: 1·A length 1".
PictureLine comparison_line(const Observation& seen, std::span<const ComparedLog> compared);
/// Shows the shadow log of the proposer that the milestone is about.
void add_futures(const SubjectMoment& moment, SubjectPicture& picture);
/// Shows the old and the new configuration with their quorums, and the migration of the log.
void add_configurations(const SubjectMoment& moment, SubjectPicture& picture);

}  // namespace paxoscope
