// The sentences of the stories that have no leader.
#pragma once

#include "analysis/story/step_reasons.h"
#include "analysis/story/step_text.h"

namespace paxoscope {

struct MilestoneSentences {
  Sentences headline;
  Sentences reason = {};
};

/// Words a milestone that has a BallotDetail.
MilestoneSentences ballot_sentences(const StepMoment& moment, const Milestone& milestone);
/// Words a milestone that has an OperationDetail.
MilestoneSentences operation_sentences(const StepMoment& moment, const Milestone& milestone);
/// Returns whether the stage needs its reason also in a step that another one leads.
inline bool explains_aside(Stage stage) {
  return stage == Stage::ballot_stuck || stage == Stage::ballot_refused || stage == Stage::operation_stuck ||
         stage == Stage::operation_unanswered || stage == Stage::operation_ended;
}
/// Says whether a value is chosen, and who knows that.
Sentences describe_ballots_at_rest(const StepMoment& moment, const Milestone& rest);
/// Says which values the servers hold, and whether a read was stale.
Sentences describe_registers_at_rest(const StepMoment& moment);

/// Returns whether no safety rule is disabled and no invariant violated, so that claims::kSafetyRule holds.
bool keeps_safety_rules(const StepMoment& moment);
/// Says which replies the server of a stuck phase has counted, and why those of `asked` are missing.
Sentences missing_replies(const World& world, const Milestone& stuck, uint32_t needed, ServerSet asked);
/// Says what a client has been told of its read, or that it has no answer to any request.
Sentences answer_to_read(const HistoryEvent& answer);
/// Says which running servers cannot complete a request. With `reassures`, it also says if all can.
Sentences describe_reach(const StepMoment& moment, bool reassures);
/// Words the last step: the result, what still waits, who is out of reach, and the repair.
StepClaims claims_of_leaderless_rest(const StepMoment& moment, const Milestone& rest,
                                     const StepSetting& setting);

}  // namespace paxoscope
