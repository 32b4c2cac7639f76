// Reads the JSON that nodes write.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/json_parser.h"
#include "base/types.h"
#include "model/value.h"

namespace paxoscope::testing {

/// Returns a number whose value is an integer, however it is written: some libraries write 7 as 7.0.
std::optional<int64_t> json_integer(const JsonValue& value);
/// Returns a string's text, or an empty string for another type.
std::string json_text(const JsonValue& value);
/// Returns the beginning of a value, for a sentence.
std::string json_excerpt(const JsonValue& value);
Value json_to_value(const JsonValue& json);

/// Returns the first line of `text` as valid UTF-8, shortened to about `max_bytes`.
std::string line_excerpt(std::string_view text, size_t max_bytes);

/// Returns "n0" for server 1.
std::string node_name(ServerId server);
/// Returns N for a name that consists of `letter` and the number N.
std::optional<uint32_t> number_in_name(std::string_view name, char letter);
/// Returns the server with this name among `servers`, or 0.
ServerId server_named(std::string_view name, uint32_t servers);

}  // namespace paxoscope::testing
