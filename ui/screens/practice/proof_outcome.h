// What has come of a proof's run, in the view that the lab has for it.
#pragma once

#include <cstdint>

#include "analysis/subjects/subject_picture.h"
#include "exam/exam.h"
#include "ui/screens/practice/parts.h"

namespace paxoscope::ui {

/// While a proof is shown, this takes the place of the question's own table.
struct ProofOutcome {
  enum class View : uint8_t { none, logs, acceptors, certificates, state_table, events };

  View view = View::none;
  SubjectPicture picture = {};  ///< It stands under `view`.
};

/// One moment of a proof.
struct ProofMoment {
  const exam::Question& question;
  const Observation& asked;  ///< The moment that the question is about.
  const Run& run;
  const Observation& seen;  ///< The run's current event.
};

/// Returns an empty outcome for the kinds of question whose own picture shows the answer.
ProofOutcome describe_proof_outcome(const ProofMoment& moment);

/// Heights in device pixels. Both are 0 for an empty outcome.
struct OutcomeHeights {
  float least = 0;  ///< With less, rows would be hidden.
  float wanted = 0;
};
OutcomeHeights outcome_heights(const ProofOutcome& outcome, const Observation& seen, float width);

void draw_proof_outcome(Context& context, const Rect& area, LessonLook& look, const Sheet& sheet,
                        const ProofOutcome& outcome);

/// In a question on linearizability, marks the one operation that has to be removed. The checker marks those
/// at which its search fails, which may be others.
void mark_operation_to_remove(const exam::Question& question, const Observation& asked, Observation& seen);

}  // namespace paxoscope::ui
