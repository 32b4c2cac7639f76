// Short ways to write a message body.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "model/transcript.h"

namespace paxoscope::testing::values {

inline Value number(std::string name, int64_t value) {
  return {.kind = Value::Kind::number, .number = value, .name = std::move(name)};
}
inline Value flag(std::string name, bool value) {
  return {.kind = Value::Kind::boolean, .number = value ? 1 : 0, .name = std::move(name)};
}
inline Value text(std::string name, std::string value) {
  return {.kind = Value::Kind::text, .name = std::move(name), .text = std::move(value)};
}
inline Value list(std::string name, std::vector<Value> items) {
  return {.kind = Value::Kind::list, .name = std::move(name), .items = std::move(items)};
}
inline Value record(std::string name, std::vector<Value> members) {
  return {.kind = Value::Kind::record, .name = std::move(name), .items = std::move(members)};
}
inline Value body(std::vector<Value> members) {
  return record("", std::move(members));
}

/// Writes entries as the paper does, with a null command for a no-op.
inline Value entry_list(std::string name, const std::vector<LogEntry>& entries) {
  Value all = list(std::move(name), {});
  for (const LogEntry& entry : entries) {
    Value& one = all.items.emplace_back(body({}));
    one.items.reserve(2);
    one.items.push_back(number("Term", entry.term.value_or(0)));
    one.items.push_back(entry.command != 0 ? number("Command", entry.command) : Value{.name = "Command"});
  }
  return all;
}

}  // namespace paxoscope::testing::values
