// Converts the JSON objects of Paxoscope's trace format to headers and lines.
#pragma once

#include <array>
#include <span>

#include "base/json_parser.h"
#include "replica/protocol_info.h"
#include "trace/trace_line.h"
#include "trace/unknown_names.h"

namespace paxoscope::traces {

/// Returns a scalar's text as an id; 0 for null, an absent value, an array or an object.
TextId intern_json(TextPool& texts, const JsonValue& value);
/// Guesses a message's family from its name.
MessageFamily guess_family(std::string_view name);

// These read one line without its context. It may end with a line break.

/// Returns LineKind::other if the line is malformed or its kind is unknown.
LineKind read_kind(std::string_view line);
Result<TraceLine> read_event(std::string_view line, TextPool& texts);
Result<TraceHeader> read_header(std::string_view line, TextPool& texts);

/// Returns the protocol with this id, or null.
using ProtocolLookup = const ProtocolInfo* (*)(std::string_view id);

/// Decodes the lines of one file or stream in order. An error names the key that is wrong.
class LineDecoder {
 public:
  /// `find_protocol` supplies the defaults of a header. Without it, every protocol is unknown.
  LineDecoder(TextPool& texts, UnknownNames& unknown, ProtocolLookup find_protocol = nullptr)
      : texts_(texts), unknown_(unknown), find_protocol_(find_protocol) {}

  /// Leaves out the texts that only the views read, which would otherwise fill the pool.
  void drop_display_texts() { keeps_display_texts_ = false; }

  /// Begins a new part.
  Result<TraceHeader> decode_header(const JsonValue& json);
  Result<TraceLine> decode_line(const JsonValue& json);

 private:
  void decode_details(const JsonValue& json, TraceLine& line);
  void decode_message(const JsonValue& json, TraceLine& line);
  void decode_operation(const JsonValue& json, TraceLine& line);
  std::unique_ptr<StateReport> decode_state(const JsonValue& json);
  ReportedEntry decode_entry(const JsonValue& json);
  std::shared_ptr<const DetailReport> decode_detail_report(const JsonValue& json);
  void decode_membership(const JsonValue& json, MembershipReport& membership);
  void decode_election(const JsonValue& json, ElectionView& election);
  void decode_test_header(const JsonValue& json, TraceHeader& header);
  void decode_test_details(const JsonValue& json, TraceLine& line);
  std::unique_ptr<MessageReport> decode_contents(const JsonValue& json);
  std::unique_ptr<FailureReport> decode_failure(const JsonValue& json);

  // These return nothing for an absent value, and record an error for a wrong one.
  std::optional<uint64_t> number(const JsonValue& value, uint64_t max = UINT64_MAX);
  std::optional<TimeUs> time(const JsonValue& value);
  std::optional<Epoch> epoch(const JsonValue& value);
  std::optional<size_t> choice(const JsonValue& value, std::span<const std::string_view> names);
  ServerId server(const JsonValue& value);
  /// Also accepts a twin from version 2 on, and a client if `allows_client`.
  ServerId participant(const JsonValue& value, bool allows_client);
  ServerSet server_set(const JsonValue& value);
  AttemptName attempt(const JsonValue& value);
  uint32_t count(const JsonValue& value) {
    return static_cast<uint32_t>(number(value, UINT32_MAX).value_or(0));
  }
  uint64_t index(const JsonValue& value) { return number(value, kMaxTraceIndex).value_or(0); }
  Epoch ballot(const JsonValue& value) { return epoch(value).value_or(Epoch{}); }
  const JsonValue& short_list(const JsonValue& value);
  TextId text(const JsonValue& value);
  TextId display_text(const JsonValue& value);
  bool flag(const JsonValue& value);
  const JsonValue& list(const JsonValue& value, JsonType type = JsonType::array);
  void reject(const JsonValue& value, std::string_view expected);
  void require(bool condition, std::string_view message);

  TextPool& texts_;
  UnknownNames& unknown_;
  ProtocolLookup find_protocol_;
  bool keeps_display_texts_ = true;
  /// A wrong value is only a warning. A stored trace may use the keys of tested runs for something else.
  bool lenient_ = false;
  std::string error_;
  ServerId own_server_ = 0;
  bool terms_ = false;
  uint64_t version_ = kFormatVersion;
  TimeUs time_us_ = 0;
  std::optional<uint64_t> step_;                         ///< The previous line's `e`.
  std::array<uint64_t, kMaxTraceAddress + 1> counts_{};  ///< Each server's last `n`.
};

}  // namespace paxoscope::traces
