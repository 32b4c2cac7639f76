// What a question shows of its run: the moment that it asks about, and then the proofs of its answer.
#pragma once

#include <memory>
#include <optional>

#include "exam/exam.h"
#include "ui/screens/common/run_player.h"
#include "ui/screens/practice/proof_outcome.h"

namespace paxoscope::ui {

/// Chooses the run and the stretch of it that a RunPlayer plays, and hides what is no part of the question.
class QuestionPlayer {
 public:
  /// Shows the question's own moment. Unless it `is_explained`, nothing gives away its answer.
  void show(const exam::Question& question, bool is_explained);
  /// Starts one of the question's proofs.
  void play_proof(size_t proof);
  /// Lets time pass up to the frame at `now_s`, or skips to the proof's end if `still`. Returns whether
  /// anything has moved.
  bool advance(double now_s, bool still);

  [[nodiscard]] const Run& run() const { return *run_; }
  [[nodiscard]] const Observation& seen() const { return seen_; }
  /// Returns the question's own moment, also during a proof.
  [[nodiscard]] const Observation& asked() const { return asked_; }
  [[nodiscard]] TimeUs shown_us() const { return player_.playback().shown_us(); }
  [[nodiscard]] bool is_moving() const { return end_us_.has_value(); }
  /// Returns the proof that is playing or has played, if any.
  [[nodiscard]] std::optional<size_t> proof() const { return proof_; }
  /// Returns the end of that proof, or else the question's moment.
  [[nodiscard]] const exam::Moment& moment() const {
    return proof_ ? question_.proofs[*proof_].until : question_.at;
  }
  /// Returns what has come of the proof so far. It is empty without a proof.
  [[nodiscard]] const ProofOutcome& outcome() const { return outcome_; }
  [[nodiscard]] const ProofOutcome& final_outcome() const { return final_outcome_; }

 private:
  void stand_at_moment();
  void observe();

  exam::Question question_;
  bool is_explained_ = false;
  std::unique_ptr<Run> run_;
  RunPlayer player_;
  std::optional<size_t> proof_;
  std::optional<TimeUs> end_us_;  ///< Where the proof ends, while it plays.
  Observation asked_, seen_;
  ProofOutcome outcome_, final_outcome_;
};

}  // namespace paxoscope::ui
