// Finds a run's milestones by replaying it on a copy, so the run itself records nothing for them.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>

#include "scenarios/analysis/subjects/stage_detectors.h"
#include "scenarios/engine/run/simulation.h"

namespace paxoscope {

/// Returns the subject's entry in the catalogue, or null if the protocol lacks it.
const SubjectInfo* find_subject(const SubjectCatalogue& catalogue, Subject subject);
/// Returns the stage's texts, or null if the subject does not list it.
const StageText* find_stage(const SubjectInfo& subject, Stage stage);

/// It is valid for one Simulation::revision(). A subject has at most one milestone per event, and milestones
/// of one stage that follow each other within an instant count as one, at the last of their events.
class MilestoneIndex {
 public:
  /// next() gives up after this many election timeouts, or this many events.
  static constexpr TimeUs kHorizonTimeouts = 20;
  static constexpr uint64_t kHorizonEvents = 20'000;

  /// Both arguments must outlive the index.
  MilestoneIndex(const Simulation& simulation, const SubjectCatalogue& catalogue);

  /// Returns the subject's milestones up to the simulation's current event. The next call invalidates them.
  std::span<const Milestone> passed(Subject subject);
  /// Returns the first milestone after the current event, or nothing if none comes within the horizon.
  std::optional<Milestone> next(Subject subject);

 private:
  /// Replays one more event. Returns false at the end of the run.
  bool advance();
  void observe_server(const World::Host& host, Milestones& found);
  void record(const Milestone& milestone);
  /// Returns how many of the subject's milestones are at or before the current event.
  [[nodiscard]] size_t count_passed(Subject subject) const;

  const Simulation* simulation_;
  const SubjectCatalogue* catalogue_;
  RunState state_;
  std::vector<ServerFacts> servers_;
  LeaderDetector leaders_;
  LogDetector logs_;
  ReconfigurationDetector reconfigurations_;
  std::array<Milestones, static_cast<size_t>(Subject::count)> milestones_;
};

}  // namespace paxoscope
