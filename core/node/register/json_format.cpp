#include "node/register/json_format.h"

#include <limits>
#include <nlohmann/json.hpp>
#include <utility>

#include "base/text.h"
#include "node/store/register_requests.h"

namespace paxoscope::native {

namespace {

using WrittenText = quorum_register::Written<std::string>;
using KeyedQuery = quorum_register::Query<std::string>;
using KeyedStore = quorum_register::Store<std::string, std::string>;
using TextQueryAnswer = quorum_register::QueryAnswer<std::string>;

/// Release 9676fd3 ignores this key of a batch.
constexpr const char* kPeerProtocolMark = "peer_protocol";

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

bool read_json_message(const nlohmann::json& json, KeyedRegisterMessage& message) {
  if (!read_json_number(json, "operation", message.operation)) return false;
  const nlohmann::json& kind = json_member(json, "kind");
  if (kind == "query") {
    auto& query = message.body.emplace<KeyedQuery>();
    query.key = kRegisterKey;
    return read_json_session(json_member(json, "session"), query.session);
  }
  if (kind == "query_answer") {
    auto& answer = message.body.emplace<TextQueryAnswer>();
    const nlohmann::json& repeated = json_member(json, "repeated");
    answer.repeated = repeated == true;
    return repeated.is_boolean() && read_json_written(json_member(json, "written"), answer.written);
  }
  if (kind == "store") {
    auto& store = message.body.emplace<KeyedStore>();
    store.key = kRegisterKey;
    return read_json_written(json_member(json, "written"), store.written);
  }
  message.body = quorum_register::StoreAnswer{};
  return kind == "store_answer";
}

nlohmann::json session_as_json(const quorum_register::Session& session) {
  return {{"client", session.client}, {"number", session.number}};
}

nlohmann::json written_as_json(const WrittenText& written) {
  const quorum_register::Writer& writer = written.stamp.writer;
  return {{"timestamp", written.stamp.number},
          {"server", writer.server},
          {"incarnation", writer.incarnation},
          {"counter", writer.counter},
          {"value", written.value},
          {"session", session_as_json(written.session)}};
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

std::optional<std::string> format_json_message(const KeyedRegisterMessage& message) {
  nlohmann::json json{{"operation", message.operation}, {"kind", "store_answer"}};
  if (const auto* query = std::get_if<KeyedQuery>(&message.body)) {
    if (query->key != kRegisterKey) return std::nullopt;
    json["kind"] = "query";
    json["session"] = session_as_json(query->session);
  } else if (const auto* answer = std::get_if<TextQueryAnswer>(&message.body)) {
    json["kind"] = "query_answer";
    json["written"] = written_as_json(answer->written);
    json["repeated"] = answer->repeated;
  } else if (const auto* store = std::get_if<KeyedStore>(&message.body)) {
    if (store->key != kRegisterKey) return std::nullopt;
    json["kind"] = "store";
    json["written"] = written_as_json(store->written);
  }
  try {
    return json.dump();
  } catch (const nlohmann::json::type_error&) {
    return std::nullopt;
  }
}

std::string format_json_batch(ServerId from, std::string_view messages) {
  return concat(R"({"from":)", from, R"(,")", kPeerProtocolMark, R"(":true,"messages":[)", messages, "]}");
}

Result<std::vector<KeyedRegisterMessage>> parse_json_batch(std::string_view body, ServerId to) {
  const auto json = nlohmann::json::parse(body, nullptr, /*allow_exceptions=*/false);
  ServerId from = 0;
  if (!read_json_number(json, "from", from, kMaxServerId) || from == 0 || from == to)
    return fail("the body must be a JSON object whose \"from\" is the ID of another server");
  if (json.contains(kPeerProtocolMark)) return fail("the sender must use the peer protocol");
  const nlohmann::json& list = json_member(json, "messages");
  if (!list.is_array()) return fail("\"messages\" must be a list");
  std::vector<KeyedRegisterMessage> messages;
  for (const nlohmann::json& item : list) {
    KeyedRegisterMessage& message = messages.emplace_back();
    message.from = from;
    message.to = to;
    if (!read_json_message(item, message)) return fail(concat("message ", messages.size(), " is invalid"));
  }
  return messages;
}

}  // namespace paxoscope::native
