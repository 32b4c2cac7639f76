// Writes a question about clocks in the plain notation.
#include "base/text.h"
#include "solve/translator/clock_statements.h"

namespace paxoscope::solve::clocks {
namespace {

std::string message_line(const std::string& from, const std::string& to, const std::string& name) {
  if (name.empty() || is_message_name(name)) return concat(name, name.empty() ? "" : ": ", from, " -> ", to);
  return concat(from, " sends ", as_name(name), " to ", to);
}

void add_execution(const Execution& execution, std::vector<std::string>& lines) {
  const std::vector<Event>& events = execution.events;
  for (const Process& process : execution.processes) {
    // A word and a colon alone would be a heading.
    lines.push_back((process.count == 0 ? as_name(process.name) : process.name) + ":");
    for (uint32_t at = process.first; at < process.first + process.count; ++at)
      lines.back() += " " + as_name(events[at].name);
  }
  for (uint32_t from = 0; from < events.size(); ++from) {
    const std::string sender = as_name(events[from].name);
    for (const Event& event : events)
      if (event.sender == from) lines.push_back(message_line(sender, as_name(event.name), event.message));
    if ((execution.unreceived >> from & 1) != 0)
      lines.push_back(message_line(sender, "nobody", events[from].lost_message));
  }
  for (const Process& process : execution.processes) {
    if (process.has_start_time) lines.push_back(concat(process.name, " starts at ", process.start.lamport));
    if (process.has_start_vector)
      lines.push_back(concat(process.name, " starts at ", vector_text(process.start)));
  }
}

}  // namespace

std::string vector_text(const Clock& clock) {
  std::string text;
  for (const uint32_t counter : clock.counters) append_item(text, ",", counter);
  return concat("[", text, "]");
}

std::vector<std::string> plain_lines(const Execution& execution) {
  std::vector<std::string> lines;
  if (execution.has_given_vectors)
    for (const Event& event : execution.events)
      lines.push_back(concat(event.name, ": ", vector_text(event.clock)));
  else
    add_execution(execution, lines);
  const auto add_event = [&](uint32_t event) {
    if (event != kNone)
      lines.back() += " " + (execution.has_given_vectors ? execution.events[event].name
                                                         : as_name(execution.events[event].name));
  };
  for (size_t at = 0; at < execution.compared.size(); ++at) {
    if (at % 2 == 0) lines.emplace_back("compare");
    add_event(execution.compared[at]);
  }
  for (const std::vector<uint32_t>& cut : execution.cuts) {
    lines.emplace_back("cut");
    for (size_t row = 0; row < cut.size(); ++row)
      add_event(cut[row] == 0 ? kNone : execution.processes[row].first + cut[row] - 1);
    if (lines.back() == "cut") lines.back() += " " + vector_text({0, cut});
  }
  if (execution.asks_for_concurrent_pairs) lines.emplace_back("concurrent pairs");
  for (const std::vector<uint32_t>& order : execution.orders) {
    lines.emplace_back("order");
    for (const uint32_t event : order) add_event(event);
  }
  return lines;
}

}  // namespace paxoscope::solve::clocks
