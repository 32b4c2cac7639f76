#include "assignment/class_results.h"

#include <algorithm>

#include "base/plain_line.h"
#include "base/quantity.h"

namespace paxoscope::assignment {
namespace {

using grading::ListedStudent;
using Positions = std::vector<size_t>;

template <class Predicate>
Positions students_where(std::span<const ListedStudent> listed, const Predicate& fits) {
  Positions found;
  for (size_t at = 0; at < listed.size(); ++at)
    if (fits(listed[at])) found.push_back(at);
  return found;
}

struct Match {
  std::optional<size_t> student = {};
  std::string note = {};  ///< Why there is no student, or what differs from the list.
};

/// The number decides, unless the name is another student's.
Match match_student(const Student& own, std::span<const ListedStudent> listed) {
  const std::vector<std::string> words = grading::comparable_words(own.name);
  const std::string id = grading::comparable_id(own.number);
  Positions by_name =
      students_where(listed, [&](const ListedStudent& one) { return one.name_words == words; });
  const Positions by_id = students_where(listed, [&](const ListedStudent& one) {
    return !id.empty() && std::find(one.ids.begin(), one.ids.end(), id) != one.ids.end();
  });
  for (const size_t student : by_id)
    if (std::find(by_name.begin(), by_name.end(), student) != by_name.end()) return {student};
  // Li Wei and Wei Li may both be in the class.
  const auto is_reordered = [&](size_t student) {
    return grading::comparable_name(listed[student].name) != grading::comparable_name(own.name);
  };
  if (!std::all_of(by_name.begin(), by_name.end(), is_reordered)) std::erase_if(by_name, is_reordered);
  if (!by_id.empty() && !by_name.empty())
    return {{},
            concat("The name is on line ", listed[by_name[0]].line,
                   " of the class list, but the number is on line ", listed[by_id[0]].line, ".")};
  if (by_id.size() == 1) return {by_id[0], concat("The code has the name ", quote(own.name), ".")};
  if (by_name.size() == 1)
    return {by_name[0], id.empty() || listed[by_name[0]].number.empty()
                            ? ""
                            : concat("The code has the number ", quote(own.number), ".")};
  return {{},
          by_name.empty() && by_id.empty()
              ? "Nobody on the class list has this name or number."
              : "Several students on the class list match, and the code does not say which."};
}

bool is_better(const MarkedCode& later, const MarkedCode& earlier) {
  return earlier.outcome != Outcome::reached ||
         (later.outcome == Outcome::reached && later.moves < earlier.moves);
}

/// Returns the one student whose whole name is in the entry's row or in its file's name. Of "Anna Li" and
/// "Anna Maria Li", the longer one counts.
std::optional<size_t> student_named_in(const grading::UnmarkedEntry& entry,
                                       std::span<const ListedStudent> listed) {
  const std::vector<std::string> words =
      grading::comparable_words(entry.label.empty() ? entry.place.file : entry.label);
  Positions named = students_where(listed, [&](const ListedStudent& one) {
    return std::includes(words.begin(), words.end(), one.name_words.begin(), one.name_words.end());
  });
  size_t longest = 0;
  for (const size_t student : named) longest = std::max(longest, listed[student].name_words.size());
  std::erase_if(named, [&](size_t student) { return listed[student].name_words.size() < longest; });
  return named.size() == 1 ? std::optional(named[0]) : std::nullopt;
}

/// Matches every code. A student's codes must agree on who they are from. One that differs from the list does
/// not count beside one with the right name and number. Without such a code, neither of two counts if they
/// contradict each other.
std::vector<Match> match_codes(const Markbook& book, std::span<const ListedStudent> listed) {
  std::vector<Match> matches;
  for (const MarkedCode& code : book.rows()) matches.push_back(match_student(code.student, listed));
  std::vector<Match> settled = matches;
  const auto number_of = [&](size_t code) {
    return grading::comparable_id(book.rows()[code].student.number);
  };
  const auto has_name_of = [&](size_t code, size_t other) {
    const std::vector<std::string> whole = grading::comparable_words(book.rows()[code].student.name),
                                   part = grading::comparable_words(book.rows()[other].student.name);
    return std::includes(whole.begin(), whole.end(), part.begin(), part.end());
  };
  for (size_t own = 0; own < matches.size(); ++own)
    for (size_t other = 0; matches[own].student && other < matches.size(); ++other) {
      if (matches[other].student != matches[own].student) continue;
      const ListedStudent& student = listed[*matches[own].student];
      const auto is_exact = [&](size_t code) {
        return matches[code].note.empty() && !student.number.empty() && !number_of(code).empty();
      };
      const bool differs_from_list = !matches[own].note.empty();
      const bool contradicts =
          (!number_of(own).empty() && !number_of(other).empty() && number_of(own) != number_of(other)) ||
          (differs_from_list && !has_name_of(own, other) && !has_name_of(other, own));
      if (is_exact(other) ? differs_from_list : contradicts && !is_exact(own))
        settled[own] = {{},
                        concat("Another code also matches line ", student.line,
                               " of the class list, but has a different name or number.")};
    }
  return settled;
}

void add_note(ClassRow& row, const std::string& note) {
  if (row.note.find(note) == std::string::npos) append_item(row.note, " ", note);
}

}  // namespace

ClassResults match_class(const Markbook& book, std::span<const ListedStudent> listed) {
  PAXO_ASSERT(book.marked().size() == book.size());
  ClassResults results;
  for (const ListedStudent& student : listed) results.students.push_back({{student.name, student.number}});
  const std::vector<Match> matches = match_codes(book, listed);
  for (size_t code = 0; code < book.size(); ++code) {
    const MarkedCode& marked = book.rows()[code];
    const Match& match = matches[code];
    ClassRow& row = match.student ? results.students[*match.student]
                                  : results.unmatched.emplace_back(ClassRow{marked.student});
    if (!row.code || is_better(marked, book.rows()[*row.code])) row.code = code;
    ++row.attempts;
    add_note(row, match.note);
    if (row.attempts > 1) add_note(row, book.ledger().origin_note(code));
  }
  for (size_t code = 0; code < book.size(); ++code) {
    const uint32_t group = book.rows()[code].identical_group;
    if (ClassRow* row = matches[code].student ? &results.students[*matches[code].student] : nullptr;
        row != nullptr && group != 0 && group != book.rows()[*row->code].identical_group)
      add_note(*row,
               concat("Another of this student's codes is in the group ", group, " of identical solutions."));
  }
  for (ClassRow& row : results.students)
    if (row.attempts > 1) add_note(row, concat("This is the best of ", row.attempts, " codes."));

  results.has_problems = !results.unmatched.empty();
  const std::vector<grading::UnmarkedEntry>& entries = book.ledger().entries();
  for (size_t at = 0; at < entries.size(); ++at) {
    // The list says who has handed in nothing.
    if (!entries[at].is_problem() || entries[at].is_row_without_code) continue;
    results.has_problems = true;
    if (const std::optional<size_t> student = student_named_in(entries[at], listed))
      add_note(results.students[*student],
               concat("A hand-in with this name was not marked", entries[at].place.file.empty() ? "" : " in ",
                      plain_line(entries[at].place.file), ". ", plain_line(entries[at].message())));
    else
      results.other_problems.push_back(at);
  }
  // A title such as "Distributed Systems" looks like a name, but never hands anything in.
  if (listed.size() > 1 && listed[0].heads_list && !results.students[0].code &&
      results.students[0].note.empty())
    results.students[0].note = "This line begins the class list. If it is a title, put '# ' before it.";
  return results;
}

const char* goal_label(const Markbook& book, const ClassRow& row) {
  return row.code ? outcome_label(book.rows()[*row.code].outcome) : "No code";
}

std::string class_summary(const Markbook& book, const ClassResults& results) {
  size_t reached = 0, missing = 0;
  for (const ClassRow& row : results.students) {
    missing += row.code ? 0 : 1;
    reached += row.code && book.rows()[*row.code].outcome == Outcome::reached ? 1 : 0;
  }
  std::string text =
      concat(reached, " of ", quantity(results.students.size(), "student"), " reached the goal.");
  if (missing > 0) text += concat(" ", quantity(missing, "student has", "students have"), " no code.");
  if (!results.unmatched.empty())
    text += concat(" ", quantity(results.unmatched.size(), "code matches", "codes match"),
                   " nobody on the list.");
  return text;
}

std::string class_csv(const Markbook& book, const ClassResults& results) {
  std::string text = csv_headings(true);
  for (const ClassRow& row : results.students)
    text +=
        csv_row(row.student, row.code ? &book.rows()[*row.code] : nullptr, goal_label(book, row), row.note);
  for (const ClassRow& row : results.unmatched)
    text += csv_row(row.student, &book.rows()[*row.code], "Unmatched",
                    concat(row.note, " Result: ", goal_label(book, row), "."));
  for (const size_t entry : results.other_problems) text += csv_row(book.ledger().entries()[entry]);
  return text;
}

}  // namespace paxoscope::assignment
