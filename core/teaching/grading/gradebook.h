// A class's results for one exam.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "grading/import_ledger.h"
#include "grading/submission.h"

namespace paxoscope::grading {

inline constexpr size_t kMaxStudents = 1000;
inline constexpr size_t kMaxPastedBytes = 1'000'000;

enum class Mark : uint8_t { unanswered, incorrect, correct };

struct QuestionStatistics {
  size_t correct = 0;
  size_t unanswered = 0;
  /// The most frequent wrong answer. Empty if nobody gave one, or if students have individual questions.
  std::string common_mistake;
  size_t common_mistake_count = 0;
};

/// Collects submissions and marks them by generating the exam's questions again.
class Gradebook {
 public:
  /// Adds the result codes in `text`. An empty gradebook adopts the exam that most of them name; codes of
  /// other exams are rejected. Fails, and adds nothing, if `text` is longer than kMaxPastedBytes.
  Result<ImportReport> read_codes(std::string_view text);
  /// Adds one submission. Fails if it is for another exam or the gradebook is full.
  Result<void> add(Submission submission);

  [[nodiscard]] const std::vector<Submission>& students() const { return students_; }
  /// Returns the account of what read_codes() did not add.
  [[nodiscard]] const ImportLedger& ledger() const { return ledger_; }
  /// The gradebook must not be empty.
  [[nodiscard]] const Assignment& assignment() const { return students_.front().assignment; }

  /// Spends a few milliseconds on generating the questions. Returns ready().
  bool advance();
  /// Returns the number of students whose questions have been generated.
  [[nodiscard]] size_t marked() const { return marked_; }
  /// Returns whether there are students and all questions have been generated. The functions below need that.
  [[nodiscard]] bool ready() const;

  /// Returns the first student's questions, without their runs. The kinds are the same for every student.
  [[nodiscard]] const std::vector<exam::Question>& questions() const {
    return questions_of(students_.front());
  }
  [[nodiscard]] Mark mark(const Submission& student, size_t question) const;
  [[nodiscard]] size_t correct_answers(const Submission& student) const;
  [[nodiscard]] QuestionStatistics statistics(size_t question) const;
  /// Returns a row per student as RFC 4180 CSV in UTF-8, with a byte order mark. A name that a spreadsheet
  /// could take for a formula, a number or a date is preceded by an apostrophe. The ledger's problems follow
  /// as further rows, with their reasons in an extra column.
  [[nodiscard]] std::string csv() const;

 private:
  [[nodiscard]] const std::vector<exam::Question>& questions_of(const Submission& student) const;
  Admission admit(const PastedCode& code, const PastedRow& row, const std::string& expected_exam);
  void skip_marked_students();

  ImportLedger ledger_{CodeKind::result};
  std::vector<Submission> students_;
  std::optional<exam::Drawer> drawer_;  ///< Generates the questions of student number `marked_`.
  std::map<uint64_t, std::vector<exam::Question>> questions_;  ///< By the seed of a student's plan.
  size_t marked_ = 0;
};

/// Returns `name` as a quoted CSV cell that a spreadsheet keeps as text.
std::string csv_name(std::string_view name);
/// Returns a cell with `number` as it is, so that an LMS can match it, unless it could be a formula.
std::string csv_student_number(std::string_view number);
/// Returns the entry's message as a quoted CSV cell.
std::string csv_note(const UnmarkedEntry& entry);

/// Returns "Passed", "Failed", or an empty text if the exam has no pass mark.
const char* outcome_label(const Assignment& assignment, size_t correct);

}  // namespace paxoscope::grading
