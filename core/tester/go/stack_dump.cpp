#include "go/stack_dump.h"

#include <algorithm>
#include <charconv>

#include "base/words.h"
#include "go/go_source.h"

namespace paxoscope::testing {
namespace {

constexpr int kMaxStackLines = 12;

/// `call` is "pkg.Function(0x1, 0x2)" or "created by pkg.Function in goroutine 1"; `place` is
/// "/path/file.go:12 +0x1d".
GoFrame parse_go_frame(std::string_view call, std::string_view place) {
  GoFrame frame;
  frame.creator = take_prefix(call, "created by ");
  const size_t end = std::min(frame.creator ? call.find(" in goroutine ") : call.rfind('('), call.size());
  frame.function = call.substr(0, end);
  if (!frame.creator) frame.arguments = call.substr(end);
  if (const size_t colon = place.rfind(':'); colon != std::string_view::npos) {
    frame.file = place.substr(0, colon);
    std::from_chars(place.data() + colon + 1, place.data() + place.size(), frame.line);
  }
  return frame;
}

/// A stack trace does not say which channel a goroutine waits for, but the line of source usually does.
bool receives_from_timer(const GoFrame& frame) {
  const std::string source = read_source_file(frame.file).value_or("");
  const std::vector<std::string_view> lines = text_lines(source);
  if (frame.line < 1 || static_cast<size_t>(frame.line) > lines.size()) return false;
  const std::string line = std::string(lines[frame.line - 1]) + " ";
  return has_text(line, ".C ") || has_text(line, ".C:") || has_text(line, "time.After(") ||
         has_text(line, "time.Tick(");
}

}  // namespace

bool Goroutine::calls(std::string_view function_part) const {
  return std::any_of(frames.begin(), frames.end(), [&](const GoFrame& frame) {
    return !frame.creator && has_text(frame.function, function_part);
  });
}

std::vector<Goroutine> parse_goroutines(std::string_view dump) {
  std::vector<Goroutine> goroutines;
  std::string_view previous;
  for (std::string_view line : text_lines(dump)) {
    if (line.ends_with("]:") && take_prefix(line, "goroutine ")) {
      Goroutine& goroutine = goroutines.emplace_back();
      std::from_chars(line.data(), line.data() + line.size(), goroutine.id);
      line.remove_prefix(line.find('[') + 1);
      goroutine.status = line.substr(0, line.find_first_of(",]"));
    } else if (!goroutines.empty() && take_prefix(line, "\t")) {
      goroutines.back().frames.push_back(parse_go_frame(previous, line));
    }
    previous = line;
  }
  return goroutines;
}

std::optional<std::string> go_crash_message(std::string_view dump) {
  for (std::string_view line : text_lines(dump)) {
    if (!take_prefix(line, "panic: ") && !take_prefix(line, "fatal error: ")) continue;
    take_prefix(line, "runtime error: ");
    return std::string(line.substr(0, line.find(" [recovered")));
  }
  return std::nullopt;
}

bool OwnSources::owns(const GoFrame& frame) const {
  const std::filesystem::path file = frame.file;
  return !file.filename().string().starts_with("paxoscope") &&
         std::find(directories.begin(), directories.end(), file.parent_path()) != directories.end();
}

std::string OwnSources::place(const GoFrame& frame) const {
  return std::filesystem::path(frame.file).lexically_relative(directories.front()).string() + ":" +
         std::to_string(frame.line);
}

const GoFrame* OwnSources::innermost(const Goroutine& goroutine) const {
  for (const GoFrame& frame : goroutine.frames)
    if (owns(frame)) return &frame;
  return nullptr;
}

std::string OwnSources::location(const Goroutine& goroutine) const {
  const GoFrame* frame = innermost(goroutine);
  return frame != nullptr ? place(*frame) : "";
}

std::string OwnSources::stack(const Goroutine& goroutine) const {
  std::string text;
  int count = 0;
  for (const GoFrame& frame : goroutine.frames) {
    if (!owns(frame) || has_text(frame.function, ".gowrap")) continue;
    if (++count > kMaxStackLines) break;
    std::string_view function = frame.function;
    function.remove_prefix(function.rfind('/') + 1);
    function.remove_prefix(function.find('.') + 1);
    if (count > 1) text += '\n';
    text.append(frame.creator ? "started by " : "")
        .append(function)
        .append(" (")
        .append(place(frame))
        .append(")");
  }
  return text;
}

Layer OwnSources::layer(const Goroutine& goroutine) const {
  // These may have failed on the index that the service gave them.
  if (goroutine.calls("(*Raft).Snapshot") || goroutine.calls("(*Raft).CondInstallSnapshot"))
    return Layer::unknown;
  for (const GoFrame& frame : goroutine.frames) {
    if (!owns(frame)) continue;
    const auto is_in = [&](const char* name) { return has_text(frame.function + ".", name); };
    if (is_in("(*Raft).") || is_in(".Make.")) return Layer::raft;
    if (is_in("(*Clerk).") || is_in(".MakeClerk.")) return Layer::clerk;
    if (is_in("(*KVServer).") || is_in("(*RSM).") || is_in(".StartKVServer.") || is_in(".MakeRSM."))
      return Layer::service;
  }
  return Layer::unknown;
}

std::optional<BlockedThread::Reason> OwnSources::blocking_reason(const Goroutine& goroutine) const {
  using Reason = BlockedThread::Reason;
  const GoFrame* frame = innermost(goroutine);
  // The adapter's own call of GetState is no thread of the program.
  if (frame == nullptr || frame->creator || goroutine.calls("paxoscope.(*server).probe")) return std::nullopt;
  if (goroutine.calls("paxoscope.(*End).Call")) return Reason::reply;
  if (goroutine.calls("paxoscope.pauseWithLock")) return Reason::locked_loop;
  if (goroutine.calls("paxoscope.(*Loop).Turn")) return Reason::busy_loop;
  if (goroutine.calls("sync.(*Mutex).Lock") || goroutine.calls("sync.(*RWMutex).Lock") ||
      goroutine.calls("sync.(*RWMutex).RLock"))
    return Reason::lock;
  if (goroutine.calls("sync.(*Cond).Wait") || goroutine.calls("sync.(*WaitGroup).Wait"))
    return goroutine.status == "sleep" ? Reason::timer : Reason::condition;
  if (goroutine.status.starts_with("chan send")) return Reason::channel_send;
  if (goroutine.status.starts_with("chan receive") && !receives_from_timer(*frame))
    return Reason::channel_receive;
  return goroutine.status.starts_with("select") ? Reason::select : Reason::timer;
}

}  // namespace paxoscope::testing
