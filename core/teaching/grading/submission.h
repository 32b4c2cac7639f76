// Exams that a teacher sets, and the result codes that students hand in.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "exam/exam.h"

namespace paxoscope::grading {

/// An exam's questions and its pass mark. An exam that has a pass mark asks for the student's name and
/// withholds its answers.
struct Assignment {
  exam::Plan plan;
  std::optional<uint32_t> pass_mark = {};  ///< In percent, from 0 to 100.
  bool individual = false;   ///< Each student gets questions of their own. Requires a pass mark.
  bool asks_number = false;  ///< Students also enter a student number. Requires a pass mark.

  bool operator==(const Assignment&) const = default;
};

/// Returns the plan's id, followed by any options and pass mark: "exam-1.9-7-10-individual-number-pass60".
std::string assignment_id(const Assignment& assignment);
/// Accepts every id that exam::read_plan() accepts, and an exam's id with a pass mark.
Result<Assignment> read_assignment(std::string_view id);

/// Returns `part` as a rounded percentage of `whole`, which must not be 0.
uint32_t percent(size_t part, size_t whole);
/// Returns whether `correct` answers reach the pass mark; nothing if the exam has none.
std::optional<bool> passes(const Assignment& assignment, size_t correct);

inline constexpr size_t kMaxNameBytes = 120;
/// Returns `name` as one trimmed line of valid UTF-8, without control characters or bidirectional overrides.
/// It keeps as many whole characters as fit into kMaxNameBytes.
std::string clean_name(std::string_view name);

/// What one student hands in.
struct Submission {
  Assignment assignment;
  std::string name;  ///< As clean_name() returns it; may be empty.
  /// For each answered question, bit i is set if option i was selected. A student who ended early has fewer
  /// answers than the exam has questions.
  std::vector<uint32_t> answers;
  std::string number = {};  ///< The student number or the LMS's student ID, as clean_name() returns it.

  bool operator==(const Submission&) const = default;
};

/// Returns the questions that this student gets. Individual questions follow from the student number, or
/// from the name if there is none. Spaces and the case of ASCII letters make no difference.
exam::Plan student_plan(const Submission& student);

/// Result codes of format 2 begin with this mark. Those of format 1 begin with the exam's id.
inline constexpr std::string_view kCodeMark = "PX2~";
/// Format 3 adds the student number after the name.
inline constexpr std::string_view kNumberedCodeMark = "PX3~";

/// Returns a result code of format 2, which is ASCII: "PX2~exam-9-1-2-pass50~Zo%C3%AB+Li~0104-184EE5". The
/// last part is a checksum, which catches typos but not forgery. An exam with individual questions or student
/// numbers gets format 3.
std::string submission_code(const Submission& submission);
/// Reads a result code of any format. A code of format 1 has no name, and must answer every question.
Result<Submission> read_submission(std::string_view code);

}  // namespace paxoscope::grading
