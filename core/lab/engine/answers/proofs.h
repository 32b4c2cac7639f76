// Runs that prove what the answers say can happen.
#pragma once

#include "engine/answers/answers.h"
#include "engine/file/answer_claim.h"

namespace paxoscope {

/// Returns moves from `world` after which the claim has come true: the server leads, the log is adopted, the
/// entry is committed or gone from every log, or the value is chosen. They have been played on the real
/// replicas, and the first is an action. A server that is down restarts only if the claim is about an entry,
/// or needs that server. Fails if the claim is false, is not of this form, or no run was found.
Result<Moves> prove_claim(const AnswerClaim& claim, const World& world, const ExamAnswers& answers);

/// Returns whether the claim about the moment of `answers` has come true in `later`.
bool has_come_true(const AnswerClaim& claim, const ExamAnswers& answers, const World& later);

}  // namespace paxoscope
