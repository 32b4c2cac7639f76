// Makes the header and the events that every source of traces reports, so that the sources agree on their
// contents. Texts go into `texts`. The caller sets an event's time, and its server unless it is a parameter.
#pragma once

#include <optional>
#include <string_view>

#include "replica/message_facts.h"
#include "replica/protocol_info.h"
#include "trace/trace_line.h"

namespace paxoscope::traces {

/// Returns a header that names the protocol and says how its epochs are compared.
TraceHeader header_for(const ProtocolInfo& protocol, TextPool& texts);

/// Returns an event that consists of its kind.
TraceLine plain_event(LineKind kind, ServerId server = 0);
TraceLine stop_event(StopReason why, ServerId server = 0);
TraceLine note_event(std::string_view rule, std::string_view sentence, TextPool& texts);
/// Returns the note that holds EventView::reasons.
TraceLine reasons_event(std::string_view reasons, TextPool& texts);

/// What both ends of a message report about it.
struct MessageIdentity {
  std::string_view id;  ///< No other message in the cluster has it.
  ServerId from = 0;
  ServerId to = 0;
  std::string_view type = {};  ///< See type_of().
  Epoch epoch = {};
};
TraceLine send_event(const MessageIdentity& message, TextPool& texts);
TraceLine receive_event(const MessageIdentity& message, TextPool& texts);
/// Adds a message's family, and the value that is shown on it, to its send event.
void add_description(MessageFamily family, std::string_view value, TraceLine& send, TextPool& texts);
/// Adds the message's fields to its send event.
void add_fields(const std::vector<Field>& fields, TraceLine& send, TextPool& texts);
/// Adds to a send event what its sender must have persisted first. `acknowledged` is 0 if it is not known.
void add_persistence_claim(Persisted persisted, LogIndex acknowledged, TraceLine& send);

/// Returns a state event, or nothing if `state` reports no change.
std::optional<TraceLine> state_event(StateReport state);
/// Returns a log entry for a state event. `id` tells it apart from other entries with its label.
ReportedEntry entry_of(const LogCell& cell, std::string_view id, LogIndex commit_index, TextPool& texts);

struct ClientRequest {
  uint32_t client = 0;
  OperationType type = OperationType::other;
  std::string_view key = {};
  std::optional<std::string_view> value = {};  ///< What is written.
  std::string_view expected = {};              ///< What a compare-and-set expects.
  std::string_view label = {};                 ///< What to show, if not the type, key and value.
};
struct ClientResponse {
  OperationEnd end = OperationEnd::ok;
  std::optional<std::string_view> value = {};  ///< What a get read, or whether a compare-and-set applied.
  bool key_missing = false;                    ///< A get found no value.
};
/// `operation` identifies the operation in the cluster.
TraceLine ask_event(std::string_view operation, const ClientRequest& request, TextPool& texts);
TraceLine answer_event(std::string_view operation, const ClientResponse& response, TextPool& texts);

}  // namespace paxoscope::traces
