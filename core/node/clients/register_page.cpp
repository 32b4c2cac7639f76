#include "node/clients/register_page.h"

#include <nlohmann/json.hpp>

namespace paxoscope::native {

namespace {

using Json = nlohmann::json;

constexpr std::string_view kJson = "application/json";
constexpr const char* kKey = "register";

PageAnswer answer_of(unsigned status, const Json& json) { return {status, json.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n"}; }
PageAnswer refusal(unsigned status, const std::string& reason) { return answer_of(status, Json{{"error", reason}}); }

/// What PUT /register brings; the error says what is wrong with it.
Result<RegisterRequest, PageAnswer> read_put(const PageRequest& request) {
  const auto bad = [](const char* reason, unsigned status = 400) { return tl::unexpected<PageAnswer>(refusal(status, reason)); };
  // A page of another origin cannot send this type without being asked for, so it cannot write here.
  const std::string_view media_type = request.type.substr(0, request.type.find_first_of("; \t"));
  if (!resp::equals_keyword(media_type, kJson)) return bad("Content-Type must be application/json", 415);
  const Json json = Json::parse(request.body, nullptr, /*allow_exceptions=*/false);
  if (!json.is_object() || !json.contains("value") || !json["value"].is_string())
    return bad("the body must be a JSON object with a string value, such as {\"value\": \"text\"}");
  RegisterRequest asked{true, kKey, json["value"].get<std::string>()};
  if (asked.value.size() > RegisterRequests::kMostBytes) return bad("value is too large: the limit for a register is 64 KiB", 413);
  if (!json.contains("client") && !json.contains("number")) return asked;
  for (const auto& [name, number] : {std::pair("client", &asked.client), std::pair("number", &asked.number)}) {
    if (!json.contains(name) || !json[name].is_number_unsigned() || json[name].get<uint64_t>() == 0)
      return bad("\"client\" and \"number\" must be given together, as positive integers");
    *number = json[name].get<uint64_t>();
  }
  return asked;
}

}  // namespace

PageAnswer RegisterPage::status() const {
  const NodeStatus status = node_.status();
  Json json{{"id", status.id}, {"incarnation", status.incarnation}, {"waiting", status.waiting}, {"peers", Json::array()}};
  for (const NodeStatus::Member& member : status.members) {
    if (member.address.id == status.id) continue;
    Json peer{{"id", member.address.id}, {"reachable", member.connected}};
    if (!member.problem.empty()) peer["problem"] = member.problem;
    json["peers"].push_back(std::move(peer));
  }
  return answer_of(200, json);
}

void RegisterPage::take(const PageRequest& request, const Answer& answer) const {
  const bool writes = request.method == "PUT", is_status = request.path == "/status";
  if (request.method != "GET" && request.method != "HEAD" && (!writes || is_status))
    return answer(refusal(405, "method not allowed; use one of " + std::string(allowed_methods(request.path))));
  if (is_status) return answer(status());
  const auto asked = writes ? read_put(request) : RegisterRequest{false, kKey, ""};
  if (!asked) return answer(asked.error());
  registers_.ask(*asked, [writes, answer](const Ending& ending, const RegisterAnswer& told) {
    if (ending.kind != Ending::Kind::done)
      return answer(answer_of(503, Json{{"error", ending.text}, {"may_take_effect", ending.kind == Ending::Kind::unknown}}));
    Json json{{"timestamp", told.timestamp}, {"writer", told.writer}};
    if (writes)
      json["repeated"] = told.repeated;
    else
      json["value"] = told.timestamp == 0 ? Json() : Json(told.value);
    answer(answer_of(200, json));
  });
}

}  // namespace paxoscope::native
