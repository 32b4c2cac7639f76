#include "solve/plain/clock_execution.h"

#include <algorithm>
#include <functional>

#include "base/ascii.h"
#include "base/assert.h"
#include "base/text.h"
#include "engine/run/properties/clock_rule.h"
#include "notation/tokens.h"
#include "view/spoken.h"

namespace paxoscope::solve::clocks {
namespace {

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

tl::unexpected<Error> refuse(uint32_t line, const std::string& cause) {
  return notation::Line{line}.refuse(cause);
}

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
  if (const uint32_t same = event.name.empty() ? kNone : find_event(event.name); same != kNone)
    return refuse(event.line, concat("there is already an event ", event.name, " on line ", events[same].line,
                                     "; give each event its own name, and put messages on separate lines"));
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

Result<void> assign_timestamps(Execution& execution) {
  std::vector<Event>& events = execution.events;
  for (Event& later : events)
    for (uint32_t at = 0; at < events.size() && execution.has_given_vectors; ++at) {
      const std::vector<uint32_t>&a = events[at].clock.counters, &b = later.clock.counters;
      if (a != b && std::equal(a.begin(), a.end(), b.begin(), std::less_equal()))
        later.past |= uint64_t{1} << at;
    }
  uint64_t done = 0;
  while (!execution.has_given_vectors && execution.order.size() < events.size()) {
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
