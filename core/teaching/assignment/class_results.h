// Gives each student of a class list one result from a markbook.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "assignment/markbook.h"
#include "grading/class_list.h"

namespace paxoscope::assignment {

/// A listed student, or a code that matches nobody.
struct ClassRow {
  Student student = {};             ///< As the list has them, or else as the code does.
  std::optional<size_t> code = {};  ///< The position of the student's best code in Markbook::rows().
  size_t attempts = 0;
  std::string note = {};  ///< Whole sentences about anything that the teacher should check.
};

struct ClassResults {
  std::vector<ClassRow> students = {};  ///< One for each listed student, in the list's order.
  std::vector<ClassRow> unmatched = {};
  /// The positions in the ledger of the damaged codes, copies and files that name no listed student.
  std::vector<size_t> other_problems = {};
  bool has_problems = false;  ///< A hand-in matches nobody, or was not marked.
};

/// A student's best code reaches the goal in the fewest moves, or else is the last. All codes must be marked.
ClassResults match_class(const Markbook& book, std::span<const grading::ListedStudent> listed);

/// Returns the outcome's label, or "No code".
const char* goal_label(const Markbook& book, const ClassRow& row);
/// Returns "2 of 4 students reached the goal. 1 student has no code."
std::string class_summary(const Markbook& book, const ClassResults& results);
/// Has the columns of Markbook::csv(), always with the notes.
std::string class_csv(const Markbook& book, const ClassResults& results);

}  // namespace paxoscope::assignment
