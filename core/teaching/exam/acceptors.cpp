// Kind 4: a message reaches an acceptor of Paxos.
#include <algorithm>

#include "base/text.h"
#include "exam/draft.h"
#include "exam/kinds.h"
#include "view/fields.h"

namespace paxoscope::exam {

namespace {

const World::Flight* find(const World& world, uint64_t id) {
  for (const World::Flight* flight : world.flights())
    if (flight->info.id == id) return flight;
  return nullptr;
}

/// Two proposers, and messages that arrive in any order, or never.
Draft two_proposers(Rng& rng, const Question& question, uint32_t servers) {
  Draft run(in_mode_of(question, {"How does the acceptor reply?", "paxos", servers}), 1);
  const ServerSet proposers = pick_set(rng, all_servers(servers), 2);
  size_t asked = 0;
  for (uint64_t events = 5 + rng.below(6 * servers); events > 0; --events) {
    const auto flights = run.world().flights();
    if (asked < 2 && (flights.empty() || rng.below(4) == 0)) {
      const ServerId first = first_of(proposers);
      const ServerId who = asked == 0 ? first : first_of(proposers & ~server_bit(first));
      run.act(concat("propose ", server_label(who), " ", kValues[asked++]));
    } else if (flights.empty() || rng.below(10) == 0) {
      run.act(concat("fire ", server_label(pick(rng, proposers)), " resend"));
    } else {
      const uint64_t id = flights[rng.below(flights.size())]->info.id;
      // The paper's proposers never repeat a request, so only the network brings an acceptor the same ballot twice.
      if (question.textbook && rng.below(12) == 0) run.act(concat("duplicate ", id));
      run.act(concat(rng.below(6) == 0 ? "drop " : "deliver ", id));
    }
  }
  return run;
}

}  // namespace

bool draw_acceptor(Rng& rng, Level level, Question& question) {
  const uint64_t way = wanted(question, 6) % 3;  // refused, or one of the two ways to take part
  const bool wants_accept = wanted(question, 6) >= 3;
  Draft run = two_proposers(rng, question, by_level(level, 3, rng.below(2) == 0 ? 3 : 5, 5));
  if (run.chosen().length() > 0) return false;
  std::vector<const World::Flight*> requests;
  for (const World::Flight* flight : run.world().flights())
    if (flight->info.from != flight->info.to && run.world().protocol().label(flight->message).family == MessageFamily::request)
      requests.push_back(flight);
  if (requests.empty()) return false;
  const FlightInfo message = requests[rng.below(requests.size())]->info;
  for (const World::Flight* flight : run.world().flights())
    if (flight->info.id != message.id) run.act(concat("drop ", flight->info.id));

  const MessageView asked = seen(run.world(), *find(run.world(), message.id));
  const bool accepts = type_of(asked) == "Accept";
  if (accepts != wants_accept) return false;
  bool accepted_before = false;
  for (const World::Host& host : run.world().hosts()) accepted_before |= bool(host.storage().accepted().ballot);
  if (!accepted_before) return false;
  if (question.textbook && depends_on_promise_by_accepting(run, message.to, asked.epoch, accepts)) return false;

  Draft after = run;
  after.act(concat("deliver ", message.id));
  MessageView reply;
  for (const World::Flight* flight : after.world().flights())
    if (flight->info.from == message.to && flight->info.to == message.from) reply = seen(after.world(), *flight);
  if (reply.from == 0 && !question.textbook) return false;
  const bool refused = reply.from == 0 || reply.traits.reply == ReplyKind::negative, chosen = after.chosen().length() > 0;
  const auto value_in = [](const MessageView& view) {
    const Field* value = find_field(view.fields, field_id::kValue);
    return value != nullptr ? value->value.text : std::string();
  };
  const std::string proposed = value_in(asked), reported = value_in(reply);
  if (refused != (way == 0) || (!refused && (accepts ? chosen : !reported.empty()) != (way == 2))) return false;

  const std::string from = server_label(message.from), to = server_label(message.to), ballot = epoch_label(asked.epoch);
  question.text = accepts ? concat("In Paxos, ", to, " receives Accept (ballot ", ballot, ", ", proposed, ") from ", from, ". What happens?")
                          : concat("In Paxos, ", to, " receives Prepare (ballot ", ballot, ") from ", from, ". How does it reply?");
  question.detail = "Ballots are ordered by number, then by letter. All other messages are lost.";
  if (question.textbook) question.detail += " Acceptors follow Paxos Made Simple.";
  // The table shows only each acceptor's last acceptance, but an earlier one counts toward a majority too.
  for (const ServerId id : servers_in(chosen ? after.chosen().at(1).by : 0))
    if (asked.epoch < run.host(id).storage().accepted().ballot)
      question.detail += concat(" Earlier, ", server_label(id), " accepted ballot ", ballot, ".");
  const char* rejects = question.textbook ? " ignores or rejects the request" : " rejects the request";
  if (accepts) {
    question.options = {{concat(to, " accepts; ", proposed, " is chosen"), !refused && chosen},
                        {concat(to, " accepts; nothing is chosen yet"), !refused && !chosen},
                        {concat(to, rejects), refused}};
  } else {
    question.options.push_back({"Promise, with no accepted value", !refused && reported.empty()});
    for (const char* value : kValues) question.options.push_back({concat("Promise, reporting ", value), reported == value});
    question.options.push_back({concat("It", rejects), refused});
  }
  question.answer = refused   ? concat(to, rejects, ": it has promised a higher ballot.")
                    : accepts ? concat(to, " accepts, ", chosen ? concat("and ", proposed, " is chosen.") : "but nothing is chosen yet.")
                              : concat(to, " sends a Promise ", reported.empty() ? "with no accepted value." : concat("that reports ", reported, "."));
  question.rule = refused   ? "An acceptor compares a request with the highest ballot it has promised, not with the ballot it last accepted."
                  : accepts ? concat("It has promised no ballot above ", ballot, ". A value is chosen once a majority has accepted it in the same ballot.")
                            : "A Promise reports the last value that the acceptor accepted, if any, so that the proposer can adopt it.";
  const bool repeats_promise = !accepts && asked.epoch == run.world().host(message.to)->facts.promised;
  if (repeats_promise && question.textbook) {
    question.answer = concat(to, rejects, ": it has already promised this ballot.");
    question.rule = "An acceptor promises only a ballot that is strictly higher than every Prepare that it has answered.";
  } else if (repeats_promise) {
    // The options keep their order and the question its text, so result codes keep their meaning.
    question.options.back().also_accepted = true;
    question.answer += " Rejecting is also correct.";
    question.rule = concat("Paxos Made Simple promises only ballots above ", ballot,
                           ". The simulator repeats its Promise in case it was lost. Both are safe.");
  }
  question.at = run.moment();
  Draft shown = run;
  shown.settle(15'000);  // by itself it arrives a little later, and the answer is on its way
  question.proofs = {{concat(to, reply.from == 0 ? " ignores it" : " replies"), shown.moment()}};
  return true;
}

}  // namespace paxoscope::exam
