#include "ui/screens/assignment/student_attempt.h"

#include "base/assert.h"
#include "base/text.h"

namespace paxoscope::ui {

Result<StudentAttempt> StudentAttempt::create(const assignment::Assignment& task, assignment::Student student,
                                              const std::vector<Action>& moves) {
  auto variant = assignment::make_variant(task, assignment::variant_number(task, student));
  if (!variant) return fail(variant.error().text);
  auto run = assignment::start_attempt(*variant, moves);
  if (!run) return fail(run.error().text);
  StudentAttempt attempt(std::move(*variant), std::move(student), std::move(*run));
  attempt.judge_moves();
  return attempt;
}

Result<StudentAttempt> StudentAttempt::from_code(const assignment::Assignment& task, std::string_view code) {
  const auto hand_in = assignment::parse_hand_in(code);
  if (!hand_in) return fail(hand_in.error().text);
  if (hand_in->assignment_id != assignment::assignment_id(task))
    return fail("The code belongs to another assignment.");
  return create(task, hand_in->student, hand_in->moves);
}

Result<void> StudentAttempt::play(const Action& action) {
  // The code holds actions as text, so a typed command must be played as it will be read back.
  const auto move = parse_action(format_action(action));
  if (!move) return fail(concat("That is not a valid move: ", move.error().text));
  std::vector<JournalEntry> before = run_->journal();
  if (Result<void> played = assignment::play_move(variant_, *run_, *move); !played) return played;
  if (const size_t size = run_->journal().size(); size <= before.size()) {
    replaced_.push_back({std::move(before), size});
    load(run_->journal());  // An attempt has no branches.
  } else {
    judge_moves();
  }
  return {};
}

void StudentAttempt::start_over() {
  if (run_->journal().empty()) return;
  replaced_.push_back({run_->journal(), 0});
  load({});
}

void StudentAttempt::undo() {
  std::vector<JournalEntry> journal = run_->journal();
  if (!replaced_.empty() && replaced_.back().successor_size == journal.size()) {
    journal = std::move(replaced_.back().journal);
    replaced_.pop_back();
  } else if (!journal.empty()) {
    journal.pop_back();
  }
  load(std::move(journal));
}

uint32_t StudentAttempt::moves_before_playhead() const {
  assignment::Usage used;
  for (const JournalEntry& entry : run_->journal())
    if (entry.after_event < run_->event()) used.add(entry.action);
  return used.moves;
}

void StudentAttempt::load(std::vector<JournalEntry> journal) {
  const Result<void> loaded = run_->load_journal(std::move(journal));
  PAXO_ASSERT(loaded.has_value());  // This run has played the journal before.
  run_->seek(last_event());
  judge_moves();
}

void StudentAttempt::judge_moves() {
  const std::vector<Action> moves = assignment::moves_of(*run_);
  const auto status = assignment::judge(variant_, moves);
  PAXO_ASSERT(status.has_value());  // The run accepts only what the referee permits.
  status_ = *status;
  code_ = assignment::format_hand_in({assignment::assignment_id(variant_.assignment), student_, moves});
}

std::string student_caption(const assignment::Student& student) {
  return student.number.empty() ? student.name
                                : concat(student.name, " (student number ", student.number, ")");
}

}  // namespace paxoscope::ui
