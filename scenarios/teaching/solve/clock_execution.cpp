#include "scenarios/teaching/solve/clock_execution.h"

#include <algorithm>

#include "base/assert.h"
#include "base/text.h"
#include "notation/vocabulary.h"
#include "scenarios/engine/run/analysis/clock_rule.h"
#include "view/spoken.h"

namespace paxoscope::solve::clocks {
namespace {

bool is_addressed_to(const Execution& execution, const Endpoint& end, uint32_t process) {
  for (const std::string& peer : end.peers)
    if (execution.find_process(peer) == process) return true;
  return end.peers.empty();
}

/// Returns whether an event of `process` other than `except` receives `send`. kNone stands for any process.
bool is_received(const Execution& execution, const Endpoint& send, uint32_t process, uint32_t except) {
  for (uint32_t at = 0; at < execution.events.size(); ++at) {
    const Event& event = execution.events[at];
    if (event.sender == send.event && at != except && (process == kNone || event.process == process) &&
        (event.message.empty() || send.message.empty() || equal_ignoring_case(event.message, send.message)))
      return true;
  }
  return false;
}

Result<void> match_receive(Execution& execution, const Endpoint& receive) {
  const Event& event = execution.events[receive.event];
  bool is_sent_by_name = false;
  for (const Endpoint& send : execution.endpoints)
    if (send.is_send && !send.message.empty() && equal_ignoring_case(send.message, receive.message))
      is_sent_by_name = true;
  if (!is_sent_by_name && event.sender != kNone)
    return execution.add_message(event.sender, receive.event, receive.message, receive.line);

  const Endpoint* first = nullptr;
  const std::string subject = concat(execution.processes[event.process].name, " receives ",
                                     receive.message.empty() ? "a message" : receive.message.c_str());
  for (const Endpoint& send : execution.endpoints) {
    const uint32_t process = execution.events[send.event].process;
    const bool fits = is_sent_by_name
                          ? equal_ignoring_case(send.message, receive.message)
                          : process != event.process && (send.message.empty() || receive.message.empty());
    if (!send.is_send || !fits || !is_addressed_to(execution, send, event.process) ||
        !is_addressed_to(execution, receive, process) ||
        is_received(execution, send, event.process, receive.event))
      continue;
    // Only its name or its verb can show that a message has several receivers.
    if (!is_sent_by_name && !send.message.empty() && send.peers.empty() && !send.is_broadcast &&
        is_received(execution, send, kNone, kNone))
      continue;
    if (first == nullptr) {
      first = &send;
      continue;
    }
    // Only sends that are known to use one channel can be taken in order.
    if (process != execution.events[first->event].process || (first->peers.empty() && !first->is_broadcast))
      return refuse(receive.line, concat(subject,
                                         ", but more than one send fits; give each message its own name, as "
                                         "in send(m1) and recv(m1)"));
    if (send.event < first->event) first = &send;
    execution.warn(Reading::fifo, concat("messages from ", execution.processes[process].name, " to ",
                                         execution.processes[event.process].name,
                                         " are taken to arrive in the order sent (FIFO)"));
  }
  if (first == nullptr)
    return refuse(receive.line, concat(subject,
                                       ", but no send is left that fits; add the send, or check the names of "
                                       "the message and the processes"));
  return execution.add_message(first->event, receive.event,
                               first->message.empty() ? receive.message : first->message, receive.line);
}

/// Reads events such as s1 and r1 as the two ends of message 1, unless the text has another use for them.
Result<void> match_numbered_pairs(Execution& execution) {
  std::vector<Event>& events = execution.events;
  uint64_t taken = 0, sends = 0, matched = 0;
  for (const Endpoint& end : execution.endpoints) taken |= uint64_t{1} << end.event;
  for (uint32_t at = 0; at < events.size(); ++at) {
    const Event& event = events[at];
    if (event.sender != kNone) {
      taken |= uint64_t{1} << at | uint64_t{1} << event.sender;
      // A message such as "s1 -> r3" shows that the names mean nothing.
      const std::string& from = events[event.sender].name;
      if ((is_numbered(from, 's') || is_numbered(event.name, 'r')) && from.substr(1) != event.name.substr(1))
        taken = UINT64_MAX;
    }
    // These are just the numbered events of a process named R or S.
    if (event.action.empty() &&
        equal_ignoring_case(execution.processes[event.process].name, event.name.substr(0, 1)))
      taken |= uint64_t{1} << at;
    if (is_numbered(event.name, 's')) sends |= uint64_t{1} << at;
  }
  sends &= ~taken;
  const Event* unmatched = nullptr;
  for (uint32_t at = 0; at < events.size(); ++at) {
    Event& event = events[at];
    const std::string& name = event.action.empty() ? event.name : event.action;
    if (!is_numbered(name, 'r') ||
        ((taken >> at & 1) != 0 && (event.action.empty() || event.sender != kNone)))
      continue;
    const uint32_t send = execution.find_event(concat("s", name.substr(1)), true);
    if (send == kNone || (sends >> send & 1) == 0) {
      if (!event.action.empty())
        return refuse(event.line,
                      concat("there is already an event ", name, "; give each event its own name"));
      unmatched = &event;
      continue;
    }
    event.sender = send;
    event.sender_line = event.line;
    matched |= uint64_t{1} << send;
    execution.warn(Reading::numbered_pairs,
                   concat(name, " is read as receiving the message of ", events[send].name, ", and so on"));
  }
  if (matched == 0) return {};
  if (unmatched != nullptr)
    return refuse(unmatched->line, concat(unmatched->name, " has no matching send; add s",
                                          unmatched->name.substr(1), ", or rename the event"));
  execution.unreceived |= sends & ~matched;
  return {};
}

/// Describes a cycle among the events that are not `done`.
tl::unexpected<Error> refuse_cycle(const Execution& execution, uint64_t done) {
  const auto waits_for = [&](uint32_t event) {
    const uint32_t previous = execution.previous(event);
    return previous != kNone && (done >> previous & 1) == 0 ? previous : execution.events[event].sender;
  };
  uint32_t start = 0, line = 0;
  while ((done >> start & 1) != 0) ++start;
  for (uint32_t step = 0; step < kMaxEvents; ++step) start = waits_for(start);
  std::string cycle = execution.events[start].name;
  for (uint32_t event = start; line == 0 || event != start;) {
    const Event& later = execution.events[event];
    event = waits_for(event);
    if (event == later.sender) line = std::max(line, later.sender_line);
    cycle = concat(execution.events[event].name, " → ", cycle);
  }
  return refuse(line, concat("the events form the cycle ", cycle,
                             ", so a message would arrive before it is sent; check the messages' directions "
                             "and the events' order"));
}

}  // namespace

uint32_t Execution::find_event(std::string_view name, bool ignores_case) const {
  uint32_t found = kNone, similar = 0;
  for (uint32_t at = 0; at < events.size(); ++at) {
    if (events[at].name == name) return at;
    if (ignores_case && equal_ignoring_case(events[at].name, name)) found = ++similar == 1 ? at : kNone;
  }
  return found;
}

uint32_t Execution::find_process(std::string_view name) const {
  for (uint32_t at = 0; at < processes.size(); ++at)
    if (equal_ignoring_case(processes[at].name, name)) return at;
  return kNone;
}

std::string Execution::names_of(uint64_t set) const {
  std::vector<std::string> names;
  for (size_t at = 0; at < events.size(); ++at)
    if ((set >> at & 1) != 0) names.push_back(events[at].name);
  return names.empty() ? "none" : list_in_words(names);
}

void Execution::skip_unknown_words(const Statement& statement) {
  constexpr std::string_view kQuestionFillers =
      "between come comes causal vs versus or possible valid legal total ordering sequence occur";
  std::string words;
  for (const Word& word : statement.words)
    if ((word.kind & (kWord | kOther | kNumber)) != 0 && !notation::is_listed(word.text, kQuestionFillers))
      append_item(words, " ", word.text);
  add_skipped(skipped, statement.line, words);
}

void Execution::warn(Reading reading, const std::string& text) {
  const uint32_t bit = 1U << static_cast<uint32_t>(reading);
  if ((warned & bit) == 0) append_item(warning, "; ", text);
  warned |= bit;
}

Result<void> Execution::add_process(const std::string& name, uint32_t line) {
  if (find_process(name) != kNone) return {};
  if (processes.size() == kMaxProcesses)
    return refuse(line, concat("there are more than ", kMaxProcesses, " processes; leave some out"));
  processes.push_back({name});
  return {};
}

Result<void> Execution::add_event(Event event) {
  if (events.size() == kMaxEvents)
    return refuse(event.line, concat("there are more than ", kMaxEvents, " events; leave out the last ones"));
  if (const uint32_t same = event.name.empty() ? kNone : find_event(event.name); same != kNone) {
    // Each receiver of the broadcast s1 has an r1.
    if (!is_numbered(event.name, 'r') || events[same].process == event.process)
      return refuse(event.line,
                    concat("there is already an event ", event.name, " on line ", events[same].line,
                           "; give each event its own name, and put messages on separate lines"));
    event.action.swap(event.name);
  }
  ++processes[event.process].count;
  events.push_back(std::move(event));
  return {};
}

Result<void> Execution::add_message(uint32_t from, uint32_t to, const std::string& name, uint32_t line) {
  Event& event = events[to];
  if (event.sender != kNone && event.sender != from)
    return refuse(line, concat(event.name, " receives from both ", events[event.sender].name, " and ",
                               events[from].name, "; give each receive its own event"));
  event.sender = from;
  event.sender_line = line;
  if (!name.empty()) event.message = name;
  return {};
}

Result<void> match_endpoints(Execution& execution) {
  const uint64_t stated = execution.unreceived;
  // Named receives go first, because they leave fewer sends for the others.
  for (const bool is_named : {true, false})
    for (uint32_t event = 0; event < execution.events.size(); ++event)
      for (const Endpoint& end : execution.endpoints)
        if (end.event == event && !end.is_send && end.message.empty() != is_named)
          if (Result<void> matched = match_receive(execution, end); !matched) return matched;
  if (Result<void> matched = match_numbered_pairs(execution); !matched) return matched;

  for (const Endpoint& end : execution.endpoints) {
    bool arrives = !end.is_send || is_received(execution, end, kNone, kNone);
    for (const std::string& peer : end.peers)
      arrives = arrives && (!end.is_send || is_received(execution, end, execution.find_process(peer), kNone));
    // The name of a message may stand only at its send.
    for (Event& event : execution.events)
      if (end.is_send && event.sender == end.event && event.message.empty()) event.message = end.message;
    if (arrives) continue;
    execution.unreceived |= uint64_t{1} << end.event;
    execution.events[end.event].lost_message = end.message;
  }
  if (execution.unreceived != stated)
    execution.warn(Reading::never_received,
                   concat("a message that is sent at ", execution.names_of(execution.unreceived & ~stated),
                          " is never received"));
  for (const Event& event : execution.events)
    if (event.sender != kNone && execution.events[event.sender].sender != kNone)
      execution.warn(Reading::receives_and_sends,
                     concat(execution.events[event.sender].name,
                            " both receives and sends, and counts as one event; list two events if your "
                            "course counts two"));
  return {};
}

Result<void> assign_timestamps(Execution& execution) {
  std::vector<Event>& events = execution.events;
  uint64_t done = 0;
  while (execution.order.size() < events.size()) {
    const uint64_t done_before = done;
    for (uint32_t at = 0; at < events.size(); ++at) {
      Event& event = events[at];
      const uint32_t causes[] = {execution.previous(at), event.sender};
      bool is_ready = (done >> at & 1) == 0;
      for (const uint32_t cause : causes) is_ready = is_ready && (cause == kNone || (done >> cause & 1) != 0);
      if (!is_ready) continue;
      event.clock = execution.processes[event.process].start;
      PAXO_ASSERT(event.clock.counters.size() == execution.processes.size());
      const ClockUpdate clock{event.clock.lamport,
                              {event.clock.counters.data(), event.clock.counters.size()}};
      for (const uint32_t cause : causes) {
        if (cause == kNone) continue;
        const Clock& earlier = events[cause].clock;
        clock.merge(earlier.lamport, {earlier.counters.data(), earlier.counters.size()});
        event.past |= events[cause].past | uint64_t{1} << cause;
      }
      clock.tick(event.process);
      done |= uint64_t{1} << at;
      execution.order.push_back(at);
    }
    if (done == done_before) return refuse_cycle(execution, done);
  }
  return {};
}

}  // namespace paxoscope::solve::clocks
