// Reads the statements that refer to listed events: messages, starting clocks and questions.
#include <algorithm>
#include <array>

#include "base/ascii.h"
#include "base/quantity.h"
#include "base/text.h"
#include "base/words.h"
#include "notation/vocabulary.h"
#include "solve/translator/clock_translator.h"

namespace paxoscope::solve::clocks {
namespace {

/// The places in a message's phrase that hold its two events.
constexpr Kinds kSender = kEvent | kEnd << 1, kReceiver = kEvent | kEnd << 2;

/// The ways to state a message, longest first. The message's name may precede each, and is optional wherever
/// kMessage stands. kProcess is the process at the other end.
constexpr std::array<Kinds, 6> kMessagePhrases[] = {
    {kSender, kArrow, kReceiver},
    {kSender, kSeparator, kMessage, kArrow, kReceiver},
    {kReceiver, kBackArrow, kSender},
    {kSender, kTo, kReceiver},
    {kFrom, kSender, kTo, kReceiver},
    {kTo, kReceiver, kFrom, kSender},
    {kSender, kSend, kMessage, kTo, kReceiver},
    {kSend, kMessage, kFrom, kSender, kTo, kReceiver},
    {kSend, kMessage, kSender, kTo, kReceiver},
    {kReceiver, kReceive, kMessage, kFrom, kSender},
    {kSend, kSender, kReceive, kReceiver},
    {kSend, kSender, kSeparator, kReceive, kReceiver},
    {kFrom, kSender, kReceive, kReceiver},
    {kFrom, kSender, kSeparator, kReceive, kReceiver},
    {kSend, kSender, kTo, kProcess},
    {kSender, kSend, kMessage, kTo, kProcess},
    {kReceiver, kReceive, kMessage, kFrom, kProcess},
    {kReceive, kReceiver, kFrom, kProcess},
    {kOpen, kSender, kSeparator, kReceiver, kClose},
    {kSender, kSend, kSeparator, kReceive, kReceiver},
    {kSender, kSend, kMessage},
    {kReceiver, kReceive, kMessage},
    {kSend, kMessage, kSender},
    {kReceive, kMessage, kReceiver},
};

class FactReader {
 public:
  explicit FactReader(Draft& execution) : execution_(execution) {}

  Result<void> read(Statement& statement);
  void warn_of_readings();

 private:
  /// What a phrase of kMessagePhrases has matched.
  struct Match {
    uint32_t sender = kNone;
    uint32_t receiver = kNone;
    uint32_t peer = kNone;
    std::string message = {};
    size_t end = 0;  ///< The position after the phrase, or 0 if there is none.
  };

  [[nodiscard]] bool is(size_t at, Kinds kinds) const { return statement_->is(at, kinds); }
  [[nodiscard]] const std::string& text(size_t at) const { return statement_->words[at].text; }
  /// Returns the position of the event or the process that a word of kind kEvent or kProcess names.
  [[nodiscard]] uint32_t index(size_t at) const { return statement_->words[at].numbers[0]; }
  [[nodiscard]] tl::unexpected<Error> refused(const std::string& cause) const {
    return refuse(statement_->line, cause);
  }
  /// Refuses the statement, and blames its first unknown name if it has one.
  [[nodiscard]] tl::unexpected<Error> unreadable(const char* fix) const;
  void resolve_names();
  [[nodiscard]] Match match_phrase(size_t first) const;
  Result<void> add_arrow(const Match& match);
  Result<void> read_messages();
  Result<void> read_lost_message();
  Result<void> read_order();
  Result<void> read_starts();
  Result<void> read_comparisons();
  Result<void> read_cut();
  Result<void> skip_prose();

  Draft& execution_;
  Statement* statement_ = nullptr;
  bool has_messages_ = false;
  bool has_bare_messages_ = false;  ///< Some had no enumerator.
  uint32_t question_line_ = 0;      ///< A sentence after which "a -> b" may be a question.
};

tl::unexpected<Error> FactReader::unreadable(const char* fix) const {
  for (size_t at = 0; at < statement_->size(); ++at)
    if (is(at, kName) && !is_message_name(text(at)) && !is_numbered(text(at), 'p') &&
        !statement_->has(kWord | kOther | kStart) && statement_->text.find(':') == std::string::npos)
      return refused(
          concat("no event is named ", text(at), "; add it to its process's line, or correct the name"));
  return refused(concat("cannot read ", quote(statement_->text), "; ", fix));
}

void FactReader::resolve_names() {
  Statement& statement = *statement_;
  for (size_t at = 0; at < statement.size(); ++at) {
    uint32_t event = kNone, process = kNone;
    if (is(at, kAnyName)) {
      process = execution_.find_process(text(at));
      event = execution_.find_event(text(at), process == kNone && is_ascii_digit(text(at).back()));
    } else if (const size_t name = at + (is(at + 1, kOpen) ? 2 : 1);
               is(at, kSend | kReceive) && is(name, kAnyName) &&
               (statement.is_question || statement.has(kCompare | kCut))) {
      // A question may call an event "send(m1)".
      uint32_t count = 0;
      for (const Endpoint& end : execution_.endpoints)
        if (end.is_send == is(at, kSend) && equal_ignoring_case(end.message, text(name)))
          event = ++count == 1 ? end.event : kNone;
      if (event != kNone) statement.erase(name);
    }
    if (event == kNone && process == kNone) continue;
    statement.words[at].kind = event != kNone ? kEvent : kProcess;
    statement.words[at].numbers = {event != kNone ? event : process};
  }
}

FactReader::Match FactReader::match_phrase(size_t first) const {
  for (const std::array<Kinds, 6>& phrase : kMessagePhrases) {
    Match match;
    size_t at = first;
    if (is(at, kMessage)) match.message = text(at++);
    bool fits = true;
    for (const Kinds part : phrase) {
      if (part == kMessage && match.message.empty() && is(at, kMessage)) match.message = text(at++);
      if (part == kMessage || part == 0) continue;
      fits = is(at, part);
      if (!fits) break;
      if (is(at, kEvent | kProcess))
        (part == kSender ? match.sender : part == kReceiver ? match.receiver : match.peer) = index(at);
      ++at;
    }
    if (!fits) continue;
    match.end = at;
    return match;
  }
  return {};
}

Result<void> FactReader::add_arrow(const Match& match) {
  const Event &from = execution_.events[match.sender], &to = execution_.events[match.receiver];
  if (from.process != to.process || match.sender >= match.receiver || !match.message.empty())
    return execution_.add_message(match.sender, match.receiver, match.message, statement_->line);
  execution_.warn(Reading::within_process,
                  concat(from.name, " → ", to.name, " is read as the order within ",
                         execution_.processes[from.process].name, ", and not as a message"));
  return {};
}

Result<void> FactReader::read_messages() {
  Statement& statement = *statement_;
  const char* const fix =
      "write a message as 'a -> d' and a question as 'compare a d', or put # before a comment";
  if (question_line_ != 0 && statement.has(kAnyArrow))
    return refused(concat("this could be a message or a part of the question on line ", question_line_,
                          "; move a message above that line, or end a question with ?"));
  if (statement.begins_with_order && !statement.has(kMessagesNoun | kVerb)) {
    if (statement.matches({kEvent, kArrow | kTo, kEvent, kArrow | kTo}, statement.find(kEvent)))
      return refused("this could be an order or messages; write 'order a d b', or begin with 'Messages:'");
    add_skipped(execution_.skipped, statement.line, "order");
  }
  if (statement.has_enumerator && has_bare_messages_)
    execution_.doubts.push_back({statement.line,
                                 "this could be a message or a question; write 'a -> d' without a label, or "
                                 "'compare a d'"});
  for (size_t at = 0; at < statement.size(); ++at)
    if (statement.matches({kEvent, kOpen | kClose, kEvent}, at)) return unreadable(fix);  // As in "a < b".
  has_messages_ = true;
  has_bare_messages_ |= !statement.has_enumerator;

  if (is(0, kWord) && is(1, kColon)) {
    add_skipped(execution_.skipped, statement.line, concat(text(0), ":"));
    statement.erase(0);
  }
  const bool is_lost = statement.ends_with(kWord | kOther) && is(statement.size() - 2, kArrow | kTo) &&
                       notation::is_listed(statement.words.back().text, "nobody lost");
  for (size_t at = 0; at < statement.size(); ++at)
    if (is(at, kAnyName) &&
        (is_message_name(text(at)) || is(at + 1, kColon) || (is(at, kName) && is(at - 1, kSend | kReceive)) ||
         (is(at - 1, kOpen) && is(at - 2, kSend | kReceive))))
      statement.words[at].kind = kMessage;
  // Brackets matter only around a pair of events.
  bool has_pair = false;
  for (size_t at = 0; at < statement.size(); ++at)
    has_pair = has_pair || statement.matches({kOpen, kEvent, kSeparator, kEvent, kClose}, at);
  if (!has_pair || !statement.has(kMessagesNoun | kMessage) ||
      statement.has(kAnyArrow | kSend | kReceive | kTo | kFrom))
    statement.drop(kOpen | kClose);
  statement.drop(kAssignment | kEventNoun | kMessagesNoun | kAt);
  // A process beside one of its own events, as in "from b on P1", adds nothing.
  for (size_t at = statement.size(); at-- > 0;) {
    if (!is(at, kProcess)) continue;
    size_t event = at + 1;
    while (is(event, kSend | kReceive | kMessage)) ++event;
    for (const size_t other : {at - 1, event})
      if (is(other, kEvent) && execution_.events[index(other)].process == index(at)) {
        statement.erase(at);
        break;
      }
  }
  if (is_lost) return read_lost_message();
  for (size_t at = 0; at < statement.size();) {
    if (is(at, kSeparator)) {
      ++at;
      continue;
    }
    Match match = match_phrase(at);
    if (match.end == 0) return unreadable(fix);
    at = match.end;
    if (match.sender == kNone || match.receiver == kNone) {
      const bool is_send = match.sender != kNone;
      if (match.message.empty() && match.peer == kNone) return unreadable(fix);
      execution_.endpoints.push_back(
          {is_send ? match.sender : match.receiver, statement.line, is_send, false, match.message});
      if (match.peer != kNone) execution_.endpoints.back().peers = {execution_.processes[match.peer].name};
      continue;
    }
    const bool may_continue = is(at - 2, kArrow | kTo) && index(at - 1) == match.receiver;
    if (match.message.empty() && is(at, kMessage) && is(at + 1, kSeparator | kEnd))
      match.message = text(at++);
    // Further events that begin no phrase receive the same broadcast.
    for (;;) {
      if (Result<void> added = add_arrow(match); !added) return added;
      const size_t next = at + (is(at, kSeparator) ? 1 : 0);
      if (!may_continue || !is(next, kEvent) || match_phrase(next).end != 0) break;
      match.receiver = index(next);
      at = next + 1;
    }
    if (may_continue && is(at, kArrow) && is(at - 1, kEvent)) --at;
  }
  return {};
}

/// Reads "a -> nobody" or "a sends m1 to nobody".
Result<void> FactReader::read_lost_message() {
  Statement& statement = *statement_;
  statement.words.resize(statement.size() - 2);
  statement.drop(kSend);
  const size_t event = statement.find(kEvent), name = statement.find(kMessage);
  if (!statement.has(kEvent) || statement.size() != (statement.has(kMessage) ? 2U : 1U))
    return unreadable("write each message that is never received on its own line, as in 'a -> nobody'");
  execution_.unreceived |= uint64_t{1} << index(event);
  if (statement.has(kMessage)) execution_.events[index(event)].lost_message = text(name);
  return {};
}

Result<void> FactReader::read_order() {
  std::vector<uint32_t> order;
  for (size_t at = 0; at < statement_->size(); ++at) {
    if (!is(at, kEvent)) continue;
    if (std::find(order.begin(), order.end(), index(at)) != order.end())
      return refused(concat("the order has ", text(at), " twice; list one order on each line"));
    order.push_back(index(at));
  }
  if (order.size() < 2 || statement_->has(kName | kOther) ||
      statement_->reverses_order(0, statement_->size()))
    return unreadable("list the events from the first to the last, as in 'order a d b'");
  if (execution_.orders.size() == kMaxQuestions)
    return refused(concat("there are more than ", kMaxQuestions, " orders; leave some out"));
  execution_.orders.push_back(std::move(order));
  execution_.skip_unknown_words(*statement_);
  return {};
}

Result<void> FactReader::read_starts() {
  Statement& statement = *statement_;
  const char* const fix = "write starting clocks as 'P2 starts at [0,3]' or 'P2 starts at 5'";
  if (statement.find(kNumber | kVector) < statement.find(kStart)) return unreadable(fix);
  statement.drop(kAssignment | kStart | kSeparator | kAt | kOpen | kClose | kTo | kFrom | kHas | kLocal |
                 kAll | kCondition);
  if (statement.has(~(kProcess | kNumber | kVector)) || statement.ends_with(kProcess)) return unreadable(fix);
  std::vector<Process>& processes = execution_.processes;
  for (size_t at = 0; at < statement.size();) {
    // Each group is some processes, or none for all, and then either their common clocks or one for each.
    const size_t first = at, values = statement.find(~kProcess, at);
    at = statement.find(kProcess, values);
    const bool is_one_each = at - values > 1 && statement[values] == statement[values + 1];
    const size_t count = values == first ? processes.size() : values - first;
    if ((is_one_each && at - values != count) || (values == first && at != statement.size()))
      return unreadable(fix);
    for (size_t value = values; value < at; ++value)
      for (size_t which = 0; which < count; ++which) {
        if (is_one_each && which != value - values) continue;
        Process& process = processes[values == first ? which : index(first + which)];
        const std::vector<uint32_t>& numbers = statement.words[value].numbers;
        const bool is_vector = is(value, kVector);
        if (is_vector && numbers.size() != processes.size())
          return refused(concat("the vector has ", quantity(numbers.size(), "component"), " for ",
                                quantity(processes.size(), "process", "processes"),
                                "; give one number for each process"));
        bool& is_given = is_vector ? process.has_start_vector : process.has_start_time;
        if (is_given && (is_vector ? process.start.counters != numbers : process.start.lamport != numbers[0]))
          return refused(
              concat(process.name, " already has a different starting clock; remove one of the two"));
        is_given = true;
        if (is_vector)
          process.start.counters = numbers;
        else
          process.start.lamport = numbers[0];
      }
  }
  return {};
}

Result<void> FactReader::read_comparisons() {
  std::vector<uint32_t>& compared = execution_.compared;
  const size_t before = compared.size();
  for (size_t at = 0, previous = 0; at < statement_->size(); ++at) {
    if (!is(at, kEvent)) continue;
    compared.push_back(index(at));
    if ((compared.size() - before) % 2 == 0 && statement_->reverses_order(previous, at))
      std::swap(compared[compared.size() - 2], compared.back());
    previous = at;
  }
  const size_t count = compared.size() - before;
  if (statement_->has(kName) || (count % 2 != 0 && count != 1) ||
      (count > 2 && statement_->has(kWord | kAsk)))
    return unreadable("compare two events at a time, as in 'compare c j'");
  if (count == 1) compared.push_back(kNone);
  const bool asks = statement_->is_question || statement_->has_question_label || statement_->has_enumerator;
  if ((!asks || count > 2) && !equal_ignoring_case(text(0), "compare"))
    execution_.doubts.push_back({statement_->line,
                                 "this could be a question or a fact; write 'compare a d' for each question, "
                                 "and 'a -> d' for each message"});
  execution_.skip_unknown_words(*statement_);
  if (compared.size() > size_t{2} * kMaxQuestions)
    return refused(concat("there are more than ", kMaxQuestions, " comparisons; leave some out"));
  return {};
}

Result<void> FactReader::read_cut() {
  Statement& statement = *statement_;
  const char* const fix = "write a cut as its last event in each process, as in 'cut b f i'";
  // The cut may have a name of its own.
  if (const size_t name = statement.find(kAssignment) - 1;
      statement.has(kAssignment) && is(name, kName | kEvent | kNumber | kProcess) && is(name - 1, kCut))
    statement.erase(name);
  else if (is(0, kName) && is(1, kAssignment))
    statement.erase(0);
  statement.drop(kAssignment | kCut | kAsk | kAfter | kEventNoun | kSeparator | kOpen | kClose | kAt);
  if (!statement.matches({kVector, kEnd}) && statement.has(~(kEvent | kProcess))) return unreadable(fix);
  if (execution_.cuts.size() == kMaxQuestions)
    return refused(concat("there are more than ", kMaxQuestions, " cuts; leave some out"));

  const std::vector<Process>& processes = execution_.processes;
  std::vector<uint32_t> cut(processes.size());
  if (is(0, kVector)) cut = statement.words[0].numbers;
  if (cut.size() != processes.size())
    return refused(concat("the cut has ", quantity(cut.size(), "number"), " for ",
                          quantity(processes.size(), "process", "processes"),
                          "; say how many events of each process are inside"));
  uint64_t listed = 0, inside = 0;
  bool lists_all = false;
  for (size_t at = 0; at < statement.size(); ++at) {
    if (!is(at, kEvent)) continue;
    const uint32_t event = index(at), row = execution_.events[event].process;
    lists_all = lists_all || cut[row] != 0;
    cut[row] = std::max(cut[row], event - processes[row].first + 1);
    listed |= uint64_t{1} << event;
    inside |= (uint64_t{2} << event) - (uint64_t{1} << processes[row].first);
  }
  for (uint32_t event = 0; lists_all && event < execution_.events.size(); ++event)
    if (((inside & ~listed) >> event & 1) != 0)
      return refused(concat("the cut leaves out ", execution_.events[event].name,
                            " but has a later event of the same process; list every event inside, or only "
                            "the last one of each process"));
  for (size_t row = 0; row < cut.size(); ++row)
    if (cut[row] > processes[row].count)
      return refused(concat(processes[row].name, " has only ", quantity(processes[row].count, "event"),
                            "; a cut's numbers count the events inside it"));
  if (is(0, kVector))
    for (size_t row = 0; row < cut.size(); ++row)
      if (processes[row].start.counters[row] != 0)
        execution_.doubts.push_back(
            {statement_->line,
             "the cut's numbers could count the listed events or be clock values; name "
             "each process's last event in it, as in 'cut a e'"});
  execution_.cuts.push_back(std::move(cut));
  return {};
}

/// Accepts a title, an introduction or a question that the timestamps answer, unless it may state a fact.
Result<void> FactReader::skip_prose() {
  const Statement& statement = *statement_;
  // In a question, only a condition or what precedes the question word can state a fact.
  const size_t facts_end = !statement.is_question || statement.has(kCondition) ? SIZE_MAX
                           : statement.has(kAsk)                               ? statement.find(kAsk)
                                                                               : 0;
  const bool has_rule = statement.has(kIncrement);
  bool states_fact = statement.has(kAnyArrow) && statement.has(kName | kProcess | kEvent);
  for (size_t at = 0; at < statement.size(); ++at) {
    const uint32_t number = is(at, kNumber) ? statement.words[at].numbers[0] : 1;
    if (has_rule ? number != 1 || equal_ignoring_case(text(at), "only") || text(at) == "not"
                 : number == 0 && !statement.is_question && statement.has(kEventNoun))
      return refused(
          "other rules are not supported; here every event adds 1, so a first event has Lamport time 1");
    // Processes that "send and receive messages" do nothing in particular.
    if (is(at, kVerb) && at < facts_end && !is(at + 1, kMessagesNoun) &&
        !(is(at + 1, kSeparator) && is(at + 3, kMessagesNoun)))
      states_fact = states_fact || statement.has(kName | kProcess | kEvent) ||
                    !statement.has(kWord | kIncrement | kAsk);
    if (is(at, kName))
      states_fact = states_fact || is_numbered(text(at), 'p') ||
                    (is(at + 1, kColon) && is(at + 2, kVerb | kName | kEvent | kOther));
    if (is(at, kProcess)) states_fact = states_fact || (is(at + 1, kColon) && !is(at + 2, kEnd));
    if (statement.is_question) continue;
    if (is(at, kStart)) states_fact = states_fact || is(at + 1, kAt | kOther) || statement.has(kProcess);
    if (is(at, kName))
      states_fact =
          states_fact || is(at + 1, kName | kEquals) || (is(at + 1, kSeparator) && is(at + 2, kName));
    if (is(at, kProcess))
      states_fact = states_fact || is(at - 1, kTo | kFrom) || is(at + 1, kEquals | kNumber) ||
                    (is(at + 1, kWord | kOther | kHas | kEventNoun | kMessagesNoun) &&
                     !is(at - 1, kSeparator | kProcess));
  }
  if (!statement.is_question)
    states_fact = states_fact || statement.has(kEvent | kVector) ||
                  (statement.has(kName) && !statement.has(kWord | kNumber));
  if (states_fact)
    return unreadable(
        "write events as 'P1: a b', a message as 'a -> d' and a starting clock as 'P2 starts at [0,3]', or "
        "put # before a comment");
  if (statement.line > execution_.events[0].line &&
      (statement.has(kTruth) ||
       (has_messages_ && statement.ends_with(kColon) && statement.has(kCompare | kWord) &&
        !statement.has(kMessagesNoun)) ||
       (statement.is_question && (has_messages_ || statement.has(kCompare)))))
    question_line_ = statement.line;
  if (statement.matches({kMessagesNoun, kColon, kEnd}))
    question_line_ = 0;
  else if (!statement.matches({kStart, kColon, kEnd}))
    add_skipped(execution_.skipped, statement.line, statement.text);
  return {};
}

Result<void> FactReader::read(Statement& statement) {
  statement_ = &statement;
  resolve_names();
  if (statement.has(kEvent) && !statement.has(kCompare | kMessagesNoun | kVerb) &&
      !statement.mentions("cut frontier snapshot") &&
      ((statement.begins_with_order && (statement.is_question || !statement.has(kAnyArrow | kTo))) ||
       (statement.mentions_order && statement.mentions("possible valid legal consistent occur"))))
    return read_order();
  if (statement.mentions("concurrent") && !statement.has(kEvent | kName | kProcess) &&
      (statement.is_question || statement.mentions("pairs all") || statement.size() == 1)) {
    execution_.asks_for_concurrent_pairs = true;
    execution_.skip_unknown_words(statement);
    question_line_ = statement.is_question ? statement.line : question_line_;
    return {};
  }
  if (execution_.has_given_vectors && statement.has(kEvent) &&
      (statement.has(kCut | kStart | kVerb) || (statement.has(kAnyArrow) && !statement.is_question &&
                                                !statement.has_question_label && !statement.has(kCompare))))
    return unreadable("with given timestamps, ask as in 'compare f g' or 'order f g h'");
  if (statement.has(kStart) && statement.has(kNumber | kVector)) {
    bool is_zero = true;
    for (size_t at = 0; at < statement.size(); ++at)
      for (const uint32_t number : statement.words[at].numbers)
        is_zero = is_zero && (number == 0 || !is(at, kNumber | kVector) ||
                              (number == 1 && statement.find(kIncrement) < at));
    if (!is_zero ||
        (statement.has(kProcess | kVector) && !statement.has(kAnyName | kOther | kEvent | kIncrement | kAsk)))
      return read_starts();
    // Starting at zero is the default, however it is worded.
    statement.drop(kStart | kNumber | kVector | kIncrement);
    if (!statement.has(kAnyName | kOther | kEvent | kAsk)) return {};
  }
  if (statement.has(kCut) &&
      (statement.has(kEvent | kVector) || (is(0, kCut) && statement.has(kName | kNumber))) &&
      !(statement.is_question && statement.has(kWord)))
    return read_cut();
  // "Q1: a -> d" is a question, and not a message with its name.
  if (statement.matches({kName, kColon, kEvent, kAnyArrow}) &&
      (is_numbered(text(0), 'q') || equal_ignoring_case(text(0), "q"))) {
    statement.erase(0);
    statement.has_question_label = true;
    return read_comparisons();
  }
  if (statement.matches({kAsk, kEvent, kOpen | kClose, kEvent, kEnd}) && statement.mentions("< >"))
    return read_comparisons();
  if (statement.has_question_label && statement.has(kAnyArrow) &&
      !statement.has(kMessagesNoun | kVerb | kCondition))
    return read_comparisons();
  // An arrow is a question only if nothing suggests a message.
  const bool compares =
      statement.has(kAnyArrow)
          ? !statement.has(kCondition | kMessagesNoun) &&
                (statement.text.back() == '?' || equal_ignoring_case(text(0), "compare") ||
                 (is(0, kAsk) && statement.has(kCompare | kTruth)))
          : statement.has(kCompare) || statement.matches({kAsk, kEvent, kAfter, kEvent, kEnd});
  if (compares && !statement.has(kCut | kSend | kReceive) &&
      (statement.has(kEvent) || (statement.has(kName) && !statement.has(kWord))))
    return read_comparisons();
  if (!statement.is_question &&
      (statement.has(kAnyArrow) ||
       (statement.has(kEvent) && statement.has(kSend | kReceive | kTo | kMessagesNoun | kOpen))))
    return read_messages();
  return skip_prose();
}

void FactReader::warn_of_readings() {
  const std::vector<Process>& processes = execution_.processes;
  for (const Process& process : processes)
    for (size_t row = 0; row < processes.size(); ++row)
      if (process.start.counters[row] > processes[row].start.counters[row])
        execution_.warn(
            Reading::start_clocks,
            concat(process.name, " starts with a higher counter for ", processes[row].name, " than ",
                   processes[row].name, " does, so the vectors may not show what happened before what"));
}

}  // namespace

Result<void> read_facts(std::vector<Statement>& statements, Draft& execution) {
  FactReader reader(execution);
  for (Statement& statement : statements)
    if (Result<void> done = statement.words.empty() ? Result<void>() : reader.read(statement); !done)
      return done;
  reader.warn_of_readings();
  return {};
}

}  // namespace paxoscope::solve::clocks
