// The verdict on progress. It keeps apart what happens if nobody acts, and where a request would be answered,
// because a request can change the cluster: it may wake an idle leader, or end a series of elections.
#pragma once

#include <cstdint>
#include <optional>

#include "analysis/availability/request_survey.h"
#include "analysis/availability/run_outcome.h"
#include "analysis/availability/stall_causes.h"

namespace paxoscope {

enum class ProgressVerdict : uint8_t {
  available,   ///< A request is answered promptly, and the leader, if there is one, settles.
  recovering,  ///< The same, but only after an election or a longer wait.
  unstable,    ///< Requests are answered, but the leader keeps changing.
  stuck,       ///< No server answers a request, now or once the cluster has settled.
};

/// Returns the enumerator's name, as JSON and JavaScript spell it.
const char* verdict_id(ProgressVerdict verdict);

struct ProgressReport {
  ProgressVerdict verdict = ProgressVerdict::available;
  TimeUs start_us = 0;  ///< The moment of the run that it describes.
  TrialOutcome idle;    ///< What happens if nobody acts.
  RequestOutlook now;   ///< For a request that is sent at once.
  /// For one that is sent at the end of `idle`, if the leaders or the members have changed by then.
  std::optional<RequestOutlook> later = {};
  /// The verdict rests on a trial run that reached its limit of events.
  bool is_inconclusive = false;
  /// The cluster is stuck for as long as the faults last, because no quorum exists.
  bool is_certain = false;
  StallDiagnosis diagnosis = {};  ///< Empty unless needs_repair().

  [[nodiscard]] bool needs_repair() const { return verdict >= ProgressVerdict::unstable; }
  [[nodiscard]] const RequestOutlook& lasting() const { return later ? *later : now; }
};

/// Plays the trial runs of one verdict, in slices.
class ProgressCheck {
 public:
  enum class Goal : uint8_t {
    report,
    outcome,  ///< It stops as soon as outcome() is known.
  };

  explicit ProgressCheck(World world, Goal goal = Goal::report);

  /// Plays events until the check ends or `budget`, which it counts down, is 0. Returns whether it has ended.
  bool advance(uint64_t& budget);

  // These require that the check has ended.
  /// Requires Goal::report.
  [[nodiscard]] const ProgressReport& report() const { return report_; }
  [[nodiscard]] RunOutcome outcome() const;
  [[nodiscard]] bool is_inconclusive() const;
  [[nodiscard]] const TrialOutcome& idle() const { return idle_.outcome(); }

 private:
  /// Plays the survey that decides whether the cluster is stuck. Returns whether that is known.
  bool advance_lasting_survey(uint64_t& budget);
  [[nodiscard]] bool has_lasting_answers() const;
  /// Returns whether that survey has seen no answer, but has reached its limit at some server.
  [[nodiscard]] bool is_stall_in_doubt() const;
  void write_report();

  World world_;
  Goal goal_;
  ProgressTrial idle_;
  std::optional<RequestSurvey>
      lasting_;                       ///< It begins at the end of `idle_` if that has changed the cluster.
  std::optional<RequestSurvey> now_;  ///< Only in that case.
  ProgressReport report_;
};

/// Plays a whole check.
ProgressReport check_progress(const World& world);

}  // namespace paxoscope
