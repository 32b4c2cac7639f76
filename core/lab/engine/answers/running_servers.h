// What the servers that are running can do by themselves. The others still count towards a quorum's size.
#pragma once

#include "engine/answers/answers.h"

namespace paxoscope {

/// Returns the voters that are down or paused.
ServerSet stopped_voters(const World& world, const Holdings& holdings);

/// Returns the voters that a new leader ranks no higher than `log` when it settles the entry at `index`.
ServerSet ranked_no_higher(const Holdings& holdings, const ServerLog& log, LogIndex index);

/// Returns the candidacies, or the values that the next proposer can adopt, if no stopped voter comes back.
/// Its holdings lack those voters. It has no log entries, because their safety must allow for restarts.
ExamAnswers answers_without_restarts(const World& world, const ExamAnswers& answers);

/// Returns the servers that can win, or whose log can be adopted.
ServerSet winners_of(const ExamAnswers& answers);

}  // namespace paxoscope
