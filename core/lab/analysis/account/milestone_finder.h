// Replays a run event by event, and finds the records of its account.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "analysis/account/availability_record.h"
#include "analysis/account/ballot_record.h"
#include "analysis/account/election_detector.h"
#include "analysis/account/entry_detector.h"
#include "analysis/account/membership_detector.h"
#include "analysis/account/operation_record.h"
#include "analysis/account/repair_detector.h"
#include "analysis/account/request_detector.h"
#include "analysis/facts/observed_run.h"
#include "base/copied.h"

namespace paxoscope {

/// A value: a copy continues from the same event.
class MilestoneFinder {
 public:
  /// The run and the catalogue must outlive the finder and its copies. The initial logs are added to `logs`.
  MilestoneFinder(const ObservedRun& run, const SubjectCatalogue& catalogue, LogChanges& logs);

  /// Replays one more event, and appends its milestones. They may be about a slightly earlier event. Returns
  /// false at the end of the run.
  bool advance(Milestones& found, LogChanges& logs);

  [[nodiscard]] std::span<const LeaderTenure> takeovers() const { return elections_.takeovers(); }
  [[nodiscard]] const AvailabilityRecord& availability() const { return availability_; }

  [[nodiscard]] const RunReplay& replay() const { return *replay_; }
  [[nodiscard]] RunMoment now() const { return {replay().facts().event(), replay().facts().now_us()}; }
  /// Returns whether this is the first event since the clock has reached a multiple of `interval_us`.
  [[nodiscard]] bool has_just_passed_multiple_of(TimeUs interval_us) const {
    return previous_instant_.event + 1 == now().event &&
           previous_instant_.time_us / interval_us != now().time_us / interval_us;
  }
  /// Returns the unit of time for "at once" and "for a long time": about an election timeout, or more while
  /// links or disks are slow.
  [[nodiscard]] TimeUs period_us() const { return period_us_; }
  /// Returns how long nothing must happen before the cluster counts as settled.
  [[nodiscard]] TimeUs calm_us() const { return calm_us_; }
  /// Returns whether a message from the time of the latest milestone is still on its way.
  [[nodiscard]] bool awaits_message() const;
  /// Returns whether the latest milestone is that long ago.
  [[nodiscard]] bool is_quiet() const { return now().time_us - milestone_us_ >= calm_us_; }
  /// Returns the first quiet moment after the latest change of any server's state, or else now().
  [[nodiscard]] RunMoment settled() const { return settled_.value_or(now()); }
  /// Returns the latest event that has sent a message other than a heartbeat.
  [[nodiscard]] uint64_t last_sending_event() const { return last_sending_event_; }

 private:
  /// Returns whether a server has changed in more than its timers and the background clients' entries.
  bool observe_servers(const FactsStep& step, Milestones& found);
  void update_pace();
  void update_availability(const ClusterChange& change);

  const SubjectCatalogue* catalogue_;
  Copied<RunReplay> replay_;
  std::vector<ServerFacts> servers_;
  ElectionDetector elections_;
  RepairDetector repairs_;
  EntryDetector entries_;
  MembershipDetector membership_;
  RequestDetector requests_;
  // A simulation without a leader has one of these, whose milestones take the place of the detectors'.
  std::optional<BallotRecord> ballots_;
  std::optional<OperationRecord> operations_;
  AvailabilityRecord availability_;
  bool may_alter_availability_ = true;  ///< Something has changed since it was last updated.
  TimeUs period_us_ = 100'000;          ///< A recording does not say, so it keeps this usual timeout.
  TimeUs calm_us_ = 0;
  bool has_clients_ = false;
  bool has_flapping_link_ = false;
  RunMoment previous_instant_;  ///< The last event at an earlier time than now().
  TimeUs milestone_us_ = 0;     ///< The time of the latest milestone.
  TimeUs change_us_ = 0;
  uint64_t last_sending_event_ = 0;
  std::optional<RunMoment> settled_;
};

}  // namespace paxoscope
