#include "ui/cli/reports/run_answers.h"

#include "base/text.h"
#include "engine/answers/answer_sheet.h"
#include "engine/answers/running_servers.h"
#include "engine/run/proof_branch.h"

namespace paxoscope::command {
namespace {

Json letters_json(ServerSet servers) {
  Json json = Json::array();
  for (const ServerId id : servers_in(servers)) json.push_back(server_label(id));
  return json;
}

Json election_json(const Election& election) {
  // By CastVote::Reason.
  static constexpr const char* kReasons[] = {"own",        "up_to_date", "already_given",
                                             "better_log", "later_term", "already_voted"};
  Json votes = Json::array();
  for (const CastVote& vote : election.votes)
    votes.push_back({{"server", server_label(vote.voter)},
                     {"granted", vote.granted()},
                     {"reason", kReasons[static_cast<size_t>(vote.reason)]}});
  return {{"term", election.term}, {"won", election.won}, {"votes", std::move(votes)}};
}

void add_log_answers(Json& json, const ExamAnswers& answers) {
  const bool by_votes = answers.holdings.rule == RecoveryRule::by_votes;
  const ServerSet winners = winners_of(answers);
  json["candidates"] = Json::array();
  for (const Candidacy& candidacy : answers.candidacies) {
    Json elections = Json::array({election_json(candidacy.next)});
    if (candidacy.earliest.term != candidacy.next.term)
      elections.push_back(election_json(candidacy.earliest));
    json["candidates"].push_back(
        {{"server", server_label(candidacy.server)}, {"elections", std::move(elections)}});
  }
  json["can_win"] = letters_json(by_votes ? winners : answers.holdings.voters);
  if (!answers.holdings.ranks_slots()) json["adoptable_logs"] = letters_json(winners);
  json["safe_up_to"] = answers.safe_up_to;
  json["entries"] = Json::array();
  for (const EntryFate& fate : answers.entries)
    json["entries"].push_back({{"index", fate.index},
                               {"term", fate.entry.term},
                               {"servers", letters_json(fate.holders)},
                               {"safe", fate.is_safe()},
                               {"can_be_committed", fate.kept_by.has_value()},
                               {"can_be_lost", !fate.is_safe()}});
}

void add_value_answers(Json& json, const ExamAnswers& answers) {
  const EntryFate* chosen = answers.chosen_value();
  json["chosen"] = chosen != nullptr ? Json(chosen->entry.label) : Json();
  json["can_be_chosen"] = Json::array();
  for (const EntryFate& fate : answers.entries)
    if (fate.kept_by) json["can_be_chosen"].push_back(fate.entry.label);
  json["any_value"] = answers.free_choice.has_value();
}

Json proof_json(const Run& run, const ExamAnswers& answers, const std::string& claim) {
  const Result<Moves> moves = proof_for_run(run.simulation(), answers, claim);
  if (!moves) return {{"claim", claim}, {"error", moves.error().text}};
  Json journal = Json::array();
  for (size_t i = 0; i < moves->size(); ++i)
    if (const std::optional<Action>& move = (*moves)[i])
      journal.push_back({{"after_event", run.event() + i}, {"action", format_action(*move)}});
  return {{"claim", claim}, {"actions", std::move(journal)}};
}

}  // namespace

Json answers_json(const Run& run) {
  Json json{{"event", run.event()}};
  const Result<ExamAnswers> answers = exam_answers(run.world(), run.simulation().state().chosen);
  if (!answers) {
    json["error"] = answers.error().text;
    return json;
  }
  if (answers->holdings.rule == RecoveryRule::single_value)
    add_value_answers(json, *answers);
  else
    add_log_answers(json, *answers);
  json["down"] = letters_json(stopped_voters(run.world(), answers->holdings));
  if (answers->holdings.rule == RecoveryRule::by_votes)
    json["can_win_without_restarts"] =
        letters_json(winners_of(answers_without_restarts(run.world(), *answers)));
  const AnswerSheet sheet = write_answer_sheet(run.world(), *answers);
  json["warnings"] = sheet.warnings;
  json["assumptions"] = sheet.assumptions;
  json["proofs"] = Json::array();
  for (const AnswerSection& section : sheet.sections)
    for (const AnswerRow& row : section.rows)
      for (const ProofOffer& offer : row.proofs)
        json["proofs"].push_back(proof_json(run, *answers, offer.claim));
  return json;
}

std::vector<std::string> answer_lines(const Run& run) {
  const std::string moment = run.event() == 0 ? "the initial state" : concat("event ", run.event());
  const Result<ExamAnswers> answers = exam_answers(run.world(), run.simulation().state().chosen);
  if (!answers) return {concat("No answers for ", moment, ": ", answers.error().text, ".")};
  const AnswerSheet sheet = write_answer_sheet(run.world(), *answers);
  std::vector<std::string> lines = {concat("Answers for ", moment)};
  for (const std::string& warning : sheet.warnings) lines.push_back("  Warning: " + warning);
  for (const AnswerSection& section : sheet.sections) {
    lines.push_back(concat("  ", section.question, " ", section.answer));
    for (const AnswerRow& row : section.rows) {
      lines.push_back(concat("    ", row.subject, ": ", row.verdict, ". ", row.reason));
      for (const AnswerDetail& detail : row.details) lines.push_back("      " + detail.text);
    }
  }
  for (const std::string& assumption : sheet.assumptions) lines.push_back("  " + assumption);
  return lines;
}

}  // namespace paxoscope::command
