// Splits files into lines, detects their format, and enforces the limits on their size.
#pragma once

#include <functional>
#include <span>

#include "trace/etcd_events.h"
#include "trace/line_decoder.h"
#include "trace/trace_input.h"

namespace paxoscope::traces {

enum class TraceFormat : uint8_t { unknown, paxoscope, event_list, etcd };

/// Decides the format from the first line of `text`, or from an etcd/raft event on any line.
TraceFormat detect_trace_format(std::string_view text);

/// Returns whether the files are within the limits on a recording's bytes and lines.
bool fit_into_recording(std::span<const NamedText> files);

class TraceReader {
 public:
  explicit TraceReader(TextPool& texts);

  /// Reads files, or their beginnings if they exceed the limits of a recording. Returns at least one part.
  Result<std::vector<TracePart>> read_files(std::span<const NamedText> files);
  /// Reads lines that continue the last file into `parts`, whose first element continues that file's last
  /// part. After an error, `parts` has what came before it.
  Result<void> read_more(std::string_view text, std::vector<TracePart>& parts);

  /// Begins a file in Paxoscope's own format whose lines the caller does not keep, so that it may have any
  /// size.
  void begin_stream(std::string_view name);
  /// Like read_more(), for the file of begin_stream(). Only its last `text` may lack a line end.
  Result<void> read_stream(std::string_view text, std::vector<TracePart>& parts);

  /// Returns "FILE:LINE".
  [[nodiscard]] std::string location(uint32_t file, uint32_t line) const;
  [[nodiscard]] std::vector<std::string> warnings() const;
  [[nodiscard]] bool has_unknown_names() const { return !unknown_.empty(); }
  /// Returns whether a file was not read to its end. The first warning then says where.
  [[nodiscard]] bool truncated() const { return truncated_; }
  /// Returns whether the limits of a recording are the reason.
  [[nodiscard]] bool over_limit() const { return over_limit_; }

 private:
  using Take = std::function<Result<void>(const JsonValue&)>;

  /// Calls `take` with each line's object. A broken last line without a line end is a warning if
  /// `may_be_cut`. In `etcd_log`, only the trace events count.
  Result<void> for_each_object(std::string_view text, bool may_be_cut, const Take& take,
                               bool etcd_log = false);
  Result<void> take_native(const JsonValue& json, std::vector<TracePart>& parts);
  Result<void> read_file(std::string_view text, std::vector<TracePart>& parts,
                         std::vector<EtcdEvent>& etcd_events);
  Result<void> read_etcd_log(std::string_view text, std::vector<EtcdEvent>& events);
  void begin_file(std::string_view name);
  Result<void> check_protocol(TextId protocol);
  Result<void> count_servers(ServerSet servers);
  [[nodiscard]] uint32_t file() const { return static_cast<uint32_t>(file_names_.size() - 1); }

  TextPool& texts_;
  JsonParser parser_;
  UnknownNames unknown_;
  LineDecoder decoder_;
  std::vector<std::string> file_names_;
  std::vector<std::string> warnings_;
  uint32_t file_line_ = 0;
  size_t total_bytes_ = 0, total_lines_ = 0, total_entries_ = 0, headers_ = 0;
  ServerSet servers_ = 0;
  TextId protocol_ = 0;
  bool has_header_ = false;  ///< The present file has had a header.
  bool has_events_ =
      false;  ///< A line of the present file has been read, so it is a trace even if it is cut.
  bool truncated_ = false, over_limit_ = false;
};

}  // namespace paxoscope::traces
