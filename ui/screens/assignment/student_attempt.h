// One student's work on an assignment: the run, its verdict, and what Undo can bring back.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "assignment/attempt.h"
#include "assignment/hand_in.h"

namespace paxoscope::ui {

class StudentAttempt {
 public:
  /// Replays `moves` in the student's variant. Fails if one of them is not permitted or impossible.
  static Result<StudentAttempt> create(const assignment::Assignment& task, assignment::Student student,
                                       const std::vector<Action>& moves);
  /// Replays a hand-in code, which must have been made for `task`.
  static Result<StudentAttempt> from_code(const assignment::Assignment& task, std::string_view code);

  /// Performs `action` at the playhead, in place of any later moves. An error changes nothing.
  Result<void> play(const Action& action);
  /// Takes back all moves, as one step for undo().
  void start_over();
  /// Takes back the last action, and restores the moves that it replaced.
  void undo();
  [[nodiscard]] bool can_undo() const { return !run_->journal().empty() || !replaced_.empty(); }

  [[nodiscard]] Run& run() const { return *run_; }
  [[nodiscard]] const assignment::Variant& variant() const { return variant_; }
  [[nodiscard]] const assignment::Student& student() const { return student_; }
  /// Returns the verdict on all moves, wherever the playhead is.
  [[nodiscard]] const assignment::GoalStatus& status() const { return status_; }
  [[nodiscard]] const std::string& code() const { return code_; }
  /// Returns the event of the last action. The run must never move beyond it.
  [[nodiscard]] uint64_t last_event() const { return variant_.start_event() + run_->journal().size(); }
  [[nodiscard]] uint32_t moves_before_playhead() const;

 private:
  struct ReplacedJournal {
    std::vector<JournalEntry> journal;
    size_t successor_size = 0;  ///< Undo restores `journal` when the current one has this many actions.
  };

  StudentAttempt(assignment::Variant variant, assignment::Student student, std::unique_ptr<Run> run)
      : variant_(std::move(variant)), student_(std::move(student)), run_(std::move(run)) {}
  void load(std::vector<JournalEntry> journal);
  void judge_moves();

  assignment::Variant variant_;
  assignment::Student student_;
  std::unique_ptr<Run> run_;
  assignment::GoalStatus status_;
  std::string code_;
  std::vector<ReplacedJournal> replaced_;
};

/// Returns "Ada (student number 42)", or just the name.
std::string student_caption(const assignment::Student& student);

}  // namespace paxoscope::ui
