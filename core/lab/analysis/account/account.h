// The typed history of a run. The story, the history of leaders and an entry's journey select from it.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "analysis/account/milestone_finder.h"

namespace paxoscope {

/// It is made by one replay of a copy of the run, so it may be ahead of the run, and never moves it. All
/// records are in the order in which they were found.
class Account {
 public:
  /// The run and the catalogue must outlive the account.
  Account(ObservedRun run, const SubjectCatalogue& catalogue);
  /// Uses the catalogue of the run's protocol, or a neutral one if that has none or is unknown.
  explicit Account(ObservedRun run);

  /// Takes back what the run's latest actions may have changed. Returns whether there were any.
  bool follow_inputs();
  /// Replays one more event, in a simulation also after the scenario's end. Returns false if there is none.
  bool advance();
  /// Follows the inputs, and replays all events that the run has computed.
  void catch_up();

  [[nodiscard]] const ObservedRun& run() const { return run_; }
  [[nodiscard]] const SubjectCatalogue& catalogue() const { return *catalogue_; }
  /// Says where the replay stands, and whether the cluster has settled there.
  [[nodiscard]] const MilestoneFinder& finder() const { return finder_; }

  /// Returns the campaigns and their ends, the ways of the entries and requests that a story can follow, the
  /// repairs, and the changes of members.
  [[nodiscard]] const Milestones& milestones() const { return milestones_; }
  [[nodiscard]] std::span<const LeaderTenure> takeovers() const { return finder_.takeovers(); }
  /// Covers every entry, also a background client's. A recording's covers those that it saw undecided.
  [[nodiscard]] const LogChanges& log_changes() const { return log_changes_; }
  [[nodiscard]] const AvailabilityRecord& availability() const { return finder_.availability(); }

 private:
  struct Checkpoint {
    MilestoneFinder finder;
    size_t milestones = 0;
    size_t log_changes = 0;
  };

  ObservedRun run_;
  const SubjectCatalogue* catalogue_;
  Milestones milestones_;
  LogChanges log_changes_;
  MilestoneFinder finder_;
  std::vector<Checkpoint> checkpoints_;
  // The inputs for which all of the above holds.
  uint64_t run_revision_ = 0;
  std::vector<JournalEntry> journal_;
  std::vector<std::string> switches_off_;
  TimeUs duration_us_ = 0;
};

}  // namespace paxoscope
