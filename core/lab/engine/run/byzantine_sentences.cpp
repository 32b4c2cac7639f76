#include "engine/run/byzantine_sentences.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/address.h"
#include "base/quantity.h"
#include "base/text.h"
#include "view/describe_text.h"
#include "view/lookup.h"
#include "view/spoken.h"
#include "world/describe_names.h"
#include "world/lie_text.h"

namespace paxoscope {
namespace {

std::string own_message(const MessageView& message, const Observation& after) {
  return concat("its ", message.name, " to ", server_name(after, message.to));
}

std::string tolerance_sentence(const Observation& after) {
  const uint32_t marked = count_of(after.byzantine.marked), tolerated = after.byzantine.tolerated;
  if (!after.byzantine.is_signed) return "This protocol assumes that no server lies, so it may now fail.";
  if (marked <= tolerated)
    return concat("The cluster tolerates ", quantity(tolerated, "Byzantine server"), ".");
  return concat("The cluster tolerates only f = ", tolerated, " of them, so safety is no longer guaranteed.");
}

StepSentences lie_sentences(const Action& action, const MessageView& message, const Observation& after) {
  Lie told = action.lie;
  for (const TrayEntry& entry : after.byzantine.tray)
    if (entry.message_id == message.id) told = entry.told;  // It names the request that the liar chose.
  const std::string liar = server_name(after, message.from);
  return {concat(liar, " alters ", own_message(message, after), ", which now ",
                 describe_lie(told, after.names), "."),
          {told.kind == LieKind::forge
               ? concat(liar, " does not have ", server_name(after, told.in_name_of),
                        "'s key, so the signature is invalid.")
               : concat(liar, " signs the altered message itself, but cannot sign for anybody else.")}};
}

StepSentences release_sentences(const EventParts& parts, const Observation& after) {
  if (parts.sent.empty()) return {"No message is waiting in the tray.", {"Nothing is sent."}};
  const MessageView& first = parts.sent.front();
  const bool has_one_sender = std::all_of(parts.sent.begin(), parts.sent.end(),
                                          [&](const MessageView& one) { return one.from == first.from; });
  return {has_one_sender ? concat(server_name(after, first.from), " sends ",
                                  spoken_messages(parts.sent, after.names), ".")
                         : concat("All ", parts.sent.size(), " waiting messages are sent."),
          {parts.sent.size() == 1 ? "The message leaves the tray unchanged."
                                  : "The messages leave the tray unchanged."}};
}

StepSentences withheld_sentences(const EventParts& parts, const Observation& after) {
  const MessageView* message = message_of(after, parts.withheld);
  return {message != nullptr
              ? concat(server_name(after, message->from), " withholds ", own_message(*message, after), ".")
              : action_sentence(parts.info.action, after.names),
          {"The receiver cannot tell a withheld message from a slow one. It can still be sent later."}};
}

StepSentences reply_sentences(const MessageView& reply, const ClientProgress& progress, bool ends_request,
                              const Observation& after) {
  StepSentences sentences{concat("Client ", server_name(after, reply.to), " receives ", reply.name, " from ",
                                 server_name(after, reply.from), ".")};
  const std::string matching = quantity(progress.matching, "matching reply", "matching replies");
  if (reply.slot.forged_name != 0 && reply.lie == LieKind::forge)
    sentences.reasons.push_back(
        concat("The reply claims to come from ", server_name(after, reply.slot.forged_name), "."));
  if (ends_request)
    sentences.reasons.push_back(
        concat("It has ", matching, " and needs ", progress.needed, ", so it accepts the result."));
  else if (progress.accepted || reply.slot.request != progress.request)
    sentences.reasons.emplace_back("It no longer waits for that request, so it ignores the reply.");
  else
    sentences.reasons.push_back(
        concat("It has ", matching, " but needs ", progress.needed, ", so it keeps waiting."));
  return sentences;
}

}  // namespace

bool is_byzantine_action(ActionKind kind) {
  return kind >= ActionKind::mark_byzantine && kind <= ActionKind::stop_lying;
}

StepSentences byzantine_action_sentences(const EventParts& parts, const Observation& after) {
  const Action& action = parts.info.action;
  const std::string server = server_name(after, action.a);
  if (action.standing)
    return {concat("From now on, ", describe_action(action, after.names), "."),
            {concat(server, " still runs the protocol's own code. Only what leaves it is changed.")}};
  switch (action.kind) {
    case ActionKind::mark_byzantine:
      return {concat("Server ", server, " becomes Byzantine."),
              {"The invariants no longer cover it, and the other servers are not told.",
               tolerance_sentence(after)}};
    case ActionKind::add_twin:
      return {concat("Server ", server, " gets a twin, ", server_name(after, twin_address(action.a)),
                     action.amount != 0 ? ", with an empty disk." : ", which starts as its copy."),
              {concat("Both run the protocol's own code under ", server, "'s identity."),
               "The other servers see one server, which may now contradict itself."}};
    case ActionKind::play_as:
      if (action.amount == 0)
        return {concat("You stop playing as ", server, "."),
                {"It stays Byzantine, but its messages no longer wait in the tray."}};
      return {concat("You play as ", server, ", which is Byzantine."),
              {"Its messages wait in the tray until you send, alter or withhold them.",
               tolerance_sentence(after)}};
    case ActionKind::send_held:
      return release_sentences(parts, after);
    case ActionKind::withhold:
      return withheld_sentences(parts, after);
    case ActionKind::lie:
      return lie_sentences(action, parts.sent.front(), after);
    default:
      return {concat("Server ", server, " stops lying."),
              {"It stays Byzantine, because what it has already done cannot be undone."}};
  }
}

StepSentences signing_client_sentences(const EventParts& parts, const Observation& after) {
  const size_t number = client_number(parts.info.server);
  const ClientProgress progress =
      number <= after.clients.size() ? after.clients[number - 1].progress : ClientProgress{};
  if (parts.arrived) return reply_sentences(*parts.arrived, progress, !parts.clients.empty(), after);

  const std::string client = concat("Client ", server_name(after, parts.info.server));
  ServerSet receivers = 0;
  for (const MessageView& message : parts.sent) receivers |= server_bit(message.to);
  if (parts.clients.empty() || receivers == 0)
    return {client + " sends nothing.", {"It has finished, or its last request is still open."}};
  const HistoryEvent& request = parts.clients.front();
  if (request.kind == HistoryEventKind::asked)
    return {concat(client, " times out, and resends ", request.command.label(), " to ",
                   spoken_servers(receivers, after.names), "."),
            {concat("It has ", progress.matching, " of the ",
                    quantity(progress.needed, "matching reply", "matching replies"), " that it needs.")}};
  return {concat(client, " signs ", request.command.label(), " and sends it to ",
                 server_name(after, request.server), "."),
          {concat("It will accept a result that ",
                  quantity(progress.needed, "server reports", "servers report"), ".")}};
}

void add_lie_sentences(const EventParts& parts, const Observation& after, std::vector<std::string>& reasons) {
  // The protocol's sentences may have said that these messages are sent.
  const char* opening = parts.sentences.headline.empty() ? "" : "That is what a correct server does, but ";
  const auto add = [&](const char* before, const char* ending, auto is_meant) {
    std::vector<MessageView> meant;
    std::copy_if(parts.sent.begin(), parts.sent.end(), std::back_inserter(meant), is_meant);
    if (!meant.empty())
      reasons.push_back(concat(std::exchange(opening, ""), server_name(after, meant.front().from), before,
                               spoken_messages(meant, after.names), ending));
  };
  add(" holds the ", " in the tray.", [](const MessageView& one) { return one.tray == TrayState::waiting; });
  add(" withholds the ", ".", [](const MessageView& one) { return one.tray == TrayState::withheld; });
  add(" alters the ", ".",
      [](const MessageView& one) { return one.lie != LieKind::none && one.tray == TrayState::sent; });
}

}  // namespace paxoscope
