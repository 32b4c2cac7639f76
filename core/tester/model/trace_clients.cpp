#include "model/trace_clients.h"

#include <string>

#include "trace/events.h"

namespace paxoscope::testing {
namespace {

traces::TraceLine traced_request_line(const Operation& operation, traces::TextPool& texts) {
  const std::string id = std::to_string(operation.id), key = std::to_string(operation.key);
  const std::string from = std::to_string(operation.from);
  traces::ClientRequest request{.client = operation.client, .type = traces::OperationType::get, .key = key};
  if (operation.kind != OperationKind::read) {
    request.type =
        operation.kind == OperationKind::cas ? traces::OperationType::cas : traces::OperationType::put;
    request.value = id;
  }
  if (operation.kind == OperationKind::cas) request.expected = from;
  return traces::ask_event(id, request, texts);
}

/// `answer` is null if the client has given up.
traces::TraceLine traced_answer_line(const Operation& operation, const Answer* answer,
                                     traces::TextPool& texts) {
  using Kind = Answer::Kind;
  const Kind kind = answer != nullptr ? answer->kind : Kind::unknown;
  const bool reads = operation.kind == OperationKind::read, compares = operation.kind == OperationKind::cas;
  std::string value;
  traces::ClientResponse response;
  if (kind == Kind::failed) {
    response.end = OperationEnd::failed;
  } else if (compares && kind != Kind::unknown) {
    response.value = kind == Kind::ok ? "true" : "false";
  } else if (reads && kind == Kind::missing_key) {
    response.key_missing = true;
  } else if (kind != Kind::ok) {
    response.end = OperationEnd::unknown;
  } else if (reads) {
    value = answer->value ? std::to_string(*answer->value) : answer->text;
    response.value = value;
  }
  return traces::answer_event(std::to_string(operation.id), response, texts);
}

}  // namespace

ClientReporter::ClientReporter(const Transcript& transcript, traces::TextPool& texts)
    : transcript_(transcript), texts_(texts), ends_(transcript.operations.size()) {
  for (EventIndex index = 0; index < transcript.events.size(); ++index) {
    const Event& event = transcript.events[index];
    if (event.type != EventType::answered && event.type != EventType::gave_up) continue;
    std::optional<EventIndex>& end = ends_[event.command - kFirstCommand];
    if (!end || transcript.events[*end].type == EventType::gave_up) end = index;
  }
}

std::optional<traces::TraceLine> ClientReporter::report(EventIndex index) {
  const Event& event = transcript_.events[index];
  const Operation& operation = transcript_.operation(event.command);
  if (event.type != EventType::invoked && ends_[event.command - kFirstCommand] != index) return std::nullopt;
  traces::TraceLine line = event.type == EventType::invoked
                               ? traced_request_line(operation, texts_)
                               : traced_answer_line(operation, event.answer.get(), texts_);
  line.server = event.server;
  return line;
}

}  // namespace paxoscope::testing
