// The strict parser of questions about clocks. It reads the plain notation of notation.md, and nothing else.
#include <algorithm>

#include "base/text.h"
#include "base/words.h"
#include "notation/tokens.h"
#include "solve/plain/clock_execution.h"

namespace paxoscope::solve::clocks {
namespace {

class ClockParser {
 public:
  Execution execution;

  /// Returns false if the line is not in the plain notation.
  bool read(const notation::Line& line) {
    cursor_ = {&line};
    const auto take_keyword = [&](std::string_view word) { return !line[1].is(":") && cursor_.take(word); };
    if (take_keyword("compare")) return read_events(execution.compared, 2);
    if (take_keyword("order")) return read_events(execution.orders.emplace_back(), 0);
    if (take_keyword("cut")) return read_cut();
    if (take_keyword("concurrent"))
      return execution.asks_for_concurrent_pairs = cursor_.take("pairs") && cursor_.done();
    const std::string first = take_name();
    if (cursor_.take("starts")) return cursor_.take("at") && read_start(execution.find_process(first));
    if (cursor_.take("sends")) return read_message(take_name(), first, "to");
    if (!cursor_.take(":")) return read_message("", first, "->");
    if (cursor_.peek().is("[")) return read_timestamp(first);
    const bool has_arrow = std::any_of(line.tokens.begin(), line.tokens.end(),
                                       [](const notation::Token& token) { return token.is("->"); });
    return has_arrow ? read_message(first, take_name(), "->") : read_process(first);
  }

 private:
  std::string take_name() { return cursor_.take_word(":"); }

  /// Returns no numbers unless the rest of the line is like "[0,3]".
  std::vector<uint32_t> take_vector() {
    std::vector<uint32_t> numbers;
    for (const char* before = "["; cursor_.take(before); before = ",")
      numbers.push_back(parse_integer<uint32_t>(cursor_.take_word(", ]")).value_or(kNone));
    return cursor_.take("]") && cursor_.done() && std::count(numbers.begin(), numbers.end(), kNone) == 0
               ? numbers
               : std::vector<uint32_t>();
  }

  bool read_process(const std::string& name) {
    const auto process = static_cast<uint32_t>(execution.processes.size());
    if (name.empty() || execution.has_given_vectors || execution.find_process(name) != kNone ||
        !execution.add_process(name, 0))
      return false;
    execution.processes[process].first = static_cast<uint32_t>(execution.events.size());
    for (Process& each : execution.processes) each.start.counters.resize(process + 1);
    for (std::string event; !(event = take_name()).empty();)
      if (!execution.add_event({event, process})) return false;
    return cursor_.done();
  }

  bool read_timestamp(const std::string& name) {
    if (execution.processes.empty()) {
      execution.processes = {{.name = "", .start = {0, {0}}}};
      execution.has_given_vectors = true;
    }
    const Event event{.name = name, .clock = {0, take_vector()}};
    return execution.has_given_vectors && !event.clock.counters.empty() && execution.add_event(event) &&
           execution.events[0].clock.counters.size() == event.clock.counters.size();
  }

  bool read_message(const std::string& name, const std::string& sender, std::string_view link) {
    const uint32_t from = execution.find_event(sender);
    if (from == kNone || !cursor_.take(link)) return false;
    if (cursor_.peek().text == "nobody") {
      execution.unreceived |= uint64_t{1} << from;
      execution.events[from].lost_message = name;
      return cursor_.take("nobody") && cursor_.done();
    }
    const uint32_t to = execution.find_event(take_name());
    return to != kNone && cursor_.done() && execution.add_message(from, to, name, 0);
  }

  bool read_start(uint32_t row) {
    if (row == kNone) return false;
    Process& process = execution.processes[row];
    if (cursor_.peek().is("["))
      return process.has_start_vector =
                 (process.start.counters = take_vector()).size() == execution.processes.size();
    process.start.lamport = parse_integer<uint32_t>(take_name()).value_or(kNone);
    return process.has_start_time = process.start.lamport != kNone && cursor_.done();
  }

  /// Appends the rest of the line's events. If there are fewer than `width`, kNone stands for the others.
  bool read_events(std::vector<uint32_t>& events, size_t width) {
    const size_t before = events.size();
    do events.push_back(execution.find_event(take_name()));
    while (events.back() != kNone && !cursor_.done());
    if (events.back() == kNone || (width != 0 && events.size() > before + width)) return false;
    events.resize(std::max(events.size(), before + width), kNone);
    return true;
  }

  bool read_cut() {
    std::vector<uint32_t>& cut = execution.cuts.emplace_back(execution.processes.size());
    if (cursor_.peek().is("[")) return take_vector() == cut;  // Only the empty cut has no events to name.
    std::vector<uint32_t> last_events;
    if (!read_events(last_events, 0)) return false;
    for (const uint32_t event : last_events) {
      const uint32_t row = execution.events[event].process;
      if (cut[row] != 0) return false;
      cut[row] = event - execution.processes[row].first + 1;
    }
    return true;
  }

  notation::Cursor cursor_;
};

}  // namespace

Result<Execution> parse_plain_execution(std::span<const std::string> lines) {
  ClockParser parser;
  for (const std::string& line : lines)
    if (!parser.read(notation::tokenize_line(line)))
      return fail(concat(quote(line), " is not in the plain notation; use simpler names, such as a or e12"));
  return std::move(parser.execution);
}

}  // namespace paxoscope::solve::clocks
