// Draws a typed execution, and answers the questions about its timestamps, its order and its cuts.
#include <algorithm>
#include <functional>

#include "base/assert.h"
#include "base/quantity.h"
#include "base/text.h"
#include "solve/solve.h"
#include "solve/translator/clock_translator.h"
#include "view/spoken.h"

namespace paxoscope::solve {
namespace clocks {
namespace {

/// Returns "c [3,0,0]".
std::string stamped(const Event& event) {
  return concat(event.name, " ", vector_text(event.clock));
}

/// Puts each event halfway between its earliest and its latest possible column. The earliest alone would be
/// its Lamport time, which starts hidden.
Diagram diagram_of(const Execution& execution) {
  const std::vector<Event>& events = execution.events;
  std::vector<uint32_t> before(events.size()), after(events.size());  // The longest chain on either side.
  uint32_t last_column = 0;
  for (size_t step = 0; step < events.size(); ++step) {
    const uint32_t early = execution.order[step], late = execution.order[events.size() - 1 - step];
    for (const uint32_t cause : {execution.previous(early), events[early].sender})
      if (cause != kNone) before[early] = std::max(before[early], before[cause] + 1);
    for (const uint32_t cause : {execution.previous(late), events[late].sender})
      if (cause != kNone) after[cause] = std::max(after[cause], after[late] + 1);
    last_column = std::max(last_column, before[early]);
  }
  Diagram diagram;
  for (const Process& process : execution.processes) diagram.rows.push_back({process.name});
  for (uint32_t at = 0; at < events.size(); ++at) {
    const uint32_t column = (before[at] + last_column - after[at] + 1) / 2;
    diagram.items.push_back({events[at].process, column, column + 1, events[at].name});
    if (events[at].sender != kNone) diagram.messages.push_back({events[at].sender, at, events[at].message});
  }
  return diagram;
}

Diagram diagram_of_vectors(const Execution& execution) {
  Diagram diagram;
  for (const Event& event : execution.events) {
    diagram.items.push_back({static_cast<uint32_t>(diagram.rows.size()), 0, 1, vector_text(event.clock)});
    diagram.rows.push_back({event.name});
  }
  return diagram;
}

std::vector<Timestamp> timestamps_of(const Execution& execution) {
  std::vector<Timestamp> timestamps;
  timestamps.reserve(execution.events.size());
  for (const Event& event : execution.events)
    timestamps.push_back({concat(event.clock.lamport), vector_text(event.clock)});
  return timestamps;
}

void answer_timestamps(const Execution& execution, Answer& answer) {
  std::string components;
  uint32_t highest = 0;
  bool has_starts = false;
  for (const Process& process : execution.processes)
    has_starts = has_starts || process.has_start_time || process.has_start_vector;
  for (const Process& process : execution.processes) {
    append_item(components, ", ", process.name);
    std::string line;
    if (has_starts) line = concat("starts at L=", process.start.lamport, " ", vector_text(process.start));
    for (uint32_t at = process.first; at < process.first + process.count; ++at) {
      const Event& event = execution.events[at];
      append_item(line, "; ", event.name, event.action.empty() ? "" : concat(" (", event.action, ")"),
                  " L=", event.clock.lamport, " ", vector_text(event.clock));
      highest = std::max(highest, event.clock.lamport);
    }
    answer.details.push_back(concat(process.name, ": ", line.empty() ? "no events" : line.c_str()));
  }
  answer.verdict = concat("Lamport times up to ", highest);
  answer.tone = AnswerTone::yes;
  answer.reason = concat(
      "Clocks start at 0", has_starts ? " unless the text says otherwise" : "",
      ", and each event adds 1 to its process's Lamport time L and to its own component of the vector. "
      "A receive first takes the maximum of its process's clock and the message's timestamp. "
      "Vectors are [",
      components, "].");
  answer.evidence.timestamps = timestamps_of(execution);
}

/// Returns the processes for which `a`'s vector is ahead of `b`'s, or nothing.
std::string ahead_for(const Execution& execution, const Event& a, const Event& b) {
  std::vector<std::string> names;
  for (size_t row = 0; row < execution.processes.size(); ++row)
    if (a.clock.counters[row] > b.clock.counters[row]) names.push_back(execution.processes[row].name);
  return names.empty() ? "" : list_in_words(names);
}

/// Adds arrows from `from` to `to`, each a message or a stretch of one process. Returns "b → f → g".
std::string add_chain(const Execution& execution, uint32_t from, uint32_t to, Evidence& evidence) {
  const std::vector<Event>& events = execution.events;
  std::string chain = events[to].name;
  while (to != from) {
    uint32_t cause = from;
    if (events[to].process != events[from].process) {
      // The earliest event of this process that follows `from` must have learned of it by a message.
      cause = execution.processes[events[to].process].first;
      while (!execution.happened_before(from, cause)) ++cause;
      if (cause == to) cause = events[to].sender;
    }
    PAXO_ASSERT(cause == from || execution.happened_before(from, cause));
    evidence.arrows.insert(evidence.arrows.begin(), {cause, to});
    chain = concat(events[cause].name, " → ", chain);
    to = cause;
  }
  return chain;
}

void answer_comparison(const Execution& execution, Answer& answer) {
  const uint32_t first = answer.subjects[0], second = answer.subjects[1];
  const bool is_before = execution.happened_before(first, second),
             is_after = execution.happened_before(second, first);
  const Event &a = execution.events[is_after ? second : first],
              &b = execution.events[is_after ? first : second];
  answer.tone = is_before ? AnswerTone::yes : AnswerTone::no;
  if (first == second) {
    answer.verdict = "No: they are the same event";
    answer.reason = "No event happens before itself.";
  } else if (is_before || is_after) {
    answer.verdict = is_before ? "Yes" : concat("No: ", a.name, " happened before ", b.name);
    const std::string chain =
        add_chain(execution, is_after ? second : first, is_after ? first : second, answer.evidence);
    answer.reason = concat(
        a.process == b.process
            ? concat(a.name, " comes before ", b.name, " in ", execution.processes[a.process].name)
            : concat("A chain of events and messages leads from ", a.name, " to ", b.name, ": ", chain),
        ". The vector of ", stamped(a), " is less than that of ", stamped(b), ".");
  } else {
    answer.verdict = "No: they are concurrent";
    const std::string a_ahead = ahead_for(execution, a, b), b_ahead = ahead_for(execution, b, a);
    if (a_ahead.empty() || b_ahead.empty())
      answer.reason = concat(
          "No chain of events and messages leads from either to the other. The vectors of ", stamped(a),
          " and ", stamped(b), " do not show this, because the starting clocks contradict each other.");
    else
      answer.reason =
          concat("Neither vector is less than the other: ", stamped(a), " is ahead for ", a_ahead, ", and ",
                 stamped(b), " for ", b_ahead, ". Their Lamport times, ", a.clock.lamport, " and ",
                 b.clock.lamport, ", do not show that either happened before the other.");
  }
  const Event& event = execution.events[first];
  uint64_t future = 0;
  for (uint32_t at = 0; at < execution.events.size(); ++at)
    if (execution.happened_before(first, at)) future |= uint64_t{1} << at;
  answer.details.push_back(concat("Concurrent with ", event.name, ": ",
                                  execution.names_of(~(event.past | future | uint64_t{1} << first))));
  answer.details.push_back(concat("Before ", event.name, ": ", execution.names_of(event.past)));
  answer.details.push_back(concat("After ", event.name, ": ", execution.names_of(future)));
  answer.evidence.timestamps = timestamps_of(execution);
}

/// Compares two vectors that were given, and so have no messages that could explain them.
void answer_vector_comparison(const Execution& execution, Answer& answer) {
  const uint32_t first = answer.subjects[0], second = answer.subjects[1];
  const Event &a = execution.events[first], &b = execution.events[second];
  const auto ahead_in = [](const Event& one, const Event& other) {
    const std::vector<uint32_t>& own = one.clock.counters;
    return std::mismatch(own.begin(), own.end(), other.clock.counters.begin(), std::less_equal()).first -
           own.begin() + 1;
  };
  answer.tone = AnswerTone::no;
  if (a.clock.counters == b.clock.counters) {
    answer.verdict = "No: they are the same event";
    answer.reason =
        concat("Both have the vector ", vector_text(a.clock), ", and no two events of an execution do.");
  } else if (execution.happened_before(first, second)) {
    answer.verdict = "Yes";
    answer.tone = AnswerTone::yes;
    answer.reason =
        concat("No component of ", stamped(a), " is above that of ", stamped(b), ", and they differ.");
  } else if (execution.happened_before(second, first)) {
    answer.verdict = concat("No: ", b.name, " happened before ", a.name);
    answer.reason =
        concat("No component of ", stamped(b), " is above that of ", stamped(a), ", and they differ.");
  } else {
    answer.verdict = "No: they are concurrent";
    answer.reason = concat("Neither vector is less than the other: ", stamped(a), " is ahead in component ",
                           ahead_in(a, b), ", and ", stamped(b), " in component ", ahead_in(b, a), ".");
  }
}

void answer_concurrent_pairs(const Execution& execution, Answer& answer) {
  const std::vector<Event>& events = execution.events;
  size_t pairs = 0;
  std::string ordered;
  for (uint32_t first = 0; first < events.size(); ++first) {
    std::string line;
    for (uint32_t second = 0; second < events.size(); ++second) {
      const bool is_before = execution.happened_before(first, second);
      if (is_before && execution.has_given_vectors)
        append_item(ordered, ", ", events[first].name, " → ", events[second].name);
      const bool is_same =
          execution.has_given_vectors && events[first].clock.counters == events[second].clock.counters;
      if (second <= first || is_same || is_before || execution.happened_before(second, first)) continue;
      append_item(line, ", ", "(", events[first].name, ", ", events[second].name, ")");
      ++pairs;
    }
    if (!line.empty()) answer.details.push_back(line);
  }
  answer.verdict = pairs == 0 ? "None" : pairs == 1 ? answer.details[0] : quantity(pairs, "pair");
  answer.tone = pairs == 0 ? AnswerTone::no : AnswerTone::yes;
  answer.reason = "Two events are concurrent if neither happened before the other.";
  if (pairs == 1) answer.details.clear();
  if (!ordered.empty()) answer.details.push_back("The ordered pairs: " + ordered);
}

void answer_order(const Execution& execution, Answer& answer) {
  const std::vector<uint32_t>& order = answer.subjects;
  for (size_t later = 1; later < order.size(); ++later)
    for (size_t earlier = 0; earlier < later; ++earlier) {
      if (!execution.happened_before(order[later], order[earlier])) continue;
      const Event &cause = execution.events[order[later]], &effect = execution.events[order[earlier]];
      answer.verdict = "No";
      answer.tone = AnswerTone::no;
      answer.reason = concat("It has ", effect.name, " before ", cause.name, ", but ", cause.name,
                             " happened before ", effect.name, ": ",
                             execution.has_given_vectors
                                 ? concat(stamped(cause), " is less than ", stamped(effect))
                                 : add_chain(execution, order[later], order[earlier], answer.evidence),
                             ".");
      return;
    }
  answer.verdict = "Yes";
  answer.tone = AnswerTone::yes;
  answer.reason = concat("No event in it comes after one that it happened before.",
                         order.size() < execution.events.size() ? " The other events can be fitted in." : "");
}

/// `inside` is the set of the cut's events.
void answer_cut(const Execution& execution, uint64_t inside, Answer& answer) {
  const std::vector<Event>& events = execution.events;
  std::string in_transit, orphans;
  for (uint32_t at = 0; at < events.size(); ++at) {
    const uint32_t sender = events[at].sender;
    if (sender == kNone || (inside >> sender & 1) == (inside >> at & 1)) continue;
    const bool is_orphan = (inside >> at & 1) != 0;
    append_item(is_orphan ? orphans : in_transit, ", ", events[sender].name, " → ", events[at].name);
    if (!is_orphan) continue;
    if (answer.reason.empty())
      answer.reason =
          concat("The cut contains the receive ", events[at].name, ", but not its send ", events[sender].name,
                 ". A consistent cut contains everything that happened before any of its events.");
    answer.evidence.arrows.push_back({sender, at});
    answer.evidence.marks.push_back({at, AnswerTone::no});
  }
  answer.verdict = orphans.empty() ? "Yes" : "No";
  answer.tone = orphans.empty() ? AnswerTone::yes : AnswerTone::no;
  if (!orphans.empty()) {
    answer.details.push_back(concat("Received inside the cut, but sent outside it: ", orphans));
    return;
  }
  const uint64_t unreceived = execution.unreceived & inside;
  answer.reason = "Every message that is received inside the cut is also sent inside it.";
  if (!in_transit.empty()) answer.reason += concat(" Messages in transit do not matter: ", in_transit, ".");
  if (in_transit.empty() && unreceived == 0) answer.reason += " No message is in transit.";
  if (unreceived != 0)
    answer.details.push_back(
        concat("Sent inside the cut, and never received: ", execution.names_of(unreceived)));
}

/// Applies the user's picks, and supplies the questions that neither they nor the text give.
void choose_questions(const Question& question, Execution& execution) {
  const std::vector<Event>& events = execution.events;
  const auto count = static_cast<uint32_t>(events.size());
  const auto middle_of = [&](const Event& event) {
    const Process& process = execution.processes[event.process];
    return process.first + process.count / 2;
  };
  std::vector<uint32_t>& compared = execution.compared;
  if (compared.empty()) compared = {execution.has_given_vectors ? 0 : middle_of(events.front()), kNone};
  if (question.compared.size() == 2 && question.compared[0] < count && question.compared[1] < count)
    std::copy_n(question.compared.begin(), 2, compared.begin());
  for (size_t at = 0; at < compared.size(); at += 2) {
    if (compared[at + 1] != kNone) continue;
    const bool is_in_last = events[compared[at]].process == events.back().process;
    const uint32_t other =
        execution.has_given_vectors ? 0 : middle_of(is_in_last ? events.front() : events.back());
    compared[at + 1] = other != compared[at] ? other : (other + 1) % count;
  }
  if (execution.has_given_vectors) return;

  std::vector<uint32_t> cut(execution.processes.size());
  bool is_picked = !question.cut.empty();
  for (const uint32_t event : question.cut) {
    is_picked = is_picked && event < count;
    if (!is_picked) break;
    const uint32_t row = events[event].process;
    cut[row] = std::max(cut[row], event - execution.processes[row].first + 1);
  }
  if (!is_picked && !execution.cuts.empty()) return;
  for (size_t row = 0; !is_picked && row < cut.size(); ++row)
    cut[row] = (execution.processes[row].count + 1) / 2;
  if (execution.cuts.empty()) execution.cuts.emplace_back();
  execution.cuts[0].swap(cut);
}

/// Returns what was understood, without any question.
Solution reading_of(const Execution& execution) {
  const bool is_given = execution.has_given_vectors;
  Solution solution{.warning = execution.warning,
                    .diagram = is_given ? diagram_of_vectors(execution) : diagram_of(execution),
                    .plain = plain_lines(execution),
                    .skipped = execution.skipped,
                    .doubts = execution.doubts};
  solution.understood = is_given ? quantity(execution.events.size(), "vector timestamp")
                                 : concat(quantity(execution.processes.size(), "process", "processes"), ", ",
                                          quantity(execution.events.size(), "event"), ", ",
                                          quantity(solution.diagram.messages.size(), "message"));
  return solution;
}

std::vector<Answer> answers_of(const Execution& execution, Depth depth) {
  std::vector<Answer> answers;
  if (!execution.has_given_vectors) {
    answers.push_back({Topic::timestamps, "What are the Lamport and vector timestamps?"});
    if (depth == Depth::answers) answer_timestamps(execution, answers.back());
  }
  for (size_t at = 0; at < execution.compared.size(); at += 2) {
    const uint32_t first = execution.compared[at], second = execution.compared[at + 1];
    answers.push_back(
        {Topic::happened_before,
         concat("Did ", execution.events[first].name, " happen before ", execution.events[second].name, "?"),
         {first, second}});
    if (depth == Depth::answers)
      (execution.has_given_vectors ? answer_vector_comparison : answer_comparison)(execution, answers.back());
  }
  for (const std::vector<uint32_t>& cut : execution.cuts) {
    answers.push_back({Topic::cut});
    Answer& answer = answers.back();
    uint64_t inside = 0, last = 0;
    for (size_t row = 0; row < cut.size(); ++row) {
      if (cut[row] == 0) continue;
      const uint32_t first = execution.processes[row].first;
      answer.subjects.push_back(first + cut[row] - 1);
      last |= uint64_t{1} << answer.subjects.back();
      inside |= ((uint64_t{1} << cut[row]) - 1) << first;
    }
    answer.question = last == 0 ? "Is the empty cut consistent?"
                                : concat("Is the cut after ", execution.names_of(last), " consistent?");
    if (depth != Depth::answers) continue;
    answer.evidence.cut = cut;
    answer_cut(execution, inside, answer);
  }
  if (execution.asks_for_concurrent_pairs) {
    answers.push_back({Topic::concurrent_pairs, "Which pairs of events are concurrent?"});
    if (depth == Depth::answers) answer_concurrent_pairs(execution, answers.back());
  }
  for (const std::vector<uint32_t>& order : execution.orders) {
    std::string names;
    for (const uint32_t event : order) append_item(names, ", ", execution.events[event].name);
    answers.push_back({Topic::event_order, concat("Is the order ", names, " possible?"), order});
    if (depth == Depth::answers) answer_order(execution, answers.back());
  }
  return answers;
}

/// Translates `text` into the plain notation, and parses that.
Result<Execution> read_execution(std::string_view text) {
  const Result<Draft> draft = translate_execution(text);
  if (!draft) return fail(draft.error().text);
  Result<Execution> execution = parse_plain_execution(plain_lines(*draft));
  if (!execution) return execution;
  // The answers depend only on the plain notation. The draft says how to describe it, and where it was typed.
  for (size_t i = 0; i < draft->events.size(); ++i) {
    execution->events[i].action = draft->events[i].action;
    execution->events[i].sender_line = draft->events[i].sender_line;
  }
  execution->warning = draft->warning;
  execution->skipped = draft->skipped;
  execution->doubts = draft->doubts;
  return assign_timestamps(*execution).map([&] { return std::move(*execution); });
}

}  // namespace
}  // namespace clocks

Result<Solution> solve_clocks(const Question& question, Depth depth) {
  Result<clocks::Execution> execution = clocks::read_execution(question.text);
  if (!execution) return tl::unexpected<Error>(execution.error());
  Solution solution = clocks::reading_of(*execution);
  clocks::choose_questions(question, *execution);
  solution.answers = clocks::answers_of(*execution, depth);
  return solution;
}

}  // namespace paxoscope::solve
