// How the tester and the command line write JSON.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

namespace paxoscope {

/// Keeps its keys in the order in which they were added.
using Json = nlohmann::ordered_json;

/// Returns `json` on several lines, with `indent` spaces per level. Bytes that are not UTF-8, as in a file's
/// name, become U+FFFD.
inline std::string json_indented(const Json& json, int indent) {
  return json.dump(indent, ' ', false, Json::error_handler_t::replace);
}

/// Returns `json` on one line.
inline std::string json_line(const Json& json) {
  return json_indented(json, -1);
}

}  // namespace paxoscope
