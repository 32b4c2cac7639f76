#include "scenarios/engine/export/trace.h"

#include "base/hash.h"
#include "base/plain_line.h"
#include "base/text.h"
#include "scenarios/engine/run/event_text.h"
#include "trace/trace_line.h"

namespace paxoscope {

namespace {

std::string notes_json(const std::vector<NoteView>& notes) {
  std::string text = "[";
  for (const NoteView& note : notes) {
    if (text.size() > 1) text += ",";
    text += concat("{\"rule\":", json_string_literal(note.rule), ",\"server\":", json_string_literal(server_label(note.server)),
                    ",\"text\":", json_string_literal(note.sentence), "}");
  }
  return text + "]";
}

/// Returns the violations that show at the run's present event, separated by commas.
std::string violations_json(const Run& run) {
  std::string text;
  for (const Violation& violation : run.violations({}))
    if (!violation.events.empty() && violation.events.back() == run.event())
      append_item(text, ",", "{\"check\":", json_string_literal(violation.check), ",\"text\":",
                  json_string_literal(violation.text), "}");
  return text;
}

}  // namespace

std::string trace_line(const Run& run) {
  const EventView event = run.describe_event({});  // A trace has the servers' letters.
  std::string line = concat("{\"event\":", event.number, ",\"time_us\":", event.time_us, ",\"kind\":",
                             json_string_literal(event_kind_name(event.kind)));
  if (event.server != 0) line += ",\"server\":" + json_string_literal(server_label(event.server));
  if (event.message_id != 0) line += concat(",\"message\":", event.message_id);
  if (const ArrowRecord* arrow = run.timeline().arrow(event.message_id))
    line += concat(",\"from\":", json_string_literal(server_label(arrow->from)), ",\"name\":", json_string_literal(type_of(*arrow)),
                   ",\"family\":", json_string_literal(traces::kFamilyNames[static_cast<size_t>(arrow->family)]));
  if (event.cause_event != 0) line += concat(",\"cause\":", event.cause_event);
  line += ",\"title\":" + json_string_literal(event.title);
  if (!event.reasons.empty()) line += ",\"reasons\":" + json_string_literal(event.reasons);
  if (event.heartbeat) line += ",\"heartbeat\":true";
  if (!event.notes.empty()) line += ",\"notes\":" + notes_json(event.notes);
  if (const std::string violations = violations_json(run); !violations.empty()) line += ",\"violations\":[" + violations + "]";
  return concat(line, ",\"state_hash\":", json_string_literal(hex16(run.state_hash())), "}");
}

void write_trace_lines(Run& run, uint64_t first, const std::function<void(const std::string&)>& write) {
  const uint64_t last = run.event();
  for (uint64_t event = first; event <= last; ++event) {
    run.seek(event);
    write(trace_line(run));
  }
}

std::string latest_trace(Run& run) {
  std::string text;
  const uint64_t last = run.event();
  write_trace_lines(run, last < kMaxLatestEvents ? 0 : last - kMaxLatestEvents + 1,
                    [&text](const std::string& line) { text += line + '\n'; });
  return text;
}

}  // namespace paxoscope
