// The sentences that explain a step, and the text format in which a protocol supplies them.
//
//     when append.gap+(prevLogIndex, own last index)
//     = {s} refuses {from}'s AppendEntries, which would leave a gap.
//     - [{own last index = 0}] Its log is empty.
//     | Its log ends at index {own last index}.
//     ~ A follower accepts only entries that extend its log.
//
// The first "when" block whose conditions hold and that has a headline explains the step, and then every
// "also" block whose conditions hold adds to it. An indented line continues the one above, and "#" starts a
// comment. Within a block:
//
//     =   the headline; the first one that applies is used
//     -   a reason
//     ~   a reason that is true only while every rule is enabled
//     |   an alternative, used if the reason above it does not apply
//     < > text to put before or after the headline
//
// A sentence applies if the conditions in its brackets hold and all of its values exist. A condition is a
// value in braces, which must exist and be neither zero, false nor empty, or an executed line of the
// pseudo-code:
//
//     id    ran                id+   is a condition that held           id!   is disabled, and mattered
//     ^id   ran first          id-   is a condition that did not hold   a|b   either line
//
// "!" before a condition negates it. Names in parentheses stand for the line's operands, in order. Why? lists
// them as the deciding values, except those that begin with "_".
//
// A value is a number, such a name, or a fact of world/step_facts.h. Values can be added, subtracted and
// compared, with spaces around the operator. If a line ran several times, a name stands for its first
// operand, and last(name) and all(name) give the others. quoted(value) tells whether the headline contains a
// value, and "lines" counts the executed lines. "{count|vote|votes}" picks the singular or the plural.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "view/line_recorder.h"
#include "view/observation.h"

namespace paxoscope {

class StepFacts;  // world/step_facts.h

struct StepSentences {
  std::string headline = {};              ///< Empty if no "when" block applies.
  std::vector<std::string> reasons = {};  ///< Whole sentences, the deciding one first.
  std::vector<Field> values = {};         ///< The named operands that the sentences rest on.
};

/// Explains the step that executed `lines`. `narration` is in the format above.
StepSentences narrate_step(std::string_view narration, std::span<const ExecutedLine> lines,
                           const StepFacts& facts);

}  // namespace paxoscope
