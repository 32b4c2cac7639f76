#include "node/http/register_page.h"

#include "base/json_writer.h"
#include "node/store/register_requests.h"

namespace paxoscope::native {

namespace {

constexpr std::string_view kJson = "application/json";

PageAnswer answer_of(unsigned status, const nlohmann::json& json) { return {status, json_line(json) + "\n"}; }
PageAnswer refusal(unsigned status, const std::string& reason) { return answer_of(status, nlohmann::json{{"error", reason}}); }

/// A page of another origin cannot send this type without being asked for, so it cannot write here.
bool has_json_type(const PageRequest& request) { return resp::equals_keyword(request.type.substr(0, request.type.find_first_of("; \t")), kJson); }

/// What PUT /register brings; the error says what is wrong with it.
Result<RegisterRequest, PageAnswer> read_put(const PageRequest& request) {
  const auto bad = [](const char* reason, unsigned status = 400) { return tl::unexpected<PageAnswer>(refusal(status, reason)); };
  if (!has_json_type(request)) return bad("Content-Type must be application/json", 415);
  const nlohmann::json json = nlohmann::json::parse(request.body, nullptr, /*allow_exceptions=*/false);
  if (!json.is_object() || !json.contains("value") || !json["value"].is_string())
    return bad("the body must be a JSON object with a string value, such as {\"value\": \"text\"}");
  RegisterRequest asked{true, kRegisterKey, json["value"].get<std::string>()};
  if (asked.value.size() > RegisterRequests::kMostBytes) return bad("value is too large: the limit for a register is 64 KiB", 413);
  if (!json.contains("client") && !json.contains("number")) return asked;
  for (const auto& [name, number] : {std::pair("client", &asked.client), std::pair("number", &asked.number)}) {
    if (!json.contains(name) || !json[name].is_number_unsigned() || json["client"] == 0)
      return bad("\"client\" and \"number\" must be given together, as whole numbers, and \"client\" must be at least 1");
    *number = json[name].get<uint64_t>();
  }
  return asked;
}

}  // namespace

std::string RegisterPage::error_body(const std::string& reason) { return refusal(400, reason).body; }

PageAnswer RegisterPage::status() const {
  const NodeStatus status = node_.status();
  const Details details = details_();
  NodeMetrics metrics = node_.metrics();
  nlohmann::json json{{"id", status.id},           {"incarnation", details.incarnation}, {"timestamp", details.timestamp},
            {"waiting", status.waiting}, {"answered", registers_.answered()},  {"peers", nlohmann::json::array()}};
  for (const NodeStatus::Member& member : status.members) {
    if (member.address.id == status.id) continue;
    const PeerTraffic& traffic = metrics.peers[member.address.id];
    nlohmann::json peer{{"id", member.address.id}, {"reachable", member.connected}, {"sent", traffic.sent}, {"lost", traffic.dropped}};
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
  const auto asked = writes ? read_put(request) : RegisterRequest{false, kRegisterKey, ""};
  if (!asked) return answer(asked.error());
  registers_.ask(*asked, [writes, answer](const Ending& ending, const RegisterAnswer& told) {
    // A server that is stopping also refuses, but the same request can succeed later.
    if (ending.kind == Ending::Kind::refused && ending.cause != Ending::Cause::stopped) return answer(refusal(409, ending.text));
    if (ending.kind != Ending::Kind::done)
      return answer(answer_of(503, nlohmann::json{{"error", ending.text}, {"may_take_effect", ending.kind == Ending::Kind::unknown}}));
    nlohmann::json json{{"timestamp", told.timestamp}, {"writer", told.writer}};
    if (writes)
      json["repeated"] = told.repeated;
    else
      json["value"] = told.timestamp == 0 ? nlohmann::json() : nlohmann::json(told.value);
    answer(answer_of(200, json));
  });
}

}  // namespace paxoscope::native
