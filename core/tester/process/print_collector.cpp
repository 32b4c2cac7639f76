#include "process/print_collector.h"

#include <algorithm>

#include "base/utf8.h"

namespace paxoscope::testing {
namespace {

constexpr size_t kMaxPrintLineBytes = 2000;
constexpr uint64_t kKeptPrintLines = 100'000, kKeptPrintBytes = uint64_t{16} << 20;
constexpr uint64_t kMaxPrintLines = 1'000'000, kMaxPrintBytes = uint64_t{256} << 20;

}  // namespace

std::string as_valid_utf8(std::string_view text) {
  std::string valid(text);
  for (size_t i = 0; i < text.size();) {
    uint32_t code = 0;
    const size_t length = decode_utf8(text.substr(i), code);
    if (length == 0) valid[i] = '?';
    i += std::max<size_t>(length, 1);
  }
  return valid;
}

void PrintCollector::add(ServerId server, TimeUs time_us, std::string_view text, uint64_t size,
                         std::vector<Event>& events) {
  byte_count_ += size;
  const bool truncated = size > text.size();
  OpenLine& line = lines_[server];
  if (!line.text.empty() && line.time_us != time_us) end_line(server, events);
  line.time_us = time_us;
  while (!text.empty()) {
    const size_t end = std::min(text.find('\n'), text.size());
    line.text.append(text.substr(0, std::min(end, kMaxPrintLineBytes + 1 - line.text.size())));
    if (end < text.size() || truncated) end_line(server, events);
    text.remove_prefix(std::min(end + 1, text.size()));
  }
}

void PrintCollector::flush(std::vector<Event>& events) {
  for (ServerId server = 0; server < lines_.size(); ++server)
    if (!lines_[server].text.empty()) end_line(server, events);
}

void PrintCollector::end_line(ServerId server, std::vector<Event>& events) {
  OpenLine& line = lines_[server];
  ++line_count_;
  if (line.text.ends_with('\r')) line.text.pop_back();
  if (line.text.empty()) return;
  if (line.text.size() > kMaxPrintLineBytes) line.text.replace(kMaxPrintLineBytes, std::string::npos, "…");
  last_line_.swap(line.text);
  line.text.clear();
  if (dropping_) return;
  kept_bytes_ += last_line_.size();
  dropping_ = line_count_ > kKeptPrintLines || kept_bytes_ > kKeptPrintBytes;
  events.push_back({.type = EventType::print,
                    .time_us = line.time_us,
                    .server = server,
                    .text = dropping_ ? "(Later prints are left out: a run keeps 100,000 lines or 16 MB.)"
                                      : as_valid_utf8(last_line_)});
}

std::optional<Abort> PrintCollector::exceeded_limit() const {
  if (line_count_ > kMaxPrintLines) return Abort{Abort::Kind::output_limit, "the limit is 1,000,000 lines"};
  if (byte_count_ > kMaxPrintBytes) return Abort{Abort::Kind::output_limit, "the limit is 256 MB"};
  return std::nullopt;
}

}  // namespace paxoscope::testing
