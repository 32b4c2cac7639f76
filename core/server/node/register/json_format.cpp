#include "node/register/json_format.h"

#include <limits>
#include <nlohmann/json.hpp>

#include "node/store/register_requests.h"

namespace paxoscope::native {

namespace {

using WrittenText = quorum_register::Written<std::string>;

/// Returns null if `json` is not an object or lacks the key.
const nlohmann::json& json_member(const nlohmann::json& json, const char* key) {
  static const nlohmann::json kNull;
  const auto found = json.find(key);
  return found == json.end() ? kNull : *found;
}

template <class Number>
bool read_json_number(const nlohmann::json& json, const char* key, Number& number,
                      uint64_t max = std::numeric_limits<Number>::max()) {
  const nlohmann::json& value = json_member(json, key);
  if (!value.is_number_unsigned() || value.get<uint64_t>() > max) return false;
  number = value.get<Number>();
  return true;
}

bool read_json_session(const nlohmann::json& json, quorum_register::Session& session) {
  return read_json_number(json, "client", session.client) && read_json_number(json, "number", session.number);
}

bool read_json_written(const nlohmann::json& json, WrittenText& written) {
  const nlohmann::json& value = json_member(json, "value");
  if (!value.is_string()) return false;
  written.value = value.get<std::string>();
  quorum_register::Writer& writer = written.stamp.writer;
  // Later writes need room for higher timestamps.
  return written.value.size() <= RegisterRequests::kMostBytes &&
         read_json_number(json, "timestamp", written.stamp.number, UINT64_MAX / 2) &&
         read_json_number(json, "server", writer.server, kMaxServerId) &&
         read_json_number(json, "incarnation", writer.incarnation) &&
         read_json_number(json, "counter", writer.counter) &&
         read_json_session(json_member(json, "session"), written.session);
}

}  // namespace

Result<KeyedRegisterValues> parse_register_file(std::string_view text) {
  const auto json = nlohmann::json::parse(text, nullptr, /*allow_exceptions=*/false);
  if (json_member(json, "format") != "paxoscope register 1") return fail("it is not a register file");
  KeyedRegisterValues values;
  if (!read_json_number(json, "incarnation", values.incarnation, UINT32_MAX - 1))
    return fail("its \"incarnation\" is invalid");
  if (json.contains("written") && json["written"].is_null()) return values;
  auto& cell = values.at(kRegisterKey);
  if (!read_json_written(json_member(json, "written"), cell.written))
    return fail("its \"written\" is invalid");
  const nlohmann::json& sessions = json_member(json, "sessions");
  if (!sessions.is_array()) return fail("its \"sessions\" are invalid");
  for (const nlohmann::json& session : sessions)
    if (!read_json_session(session, cell.sessions.emplace_back()))
      return fail("its \"sessions\" are invalid");
  return values;
}

}  // namespace paxoscope::native
