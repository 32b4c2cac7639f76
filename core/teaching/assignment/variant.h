// One student's version of an assignment.
#pragma once

#include <string>
#include <vector>

#include "assignment/assignment.h"
#include "engine/file/scenario.h"

namespace paxoscope::assignment {

/// The simulated time between two actions. It only spaces them out; no server's clock advances.
inline constexpr TimeUs kMoveUs = 30'000;

struct Student {
  std::string name = {};
  std::string number = {};  ///< The student number; may be empty.
  bool operator==(const Student&) const = default;
};

/// Returns what identifies a student: the number, or else the name, without ASCII case, spaces or
/// punctuation.
std::string student_key(const Student& student);
/// Returns the student's variant, from 1 to 9999, or 0 if the assignment has no variants.
uint32_t variant_number(const Assignment& assignment, const Student& student);

struct Variant {
  Assignment assignment;
  uint32_t number = 0;
  std::vector<ServerId> renaming;  ///< `renaming[id]` has the part of the teacher's server `id`; 0 maps to 0.
  std::string title;
  std::string description;
  std::vector<Expectation> goal;  ///< The `text` of each claim is a clause: "C is a leader".
  std::string goal_text;          ///< "Reach a state in which C is a leader."
  Scenario scenario;              ///< Its script is the opening. It runs with the default RunOptions.

  /// Returns the event after which the student makes the first move.
  [[nodiscard]] uint64_t start_event() const { return assignment.opening.size(); }
};

/// Returns variant `number`, which renames the servers and raises the terms of the initial logs. Variant 0 is
/// the assignment as written. Fails if the protocol, a rule, a log, an opening action or the goal is invalid.
Result<Variant> make_variant(const Assignment& assignment, uint32_t number);

/// Returns the title of variant 0, in which `{A}` reads "A".
std::string original_title(const Assignment& assignment);

/// Returns `action` with each server `id` replaced by `renaming[id]`.
Action rename_servers(Action action, const std::vector<ServerId>& renaming);

}  // namespace paxoscope::assignment
