// Reports of everything that must not depend on display text, with one fact per line. Two programs write
// them: paxoscope-facts with the usual text, and test-scramble with scrambled text.
#pragma once

#include <string>
#include <string_view>

namespace paxoscope::scramble {

/// Rewrites one piece of a scenario's narration.
using Rewording = std::string (*)(std::string_view text);

struct ReportInputs {
  std::string source_directory;
  Rewording reword;
};

/// Returns the report called `name`, or nothing if there is none:
///
///     runs      verdicts, claims, state hashes and observations of every scenario
///     exams     the questions of every kind, and their answers
///     traces    the checks of exported traces
///     pictures  the shapes in the lab's figures, for every protocol
///     lessons   the answers and the shapes in the figures of every lesson
///     text      some display text, which shows that scrambling has an effect
std::string report(std::string_view name, const ReportInputs& inputs);

}  // namespace paxoscope::scramble
