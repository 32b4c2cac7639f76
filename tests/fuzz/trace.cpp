// libFuzzer target: any bytes as trace files, separated by form feeds. What opens must be consistent at every
// event. Seeds: tests/fuzz/corpus/trace. Run: fuzz-trace -max_len=4096 tests/fuzz/corpus/trace
#include <algorithm>
#include <cstdlib>

#include "base/plain_line.h"
#include "engine/recording/recording.h"

namespace {

using namespace paxoscope;

void require(bool holds) {
  if (!holds) std::abort();
}

void require_plain(const std::string& text) {
  require(plain_line(text) == text);
}

void inspect(Recording& recording) {
  const Timeline& timeline = recording.timeline();
  require(std::is_sorted(timeline.event_times_us.begin(), timeline.event_times_us.end()));
  for (const ArrowRecord& arrow : timeline.arrows)
    require(arrow.sent_us <= arrow.end_us &&
            (arrow.fate == MessageFate::flying || arrow.sent_event <= arrow.end_event));
  for (const TraceVerdict& verdict : recording.verdicts()) require_plain(verdict.name);
  for (const Violation& violation : recording.all_violations())
    require(violation.events.back() <= recording.last_event());
  for (const uint64_t event : recording.find("a", 8)) require(event <= recording.last_event());
  for (const RecordedPrint& print : recording.prints()) require_plain(recording.print_text(print));
  for (const ArrowRecord& arrow : timeline.arrows)
    for (const Field& field : recording.contents(arrow.message_id).fields)
      require_plain(field.name + field.value.text);
  if (const TestedRun* test = recording.tested_run()) {
    require(test->passed() || !recording.all_violations().empty());
    require(test->event <= recording.last_event() && test->story.size() <= traces::kMaxStoryEvents);
    require_plain(test->verdict + test->replay_command + test->rule);
    for (const std::string& line : test->stack) require_plain(line);
  }
  recording.seek(0);
  do {
    const Observation seen = recording.observe({1, 8});
    require_plain(seen.event.title);
    require_plain(seen.event.reasons);
    for (const ServerView& server : seen.servers) {
      require_plain(server.activity);
      for (const LogCell& cell : server.cells) require_plain(cell.label);
    }
  } while (recording.step(StepUnit::event));
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  std::vector<NamedText> files;
  for (size_t from = 0; from <= size;) {
    const size_t end = std::min(text.find('\f', from), size);
    files.push_back({"fuzz", std::string(text.substr(from, end - from))});
    from = end + 1;
  }
  const auto recording = Recording::open(files);
  if (!recording) {
    require(!recording.error().text.empty() && recording.error().text.find('\n') == std::string::npos);
    return 0;
  }
  const uint64_t events = (*recording)->last_event();
  // Whether or not the file can follow itself, the events before must stay.
  const bool appended = (*recording)->append(files.back().text).has_value();
  require((*recording)->last_event() >= events && (appended || !files.back().text.empty()));
  inspect(**recording);
  return 0;
}
