// Kind 5: three of five acceptors of Paxos hold one value. What can still become of another one?
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "exam/draft.h"
#include "exam/kinds.h"

namespace paxoscope::exam {

namespace {

constexpr uint32_t kAcceptors = 5, kMajority = 3;
constexpr int kMostTries = 8;  ///< who is refused learns of higher ballots

std::string held_by(const World::Host& host) {
  const Command* value = host.storage().at(1);
  return value == nullptr ? "" : std::string(value->label());
}

ServerSet holders(const Draft& run, const std::string& value) {
  ServerSet set = 0;
  for (const World::Host& host : run.world().hosts())
    if (held_by(host) == value) set |= server_bit(host.id);
  return set;
}

std::string chosen_value(const Draft& run) {
  if (run.chosen().length() == 0) return {};
  for (const World::Host& host : run.world().hosts())
    if (host.storage().identity(1) == run.chosen().at(1).identity) return held_by(host);
  return {};
}

/// Messages arrive or are lost as a ballot's draw says; one request may stay on its way for later.
struct Ballot {
  ServerId proposer;
  ServerSet heard;     ///< who promises
  ServerSet reached;   ///< whom its request to accept reaches
  ServerId late;       ///< 0: no request stays on its way
};

void play(Draft& run, const Ballot& ballot, const char* wish, uint64_t& late) {
  const std::string name = server_label(ballot.proposer);
  bool refused = wish == nullptr;
  if (wish != nullptr) run.act(concat("propose ", name, " ", wish));
  for (int tries = 0; tries < kMostTries; ++tries) {
    if (std::exchange(refused, false)) run.act(concat("fire ", name, " resend"));
    bool reached_phase_2 = false;
    while (true) {
      const auto flights = run.world().flights();
      const auto next = std::find_if(flights.begin(), flights.end(), [&](const World::Flight* flight) { return flight->info.id != late; });
      if (next == flights.end()) break;
      const std::string_view what = type_of(run.world().protocol().label((*next)->message));
      const FlightInfo info = (*next)->info;
      reached_phase_2 |= what == "Accept";
      if (what == "Accept" && info.to == ballot.late && late == 0) {
        late = info.id;
        continue;
      }
      const bool arrives = what == "Refused" || (what == "Prepare" && contains(ballot.heard, info.to)) || what == "Promise" ||
                           (what == "Accept" && contains(ballot.reached, info.to));
      refused |= what == "Refused";
      run.act(concat(arrives ? "deliver " : "drop ", info.id));
    }
    refused |= run.textbook() && !reached_phase_2;  // The paper's acceptors ignore a low ballot.
    if (!refused) return;
  }
}

struct Choice {
  std::string value;
  Draft run;
};

/// A client asks one of `group` for something new, and only they hear each other.
Choice next_choice(Draft run, ServerSet group) {
  run.act(concat("partition ", letters(group), "|", letters(all_servers(kAcceptors) & ~group)));
  const std::string name = server_label(first_of(group));
  run.act(concat("propose ", name, " soup"));
  run.settle();
  for (int tries = 0; tries < kMostTries && run.chosen().length() == 0; ++tries) {
    run.act(concat("fire ", name, " resend"));
    run.settle();
  }
  return {chosen_value(run), std::move(run)};
}

/// All majorities are tried.
std::vector<Choice> choices(const Draft& run) {
  std::vector<Choice> all;
  for (ServerSet group = 1; group <= all_servers(kAcceptors); ++group)
    if (count_of(group) == kMajority) all.push_back(next_choice(run, group));
  return all;
}

/// Whether somebody asks for `value` again, so that one more server accepts it. The request `late` may come too late to prevent that.
bool repeats(Draft run, const std::string& value, uint64_t late) {
  if (late != 0) run.act(concat("drop ", late));
  for (const World::Host& host : run.world().hosts()) {
    Draft again = run;
    again.act(concat("fire ", server_label(host.id), " resend"));
    again.settle();
    if ((holders(again, value) & ~holders(run, value)) != 0) return true;
  }
  return false;
}

/// Two proposers with a wish each, and up to three ballots.
Draft some_ballots(Rng& rng, const Question& question, Level level, uint64_t& late) {
  Draft run(in_mode_of(question, {"Can the value still be chosen?", "paxos", kAcceptors}), 1);
  const ServerSet all = all_servers(kAcceptors);
  const ServerId first = pick(rng, all), second = pick(rng, all & ~server_bit(first));
  const uint64_t ballots = by_level(level, 2, 2 + rng.below(2), 3);
  for (uint64_t i = 0; i < ballots; ++i) {
    const ServerId proposer = i % 2 == 0 ? first : second;
    const ServerSet own = server_bit(proposer), others = all & ~own;
    const ServerSet heard = own | pick_set(rng, others, kMajority - 1);
    const ServerSet reached = own | pick_set(rng, others, static_cast<uint32_t>(rng.below(3)));
    const bool keeps = late == 0 && rng.below(2) == 0 && (others & ~reached) != 0;
    play(run, {proposer, heard, reached, keeps ? pick(rng, others & ~reached) : ServerId{0}}, i < 2 ? kValues[i] : nullptr, late);
  }
  return run;
}

}  // namespace

bool draw_old_request(Rng& rng, Level level, Question& question) {
  const uint64_t way = wanted(question, by_level(level, 2, 3, 3));  // neither; accepted at most; chosen, too
  uint64_t late = 0;
  Draft run = some_ballots(rng, question, level, late);
  const bool first = count_of(holders(run, kValues[0])) == kMajority;
  const std::string held = kValues[first ? 0 : 1], other = kValues[first ? 1 : 0];
  if (count_of(holders(run, held)) != kMajority) return false;

  if (question.textbook && late != 0) {
    const MessageView request = seen(run.world(), *run.world().flights().front());
    if (depends_on_promise_by_accepting(run, request.to, request.epoch, true)) return false;
  }

  // What is on its way may arrive before somebody proposes anew, or never.
  Draft after = run;
  if (late != 0) after.act(concat("deliver ", late));
  const bool accepted = (holders(after, other) & ~holders(run, other)) != 0;
  if (way == 2 ? run.chosen().length() > 0 || holders(run, other) == 0 : accepted != (way == 1)) return false;
  std::vector<Choice> ends = choices(run);
  for (Choice& end : choices(after)) ends.push_back(std::move(end));
  const auto other_wins = std::find_if(ends.begin(), ends.end(), [&](const Choice& end) { return end.value == other; });
  const uint64_t right = other_wins != ends.end() ? 2 : accepted ? 1 : 0;
  if (right != way || (way == 0 && repeats(run, other, late))) return false;

  question.text = concat("Three of five Paxos acceptors have accepted ", held, ". Can ", other, " still be accepted, or even chosen?");
  question.detail = "No messages are in flight. Any server may still propose a new value, beginning with a new Prepare.";
  std::string to;
  if (late != 0) {
    const MessageView request = seen(run.world(), *run.world().flights().front());
    to = server_label(request.to);
    question.detail = concat("One message is in flight: an Accept from **", server_label(request.from), "** to **", to, "** for ", request.value, " in ballot ",
                             epoch_label(request.epoch), ". Any server may still propose a new value, beginning with a new Prepare.");
  }
  question.options = {{"No other acceptor can accept it", way == 0}, {"It can be accepted, but not chosen", way == 1}, {"It can still be chosen", way == 2}};
  question.answer = way == 0   ? concat("No other acceptor can accept ", other, ".")
                    : way == 1 ? concat("**", to, "** can accept ", other, ", but only ", held, " can be chosen.")
                               : concat("Yes, ", other, " can still be chosen.");
  question.rule = way == 2 ? concat("The three did not all accept ", held, " in the same ballot, so it is not chosen. A proposer adopts the value with the highest ballot among its promises, which may be ", other, ".")
                           : "Every majority includes one of the three, so the next proposer learns of their value and adopts it.";
  question.at = run.moment();
  if (way == 1) {
    Draft shown = run;
    shown.settle();
    question.proofs.push_back({concat(to, " accepts"), shown.moment()});
  }
  const Choice& next = way == 2 ? *other_wins : ends.back();
  question.proofs.push_back({concat(next.value, " is chosen"), next.run.moment()});
  for (Option& option : question.options) option.proof = question.proofs.size() - 1;
  question.options.front().proof = 0;
  return true;
}

}  // namespace paxoscope::exam
