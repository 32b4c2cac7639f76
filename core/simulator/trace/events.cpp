#include "trace/events.h"

namespace paxoscope::traces {
namespace {

TraceLine message_event(LineKind kind, const MessageIdentity& message, TextPool& texts) {
  const bool sends = kind == LineKind::send;
  TraceLine event = plain_event(kind, sends ? message.from : message.to);
  event.peer = sends ? message.to : message.from;
  event.id = texts.intern(message.id);
  event.name = texts.intern(message.type);
  event.epoch = message.epoch;
  return event;
}

TraceLine operation_event(LineKind kind, std::string_view operation, std::optional<std::string_view> value,
                          TextPool& texts) {
  TraceLine event = plain_event(kind);
  event.id = texts.intern(operation);
  event.text = texts.intern(value.value_or(""));
  event.operation = std::make_unique<OperationReport>();
  event.operation->has_value = value.has_value();
  return event;
}

}  // namespace

TraceHeader header_for(const ProtocolInfo& protocol, TextPool& texts) {
  TraceHeader header;
  header.protocol = texts.intern(protocol.id);
  header.terms = protocol.traits.leader_per_number || protocol.traits.epochs_are_terms;
  header.states_terms = true;
  return header;
}

TraceLine plain_event(LineKind kind, ServerId server) {
  TraceLine event;
  event.kind = kind;
  event.server = server;
  return event;
}

TraceLine stop_event(StopReason why, ServerId server) {
  TraceLine event = plain_event(LineKind::stop, server);
  event.why = why;
  return event;
}

TraceLine note_event(std::string_view rule, std::string_view sentence, TextPool& texts) {
  TraceLine event = plain_event(LineKind::note);
  event.name = texts.intern(rule);
  event.text = texts.intern(sentence);
  return event;
}

TraceLine reasons_event(std::string_view reasons, TextPool& texts) {
  TraceLine event = note_event({}, reasons, texts);
  event.reasons = true;
  return event;
}

TraceLine send_event(const MessageIdentity& message, TextPool& texts) {
  return message_event(LineKind::send, message, texts);
}

TraceLine receive_event(const MessageIdentity& message, TextPool& texts) {
  return message_event(LineKind::receive, message, texts);
}

void add_description(MessageFamily family, std::string_view value, TraceLine& send, TextPool& texts) {
  send.family = family;
  send.states_family = true;
  send.text = texts.intern(value);
}

void add_fields(const std::vector<Field>& fields, TraceLine& send, TextPool& texts) {
  for (const Field& field : fields) {
    if (field.value.text.empty()) continue;
    if (!send.message) send.message = std::make_unique<MessageReport>();
    send.message->fields.emplace_back(texts.intern(field.name), texts.intern(field.value.text));
  }
}

void add_persistence_claim(Persisted persisted, LogIndex acknowledged, TraceLine& send) {
  const PersistenceClaim claim{.promises = persisted == Persisted::promise ? send.epoch : Epoch{},
                               .acks = persisted == Persisted::entries ? acknowledged : 0};
  if (claim.promises || claim.acks != 0) send.claim = std::make_unique<PersistenceClaim>(claim);
}

std::optional<TraceLine> state_event(StateReport state) {
  if (state == StateReport{}) return {};
  TraceLine event = plain_event(LineKind::state);
  event.state = std::make_unique<StateReport>(std::move(state));
  return event;
}

ReportedEntry entry_of(const LogCell& cell, std::string_view id, LogIndex commit_index, TextPool& texts) {
  const std::string_view unlabelled = cell.state == CellState::stop_sign ? kStopSignLabel : kEmptyEntry;
  return {.kind = ReportedEntry::Kind::entry,
          .stop_sign = cell.state == CellState::stop_sign,
          .decided = cell.state == CellState::decided && cell.index > commit_index,
          .label = texts.intern(cell.label.empty() ? unlabelled : cell.label),
          .id = texts.intern(id),
          .epoch = cell.epoch,
          .shadow = {cell.shadow.proposer, cell.shadow.incarnation, cell.shadow.counter},
          .low_water_mark = cell.low_water_mark};
}

TraceLine ask_event(std::string_view operation, const ClientRequest& request, TextPool& texts) {
  TraceLine event = operation_event(LineKind::ask, operation, request.value, texts);
  event.name = texts.intern(kOperationTypeNames[static_cast<size_t>(request.type)]);
  OperationReport& report = *event.operation;
  report.type = request.type;
  report.client = request.client;
  report.key = texts.intern(request.key);
  report.expected = texts.intern(request.expected);
  report.label = texts.intern(request.label);
  return event;
}

TraceLine answer_event(std::string_view operation, const ClientResponse& response, TextPool& texts) {
  TraceLine event =
      operation_event(LineKind::answer, operation, response.key_missing ? "" : response.value, texts);
  event.operation->end = response.end;
  event.operation->key_missing = response.key_missing;
  return event;
}

}  // namespace paxoscope::traces
