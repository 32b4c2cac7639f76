// The line on standard error by which a node reports its state:
//
//     paxoscope-state {"term": 3, "role": "leader", "voted_for": "n1", "commit_index": 7, "log": […]}
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/json_parser.h"
#include "model/field_names.h"
#include "model/transcript.h"

namespace paxoscope::testing {

/// Returns the JSON of a state line, or nothing for another line. A logger's prefix may precede the marker.
std::optional<std::string_view> state_line_json(std::string_view line);

class StateLineReader {
 public:
  explicit StateLineReader(uint32_t servers) : servers_(servers) {}

  /// Changes the members of `state` for which `json` has a valid field. Returns what is wrong with the line,
  /// or an empty string.
  std::string update(std::string_view json, ServerState& state);

 private:
  std::string read_field(const JsonValue& field, ServerState& state);

  uint32_t servers_;
  JsonParser parser_;
  FieldNames entry_names_;
};

}  // namespace paxoscope::testing
