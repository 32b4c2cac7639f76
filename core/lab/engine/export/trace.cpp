#include "engine/export/trace.h"

#include "base/hash.h"
#include "base/text.h"
#include "engine/run/event_text.h"
#include "trace/event_list.h"
#include "trace/json_members.h"
#include "trace/trace_line.h"

namespace paxoscope {

namespace {

std::string notes_json(const std::vector<NoteView>& notes) {
  std::string text;
  for (const NoteView& note : notes) {
    traces::JsonMembers out;
    out.string("rule", note.rule);
    out.string("server", server_label(note.server));
    out.string("text", note.sentence);
    append_item(text, ",", out.take_object());
  }
  return "[" + text + "]";
}

/// Returns the violations that show at the run's present event, separated by commas.
std::string violations_json(const Run& run) {
  std::string text;
  for (const Violation& violation : run.violations({})) {
    if (violation.events.empty() || violation.events.back() != run.event()) continue;
    traces::JsonMembers out;
    out.string("check", violation.check);
    out.string("text", violation.text);
    append_item(text, ",", out.take_object());
  }
  return text;
}

void add_event_members(const Run& run, traces::JsonMembers& out) {
  const EventView event = run.describe_event({});  // A trace has the servers' letters.
  out.number("event", event.number);
  out.number("time_us", event.time_us);
  out.string("kind", event_kind_name(event.kind));
  if (event.server != 0) out.string("server", server_label(event.server));
  out.number_if_set("message", event.message_id);
  if (const ArrowRecord* arrow = run.timeline().arrow(event.message_id)) {
    out.string("from", server_label(arrow->from));
    out.string("name", type_of(*arrow));
    out.string("family", traces::kFamilyNames[static_cast<size_t>(arrow->family)]);
  }
  out.number_if_set("cause", event.cause_event);
  out.string("title", event.title);
  if (!event.reasons.empty()) out.string("reasons", event.reasons);
  out.flag_if_set("heartbeat", event.heartbeat);
  if (!event.notes.empty()) out.json("notes", notes_json(event.notes));
  if (const std::string violations = violations_json(run); !violations.empty()) out.json("violations", "[" + violations + "]");
}

}  // namespace

void write_trace_lines(Run& run, uint64_t first, const std::function<void(const std::string&)>& write) {
  const uint64_t last = run.event();
  for (uint64_t event = first; event <= last; ++event) {
    run.seek(event);
    traces::JsonMembers out;
    add_event_members(run, out);
    if (event == first) out.number("version", traces::kEventListVersion);
    // Hashing reads every log, so a hash on each line would take quadratic time.
    if (event == last) out.string("state_hash", hex16(run.state_hash()));
    write(out.take_object());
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
