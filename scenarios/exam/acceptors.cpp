// Kind 4: a message reaches an acceptor of Paxos.
#include <algorithm>

#include "base/text.h"
#include "scenarios/exam/draft.h"
#include "scenarios/exam/kinds.h"

namespace paxoscope::exam {

namespace {

const World::Flight* find(const World& world, uint64_t id) {
  for (const World::Flight* flight : world.flights())
    if (flight->info.id == id) return flight;
  return nullptr;
}

/// Two proposers, and messages that arrive in any order, or never.
Draft two_proposers(Rng& rng, uint32_t servers) {
  Draft run({"What does it answer?", "paxos", servers}, 1);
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
      run.act(concat(rng.below(6) == 0 ? "drop " : "deliver ", id));
    }
  }
  return run;
}

}  // namespace

bool draw_acceptor(Rng& rng, Level level, Question& question) {
  const uint64_t way = wanted(question, 6) % 3;  // refused, or one of the two ways to take part
  const bool wants_accept = wanted(question, 6) >= 3;
  Draft run = two_proposers(rng, by_level(level, 3, rng.below(2) == 0 ? 3 : 5, 5));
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
  const bool accepts = asked.name == "Accept";
  if (accepts != wants_accept) return false;
  bool accepted_before = false;
  for (const World::Host& host : run.world().hosts()) accepted_before |= bool(host.storage().accepted().ballot);
  if (!accepted_before) return false;

  Draft after = run;
  after.act(concat("deliver ", message.id));
  MessageView reply;
  for (const World::Flight* flight : after.world().flights())
    if (flight->info.from == message.to && flight->info.to == message.from) reply = seen(after.world(), *flight);
  if (reply.name.empty()) return false;
  const bool refused = reply.name == "Refused", chosen = after.chosen().length() > 0;
  const std::string reported = reply.attempts.empty() ? "" : reply.value;
  if (refused != (way == 0) || (!refused && (accepts ? chosen : !reported.empty()) != (way == 2))) return false;

  const std::string from = server_label(message.from), to = server_label(message.to), ballot = epoch_label(asked.epoch);
  question.text = accepts ? concat(from, " asks ", to, " to accept ", asked.value, " in ballot ", ballot, ". What happens?")
                          : concat(from, " asks ", to, " for a promise in ballot ", ballot, ". What does ", to, " answer?");
  question.detail = "Paxos: ballots compare by number, then by letter. All other messages are lost.";
  if (accepts) {
    question.options = {{concat(to, " accepts; ", asked.value, " is chosen"), !refused && chosen},
                        {concat(to, " accepts; nothing is chosen yet"), !refused && !chosen},
                        {concat(to, " refuses"), refused}};
  } else {
    question.options.push_back({"A promise: nothing accepted yet", !refused && reported.empty()});
    for (const char* value : kValues) question.options.push_back({concat("A promise, and its ", value), reported == value});
    question.options.push_back({"It refuses", refused});
  }
  question.answer = refused   ? concat(to, " refuses: it has promised a higher ballot.")
                    : accepts ? concat(to, " accepts: it has promised nothing above ", ballot, chosen ? concat("; ", asked.value, " is chosen.") : ".")
                              : concat(to, " promises", reported.empty() ? ", and has accepted nothing." : concat(", and reports ", reported, "."));
  question.rule = refused   ? "What counts is the promise, not the ballot in which it has accepted something."
                  : accepts ? "A value is chosen once a majority has accepted it in one and the same ballot."
                            : "A promise tells what the acceptor has accepted last, so that the proposer can go on with it.";
  question.at = run.moment();
  Draft shown = run;
  shown.settle(15'000);  // by itself it arrives a little later, and the answer is on its way
  question.proofs = {{concat(to, " answers"), shown.moment()}};
  return true;
}

}  // namespace paxoscope::exam
