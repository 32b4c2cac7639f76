// The answers in words, as the lab and the command line both show them.
#pragma once

#include <string>
#include <vector>

#include "engine/answers/answer_tone.h"
#include "engine/answers/answers.h"

namespace paxoscope {

/// A claim that prove_claim() can prove.
struct ProofOffer {
  std::string claim;  ///< "entry 3.2 can be lost"
  std::string label;  ///< "Lose it"
};

struct AnswerDetail {
  AnswerTone tone = AnswerTone::maybe;  ///< A heading has `maybe`.
  std::string text = {};
};

struct AnswerRow {
  std::string subject = {};  ///< "A (S1)", "Entry 3.2"
  std::string verdict = {};  ///< "can win term 4"
  AnswerTone tone = AnswerTone::maybe;
  std::string reason = {};
  std::vector<AnswerDetail> details = {};  ///< The votes.
  std::vector<ProofOffer> proofs = {};
};

struct AnswerSection {
  std::string question = {};
  std::string answer = {};
  std::vector<AnswerRow> rows = {};
  std::string rows_title = "Servers";
  /// The last sentence of `answer`, which is about the servers that are down. Empty if none is.
  std::string restarts = {};
};

struct AnswerSheet {
  std::vector<std::string> warnings = {};  ///< Why the answers may be wrong here.
  std::vector<AnswerSection> sections = {};
  std::vector<std::string> assumptions = {};
};

/// `answers` must be those of `world`.
AnswerSheet write_answer_sheet(const World& world, const ExamAnswers& answers);
/// Returns only the sheet's sections. They call each server by its typed name alone, except in claims.
std::vector<AnswerSection> write_typed_sections(const World& world, const ExamAnswers& answers);

/// Returns "S1, S2 and S4".
std::string typed_names(const WorldConfig& config, ServerSet servers, const char* last_separator = " and ");
/// Returns the sentence that says who could win if an AppendEntries carried a single entry.
std::string single_entry_caveat(const std::string& winners);

}  // namespace paxoscope
