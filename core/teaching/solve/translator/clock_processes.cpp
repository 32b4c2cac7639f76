// Completes the processes and events that were read, puts them in order, and names the events that have no
// name.
#include <algorithm>

#include "base/ascii.h"
#include "base/sort_indexes.h"
#include "base/text.h"
#include "engine/run/properties/logical_clocks.h"
#include "solve/translator/clock_translator.h"

namespace paxoscope::solve::clocks {
namespace {

/// Tells messages from processes in send(P2, m1), and adds the processes that are only written to.
Result<void> resolve_peers(Draft& execution) {
  for (Endpoint& end : execution.endpoints) {
    const uint32_t process = execution.find_process(end.message);
    const bool is_swapped = end.peers.size() == 1 && is_message_name(end.peers[0]);
    if (is_numbered(end.message, 'p') ||
        (process != kNone && execution.processes[process].name == end.message &&
         (is_swapped || end.peers.empty()))) {
      if (!is_swapped) end.peers.emplace_back();
      end.message.swap(end.peers.back());
    }
    for (const std::string& peer : end.peers) {
      if (execution.find_process(peer) != kNone || execution.find_event(peer) != kNone) continue;
      if (!resemble(peer, execution.processes[execution.events[end.event].process].name))
        return refuse(end.line,
                      concat("no process or event is named ", peer, "; add a line for it, such as '", peer,
                             ": recv(m1)', or correct the name"));
      if (Result<void> selected = execution.add_process(peer, end.line); !selected) return selected;
    }
  }
  return {};
}

/// Adds a receive after each send if the text is a sequence of steps that never mentions receiving.
Result<void> imply_receipts(const std::vector<Statement>& statements, Draft& execution) {
  for (const Process& process : execution.processes)
    if (process.is_listed) return {};
  for (const Statement& statement : statements)
    if (!statement.is_question && statement.has(kName) && statement.has(kArrow | kReceive | kTo)) return {};
  for (const Endpoint& end : execution.endpoints)
    if (!end.is_send || (end.peers.empty() && !end.is_broadcast)) return {};
  uint32_t added = 0;
  for (size_t at = 0, sends = execution.endpoints.size(); at < sends; ++at) {
    const uint32_t event = execution.endpoints[at].event += added;
    const Endpoint send = execution.endpoints[at];
    for (uint32_t process = 0; process < execution.processes.size(); ++process) {
      bool receives = send.peers.empty() && process != execution.events[event].process;
      for (const std::string& peer : send.peers)
        receives = receives || execution.find_process(peer) == process;
      if (!receives) continue;
      if (Result<void> done =
              execution.add_event({{}, process, send.line, "receive", event, send.line, send.message});
          !done)
        return done;
      std::rotate(execution.events.begin() + event + 1, execution.events.end() - 1, execution.events.end());
      ++added;
      execution.warn(Reading::implied_receipt,
                     "no receive is listed, so each message is taken to arrive before the next step");
    }
  }
  return {};
}

/// Orders P1, P2, ... and A, B, ... by name, as their vectors do. Other processes stay in the typed order.
void sort_by_process(Draft& execution) {
  std::vector<Process>& processes = execution.processes;
  std::vector<uint32_t> rows;
  bool has_scheme = processes[0].name.size() == 1 || is_ascii_digit(processes[0].name.back());
  for (uint32_t row = 0; row < processes.size(); ++row) {
    rows.push_back(row);
    has_scheme = has_scheme && resemble(processes[row].name, processes[0].name);
  }
  if (has_scheme)
    sort_indexes(rows, [&](uint32_t a, uint32_t b) {
      const std::string &left = processes[a].name, &right = processes[b].name;
      return left.size() != right.size() ? left.size() < right.size() : left < right;
    });
  std::vector<Process> sorted;
  std::vector<Event> events;
  std::vector<uint32_t> moved_to(execution.events.size());
  for (const uint32_t row : rows) {
    sorted.push_back(processes[row]);
    Process& process = sorted.back();
    process.first = static_cast<uint32_t>(events.size());
    process.start.counters.resize(rows.size());
    for (size_t at = 0; at < moved_to.size(); ++at) {
      if (execution.events[at].process != row) continue;
      moved_to[at] = static_cast<uint32_t>(events.size());
      events.push_back(execution.events[at]);
      Event& event = events.back();
      event.process = static_cast<uint32_t>(sorted.size() - 1);
      if (!event.name.empty()) continue;
      event.name = event_label({0, moved_to[at] - process.first + 1}, process.name);
      while (execution.find_event(event.name) != kNone) event.name += '\'';
    }
  }
  for (Event& event : events)
    if (event.sender != kNone) event.sender = moved_to[event.sender];
  for (Endpoint& end : execution.endpoints) end.event = moved_to[end.event];
  processes.swap(sorted);
  execution.events.swap(events);
}

/// Turns "b sends to c" into a message, and describes the events that have no name.
Result<void> link_named_peers(Draft& execution) {
  for (Endpoint& end : execution.endpoints) {
    if (std::string& action = execution.events[end.event].action; !action.empty())
      action = concat(end.is_send ? "send" : "receive", end.message.empty() ? "" : " ", end.message);
    for (std::string& peer : end.peers) {
      const uint32_t other = execution.find_event(peer);
      if (other == kNone) continue;
      if (Result<void> added = execution.add_message(end.is_send ? end.event : other,
                                                     end.is_send ? other : end.event, end.message, end.line);
          !added)
        return added;
      peer = execution.processes[execution.events[other].process].name;
    }
  }
  return {};
}

}  // namespace

Result<void> arrange_events(const std::vector<Statement>& statements, Draft& execution) {
  if (execution.events.empty()) {
    const char* const fix = "list each process's events in order, as in 'P1: a b c'";
    if (statements.empty()) return fail(concat("there are no events; ", fix));
    return refuse(statements[0].line, concat("no events were found; ", fix));
  }
  for (const Event& event : execution.events)
    if (const uint32_t process = execution.find_process(event.name);
        process != kNone && execution.processes[process].name == event.name)
      return refuse(event.line, concat(event.name,
                                       " names both an event and a process; rename one, or list the events "
                                       "above the messages"));
  if (Result<void> done = resolve_peers(execution); !done) return done;
  if (Result<void> done = imply_receipts(statements, execution); !done) return done;
  sort_by_process(execution);
  return link_named_peers(execution);
}

}  // namespace paxoscope::solve::clocks
