#include "model/trace_clerks.h"

#include <algorithm>

#include "base/text.h"
#include "trace/events.h"

namespace paxoscope::testing {
namespace {

traces::TraceLine traced_operation_line(const ClerkOperation& operation, const std::string& id,
                                        bool has_versions, bool is_return, traces::TextPool& texts) {
  using traces::OperationType;
  using Outcome = ClerkOperation::Outcome;
  const bool compares = has_versions && operation.writes();
  if (!is_return) {
    traces::ClientRequest request{
        .client = operation.clerk, .type = OperationType::get, .key = operation.key};
    if (operation.writes()) {
      request.type = compares                               ? OperationType::cas
                     : operation.action == ClerkAction::put ? OperationType::put
                                                            : OperationType::append;
      request.value = operation.value;
      request.expected = operation.replaces;
    }
    return traces::ask_event(id, request, texts);
  }
  traces::ClientResponse response;
  if (operation.outcome() == Outcome::unknown)
    response.end = OperationEnd::unknown;
  else if (compares)
    response.value = operation.outcome() == Outcome::ok ? "true" : "false";
  else if (!operation.writes())
    response.value = operation.result.value;
  return traces::answer_event(id, response, texts);
}

}  // namespace

std::optional<traces::TraceLine> traced_clerk_event(const Transcript& transcript, const Event& event,
                                                    traces::TextPool& texts) {
  const auto position = static_cast<size_t>(event.index);
  const ClerkInterface interface = transcript.front_end.clerks;
  if (event.type == EventType::operation_began || event.type == EventType::operation_returned) {
    traces::TraceLine line = traced_operation_line(
        transcript.clerk_operations[position], concat(position + 1), interface == ClerkInterface::versions,
        event.type == EventType::operation_returned, texts);
    const std::vector<ClerkCall>& calls = transcript.clerk_calls;
    const auto last = std::find_if(calls.rbegin(), calls.rend(),
                                   [&](const ClerkCall& call) { return call.operation == position; });
    line.server = last != calls.rend() ? last->server : 1;
    return line;
  }
  const ClerkCall& call = transcript.clerk_calls[position];
  // A Clerk that looks for the leader would otherwise fill the trace.
  if (event.type != EventType::call_delivered ||
      (call.answered && call.was_refused() && transcript.events[*call.answered].time_us == event.time_us))
    return std::nullopt;
  traces::TraceLine line;
  line.kind = traces::LineKind::action;
  line.server = call.server;
  line.title = texts.intern(concat(transcript.name(call.server), " receives ",
                                   transcript.clerk_operations[call.operation].text(interface)));
  return line;
}

}  // namespace paxoscope::testing
