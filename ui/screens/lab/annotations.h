// What the user notes about a run in the lab: a marked moment, and predictions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/run/run_source.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// A moment that the Compare panel sets against the current one.
class MarkedMoment {
 public:
  void mark(const RunSource& source);
  /// Marks the state of another branch at the current time. The run stays where it is.
  void mark_branch(Run& run, size_t branch);
  void clear() { marked_.reset(); }
  [[nodiscard]] bool is_set() const { return marked_.has_value(); }

  /// Reads the current moment, with the same log entries as the marked one.
  void refresh(const RunSource& source);
  void add_to(FrameSetting& frame) const;

 private:
  void choose_window(const Observation& current);

  std::optional<Marked> marked_;
  LogWindow window_;
  Observation current_;
};

/// The user's answers to the questions in a run's narration.
class Predictions {
 public:
  /// Records the first answer to the question at `step`. Returns the verdict to announce; empty for a second
  /// answer.
  std::string answer(const Run& run, size_t step, size_t choice);
  /// Judges the answers again if the user has acted since, because the run may take another course.
  void refresh(const Run& run);
  [[nodiscard]] const std::vector<GivenAnswer>& answers() const { return answers_; }

 private:
  std::vector<GivenAnswer> answers_;
  std::vector<JournalEntry> judged_journal_;
};

}  // namespace paxoscope::ui
