#include "tester/process/print_collector.h"

#include <algorithm>

namespace paxoscope::command {
namespace {

constexpr size_t kMaxPrintLineBytes = 2000;
constexpr uint64_t kKeptPrintLines = 100'000, kKeptPrintBytes = uint64_t{16} << 20;
constexpr uint64_t kMaxPrintLines = 1'000'000, kMaxPrintBytes = uint64_t{256} << 20;

/// Returns the length of the UTF-8 character with which `text` starts, or 0.
size_t utf8_character_length(std::string_view text) {
  const auto first = static_cast<uint8_t>(text[0]);
  if (first < 0x80) return 1;
  const size_t length = first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
  if (first < 0xC2 || first > 0xF4 || text.size() < length) return 0;
  for (size_t i = 1; i < length; ++i)
    if ((static_cast<uint8_t>(text[i]) & 0xC0) != 0x80) return 0;
  const auto second = static_cast<uint8_t>(text[1]);
  const bool overlong = (first == 0xE0 && second < 0xA0) || (first == 0xF0 && second < 0x90);
  const bool not_a_character = (first == 0xED && second >= 0xA0) || (first == 0xF4 && second >= 0x90);
  return overlong || not_a_character ? 0 : length;
}

}  // namespace

std::string as_valid_utf8(std::string_view text) {
  std::string valid(text);
  for (size_t i = 0; i < text.size();) {
    const size_t length = utf8_character_length(text.substr(i));
    if (length == 0) valid[i] = '?';
    i += std::max<size_t>(length, 1);
  }
  return valid;
}

void PrintCollector::add(ServerId server, TimeUs time_us, std::string_view text, uint64_t size,
                         std::vector<testing::Event>& events) {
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

void PrintCollector::flush(std::vector<testing::Event>& events) {
  for (ServerId server = 0; server < lines_.size(); ++server)
    if (!lines_[server].text.empty()) end_line(server, events);
}

void PrintCollector::end_line(ServerId server, std::vector<testing::Event>& events) {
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
  events.push_back({.type = testing::EventType::print,
                    .time_us = line.time_us,
                    .server = server,
                    .text = dropping_ ? "(Later prints are left out: a run keeps 100,000 lines or 16 MB.)"
                                      : as_valid_utf8(last_line_)});
}

std::optional<testing::Abort> PrintCollector::exceeded_limit() const {
  if (line_count_ > kMaxPrintLines)
    return testing::Abort{testing::Abort::Kind::output_limit, "the limit is 1,000,000 lines"};
  if (byte_count_ > kMaxPrintBytes)
    return testing::Abort{testing::Abort::Kind::output_limit, "the limit is 256 MB"};
  return std::nullopt;
}

}  // namespace paxoscope::command
