// The JSON writer, which is nlohmann-json's. Only a trace's lines are written without it
// (trace/json_members.h), because a program that traces must not need that library.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

namespace paxoscope {

/// Keeps its keys in the order in which they were added. Code for the page uses nlohmann::json instead,
/// which sorts them, because the page contains that type already.
using Json = nlohmann::ordered_json;

/// Returns `json` on several lines, with `indent` spaces per level. Bytes that are not UTF-8, as in a file's
/// name, become U+FFFD.
template <class Value = Json>
std::string json_indented(const Value& json, int indent) {
  return json.dump(indent, ' ', false, Value::error_handler_t::replace);
}

/// Returns `json` on one line.
template <class Value = Json>
std::string json_line(const Value& json) {
  return json_indented(json, -1);
}

}  // namespace paxoscope
