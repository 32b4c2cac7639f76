// Splits files into lines, detects their format, and enforces the limits on their size.
#pragma once

#include <span>

#include "scenarios/trace/etcd_events.h"
#include "scenarios/trace/line_decoder.h"
#include "scenarios/trace/trace_input.h"

namespace paxoscope::traces {

enum class TraceFormat : uint8_t { unknown, paxoscope, event_list, etcd };

/// Decides the format from the first lines of `text`.
TraceFormat detect_trace_format(std::string_view text);

class TraceReader {
 public:
  static constexpr size_t kMaxLineBytes = size_t{1} << 20U;
  static constexpr size_t kMaxParts = 256;
  static constexpr size_t kMaxEntries = 4'000'000;  ///< Log entries and registers in all state events.

  explicit TraceReader(TextPool& texts) : texts_(texts), decoder_(texts) {}

  /// Reads whole files. Returns at least one part.
  Result<std::vector<TracePart>> read_files(std::span<const NamedText> files);
  /// Reads lines that continue the last file into `parts`, whose first element continues that file's last
  /// part. After an error, `parts` has what came before it.
  Result<void> read_more(std::string_view text, std::vector<TracePart>& parts);

  /// Returns "FILE:LINE".
  [[nodiscard]] std::string location(uint32_t file, uint32_t line) const;
  [[nodiscard]] const std::vector<std::string>& warnings() const { return warnings_; }
  [[nodiscard]] bool truncated() const { return truncated_; }

 private:
  Result<void> count_bytes(size_t bytes);
  /// Calls `take` with each line's object. A broken last line without a line end is a warning if
  /// `may_be_cut`.
  template <class Take>
  Result<void> for_each_object(std::string_view text, bool may_be_cut, const Take& take);
  Result<void> take_native(const JsonValue& json, std::vector<TracePart>& parts);
  Result<void> read_file(std::string_view text, std::vector<TracePart>& parts,
                         std::vector<EtcdEvent>& etcd_events);
  Result<void> count_servers(ServerSet servers);
  [[nodiscard]] uint32_t file() const { return static_cast<uint32_t>(file_names_.size() - 1); }

  TextPool& texts_;
  JsonLineParser parser_;
  LineDecoder decoder_;
  std::vector<std::string> file_names_;
  std::vector<std::string> warnings_;
  uint32_t file_line_ = 0;
  size_t total_bytes_ = 0, total_lines_ = 0, total_entries_ = 0;
  ServerSet servers_ = 0;
  bool truncated_ = false;
};

}  // namespace paxoscope::traces
