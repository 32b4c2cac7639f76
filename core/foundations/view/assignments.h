// Finds the executed pseudo-code line that changed a variable.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "view/line_recorder.h"
#include "view/pseudo_code.h"

namespace paxoscope {

/// Returns the variables that an execution of a line writes, without their subscripts.
///
/// A statement writes the names to the left of "←", and those in a clause that begins with a mutating verb,
/// such as "append e to log". "become" writes `role`, and the pair `state` stands for `role` and `phase`.
/// A condition writes only what follows its colon, and only if it holds. A disabled line writes nothing.
std::vector<std::string> variables_written(const PseudoCode& code, const ExecutedLine& line);

/// Returns the last of `lines` in which `server` writes `variable`, or null. A subscript is ignored.
const ExecutedLine* find_assignment(const PseudoCode& code, const std::vector<ExecutedLine>& lines,
                                    ServerId server, std::string_view variable);

/// Returns the code of the rule that a line implements, or "". A branch has the rule of its condition.
std::string_view rule_of_line(const PseudoCode& code, const ExecutedLine& line);

}  // namespace paxoscope
