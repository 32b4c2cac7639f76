// describe_abort() of endings.h.
#include <algorithm>
#include <map>

#include "base/assert.h"
#include "base/quantity.h"
#include "checks/endings.h"
#include "checks/failure_builder.h"
#include "checks/store_failure.h"
#include "model/field_names.h"
#include "view/observation.h"

namespace paxoscope::testing {

namespace checks {
namespace {

/// Returns whether the message that the event `arrival` delivers has been delivered before.
bool arrives_again(const Transcript& transcript, EventIndex arrival) {
  const MessageId id = transcript.events[arrival].message;
  return std::any_of(
      transcript.events.begin() + transcript.message(id).sent, transcript.events.begin() + arrival,
      [id](const Event& event) { return event.type == EventType::delivered && event.message == id; });
}

/// Returns whether another reply to the same request has been delivered, because the request was duplicated.
bool has_earlier_reply(const Transcript& transcript, const Message& reply) {
  return std::any_of(transcript.events.begin() + transcript.message(reply.reply_to).sent,
                     transcript.events.end(), [&](const Event& event) {
                       return event.type == EventType::delivered && event.message != reply.id &&
                              transcript.message(event.message).reply_to == reply.reply_to;
                     });
}

/// Adds what the server was given in the instant of the abort, and returns a phrase for the verdict.
std::string add_last_input(const Transcript& transcript, FailureBuilder& failure) {
  const Event& end = transcript.events.back();
  std::vector<EventIndex> inputs;
  std::vector<MessageId> answered;
  for (auto i = static_cast<EventIndex>(transcript.events.size() - 1); i-- > 0;) {
    const Event& event = transcript.events[i];
    if (event.time_us != end.time_us) break;
    if (event.type == EventType::sent) answered.push_back(transcript.message(event.message).reply_to);
    if (event.server == end.server &&
        (event.type == EventType::delivered || event.type == EventType::started ||
         event.type == EventType::snapshot_taken || event.type == EventType::invoked ||
         event.type == EventType::call_delivered))
      inputs.push_back(i);
  }
  if (inputs.empty()) return "";

  const Event& input = transcript.events[inputs.front()];
  const std::string name = transcript.name(end.server);
  if (input.type == EventType::started) {
    failure.step(inputs.front(), concat(name, " starts"),
                 transcript.front_end.clients ? "" : "It reads its persisted state.");
    return " just after it started";
  }
  if (input.type == EventType::invoked) {
    if (inputs.size() > 1) return "";
    failure.invocation_step(inputs.front());
    return concat(" just after ", operation_text(transcript.operation(input.command)), " arrived");
  }
  if (input.type == EventType::snapshot_taken) {
    failure.step(inputs.front(), concat(name, " takes a snapshot up to index ", input.index));
    return concat(" just after its service took a snapshot at index ", input.index);
  }
  if (inputs.size() > 1) return "";
  if (input.type == EventType::call_delivered) {
    const ClerkCall& call = transcript.clerk_calls[static_cast<size_t>(input.index)];
    ClerkSteps steps(transcript, failure);
    steps.delivered(call);
    return concat(" just after ", steps.text(transcript.clerk_operations[call.operation]), " arrived");
  }

  const Message& message = transcript.message(input.message);
  const std::string sender = transcript.name(message.from);
  const bool copy = arrives_again(transcript, inputs.front());
  const std::string delay =
      concat(copy ? "A second copy arrives " : "It arrives ",
             span_text(input.time_us - transcript.events[message.sent].time_us), " later.");
  failure.blame(message);
  if (message.reply_to != 0) {
    const Message& request = transcript.message(message.reply_to);
    failure.step(request.sent, concat(name, " sends ", payload_text(request), " to ", sender));
    failure.step(message.sent, concat(sender, " replies"), delay);
    failure.step(inputs.front(), concat(name, " receives the reply"));
    const bool repeated = copy || has_earlier_reply(transcript, message);
    return concat(" just after ", repeated ? "a duplicate of " : "", sender, "'s reply to ",
                  rpc_text(request), " arrived");
  }
  failure.step(message.sent, concat(sender, " sends ", payload_text(message), " to ", name), delay);
  failure.step(inputs.front(), concat(name, " receives the request"));
  const bool in_handler = std::find(answered.begin(), answered.end(), message.id) == answered.end() &&
                          has_word(end.abort->stack, rpc_text(message));
  return in_handler ? concat(" while handling ", rpc_text(message), " from ", sender)
                    : concat(" just after ", rpc_text(message), " from ", sender, " arrived");
}

/// Adds the last cut or crash to the story, or a more recent late request to the failed server.
void add_last_fault(const Transcript& transcript, FailureBuilder& failure) {
  for (auto i = static_cast<EventIndex>(transcript.events.size()); i-- > 0;) {
    const Event& event = transcript.events[i];
    if (event.type == EventType::call_delivered && event.server == transcript.events.back().server)
      if (const ClerkCall& call = transcript.clerk_calls[static_cast<size_t>(event.index)];
          call.ended && call.ended < i)
        return ClerkSteps(transcript, failure).delivered(call);
    if (event.type != EventType::crashed && event.type != EventType::link_cut) continue;
    return failure.step(i,
                        event.type == EventType::crashed ? "The test crashes " + transcript.name(event.server)
                                                         : "The test cuts links between servers",
                        "It is the last cut or crash, and need not be the cause.");
  }
}

/// Adds the open operation with the most failed calls to the story, and returns a phrase for the verdict.
std::string add_failed_calls(const Transcript& transcript, FailureBuilder& failure) {
  std::map<size_t, std::vector<EventIndex>> failed;  // By operation.
  for (const ClerkCall& call : transcript.clerk_calls)
    if (call.failed && !transcript.clerk_operations[call.operation].returned)
      failed[call.operation].push_back(call.sent);
  const auto worst =
      std::ranges::max_element(failed, {}, [](const auto& calls) { return calls.second.size(); });
  if (worst == failed.end()) return "";
  const ClerkOperation& operation = transcript.clerk_operations[worst->first];
  ClerkSteps steps(transcript, failure);
  steps.began(operation);
  failure.step(worst->second.front(), concat("C", operation.clerk, " makes the first call that fails"),
               "The test loses the request or its reply, or the server is down.");
  return concat(", after the test had made ", quantity(worst->second.size(), "call"), " of ",
                steps.text(operation), " fail");
}

const char* panic_advice(const std::string& text) {
  const auto has = [&](const char* part) { return text.find(part) != std::string::npos; };
  if (has("out of range"))
    return "Find out where the index came from, because a bounds check alone may only hide the bug. It may "
           "be left from an earlier term (reset nextIndex at each election), come from a late message, have "
           "been computed before the lock was released, or lie inside the snapshot.";
  if (has("closed channel"))
    return "A late reply or timer may use a channel after its election or term has ended.";
  if (has("unlock of unlocked")) return "One path through this function releases the lock twice.";
  return "";
}

const char* node_panic_advice(const std::string& text) {
  const std::string folded = fold_name(text);
  const auto has = [&](const char* part) { return folded.find(part) != std::string::npos; };
  if (has("index") || has("outofrange") || has("outofbounds"))
    return "Find out where the index came from, because a bounds check alone may only hide the bug. It may "
           "be "
           "left from an earlier term, come from a late message, or have been lowered once for each of "
           "several "
           "refusals of the same request.";
  return "A node must survive messages that are late, duplicated or from an earlier term. Its last prints "
         "may "
         "say more.";
}

FailureKind failure_kind_of(Abort::Kind kind) {
  if (kind == Abort::Kind::panic || kind == Abort::Kind::exit) return FailureKind::crash;
  if (kind == Abort::Kind::stray_output || kind == Abort::Kind::protocol_error) return FailureKind::output;
  return kind == Abort::Kind::endless_loop ? FailureKind::hang : FailureKind::limit;
}

/// Describes a node's breach of Maelstrom's protocol.
Failure describe_bad_output(const Transcript& transcript) {
  const Event& end = transcript.events.back();
  const std::string who = end.server != 0 ? transcript.name(end.server) : "A node";
  const std::string& text = end.abort->text;
  const auto last = static_cast<EventIndex>(transcript.events.size() - 1);
  FailureBuilder failure(transcript, FailureKind::output, end.server);
  if (end.abort->kind == Abort::Kind::stray_output) {
    failure.verdict(who, " wrote a line to standard output that is not a message: \"", text, "\".");
    failure.advice("Print to standard error instead.");
    failure.step(last, concat(who, " prints to standard output"), text);
  } else {
    const size_t stop = text.find(". ");
    const std::string breach = text.substr(0, stop);
    failure.verdict(who, " ", breach, breach.ends_with('.') ? "" : ".");
    if (stop != std::string::npos) failure.advice(text.substr(stop + 2));
    failure.step(last, concat(who, " breaks the protocol"));
  }
  return failure.finish();
}

}  // namespace
}  // namespace checks

Failure describe_abort(const Transcript& transcript) {
  PAXO_ASSERT(!transcript.events.empty() && transcript.events.back().type == EventType::aborted);
  const Event& end = transcript.events.back();
  const Abort& abort = *end.abort;
  checks::FailureBuilder failure(transcript, checks::failure_kind_of(abort.kind), end.server);
  failure.location(abort.location, abort.stack);

  const char* what = " crashed";
  const char* title = " crashes";
  switch (abort.kind) {
    case Abort::Kind::stray_output:
    case Abort::Kind::protocol_error:
      return checks::describe_bad_output(transcript);
    case Abort::Kind::panic:
      failure.advice(transcript.front_end.clients ? checks::node_panic_advice(abort.text)
                                                  : checks::panic_advice(abort.text));
      break;
    case Abort::Kind::exit:
      what = " ended the process";
      title = " ends the process";
      failure.advice("Its last prints may say why. A server must survive late, lost and reordered messages.");
      break;
    case Abort::Kind::endless_loop:
      what = " kept running without waiting";
      title = " never waits again";
      failure.advice(
          "This is probably an endless loop. Check that the loop's condition can change, and that every loop "
          "that "
          "polls or retries also sleeps or waits.");
      break;
    case Abort::Kind::output_limit:
      what = " produced too much output";
      title = " exceeds the output limit";
      failure.advice(
          "Look for a loop that prints or sends without pausing, or turn off some debugging output.");
      break;
    case Abort::Kind::memory_limit:
      what = " used too much memory";
      title = " exceeds the memory limit";
      failure.advice("Look for a loop that starts threads, grows the log or allocates without pausing.");
      break;
  }
  const Layer layer = transcript.front_end.has_clerks() ? abort.layer : Layer::none;
  const std::string who = end.server != 0         ? transcript.name(end.server)
                          : layer == Layer::clerk ? "A Clerk"
                                                  : "The program";
  // A limit is reached gradually, so the last input says nothing about it.
  const bool sudden = end.server != 0 && checks::failure_kind_of(abort.kind) != FailureKind::limit;
  std::string context = sudden ? checks::add_last_input(transcript, failure) : "";
  if (layer != Layer::none) checks::add_last_fault(transcript, failure);
  if (layer == Layer::clerk || layer == Layer::service) {
    // The usual advice on a crash is about Raft.
    if (abort.kind == Abort::Kind::panic) failure.advice("");
    if (layer == Layer::clerk) context = checks::add_failed_calls(transcript, failure);
  }
  std::string text = abort.text.substr(0, abort.text.find('\n'));
  if (text.ends_with('.')) text.pop_back();
  failure.verdict(who, what, " at ", time_label(end.time_us), context, text.empty() ? "" : ": ", text,
                  abort.location.empty() ? "" : concat(" (", abort.location, ")"), ".");
  failure.step(static_cast<EventIndex>(transcript.events.size() - 1), concat(who, title), text);
  Failure finished = failure.finish();
  // A limit stops whichever goroutine happens to be running.
  if (finished.kind != FailureKind::limit) finished.layer = layer;
  return finished;
}

}  // namespace paxoscope::testing
