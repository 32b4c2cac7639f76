// Finds the send that belongs to each receive.
#include "base/text.h"
#include "solve/translator/clock_translator.h"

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

Result<void> match_receive(Draft& execution, const Endpoint& receive) {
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
Result<void> match_numbered_pairs(Draft& execution) {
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

}  // namespace

Result<void> match_endpoints(Draft& execution) {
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

}  // namespace paxoscope::solve::clocks
