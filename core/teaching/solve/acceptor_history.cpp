#include "solve/acceptor_history.h"

#include <algorithm>

#include "base/text.h"

namespace paxoscope::solve::servers {
namespace {

std::string proposal_of(const AcceptorStep& step) {
  return concat("(", step.ballot, ", ", step.value, ")");
}

bool is_majority(const TypedServers& typed, ServerSet acceptors) {
  return count_of(acceptors) > typed.logs().size() / 2;
}

/// Returns the acceptors that can have promised `ballot`. If the text shows no such promise, it leaves out
/// that phase, and any acceptor that has reached the ballot can have.
ServerSet promisers_of(const TypedServers& typed, uint32_t ballot) {
  ServerSet promisers = 0;
  for (const InitialLog& log : typed.logs())
    if (log.term.value_or(ballot) >= ballot) promisers |= server_bit(log.server);
  const auto is_prepare = [&](const AcceptorStep& step) {
    return step.ballot == ballot && step.value.empty();
  };
  if (std::none_of(typed.steps().begin(), typed.steps().end(), is_prepare)) return promisers;
  for (const InitialLog& log : typed.logs())
    if (!log.term && (!log.is_down || !typed.messages().empty()))
      promisers &= ~server_bit(log.server);  // Its history is empty.
  for (const AcceptorStep& step : typed.steps()) promisers &= ~server_bit(typed.acceptor_of(step));
  ServerSet higher = 0;
  for (const AcceptorStep& step : typed.steps()) {
    // Messages are in order, and a proposer has its promises before it sends an Accept.
    if (!typed.messages().empty() && step.ballot == ballot && !step.value.empty()) break;
    const ServerSet acceptor = server_bit(typed.acceptor_of(step));
    if (step.ballot > ballot) higher |= acceptor;
    if (is_prepare(step) && !step.is_rejected) promisers |= acceptor & ~higher;
  }
  return promisers;
}

std::string step_in_words(const TypedServers& typed, const AcceptorStep& step) {
  return concat(typed.name(typed.acceptor_of(step)), step.is_rejected ? " was sent " : " accepted ",
                proposal_of(step));
}

/// Returns the rule that forbids the acceptance `step`, or nothing.
std::string broken_rule(const TypedServers& typed, const AcceptorStep& step) {
  const std::string accepted = step_in_words(typed, step);
  const ServerSet promisers = promisers_of(typed, step.ballot);
  const AcceptorStep nothing{.value = step.value};  // An acceptor that reports nothing allows any value.
  std::vector<const AcceptorStep*> reports(kMaxServers + 1, &nothing);
  for (const AcceptorStep& other : typed.steps()) {
    if (other.value.empty()) continue;
    if (other.ballot < step.ballot && !other.is_rejected) reports[typed.acceptor_of(other)] = &other;
    if (other.ballot == step.ballot && other.value != step.value)
      return concat("One value per ballot: ", accepted, ", but ", step_in_words(typed, other), ".");
  }
  if (!is_majority(typed, promisers))
    return concat("Phase 1: ", accepted, ", but no quorum has promised ballot ", step.ballot, ".");
  const AcceptorStep* rival = &nothing;
  for (const ServerId id : servers_in(promisers)) {
    ServerSet quorum = 0;
    for (const ServerId other : servers_in(promisers))
      if (reports[other]->ballot <= reports[id]->ballot) quorum |= server_bit(other);
    if (!is_majority(typed, quorum)) continue;
    if (reports[id]->value == step.value) return {};
    rival = reports[id];
  }
  return concat("Value selection: ", accepted, ", but every quorum of promises makes ballot ", step.ballot,
                " adopt another value. For example, ", typed.name(typed.acceptor_of(*rival)), " reports ",
                proposal_of(*rival), ".");
}

}  // namespace

ServerSet acceptors_with(const TypedServers& typed, uint32_t ballot, std::string_view value) {
  ServerSet acceptors = 0;
  for (const AcceptorStep& step : typed.steps())
    if (step.ballot == ballot && step.value == value && !step.is_rejected)
      acceptors |= server_bit(typed.acceptor_of(step));
  return acceptors;
}

Result<void> check_steps(const TypedServers& typed, const InitialLog& log) {
  const std::string name = typed.name(log.server);
  if (typed.steps().empty() || log.value.empty() ||
      contains(acceptors_with(typed, log.terms[0], log.value), log.server))
    return {};
  return fail(concat("write what ", name, " has accepted as a step too, as in 'p3 a3x'"));
}

void answer_steps(const TypedServers& typed, Answer& answer) {
  if (typed.steps().empty()) return;
  if (answer.tone == AnswerTone::yes)
    answer.reason =
        "Each accepted proposal has a quorum of promises that allows its value. The run reaches the same "
        "final state, possibly by other steps.";
  uint32_t lowest = UINT32_MAX;
  for (const AcceptorStep& step : typed.steps()) {
    std::string rule = step.value.empty() || step.ballot >= lowest ? "" : broken_rule(typed, step);
    if (rule.empty()) continue;
    lowest = step.ballot;
    answer.verdict = "No";
    answer.tone = AnswerTone::no;
    answer.reason = std::move(rule);
    answer.runs.clear();
    answer.evidence.notes.assign(typed.logs().size(), {});
    answer.evidence.notes[step.log] = {AnswerTone::no, "breaks the rule"};
  }
}

const AcceptorStep* first_chosen(const TypedServers& typed) {
  const AcceptorStep* first = nullptr;
  for (const AcceptorStep& step : typed.steps())
    if (!step.value.empty() && (first == nullptr || step.ballot < first->ballot) &&
        is_majority(typed, acceptors_with(typed, step.ballot, step.value)))
      first = &step;
  return first;
}

}  // namespace paxoscope::solve::servers
