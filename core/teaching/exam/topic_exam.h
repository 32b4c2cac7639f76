// Exams that are balanced over the topics that a student chooses.
#pragma once

#include <cstdint>
#include <vector>

#include "exam/exam.h"

namespace paxoscope::exam {

/// A set of topics, in which bit i stands for topics()[i].
using TopicSet = uint32_t;

TopicSet all_topics();

/// Returns Plan::kinds for an exam of `count` questions. The topics take turns, so their numbers of questions
/// differ by at most one, and so do the kinds within a topic. Any `entropy` is valid; it selects where the
/// turns begin. The result is empty if `chosen` is.
std::vector<uint32_t> balanced_kinds(TopicSet chosen, uint32_t count, uint64_t entropy);

/// Returns whether the kind asks about Kind::protocol itself. In the other kinds, the protocol only supplies
/// the run.
bool is_about_protocol(const Kind& kind);

/// Returns whether `kind` is the first to have its Kind::origin, so that a list shows each origin once.
bool introduces_origin(const Kind& kind);

}  // namespace paxoscope::exam
