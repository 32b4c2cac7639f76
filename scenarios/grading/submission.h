// Exams that a teacher sets, and the result codes that students hand in.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/exam/exam.h"

namespace paxoscope::grading {

/// An exam's questions and its pass mark. An exam that has a pass mark asks for the student's name and
/// withholds its answers.
struct Assignment {
  exam::Plan plan;
  std::optional<uint32_t> pass_mark = {};  ///< In percent, from 0 to 100.

  bool operator==(const Assignment&) const = default;
};

/// Returns the plan's id, followed by the pass mark if there is one: "exam-1.9-7-10-pass60".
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

  bool operator==(const Submission&) const = default;
};

/// Result codes of format 2 begin with this mark. Those of format 1 begin with the exam's id.
inline constexpr std::string_view kCodeMark = "PX2~";

/// Returns a result code of format 2, which is ASCII: "PX2~exam-9-1-2-pass50~Zo%C3%AB+Li~0104-184EE5". The
/// last part is a checksum, which catches typos but not forgery.
std::string submission_code(const Submission& submission);
/// Reads a result code of either format. A code of format 1 has no name, and must answer every question.
Result<Submission> read_submission(std::string_view code);

}  // namespace paxoscope::grading
