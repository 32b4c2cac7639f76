#include "scenarios/export/diagrams.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>

#include "base/address.h"
#include "base/plain_line.h"
#include "base/sort_indexes.h"
#include "base/text.h"
#include "scenarios/run/journal_text.h"

namespace paxoscope {

namespace {

std::string arrow_words(const ArrowRecord& arrow) {
  return concat(arrow.name, arrow.epoch ? " " + epoch_label(arrow.epoch) : "", arrow.lie != LieKind::none ? " (altered)" : "");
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
  const std::string last = mermaid_id(diagram_servers(run).back());
  for (const ArrowRecord& arrow : run.timeline().arrows) {
    const bool ends = arrow.fate != MessageFate::flying && arrow.end_us >= from_us && arrow.end_us <= to_us;
    if (!is_drawn(arrow) || !ends) continue;
    if (++messages > kMaxDiagramMessages) continue;
    const bool arrived = arrow.fate == MessageFate::delivered;
    lines.push_back({arrow.end_event, concat(mermaid_id(arrow.from), arrived ? "-)" : "-x", mermaid_id(arrow.to), ": ",
                                             mermaid_text(arrow_words(arrow)))});
  }
  for (const MarkRecord& mark : run.timeline().marks) {
    const bool told = mark.kind == MarkKind::action || mark.kind == MarkKind::narration || mark.kind == MarkKind::violation;
    if (told && mark.time_us >= from_us && mark.time_us <= to_us)
      lines.push_back({mark.event, concat("Note over A", last == "A" ? "" : "," + last, ": ", mermaid_text(mark.label))});
  }
  *left_out = messages - std::min(messages, kMaxDiagramMessages);
  return in_order(std::move(lines), [](const Line& a, const Line& b) { return a.event < b.event; });
}

/// What happened at one server at one event.
struct Happening {
  uint64_t event;
  ServerId server;
  const ArrowRecord* received = nullptr;
  std::string sends = {};
};

std::vector<Happening> happenings(const Timeline& timeline) {
  std::vector<Happening> all;
  for (const ArrowRecord& arrow : timeline.arrows) {
    if (!is_drawn(arrow)) continue;
    all.push_back({arrow.sent_event, arrow.from, nullptr, concat(arrow_words(arrow), " to ", server_label(arrow.to))});
    if (arrow.fate == MessageFate::delivered) all.push_back({arrow.end_event, arrow.to, &arrow});
  }
  // What is received at an event comes before what it sends.
  return in_order(std::move(all), [](const Happening& a, const Happening& b) {
    if (a.event != b.event) return a.event < b.event;
    return a.server != b.server ? a.server < b.server : (a.received != nullptr) > (b.received != nullptr);
  });
}

using Clock = std::map<ServerId, uint32_t>;

/// A sender's clock after the event that sent.
struct Stamp {
  uint64_t event;
  ServerId server;
  Clock clock;
};

std::string clock_text(const Clock& clock) {
  std::string text = "{";
  for (const auto& [id, count] : clock) text += concat(text.size() > 1 ? "," : "", "\"", server_label(id), "\":", count);
  return text + "}";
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
  for (ServerId id : diagram_servers(run))
    text += concat("  participant ", mermaid_id(id), is_twin(id) ? " as " + server_label(id) : "", "\n");
  size_t left_out = 0;
  for (const Line& line : diagram_lines(run, from_us, to_us, &left_out)) text += concat("  ", line.text, "\n");
  if (left_out > 0) text += concat("  %% ", left_out, " later messages are omitted\n");
  return text;
}

std::string shiviz_log(const Run& run) {
  std::map<ServerId, Clock> clocks;
  std::vector<Stamp> stamps;
  // ShiViz reads the first line of a file as its parser expression, and the second as the delimiter between executions.
  std::string text = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n";
  const std::vector<Happening> all = happenings(run.timeline());
  for (size_t i = 0; i < all.size();) {
    const Happening& one = all[i];
    Clock& clock = clocks[one.server];
    std::string words;
    if (const ArrowRecord* arrow = one.received) {
      const auto at = std::lower_bound(stamps.begin(), stamps.end(), *arrow, [](const Stamp& stamp, const ArrowRecord& a) {
        return stamp.event != a.sent_event ? stamp.event < a.sent_event : stamp.server < a.from;
      });
      if (at != stamps.end() && at->event == arrow->sent_event && at->server == arrow->from)
        for (const auto& [id, count] : at->clock) clock[id] = std::max(clock[id], count);
      words = concat("receives ", arrow_words(*arrow), " from ", server_label(arrow->from));
      ++i;
    }
    for (; i < all.size() && all[i].event == one.event && all[i].server == one.server; ++i)
      words += concat(words.empty() ? "sends " : ", sends ", all[i].sends);
    ++clock[one.server];
    stamps.push_back({one.event, one.server, clock});
    text += concat(server_label(one.server), " ", clock_text(clock), "\n", plain_line(words), "\n");
  }
  // ShiViz refuses a log without events.
  if (all.empty())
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
