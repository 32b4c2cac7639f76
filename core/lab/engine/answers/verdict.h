// Judges a scenario's claims against the answers.
#pragma once

#include "engine/answers/answers.h"
#include "engine/file/answer_claim.h"

namespace paxoscope {

/// `answers` must be those of `world`. A claim about an entry that no voter has is false, and so is its
/// negation.
bool claim_is_true(const AnswerClaim& claim, const World& world, const ExamAnswers& answers);
/// Returns false also if `text` is not a claim, or if the moment has no answers.
bool answer_claim_holds(std::string_view text, const World& world, const ChosenLog& chosen);

/// Returns the server that the claim's name at `position` stands for, or 0.
ServerId claimed_server(const AnswerClaim& claim, const World& world, size_t position = 0);

}  // namespace paxoscope
