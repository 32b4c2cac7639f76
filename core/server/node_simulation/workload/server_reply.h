// Reads replies in RESP2 and RESP3, as a client library does.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace paxoscope::native::sim::workload {

struct ServerReply {
  enum class Type : uint8_t {
    broken,  ///< There is no reply, because the connection has ended.
    status,
    error,
    integer,
    string,
    null,
    array,  ///< Also a map, whose keys and values alternate.
  };
  Type type = Type::broken;
  std::string text = {};
  int64_t number = 0;
  std::vector<ServerReply> elements = {};

  /// Returns whether this is an error whose first word is `code`.
  [[nodiscard]] bool is_error(std::string_view code) const;
  /// Returns whether a command with this reply may or may not have taken effect.
  [[nodiscard]] bool is_uncertain() const { return type == Type::broken || is_error("UNKNOWN"); }
  /// Returns whether this is an error that faults can cause, and that promises that the command had no
  /// effect.
  [[nodiscard]] bool is_transient_refusal() const {
    return is_error("TRYAGAIN") || is_error("UNAVAILABLE") || is_error("FULL");
  }
};

/// Returns a short description for a failure's text.
std::string describe(const ServerReply& reply);

enum class ReplyParse : uint8_t { complete, incomplete, malformed };

/// Parses the reply at the start of `bytes`, and removes it from them if it is complete.
ReplyParse parse_reply(std::string_view& bytes, ServerReply& reply);

}  // namespace paxoscope::native::sim::workload
