// The question kinds whose pictures come from a run's timeline: logical clocks and failure detectors.
#pragma once

#include <string>

#include "exam/exam.h"
#include "exam/kind_numbers.h"

namespace paxoscope::exam {

inline bool has_timeline_picture(const Question& question) {
  return question.kind == kLogicalClocksKind || question.kind == kFailureDetectorsKind;
}

/// Counts a receipt and its reply as one event, as released exam IDs require.
bool draw_logical_clocks(Rng& rng, Level level, Question& question);
/// Counts them as two events, as textbooks do.
bool draw_separate_clock_events(Rng& rng, Level level, Question& question);
bool draw_failure_detectors(Rng& rng, Level level, Question& question);

/// Returns the view whose timestamps explain the answer to a question on logical clocks.
StepView explaining_view(const Question& question);

/// Returns the table of a question on failure detectors, for a printed sheet.
std::string detector_question_html(const Question& question);

}  // namespace paxoscope::exam
