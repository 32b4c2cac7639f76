#include "engine/answers/verdict.h"

#include <algorithm>
#include <set>

#include "feasibility/log_feasibility.h"
#include "world/initial_logs.h"

namespace paxoscope {
namespace {

bool can_lead(const ExamAnswers& answers, ServerId server, uint64_t term) {
  const Holdings& holdings = answers.holdings;
  if (!contains(holdings.voters, server)) return false;
  if (holdings.rule != RecoveryRule::by_votes) return true;
  const Candidacy& candidacy = *answers.candidacy_of(server);
  if (term == 0) return candidacy.can_win();
  if (term <= candidacy.next.term) return term == candidacy.next.term && candidacy.next.won;
  return election_in(holdings, candidacy, term).won;
}

bool are_only_winners(const AnswerClaim& claim, const World& world, const ExamAnswers& answers) {
  ServerSet named = 0, winners = 0;
  for (size_t i = 0; i < claim.names.size(); ++i) named |= server_bit(claimed_server(claim, world, i));
  for (const ServerId id : servers_in(answers.holdings.voters))
    if (can_lead(answers, id, 0)) winners |= server_bit(id);
  return named == winners;
}

bool are_only_values(const AnswerClaim& claim, const ExamAnswers& answers) {
  std::set<std::string> possible;
  for (const EntryFate& fate : answers.entries)
    if (fate.kept_by) possible.insert(fate.entry.label);
  return !answers.free_choice && possible == std::set<std::string>(claim.names.begin(), claim.names.end());
}

/// Returns whether the claim's positive form holds, or nothing if its subject does not exist.
std::optional<bool> positive_form(const AnswerClaim& claim, const World& world, const ExamAnswers& answers) {
  const Candidacy* candidacy =
      claim.names.empty() ? nullptr : answers.candidacy_of(claimed_server(claim, world));
  const EntryFate* entry = answers.entry(claim.index, claim.term);
  const EntryFate* value = claim.names.empty() ? nullptr : answers.value(claim.names[0]);
  switch (claim.kind) {
    case AnswerKind::can_win:
      return can_lead(answers, claimed_server(claim, world), claim.term);
    case AnswerKind::only_winners:
      return are_only_winners(claim, world, answers);
    case AnswerKind::votes_for:
      if (candidacy == nullptr) break;
      return contains(candidacy->next.supporters(), claimed_server(claim, world, 1));
    case AnswerKind::log_adopted:
      if (candidacy == nullptr) break;
      return candidacy->can_win();
    case AnswerKind::safe_up_to:
      return answers.safe_up_to == claim.index;
    case AnswerKind::entry_lost:
      if (entry == nullptr) break;
      return !entry->is_safe();
    case AnswerKind::entry_committed:
      if (entry == nullptr) break;
      return entry->kept_by.has_value();
    case AnswerKind::value_chosen:
      return value != nullptr && value->committed;
    case AnswerKind::nothing_chosen:
      return answers.chosen_value() == nullptr;
    case AnswerKind::value_possible:
      return answers.free_choice || (value != nullptr && value->kept_by);
    case AnswerKind::any_value:
      return answers.free_choice.has_value();
    case AnswerKind::only_values:
      return are_only_values(claim, answers);
    case AnswerKind::logs_possible:
      if (!has_initial_state(world.config())) return true;
      if (const auto kind = judge_initial_logs(world.config(), world.protocol().info()).kind;
          kind != LogVerdict::Kind::unknown)
        return kind == LogVerdict::Kind::possible;
  }
  return std::nullopt;
}

}  // namespace

ServerId claimed_server(const AnswerClaim& claim, const World& world, size_t position) {
  return find_named_server(world.config().initial_logs, claim.names[position]).value_or(0);
}

bool claim_is_true(const AnswerClaim& claim, const World& world, const ExamAnswers& answers) {
  return applies_to(claim, world.protocol().info()) && positive_form(claim, world, answers) == !claim.negated;
}

bool answer_claim_holds(std::string_view text, const World& world, const ChosenLog& chosen) {
  const Result<AnswerClaim> claim = parse_answer_claim(text);
  const Result<ExamAnswers> answers = exam_answers(world, chosen);
  return claim && answers && claim_is_true(*claim, world, *answers);
}

}  // namespace paxoscope
