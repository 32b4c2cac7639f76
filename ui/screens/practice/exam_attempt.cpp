#include "ui/screens/practice/exam_attempt.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "exam/result_code.h"
#include "ui/chrome/lms_package.h"

namespace paxoscope::ui {
namespace {

/// Precedes a result code in the memo of a named student who has not finished.
constexpr std::string_view kUnfinishedMemo = "open:";
/// Precedes the student's ID in the memo with which an LMS starts a new attempt (public/scorm.js).
constexpr std::string_view kStudentMemo = "student:";

}  // namespace

void PosedQuestion::tick(size_t option) {
  if (option >= ticked.size()) return;
  if (!question.several) std::fill(ticked.begin(), ticked.end(), false);
  ticked[option] = !ticked[option];
}

bool PosedQuestion::has_tick() const {
  return ticked_bits() != 0;
}

uint32_t PosedQuestion::ticked_bits() const {
  uint32_t bits = 0;
  for (size_t i = 0; i < ticked.size(); ++i) bits |= ticked[i] ? 1U << i : 0;
  return bits;
}

std::string PosedQuestion::reason() const {
  for (size_t i = 0; i < question.options.size(); ++i)
    if (ticked[i] && !question.options[i].because.empty())
      return question.options[i].because + " " + question.rule;
  return question.rule;
}

void ExamAttempt::start(const grading::Assignment& assignment) {
  assignment_ = assignment;
  plan_ = assignment.plan;
  student_.clear();
  student_number_.clear();
  asks_name_ = assignment.pass_mark && !in_lms_package();  // An LMS knows its students.
  ended_early_ = false;
  stop();
  pose_next();
}

void ExamAttempt::stop() {
  posed_.clear();
  ahead_.clear();
}

void ExamAttempt::take_question(size_t position, exam::Question question) {
  if (position >= posed_.size() && position < plan_.count)
    ahead_.insert_or_assign(position, std::move(question));
}

void ExamAttempt::pose_next() {
  PosedQuestion next;
  if (const auto drawn = ahead_.find(posed_.size()); drawn != ahead_.end()) {
    next.question = std::move(drawn->second);
  } else {
    std::vector<exam::Question> asked;
    asked.reserve(posed_.size());
    for (const PosedQuestion& one : posed_) asked.push_back(one.question);
    next.question = exam::next_question(plan_, asked);
  }
  next.ticked.resize(next.question.options.size());
  posed_.push_back(std::move(next));
}

void ExamAttempt::confirm_student() {
  asks_name_ = false;
  use_student_plan();
}

void ExamAttempt::use_student_plan() {
  if (asks_name_ || !awaits_student()) return;
  plan_ = grading::student_plan(submission());
  stop();
  pose_next();
}

std::string ExamAttempt::memo() const {
  // Format 1 has no place for a name, a pass mark or an early end.
  if (assignment_.pass_mark || ended_early_)
    return concat(ended() ? "" : kUnfinishedMemo, grading::submission_code(submission()));
  exam::Ticks ticks;
  for (const PosedQuestion& one : posed_)
    if (one.answered) ticks.push_back(one.ticked);
  return exam::result_code(plan_, ticks);
}

bool ExamAttempt::recall(std::string_view memo) {
  if (memo.starts_with(kStudentMemo) && awaits_student()) {
    student_number_ = memo.substr(kStudentMemo.size());
    use_student_plan();
    return true;
  }
  const bool unfinished = memo.starts_with(kUnfinishedMemo);
  auto saved = grading::read_submission(memo.substr(unfinished ? kUnfinishedMemo.size() : 0));
  if (const auto answers = exam::read_result_code(memo))
    saved = grading::Submission{{answers->plan}, "", answers->ticked};
  if (!saved || saved->assignment != assignment_) return false;
  student_ = saved->name;
  asks_name_ = asks_name_ && student_.empty();
  student_number_ = saved->number;
  use_student_plan();
  for (const uint32_t ticked : saved->answers) {
    for (size_t i = 0; i < latest().ticked.size(); ++i) latest().ticked[i] = (ticked >> i & 1) != 0;
    latest().answered = true;
    if (!ended()) pose_next();
  }
  if ((memo.starts_with(grading::kCodeMark) || memo.starts_with(grading::kNumberedCodeMark)) && !ended())
    end_early();
  return true;
}

bool ExamAttempt::withholds_answers() const {
  return (in_lms_package() || assignment_.pass_mark) && !plan_.practice;
}

bool ExamAttempt::has_answers_to_hand_in() const {
  return !posed_.empty() && assignment_.pass_mark && !ended() &&
         std::any_of(posed_.begin(), posed_.end(), [](const PosedQuestion& one) { return one.answered; });
}

size_t ExamAttempt::right_answers() const {
  return static_cast<size_t>(std::count_if(
      posed_.begin(), posed_.end(), [](const PosedQuestion& one) { return one.answered && one.is_right(); }));
}

std::vector<uint32_t> ExamAttempt::missed_kinds() const {
  std::vector<uint32_t> kinds;
  for (size_t i = 0; i < plan_.count; ++i)
    if (i >= posed_.size() || !posed_[i].answered || !posed_[i].is_right())
      kinds.push_back(plan_.kinds[i % plan_.kinds.size()]);
  return kinds;
}

grading::Submission ExamAttempt::submission() const {
  if (asks_name_) return {assignment_, "", {}};  // A reload must not start the exam under a half-typed name.
  grading::Submission result{
      assignment_, grading::clean_name(student_), {}, grading::clean_name(student_number_)};
  for (const PosedQuestion& one : posed_)
    if (one.answered) result.answers.push_back(one.ticked_bits());
  return result;
}

std::string ExamAttempt::subject() const {
  const exam::Kind& first = *exam::find_kind(plan_.kinds.front());
  std::string kinds = plan_.kinds.size() == 1 ? first.name : first.topic;
  for (const uint32_t number : plan_.kinds)
    if (std::string_view(exam::find_kind(number)->topic) != first.topic) kinds = "Mixed topics";
  return plan_.level == exam::Level::medium ? kinds : concat(kinds, ", ", exam::level_id(plan_.level));
}

}  // namespace paxoscope::ui
