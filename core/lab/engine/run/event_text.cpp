#include "engine/run/event_text.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "engine/run/action_sentences.h"
#include "engine/run/byzantine_sentences.h"
#include "view/describe_text.h"
#include "view/lookup.h"
#include "view/spoken.h"
#include "world/describe.h"
#include "world/describe_names.h"
#include "world/step_facts.h"

namespace paxoscope {

namespace {

bool is_performed(const EventInfo& info) {
  return info.kind == EventKind::action || info.kind == EventKind::script;
}

bool performs_byzantine_action(const EventInfo& info) {
  return is_performed(info) && is_byzantine_action(info.action.kind);
}

/// Returns whether a client that sends messages of its own takes a step.
bool is_client_step(const EventInfo& info) {
  const ActionKind kind = info.action.kind;
  return is_client(info.server) && (!is_performed(info) || kind == ActionKind::propose || kind == ActionKind::fire || kind == ActionKind::deliver);
}

bool performs(const EventInfo& info, ActionKind kind) {
  return is_performed(info) && info.action.kind == kind;
}

/// Returns the message that an action names by its type, sender and receiver: the newest one that fits.
std::optional<MessageView> message_named_by(const Action& action, const World& world, const std::vector<std::string>& names) {
  const bool names_message = action.kind == ActionKind::deliver || action.kind == ActionKind::drop ||
                             action.kind == ActionKind::duplicate || action.kind == ActionKind::delay;
  std::optional<MessageView> newest;
  if (!names_message) return newest;
  for (const World::Flight* flight : world.flights())
    if (flight->info.from == action.a && flight->info.to == action.b &&
        type_of(world.protocol().label(flight->message)) == action.text)
      newest = describe_with_names(world.protocol(), flight->info, flight->message, names);
  if (newest || world.traitors() == nullptr) return newest;
  for (const MessageView& held : describe_with_names(world, {1, 0}, names).messages)
    if (action.message_id != 0 ? held.id == action.message_id : held.from == action.a && held.to == action.b && type_of(held) == action.text)
      newest = held;
  return newest;
}

/// Returns the operation that a client sent in the event, or null.
const HistoryEvent* client_request(const EventParts& parts) {
  const auto found = std::find_if(parts.clients.begin(), parts.clients.end(),
                                  [](const HistoryEvent& event) { return !event.ends(); });
  return found == parts.clients.end() ? nullptr : &*found;
}

std::string client_name(const Command& command) {
  return command.client == 0 ? "The client" : concat("Client k", command.client);
}

/// Returns what the first disabled rule that mattered would have done, or "".
std::string disabled_rule_sentence(const PseudoCode& code, std::span<const ExecutedLine> lines, const std::vector<std::string>& names) {
  for (const ExecutedLine& line : lines)
    if (line.would_change && !code.at(line.position).effect.empty())
      return concat("If the disabled rule were in force, ", server_name(names, line.server), " ",
                    code.at(line.position).effect, ".");
  return {};
}

bool has_status(const Observation& seen, ServerId id, ServerStatus status) {
  const ServerView* server = server_of(seen, id);
  return server != nullptr && server->status == status;
}

// --- Sentences for the events that the protocol does not explain

StepSentences delivery_sentences(const MessageView& message, const Observation& after) {
  const std::string sender = server_name(after, message.from), receiver = server_name(after, message.to);
  if (has_status(after, message.to, ServerStatus::down))
    return {concat(sender, "'s ", message.name, " is lost, because ", receiver, " is down."),
            {concat(sender, " is not told, and cannot tell a crashed server from a slow one.")}};
  return {concat(receiver, " receives ", message.name, " from ", sender, ".")};
}

StepSentences request_sentences(const HistoryEvent& request, const EventParts& parts, const Observation& after) {
  const std::string server = server_name(after, request.server);
  const bool again = request.kind == HistoryEventKind::asked;
  StepSentences sentences{concat(client_name(request.command), again ? " resends " : " sends ",
                                 request.command.label(), " to ", server, ".")};
  const bool answered = std::any_of(parts.clients.begin(), parts.clients.end(), [&](const HistoryEvent& end) {
    return end.kind == HistoryEventKind::ok && end.command.identity() == request.command.identity();
  });
  if (!has_status(after, request.server, ServerStatus::up))
    sentences.reasons.push_back(concat(server, " is not running, so the client will time out."));
  else if (again && answered)
    sentences.reasons.push_back(concat(server, " has already applied that operation, and repeats its result."));
  else if (parts.notes.empty() && parts.sent.empty())
    sentences.reasons.push_back(concat(server, " cannot take requests at the moment."));
  return sentences;
}

StepSentences disk_sentences(const EventParts& parts, const Observation& after) {
  const std::string server = server_name(after, parts.info.server);
  if (parts.info.lied)
    return {server + "'s disk falsely reports a write as durable.",
            {"The server carries on as if it were, but a crash will lose it."}};
  if (parts.sent.empty())
    return {server + "'s disk write completes.", {"What it wrote would now survive a crash."}};
  const MessageView& first = parts.sent.front();
  const bool one_type = std::all_of(parts.sent.begin(), parts.sent.end(),
                                    [&](const MessageView& message) { return type_of(message) == type_of(first); });
  return {concat(server, "'s disk write completes, so it sends ", one_type ? "its " + first.name : "its messages", "."),
          {"A message must wait until the state that it reports would survive a crash."}};
}

StepSentences plain_sentences(const EventParts& parts, const Observation& after) {
  const EventInfo& info = parts.info;
  if (parts.moment) return {concat(kMomentWords, "."), {"No server does anything at this moment."}};
  if (info.kind == EventKind::initial) return initial_sentences(after);
  if (info.kind == EventKind::disk) return disk_sentences(parts, after);
  if (const HistoryEvent* request = client_request(parts)) return request_sentences(*request, parts, after);
  if (info.kind == EventKind::client && !parts.clients.empty())
    return {client_name(parts.clients.front().command) + " times out."};
  if (info.kind == EventKind::client)
    return {"One of the clients skips its turn.",
            {"It has finished, or too many of its operations are still unanswered."}};
  if (info.kind == EventKind::timer || performs(info, ActionKind::fire))
    return {concat(server_name(after, info.server), "'s ", is_performed(info) ? info.action.text : info.timer,
                   " timer fires.")};
  const MessageView* message = parts.arrived ? &*parts.arrived : nullptr;
  const bool delivers = info.kind == EventKind::delivery || performs(info, ActionKind::deliver);
  if (delivers && message != nullptr && !has_status(after, message->to, ServerStatus::paused))
    return delivery_sentences(*message, after);
  return action_sentences(info.action, message, after);
}

/// Says what the server did, from its notes and messages.
void add_plain_effects(const EventParts& parts, const Observation& after, std::vector<std::string>& reasons) {
  for (const NoteView& note : parts.notes)
    reasons.push_back(note.sentence.ends_with('.') ? note.sentence : note.sentence + ".");
  std::vector<MessageView> sent = parts.sent;
  std::erase_if(sent, [](const MessageView& message) { return message.tray != TrayState::sent; });
  if (!sent.empty() && !performs(parts.info, ActionKind::duplicate))
    reasons.push_back(concat(server_name(after, sent.front().from), " sends ", spoken_messages(sent, after.names), "."));
}

// --- Sentences that any event may get

/// Says how the step came about, where the protocol's sentences leave that out.
void add_trigger(const EventParts& parts, const Observation& after, StepSentences& sentences) {
  const std::string server = server_name(after, parts.info.server);
  if (parts.info.kind == EventKind::disk)
    sentences.reasons.push_back(
        concat("This happens now because ", server,
               parts.info.lied ? "'s disk has falsely reported a write as durable." : "'s disk write has completed."));
  if (performs(parts.info, ActionKind::resume))
    sentences.headline = concat("Server ", server, " resumes. ", sentences.headline);
  if (const HistoryEvent* request = client_request(parts); request != nullptr && request->command.client != 0)
    sentences.reasons.push_back(concat(request->kind == HistoryEventKind::asked ? "This is a retry by client k"
                                                                                : "The request is from client k",
                                       request->command.client, "."));
}

std::string operation_end_sentence(const HistoryEvent& end) {
  const std::string client = client_name(end.command);
  const std::string_view command = end.command.label(), result = end.text.view();
  if (end.kind == HistoryEventKind::failed) return concat(client, " is told that ", command, " has failed.");
  if (end.kind == HistoryEventKind::unknown)
    return concat(client, " gives up on ", command, ", and does not know whether it took effect.");
  if (!result.empty()) return concat(client, " gets the result ", result, " for ", command, ".");
  return concat(client, is_read(end.command) ? " gets no value for " : " gets its reply for ", command, ".");
}

/// Says which operations ended, and which messages the network lost.
void add_outcomes(const EventParts& parts, const Observation& after, std::vector<std::string>& reasons) {
  constexpr size_t kMaxNamedEnds = 2;
  size_t ends = 0;
  for (const HistoryEvent& event : parts.clients)
    if (event.ends() && ++ends <= kMaxNamedEnds) reasons.push_back(operation_end_sentence(event));
  if (ends > kMaxNamedEnds) reasons.push_back(concat("In all, ", ends, " client operations end."));
  if (parts.chatter) return;
  std::vector<MessageView> cut, unlucky;
  for (const MessageView& message : parts.lost) {
    const bool is_cut = std::any_of(after.links.begin(), after.links.end(), [&](const LinkView& link) {
      return link.from == message.from && link.to == message.to && (!link.up || link.in_outage);
    });
    (is_cut ? cut : unlucky).push_back(message);
  }
  const bool is_one_link = std::all_of(cut.begin(), cut.end(), [&](const MessageView& one) { return one.to == cut.front().to; });
  if (!cut.empty()) reasons.push_back(concat(is_one_link ? "A cut link stops the " : "Cut links stop the ", spoken_messages(cut, after.names), "."));
  if (!unlucky.empty()) reasons.push_back(concat("The network loses the ", spoken_messages(unlucky, after.names), "."));
}

/// Names the futures that resolved, where the protocol has futures to show.
void add_resolved_futures(const EventParts& parts, const Observation& after, std::vector<std::string>& reasons) {
  std::vector<std::string> indexes;
  for (const FutureRecord& future : parts.settled)
    if (future.state == FutureState::resolved && future.index != 0) indexes.push_back(concat(future.index));
  if (indexes.empty()) return;
  reasons.push_back(concat(server_name(after, parts.settled.front().server),
                           indexes.size() == 1 ? "'s future resolves at index " : "'s futures resolve at indexes ",
                           spoken_list(indexes), "."));
}

StepSentences event_sentences(const EventParts& parts, const Observation& after) {
  StepSentences sentences = parts.sentences;
  if (performs_byzantine_action(parts.info)) {
    sentences = byzantine_action_sentences(parts, after);
  } else if (!sentences.headline.empty()) {
    add_trigger(parts, after, sentences);
  } else if (is_client_step(parts.info)) {
    sentences = signing_client_sentences(parts, after);
    sentences.reasons.insert(sentences.reasons.end(), parts.sentences.reasons.begin(), parts.sentences.reasons.end());
  } else {
    sentences = plain_sentences(parts, after);
    add_plain_effects(parts, after, sentences.reasons);
    sentences.reasons.insert(sentences.reasons.end(), parts.sentences.reasons.begin(),
                             parts.sentences.reasons.end());
  }
  if (after.byzantine.marked != 0 && !performs_byzantine_action(parts.info) && !parts.chatter) add_lie_sentences(parts, after, sentences.reasons);
  if (after.has_shadow_log) add_resolved_futures(parts, after, sentences.reasons);
  add_outcomes(parts, after, sentences.reasons);
  if (!sentences.reasons.empty()) return sentences;

  if (!parts.change_notes.empty())
    sentences.reasons.push_back(concat("This changes only ", server_name(after, parts.change_notes.front().server),
                                       "'s own state, and no message is sent."));
  else
    sentences.reasons.emplace_back(parts.arrived ? "The message causes no change and no reply."
                                                 : "The server has nothing that it can send now.");
  return sentences;
}

std::string subtitle_of(const Observation& after) {
  std::string text = links_sentence(after);
  for (const ServerView& server : after.servers) {
    if (server.status == ServerStatus::up) continue;
    text += concat("; ", server_name(after, server.id), server.status == ServerStatus::down ? " is down" : " is paused");
  }
  if (after.byzantine.marked != 0)
    text += concat("; ", spoken_servers(after.byzantine.marked, after.names), count_of(after.byzantine.marked) == 1 ? " is" : " are", " Byzantine");
  return text;
}

std::string cause_text_of(const EventParts& parts, const Observation& after) {
  if (parts.info.cause_event == 0) return {};
  if (!parts.arrived) return server_name(after, parts.info.server) + "'s disk write";
  const MessageView& message = *parts.arrived;
  return concat(message.name, " from ", server_name(after, message.from),
                message.summary.empty() ? "" : concat(" (", message.summary, ")"));
}

}  // namespace

void explain_event(EventParts& parts, const World& before, const World& after, const PseudoCode& code,
                   std::span<const ExecutedLine> lines) {
  if (!parts.arrived && is_performed(parts.info)) parts.arrived = message_named_by(parts.info.action, before, parts.names);
  const auto flights = parts.sent.empty() ? std::vector<const World::Flight*>() : after.flights();
  for (const MessageView& message : parts.sent) {
    const auto flight = std::partition_point(flights.begin(), flights.end(),
                                             [&](const World::Flight* one) { return one->info.id < message.id; });
    if (message.tray == TrayState::sent && (flight == flights.end() || (*flight)->info.id != message.id))
      parts.lost.push_back(message);
  }

  const World::Host* host = after.host(after.touched());
  const bool takes_step = host != nullptr && host->status == ServerStatus::up && !parts.moment &&
                          !performs(parts.info, ActionKind::add_spare) && !performs_byzantine_action(parts.info);
  if (!takes_step && !is_client_step(parts.info)) return;
  if (takes_step) {
    const HistoryEvent* request = client_request(parts);
    const StepFacts facts({before, after, parts.arrived ? &*parts.arrived : nullptr, parts.sent,
                           request != nullptr ? &request->command : nullptr, parts.names});
    parts.sentences = narrate_step(after.protocol().info().narration, lines, facts);
  }
  if (std::string disabled = disabled_rule_sentence(code, lines, parts.names); !disabled.empty()) {
    std::vector<std::string>& reasons = parts.sentences.reasons;
    reasons.insert(reasons.begin() + (reasons.empty() ? 0 : 1), std::move(disabled));
  }
}

EventView describe_event(const EventParts& parts, const Observation& after) {
  EventView view;
  view.number = parts.info.number;
  view.time_us = parts.info.time_us;
  view.kind = parts.info.kind;
  view.server = parts.info.server;
  view.message_id = parts.info.message_id;
  view.heartbeat = parts.chatter;
  view.notes = parts.notes;
  view.notes.insert(view.notes.end(), parts.change_notes.begin(), parts.change_notes.end());
  view.cause_event = parts.info.cause_event;
  view.cause_text = cause_text_of(parts, after);
  view.subtitle = subtitle_of(after);
  StepSentences sentences = event_sentences(parts, after);
  view.title = std::move(sentences.headline);
  for (const std::string& reason : sentences.reasons)
    append_item(view.reasons, " ", reason);
  view.deciding_values = std::move(sentences.values);
  return view;
}

const char* event_kind_name(EventKind kind) {
  switch (kind) {
    case EventKind::initial: return "initial";
    case EventKind::delivery: return "delivery";
    case EventKind::timer: return "timer";
    case EventKind::client: return "client";
    case EventKind::disk: return "disk";
    case EventKind::action: return "action";
    case EventKind::script: return "script";
  }
  return "";
}

}  // namespace paxoscope
