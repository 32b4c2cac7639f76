#include "engine/recording/streamed_check.h"

#include <algorithm>

#include "base/text.h"
#include "trace/trace_merge.h"

namespace paxoscope::traces {
namespace {

bool bears_on_linearizability(const TraceLine& line) {
  return line.operation || line.after_gap || line.kind == LineKind::gap || line.kind == LineKind::stop;
}

}  // namespace

void StreamedCheck::begin_file(std::string_view name) {
  first_events_.push_back(first_events_.empty() ? 0 : events_ + 1);
  events_ = first_events_.back();
  reader_.begin_stream(name);
}

Result<void> StreamedCheck::add(std::string_view bytes) {
  unfinished_line_ += bytes;
  const size_t last_end = bytes.rfind('\n');
  // The reader reports a line that is too long.
  if (last_end == std::string_view::npos)
    return unfinished_line_.size() > kMaxLineBytes ? end_file() : Result<void>();
  const size_t whole = unfinished_line_.size() - bytes.size() + last_end + 1;
  Result<void> read = read_lines(std::string_view(unfinished_line_).substr(0, whole));
  unfinished_line_.erase(0, whole);
  return read;
}

Result<void> StreamedCheck::end_file() {
  return read_lines(std::exchange(unfinished_line_, {}));
}

Result<void> StreamedCheck::read_lines(std::string_view text) {
  std::vector<TracePart> parts(1);
  if (auto read = reader_.read_stream(text, parts); !read) return read;
  for (TracePart& part : parts) {
    if (&part != parts.data()) {
      checks_.add_header(part.header);
      parts_.push_back({std::move(part.header), {}});
    }
    for (TraceLine& line : part.lines) add_line(std::move(line));
  }
  return {};
}

void StreamedCheck::add_line(TraceLine line) {
  events_ = event_of(line);
  for (Violation& violation : checks_.add(events_, line, parts_.size() - 1))
    violations_.push_back(std::move(violation));
  if (line.kind == LineKind::gap) ++gaps_;
  heard_ |= server_bit(line.server);

  TracePart& part = parts_.back();
  part.header.servers |= server_bit(line.server) | server_bit(line.peer);
  if (part.lines.empty()) part_start_us_ = line.time_us;
  duration_us_ = std::max(duration_us_, line.time_us - part_start_us_);
  // The line before a gap stays, because the gap may begin directly after it.
  const bool ends_knowledge = bears_on_linearizability(line) && !line.operation;
  if (!part.lines.empty() && !bears_on_linearizability(part.lines.back()) && !ends_knowledge)
    part.lines.pop_back();
  line.state.reset();
  part.lines.push_back(std::move(line));
}

void StreamedCheck::finish() {
  ClientOperations operations(texts_, checks_.names());
  const Result<uint64_t> horizon = complete_horizon(parts_, checks_.names());
  // An operation may be asked in one file and answered in another, so these lines are merged.
  for (const auto& [part, position] : merge_parts(parts_, texts_.size()).lines)
    if (const TraceLine& line = parts_[part].lines[position]; line.operation)
      operations.add(event_of(line), 0, order_of(parts_, part, position), line);
  auto [verdict, violation] = operations.check(horizon);
  client_verdict_ = std::move(verdict);
  if (violation) violations_.push_back(std::move(*violation));
}

std::vector<TraceVerdict> StreamedCheck::verdicts() const {
  return checks_.verdicts(client_verdict_, violations_, UINT64_MAX);
}

std::vector<std::string> StreamedCheck::warnings() const {
  std::vector<std::string> warnings = reader_.warnings();
  for (std::string& warning : checks_.warnings(gaps_, servers() & ~heard_))
    warnings.push_back(std::move(warning));
  return warnings;
}

ServerSet StreamedCheck::servers() const {
  ServerSet servers = 0;
  for (const TracePart& part : parts_) servers |= part.header.servers;
  return servers;
}

uint64_t StreamedCheck::event_of(const TraceLine& line) const {
  return first_events_[line.file] + line.file_line - 1;
}

std::string StreamedCheck::location(uint64_t event) const {
  const auto first = std::upper_bound(first_events_.begin(), first_events_.end(), event) - 1;
  return reader_.location(static_cast<uint32_t>(first - first_events_.begin()),
                          static_cast<uint32_t>(event - *first + 1));
}

}  // namespace paxoscope::traces
