#include "maelstrom/client_protocol.h"

#include <algorithm>
#include <string_view>

#include "base/text.h"
#include "maelstrom/node_json.h"

namespace paxoscope::testing {
namespace {

constexpr int64_t kInitMessageId = 1;
constexpr size_t kMaxErrorTextBytes = 200;
constexpr std::string_view kRequestTypes[] = {"read", "write", "cas"};  // By OperationKind.

constexpr int64_t kKeyDoesNotExist = 20, kPreconditionFailed = 22;
/// The codes that Maelstrom calls definite: the operation has had no effect, and will have none.
constexpr int64_t kDefiniteErrors[] = {1, 10, 11, 12, 14, kKeyDoesNotExist, 21, kPreconditionFailed, 30};

Answer::Kind error_kind(OperationKind operation, int64_t code) {
  using Kind = Answer::Kind;
  if (code == kKeyDoesNotExist && operation != OperationKind::write) return Kind::missing_key;
  if (code == kPreconditionFailed && operation == OperationKind::cas) return Kind::mismatch;
  const bool definite = std::count(std::begin(kDefiniteErrors), std::end(kDefiniteErrors), code) != 0;
  return definite ? Kind::failed : Kind::unknown;
}

}  // namespace

Json init_body(ServerId server, uint32_t servers) {
  Json body{{"type", "init"}, {"msg_id", kInitMessageId}, {"node_id", node_name(server)}};
  for (ServerId member = 1; member <= servers; ++member) body["node_ids"].push_back(node_name(member));
  return body;
}

Result<void> check_init_reply(const JsonValue& body) {
  const std::string type = json_text(body["type"]);
  if (type == "error")
    return fail(concat("answered init with an error (code ", json_excerpt(body["code"]), ", text ",
                       json_excerpt(body["text"]), ")"));
  if (type != "init_ok")
    return fail(concat("answered init with a message whose type is ", json_excerpt(body["type"]),
                       ". The type must be \"init_ok\""));
  if (json_integer(body["in_reply_to"]) != kInitMessageId)
    return fail(concat("answered init with a message whose in_reply_to is ",
                       json_excerpt(body["in_reply_to"]), ". It must be the msg_id of the request, which is ",
                       kInitMessageId));
  return {};
}

Json request_body(const Operation& operation) {
  Json body{{"type", kRequestTypes[static_cast<size_t>(operation.kind)]},
            {"msg_id", operation.id},
            {"key", operation.key}};
  if (operation.kind == OperationKind::write) body["value"] = operation.id;
  if (operation.kind == OperationKind::cas) body.update({{"from", operation.from}, {"to", operation.id}});
  return body;
}

Result<Answer> read_answer(const Operation& operation, const JsonValue& body) {
  const std::string type = json_text(body["type"]);
  if (type == "error") {
    const std::optional<int64_t> code = json_integer(body["code"]);
    return Answer{.kind = code ? error_kind(operation.kind, *code) : Answer::Kind::unknown,
                  .code = code,
                  .text = line_excerpt(json_text(body["text"]), kMaxErrorTextBytes)};
  }
  const std::string_view request = kRequestTypes[static_cast<size_t>(operation.kind)];
  if (type != concat(request, "_ok"))
    return fail(concat("answered c", operation.client, "'s ", request, " with a message whose type is ",
                       json_excerpt(body["type"]), ". The type must be \"", request, R"(_ok" or "error")"));
  if (operation.kind != OperationKind::read) return Answer{.kind = Answer::Kind::ok};
  const JsonValue& value = body["value"];
  if (!value.given()) return Answer{.kind = Answer::Kind::missing_key};
  const std::optional<int64_t> integer = json_integer(value);
  return Answer{.kind = Answer::Kind::ok, .value = integer, .text = integer ? "" : json_excerpt(value)};
}

}  // namespace paxoscope::testing
