// Finds out where a single request would be answered, with a separate trial run for each server.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "analysis/availability/progress_trial.h"

namespace paxoscope {

/// Each running server is in one of the four sets.
struct RequestOutlook {
  struct Samples {
    uint8_t answered = 0;
    uint8_t played = 0;
  };

  ServerSet answered = 0;   ///< In every trial run.
  ServerSet sometimes = 0;  ///< The trial runs disagree; see `samples`.
  ServerSet unanswered = 0;
  ServerSet unknown = 0;                              ///< The first trial run reached its limit of events.
  std::array<Samples, kMaxServers + 1> samples = {};  ///< By server.

  TimeUs first_answer_us = -1;  ///< The shortest wait at any server; negative if no request was answered.
  ServerId elected_first = 0;   ///< The leader that was elected during that wait, or 0.
  TimeUs last_answer_us = -1;   ///< The longest wait, which was at `slowest`.
  ServerId slowest = 0;
  bool is_prompt = false;  ///< Some request needed neither an election nor a timeout.
  TimeUs silence_us = 0;   ///< The shortest time for which an unanswered request was watched.

  [[nodiscard]] bool has_answers() const { return (answered | sometimes) != 0; }
};

class RequestSurvey {
 public:
  /// A server whose answer may depend on a race or on lost messages gets this many trial runs.
  static constexpr uint8_t kSamples = 3;
  /// The servers get equal shares of these events, so a slow one cannot use up the others'.
  static constexpr uint64_t kMaxEvents = 300'000;

  /// The servers at which `idle`, an earlier trial, already had a request in vain get no trial of their own.
  RequestSurvey(World world, const TrialOutcome& idle);

  /// Plays events until one more trial run has ended or `budget`, which it counts down, is 0.
  void advance(uint64_t& budget);
  [[nodiscard]] bool has_ended() const { return waiting_.empty(); }
  [[nodiscard]] const RequestOutlook& outlook() const { return outlook_; }
  /// Returns the first trial run whose request went unanswered, or null. Possible leaders are tried first.
  [[nodiscard]] const ProgressTrial* failed_trial() const { return failed_ ? &*failed_ : nullptr; }

 private:
  void record(ServerId server, const TrialOutcome& outcome);
  void record_silence(TimeUs silence_us);

  World world_;
  std::vector<ServerId> waiting_;  ///< The last one is being tried.
  uint64_t events_per_server_;
  uint64_t events_left_;  ///< For the server that is being tried.
  bool keeps_clients_;    ///< Clients that have used up one trial's events would do so again.
  std::optional<ProgressTrial> trial_;
  std::optional<ProgressTrial> failed_;
  RequestOutlook outlook_;
};

}  // namespace paxoscope
