// Reads and answers a typed exam question of any kind.
#pragma once

#include <string_view>

#include "base/result.h"
#include "solve/solution.h"

namespace paxoscope::solve {

/// The kinds' names in links and on the command line, in the order of QuestionKind.
inline constexpr std::string_view kKindNames[] = {"logs", "paxos", "history", "clocks"};

/// An error reads "line 3: …" if one line is at fault. It says what to change, and has no final full stop.
/// Text that may not have been read as it was meant is an error, unless the question is stored.
Result<Solution> solve_question(const Question& question, Depth depth);

// These do the work for each kind. They assume that the text is within kMaxQuestionBytes, and leave
// its doubts to solve_question().
Result<Solution> solve_logs(const Question& question, Depth depth);
Result<Solution> solve_paxos(const Question& question, Depth depth);
Result<Solution> solve_history(const Question& question, Depth depth);
Result<Solution> solve_clocks(const Question& question, Depth depth);

}  // namespace paxoscope::solve
