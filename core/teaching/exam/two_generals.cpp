// Kind 21: what can each of two generals know when messengers may be captured?
#include <array>

#include "base/text.h"
#include "exam/draft.h"
#include "exam/kinds.h"
#include "view/describe_text.h"

namespace paxoscope::exam {
namespace {

/// A run in which some messages arrive, after which the link is cut for good.
struct CutExchange {
  Moment before_cut;
  Moment end;
  std::array<std::vector<std::string>, 2> received;  ///< The names of the messages that reached A and B.

  bool looks_like(const CutExchange& other, ServerId general) const {
    return received[general - 1] == other.received[general - 1];
  }
};

/// The generals take turns, so only one message is in flight at a time.
struct GeneralsExchange {
  std::vector<std::string> messages;  ///< "message 1", "message 2"…
  std::string labels;                 ///< Their names in the protocol that stands in for the generals.
  std::vector<CutExchange> runs;      ///< Indexed by the number of messages that arrive.
};

GeneralsExchange play_every_cut(const char* protocol, uint64_t day) {
  Draft run({.title = "The two generals", .protocol = protocol, .servers = 2}, 1);
  run.act(concat("propose A day=", day));
  GeneralsExchange exchange;
  std::array<std::vector<std::string>, 2> received;
  for (;;) {
    Draft cut = run;
    cut.act("cut A-B");
    exchange.runs.push_back({run.moment(), cut.moment(), received});
    if (!run.busy()) return exchange;
    PAXO_ASSERT(run.world().flights().size() == 1);
    const MessageView message = seen(run.world(), *run.world().flights().front());
    exchange.messages.push_back(concat("message ", exchange.messages.size() + 1));
    append_item(exchange.labels, ", ", message.name);
    received[message.to - 1].push_back(message.name);
    run.step();
  }
}

void ask_who_can_tell(const GeneralsExchange& exchange, size_t fewer, size_t more, Question& question) {
  const CutExchange &first = exchange.runs[fewer], &second = exchange.runs[more];
  const bool a_can = !first.looks_like(second, 1), b_can = !first.looks_like(second, 2);
  question.text = "Which of the two generals can tell these runs apart?";
  question.detail += concat(" In one run, the last to arrive is ", exchange.messages[fewer - 1],
                            ". In the other, it is ", exchange.messages[more - 1], ".");
  question.options = {{"Only A", a_can && !b_can},
                      {"Only B", b_can && !a_can},
                      {"Both", a_can && b_can},
                      {"Neither", !a_can && !b_can}};
  question.answer =
      a_can && b_can ? "Both: each receives a message in one run that it does not receive in the other."
                     : concat("Only ", a_can ? "A" : "B", ", which receives ", exchange.messages[more - 1],
                              " in just one of them. Its sender sees the same in both, and must act alike.");
  question.at = first.before_cut;
  question.proofs = {{concat(capital(exchange.messages[more - 1]), " arrives"), second.end},
                     {concat(capital(exchange.messages[fewer]), " is lost"), first.end}};
}

void ask_what_is_certain(const GeneralsExchange& exchange, size_t arrived, ServerId general,
                         Question& question) {
  size_t certain = 0;
  while (!exchange.runs[certain].looks_like(exchange.runs[arrived], general)) ++certain;
  const std::string name = server_label(general);
  question.text =
      concat("What is the last message between the two generals that **", name, "** knows to have arrived?");
  question.detail += concat(" In fact, the last to arrive is ", exchange.messages[arrived - 1], ".");
  for (size_t count = 0; count <= exchange.messages.size(); ++count)
    question.options.push_back(
        {count == 0 ? "None" : capital(exchange.messages[count - 1]), count == certain});
  question.answer =
      certain == arrived
          ? concat(question.options[arrived].words, ", which ", name, " has received itself.")
          : concat(question.options[certain].words, ": ", name, " would see exactly the same if its ",
                   exchange.messages[certain], " had been lost.");
  question.at = exchange.runs[arrived].before_cut;
  const CutExchange& shortest = exchange.runs[certain];
  question.proofs = {{concat("The shortest run that ", name, " may be in"), shortest.end, 0,
                      certain == arrived ? 0 : shortest.before_cut.event}};
}

}  // namespace

bool draw_two_generals(Rng& rng, Level level, Question& question) {
  const uint64_t day = rng.between(1, 99);
  const GeneralsExchange exchange = play_every_cut(level == Level::easy ? "2pc" : "3pc", day);
  question.detail =
      concat("To agree on attacking on day ", day,
             ", A sends B the plan. They then take turns to confirm the previous message, until ",
             exchange.messages.size(), " messages have been sent (labelled ", exchange.labels,
             " in the picture). Any messenger can be captured.");
  question.rule =
      "A general knows only what it has received. The sender of the last message never learns whether it "
      "arrived, however long the exchange is.";

  const auto arrived = static_cast<size_t>(rng.between(by_level(level, 1, 1, 3), by_level(level, 3, 5, 5)));
  const auto one_or_two = static_cast<uint32_t>(rng.between(1, 2));
  if (wanted(question, 2) == 0) {
    ask_what_is_certain(exchange, arrived, one_or_two, question);
    return true;
  }
  if (arrived + one_or_two > exchange.messages.size()) return false;
  ask_who_can_tell(exchange, arrived, arrived + one_or_two, question);
  return true;
}

}  // namespace paxoscope::exam
