#include "solve/paxos_replies.h"

#include <algorithm>
#include <span>

#include "base/quantity.h"
#include "base/text.h"
#include "solve/server_notation.h"

namespace paxoscope::solve::servers {
namespace {

using Steps = std::span<const AcceptorStep>;

/// Returns what the acceptor of the last of `steps` had accepted before it, or null.
const AcceptorStep* accepted_before(Steps steps) {
  const AcceptorStep* accepted = nullptr;
  for (const AcceptorStep& step : steps.first(steps.size() - 1))
    if (step.log == steps.back().log && !step.is_rejected && !step.value.empty()) accepted = &step;
  return accepted;
}

/// Returns the reply to the last of `steps`.
std::string reply_to(Steps steps) {
  const AcceptorStep& last = steps.back();
  if (last.is_rejected) {
    uint32_t promised = 0;
    for (const AcceptorStep& step : steps)
      if (step.log == last.log) promised = std::max(promised, step.ballot);
    return concat("rejects it, having promised ", promised);
  }
  if (!last.value.empty()) return concat("replies accepted(", last.ballot, ", ", last.value, ")");
  const AcceptorStep* accepted = accepted_before(steps);
  return concat("replies promise(", last.ballot, ", ",
                accepted == nullptr ? "none" : concat("(", accepted->ballot, ", ", accepted->value, ")"),
                ")");
}

/// Says what follows from the replies to the requests like `message` among `steps`.
std::string consequence_of(const TypedServers& typed, const PaxosMessage& message, Steps steps) {
  ServerSet agreed = 0;
  const AcceptorStep* highest = nullptr;
  for (size_t at = 0; at < steps.size(); ++at) {
    if (steps[at].is_rejected || steps[at].ballot != message.ballot || steps[at].value != message.value)
      continue;
    agreed |= server_bit(typed.acceptor_of(steps[at]));
    const AcceptorStep* reported = accepted_before(steps.first(at + 1));
    if (reported != nullptr && (highest == nullptr || reported->ballot > highest->ballot)) highest = reported;
  }
  if (count_of(agreed) <= typed.logs().size() / 2)
    return concat("Ballot ", message.ballot, " has no majority of ",
                  message.value.empty() ? "promises" : "acceptances", " so far.");
  if (!message.value.empty()) return concat("A majority has accepted it, so ", message.value, " is chosen.");
  return concat(
      "With all these promises, ", message.sender,
      highest == nullptr ? " may propose any value." : concat(" must propose ", highest->value, "."));
}

std::string replies_to(const TypedServers& typed, const PaxosMessage& message, size_t first_step) {
  const Steps steps = Steps(typed.steps()).first(message.steps_end);
  std::string text = message_text(typed, message) + ".";
  for (const size_t receiver : message.receivers) {
    const bool is_running = first_step < steps.size() && steps[first_step].log == receiver;
    text += concat(" ", typed.name(typed.logs()[receiver].server), " ",
                   is_running ? reply_to(steps.first(++first_step)) : "is down", ".");
  }
  return concat(text, " ", consequence_of(typed, message, steps));
}

}  // namespace

bool has_replies(const TypedServers& typed) {
  return !typed.messages().empty() || std::any_of(typed.steps().begin(), typed.steps().end(),
                                                  [](const AcceptorStep& step) { return step.is_rejected; });
}

void answer_replies(const TypedServers& typed, Answer& answer) {
  const Steps steps = typed.steps();
  size_t rejections = 0;
  for (size_t at = 0; at < steps.size(); ++at) {
    rejections += steps[at].is_rejected ? 1 : 0;
    if (typed.messages().empty())
      answer.details.push_back(concat(typed.name(typed.acceptor_of(steps[at])), " receives ",
                                      request_text(steps[at].ballot, steps[at].value), ", and ",
                                      reply_to(steps.first(at + 1)), "."));
  }
  size_t first_step = 0;
  for (const PaxosMessage& message : typed.messages()) {
    if (!message.is_crash()) answer.details.push_back(replies_to(typed, message, first_step));
    first_step = message.steps_end;
  }
  answer.verdict = rejections == 0 ? "No rejections" : quantity(rejections, "rejection");
  answer.tone = rejections == 0 ? AnswerTone::yes : AnswerTone::maybe;
  answer.reason =
      "An acceptor promises a ballot above its last promise, and reports the proposal that it accepted last. "
      "It accepts a proposal unless it has promised a higher ballot, and accepting counts as a promise.";
}

}  // namespace paxoscope::solve::servers
