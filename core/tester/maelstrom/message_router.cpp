#include "maelstrom/message_router.h"

#include <algorithm>
#include <memory>

#include "base/assert.h"
#include "base/decode_text.h"
#include "base/text.h"
#include "maelstrom/client_protocol.h"
#include "maelstrom/node_json.h"

namespace paxoscope::testing {
namespace {

constexpr size_t kMaxStrayTextBytes = 100, kMaxTypeBytes = 60;
constexpr std::string_view kMaelstromServices[] = {"lin-kv", "seq-kv", "lww-kv", "lin-tso"};

MessageRouter::Reading broken_protocol(std::string text) {
  return {.abort = Abort{Abort::Kind::protocol_error, std::move(text)}};
}

/// Returns a text that is equal for equal IDs, or an empty one if `id` is no number or string.
std::string id_key(const JsonValue& id) {
  if (const std::optional<int64_t> integer = json_integer(id)) return concat(*integer);
  if (id.type == JsonType::string) return concat("\"", id.text);
  return id.type == JsonType::number ? std::string(id.text) : "";
}

std::string unknown_destination(const JsonValue& dest, uint32_t servers) {
  if (std::count(std::begin(kMaelstromServices), std::end(kMaelstromServices), json_text(dest)) != 0)
    return concat(
        "sent a message to ", json_text(dest),
        ", one of Maelstrom's services. Paxoscope has none of them, so the nodes must replicate the "
        "store themselves");
  return concat("sent a message whose dest is ", json_excerpt(dest), ". It must be a server (n0 to ",
                node_name(servers), ") or a client");
}

}  // namespace

MessageRouter::Reading MessageRouter::read_line(ServerId writer, std::string_view line, TimeUs now_us,
                                                Transcript& transcript) {
  line = without_byte_order_mark(line);
  line.remove_prefix(std::min(line.find_first_not_of(" \t\r"), line.size()));
  if (line.empty()) return {};
  const Result<const JsonValue*> parsed = parser_.parse_line(line);
  if (!parsed && line.starts_with('{') && line.find("dest") != std::string_view::npos)
    return broken_protocol(
        concat("wrote a message that cannot be read (", parsed.error().text,
               "). Write each message as one line of JSON, and let only one thread write at a time"));
  if (!parsed || (!(**parsed)["dest"].present() && !(**parsed)["body"].present()))
    return {.abort = Abort{Abort::Kind::stray_output, line_excerpt(line, kMaxStrayTextBytes)}};

  const JsonValue &envelope = **parsed, &body = envelope["body"];
  if (envelope["src"].type != JsonType::string)
    return broken_protocol(concat("sent a message whose src is ", json_excerpt(envelope["src"]),
                                  ". A node learns its name from init, and must send nothing before that"));
  if (!body.given()) return broken_protocol("sent a message without a body");
  const std::string dest = json_text(envelope["dest"]);
  if (const std::optional<uint32_t> client = number_in_name(dest, 'c'))
    return read_client_reply(writer, *client, body, now_us, transcript);
  const ServerId to = server_named(dest, servers_);
  if (to == 0) return broken_protocol(unknown_destination(envelope["dest"], servers_));

  const auto id = static_cast<MessageId>(transcript.messages.size() + 1);
  const std::string type = line_excerpt(json_text(body["type"]), kMaxTypeBytes);
  transcript.messages.push_back({.id = id,
                                 .reply_to = find_request(to, writer, body["in_reply_to"]),
                                 .from = writer,
                                 .to = to,
                                 .name = type.empty() ? "message" : type,
                                 .body = json_to_value(body)});
  transcript.events.push_back({.type = EventType::sent, .time_us = now_us, .server = writer, .message = id});
  in_flight_[id] = {writer, to, std::string(line), id_key(body["msg_id"]), envelope["id"].present()};
  return {.is_message = true};
}

MessageRouter::Reading MessageRouter::read_client_reply(ServerId writer, uint32_t client,
                                                        const JsonValue& body, TimeUs now_us,
                                                        Transcript& transcript) const {
  const JsonValue& in_reply_to = body["in_reply_to"];
  if (client == kInitClient) {
    const Result<void> valid = check_init_reply(body);
    return valid ? Reading{.is_init_reply = true} : broken_protocol(valid.error().text);
  }
  if (!json_integer(in_reply_to))
    return broken_protocol(concat("sent c", client, " a reply whose in_reply_to is ",
                                  json_excerpt(in_reply_to),
                                  ". It must be the msg_id of the client's request"));
  const auto found = operations_.find(*json_integer(in_reply_to));
  if (found == operations_.end() || found->second.client != client)
    return {.remark = concat("c", client, " ignores a reply, because it has sent no request with the msg_id ",
                             json_excerpt(in_reply_to))};
  Result<Answer> answer = read_answer(found->second, body);
  if (!answer) return broken_protocol(answer.error().text);
  transcript.events.push_back({.type = EventType::answered,
                               .time_us = now_us,
                               .server = writer,
                               .command = found->first,
                               .answer = std::make_shared<const Answer>(std::move(*answer))});
  return {.is_message = true};
}

MessageId MessageRouter::find_request(ServerId requester, ServerId replier, const JsonValue& in_reply_to) {
  const auto found = delivered_.find({requester, replier, id_key(in_reply_to)});
  if (found == delivered_.end()) return 0;
  found->second.answered = found->second.message != 0;
  return found->second.message;
}

MessageRouter::Delivery MessageRouter::init(ServerId server) {
  return from_client(kInitClient, server, init_body(server, servers_));
}

MessageRouter::Delivery MessageRouter::request(const Operation& operation) {
  PAXO_ASSERT(operation.client != kInitClient);
  operations_[operation.id] = operation;
  return from_client(operation.client, operation.server, request_body(operation));
}

MessageRouter::Delivery MessageRouter::from_client(uint32_t client, ServerId server, const Json& body) {
  const Json envelope{
      {"id", next_envelope_id_++}, {"src", concat("c", client)}, {"dest", node_name(server)}, {"body", body}};
  return {server, json_line(envelope) + "\n"};
}

MessageRouter::Delivery MessageRouter::deliver(MessageId message) {
  const auto found = in_flight_.find(message);
  PAXO_ASSERT(found != in_flight_.end());
  const SentLine& sent = found->second;
  if (!sent.msg_id.empty()) {
    DeliveredRequest& request =
        delivered_.try_emplace({sent.from, sent.to, sent.msg_id}, DeliveredRequest{message}).first->second;
    if (request.message != message) request = {};
  }
  // The ID is spliced in, so that the receiver gets the bytes that the sender wrote.
  if (sent.has_id) return {sent.to, sent.text + "\n"};
  return {sent.to,
          concat(R"({"id":)", next_envelope_id_++, ",", std::string_view(sent.text).substr(1), "\n")};
}

void MessageRouter::forget_conversations(ServerId server) {
  // A request of its own that is still open may be answered later, so that ID remains taken.
  std::erase_if(delivered_, [server](const auto& entry) {
    return std::get<1>(entry.first) == server ||
           (std::get<0>(entry.first) == server && entry.second.answered);
  });
}

}  // namespace paxoscope::testing
