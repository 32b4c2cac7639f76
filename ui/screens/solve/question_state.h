// One typed question on the Solve screen: its text, what was understood, and which answers are revealed.
#pragma once

#include <string>
#include <vector>

#include "solve/solution.h"

namespace paxoscope::ui {

class QuestionState {
 public:
  [[nodiscard]] const solve::Question& question() const { return question_; }
  /// After an error, this is the solution of the last text that could be read.
  [[nodiscard]] const solve::Solution& solution() const { return solution_; }
  /// Returns why the text cannot be read, or nothing.
  [[nodiscard]] const std::string& error() const { return error_; }
  [[nodiscard]] size_t selected() const { return selected_; }
  /// Returns null while the text cannot be read.
  [[nodiscard]] const solve::Answer* selected_answer() const;
  [[nodiscard]] bool is_revealed(size_t answer) const { return revealed_[answer] != 0; }

  /// Replaces the question, and hides the answers unless it is the same.
  void ask(solve::Question question);
  void select(size_t answer) { selected_ = answer; }
  /// Revealing an answer selects it.
  void set_revealed(size_t answer, bool revealed);
  /// Makes an event of a clock diagram part of the selected cut, or else of the comparison.
  void pick_event(uint32_t item);

 private:
  void read(solve::Depth depth);

  solve::Question question_;
  solve::Solution solution_;
  solve::Depth depth_ = solve::Depth::questions;
  std::string error_;
  std::vector<uint8_t> revealed_;  ///< One flag for each answer.
  size_t selected_ = 0;
};

}  // namespace paxoscope::ui
