#include "engine/export/diagrams.h"

#include <algorithm>
#include <numeric>
#include <set>

#include "base/address.h"
#include "base/plain_line.h"
#include "base/sort_indexes.h"
#include "base/text.h"
#include "engine/run/properties/logical_clocks.h"
#include "engine/run/journal_text.h"
#include "trace/json_members.h"
#include "view/named_text.h"

namespace paxoscope {

namespace {

std::string arrow_words(const ArrowRecord& arrow, const std::vector<std::string>& names) {
  return concat(arrow.name, arrow.epoch ? " " + ballot_name(names, arrow.epoch) : "", arrow.lie != LieKind::none ? " (altered)" : "");
}

/// Returns whether a diagram shows the message. One that stayed in a traitor's tray was never sent.
bool is_drawn(const ArrowRecord& arrow) {
  return arrow.family != MessageFamily::heartbeat && arrow.tray != TrayState::waiting && arrow.tray != TrayState::withheld;
}

/// Returns a participant's name in Mermaid's source, which is plain ASCII.
std::string mermaid_id(ServerId address) {
  return is_twin(address) ? server_label(identity_of(address)) + "_twin" : server_label(address);
}

/// Sorted; equal ones stay as they stood.
template <class Value, class Less>
std::vector<Value> in_order(std::vector<Value> values, Less less) {
  std::vector<uint32_t> order(values.size());
  std::iota(order.begin(), order.end(), 0u);
  sort_indexes(order, [&](uint32_t a, uint32_t b) {
    return less(values[a], values[b]) || (!less(values[b], values[a]) && a < b);
  });
  std::vector<Value> sorted;
  for (uint32_t i : order) sorted.push_back(std::move(values[i]));
  return sorted;
}

/// A line of a diagram and when it belongs there.
struct Line {
  uint64_t event;
  std::string text;
};

/// Returns the scenario's servers, the spare ones that the user added, and the twins and clients that messages name.
std::vector<ServerId> diagram_servers(const Run& run) {
  std::vector<ServerId> servers = run.scenario().world.servers;
  for (const JournalEntry& entry : run.journal())
    if (entry.action.kind == ActionKind::add_spare) servers.push_back(entry.action.a);
  std::set<ServerId> others;
  for (const ArrowRecord& arrow : run.timeline().arrows)
    for (const ServerId address : {arrow.from, arrow.to})
      if (address > kMaxServerId) others.insert(address);
  servers.insert(servers.end(), others.begin(), others.end());
  return servers;
}

std::vector<Line> diagram_lines(const Run& run, TimeUs from_us, TimeUs to_us, size_t* left_out) {
  std::vector<Line> lines;
  size_t messages = 0;
  const ServerId last = diagram_servers(run).back();
  for (const ArrowRecord& arrow : run.timeline().arrows) {
    const bool ends = arrow.fate != MessageFate::flying && arrow.end_us >= from_us && arrow.end_us <= to_us;
    if (!is_drawn(arrow) || !ends) continue;
    if (++messages > kMaxDiagramMessages) continue;
    const bool arrived = arrow.fate == MessageFate::delivered;
    lines.push_back({arrow.end_event, concat(mermaid_id(arrow.from), arrived ? "-)" : "-x", mermaid_id(arrow.to), ": ",
                                             mermaid_text(arrow_words(arrow, run.names())))});
  }
  for (const MarkRecord& mark : run.timeline().marks) {
    const bool told = mark.kind == MarkKind::action || mark.kind == MarkKind::narration || mark.kind == MarkKind::violation;
    if (told && mark.time_us >= from_us && mark.time_us <= to_us)
      lines.push_back({mark.event, concat("Note over A", last == 1 ? "" : "," + mermaid_id(last), ": ", mermaid_text(mark.label))});
  }
  *left_out = messages - std::min(messages, kMaxDiagramMessages);
  return in_order(std::move(lines), [](const Line& a, const Line& b) { return a.event < b.event; });
}

/// Returns an event's vector timestamp as a JSON object without its zeros.
std::string clock_text(const LogicalClocks& clocks, size_t event) {
  traces::JsonMembers clock;
  for (const ServerId id : clocks.processes()) clock.number_if_set(server_label(id), clocks.counter(event, id));
  return clock.take_object();
}

}  // namespace

std::string mermaid_text(std::string_view text) {
  // Statement ends, comments, directives, HTML, Markdown fences and math.
  constexpr std::string_view kSpecial = ";#:%<>&\"`$\\";
  std::string escaped;
  for (const char c : plain_line(text)) {
    if (kSpecial.find(c) == std::string_view::npos)
      escaped += c;
    else
      escaped += concat("#", static_cast<int>(c), ";");
  }
  // Mermaid rejects a note without text.
  return escaped.find_first_not_of(' ') == std::string::npos ? "#32;" : escaped;
}

std::string mermaid_diagram(const Run& run, TimeUs from_us, TimeUs to_us) {
  std::string text = "sequenceDiagram\n";
  for (ServerId id : diagram_servers(run)) {
    const std::string name = server_name(run.scenario().world.names, id);
    text += concat("  participant ", mermaid_id(id), name != mermaid_id(id) ? " as " + name : "", "\n");
  }
  size_t left_out = 0;
  for (const Line& line : diagram_lines(run, from_us, to_us, &left_out)) text += concat("  ", line.text, "\n");
  if (left_out > 0) text += concat("  %% ", left_out, " later messages are omitted\n");
  return text;
}

std::string shiviz_log(const Run& run) {
  const LogicalClocks clocks(run.timeline(), run.timeline().last_event, {.counts = is_drawn, .copies_are_resent = true});
  // ShiViz reads the first line of a file as its parser expression, and the second as the delimiter between executions.
  // The last group matches nothing. It lets check_output_kind() tell this log from one of GoVector, which has the same expression.
  std::string text = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)(?:Paxoscope){0}\n\n";
  for (size_t event = 0; event < clocks.size(); ++event) {
    std::string words;
    for (const MessageEnd& end : clocks.messages(event)) {
      const ArrowRecord& arrow = run.timeline().arrows[end.arrow];
      append_item(words, ", ", end.received ? "receives " : "sends ", arrow_words(arrow, {}),
                  end.received ? " from " : " to ", server_label(end.received ? arrow.from : arrow.to));
    }
    text += concat(server_label(clocks[event].name.server), " ", clock_text(clocks, event), "\n", plain_line(words), "\n");
  }
  // ShiViz refuses a log without events.
  if (clocks.size() == 0)
    for (ServerId id : run.scenario().world.servers) text += concat(server_label(id), " {\"", server_label(id), "\":1}\nstarts\n");
  return text;
}

std::string problem_report(const Run& run) {
  const RunSummary summary = summarize(run);
  std::string text = concat("Scenario: ", plain_line(run.scenario().title), " (", plain_line(summary.scenario), ")\nProtocol: ", summary.protocol,
                            "\nSeed: ", summary.seed, "\nEvent: ", summary.events, ", ", time_label(summary.time_us),
                            "\nState hash: ", hex16(summary.state_hash), "\n");
  for (const std::string& off : run.options().switches_off) text += concat("Disabled rule: ", plain_line(off), "\n");
  if (!run.journal().empty()) text += concat("Actions:\n", format_journal(run.journal()), "\n");
  for (const Violation& violation : summary.violations) text += concat("Violated: ", violation.check, ": ", plain_line(violation.text), "\n");
  for (const ExpectationResult& one : summary.expectations)
    text += concat("Expected: ", plain_line(one.text), !one.known ? " (not yet checked)\n" : one.held ? " (met)\n" : " (not met)\n");
  return text;
}

}  // namespace paxoscope
