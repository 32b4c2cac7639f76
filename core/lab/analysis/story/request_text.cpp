#include "analysis/story/request_text.h"

#include <vector>

#include "base/text.h"
#include "replica/key_value.h"
#include "view/spoken.h"
#include "world/world.h"

namespace paxoscope {
namespace {

/// Says how a request has ended, to follow "A answers get x".
std::string answer_words(const HistoryEvent& end) {
  const Operation operation = parse_operation(end.command.label());
  const std::string_view result = end.text.view();
  if (end.kind == HistoryEventKind::failed) return concat(": it has failed (", result, ")");
  if (operation.kind == OperationKind::cas)
    return result == "true"
               ? ": it has succeeded"
               : concat(": it has failed, because ", operation.key, " was not ", operation.expected);
  if (!has_result(operation.kind)) return "";
  return result.empty() ? concat(": ", operation.key, " has no value") : concat(" with ", result);
}

/// Says from which state a result comes, and whether that was up to date.
std::string source_of_result(const Phrases& phrases, const World& world, const Milestone& milestone) {
  const char* decided = phrases.words.final;
  for (const World::ReadAt& read : world.reads()) {
    if (read.command.identity() != milestone.entry().identity) continue;
    const std::string source =
        concat("It reads its own state", read.index == 0 ? "" : concat(" after index ", read.index),
               ", without a log entry. ");
    return read.index >= milestone.as<RequestDetail>().decided_before
               ? concat(source, "That state has everything that was ", decided,
                        " when the read arrived, so the read is not stale.")
               : concat(source, "Index ", milestone.as<RequestDetail>().decided_before, " was already ",
                        decided, " when the read arrived, so the read may be stale.");
  }
  return "The request has gone through the log, so its result reflects every entry before its own.";
}

/// Says whether a retry has put a request into the log of the answering server more than once.
std::string duplicates_in_log(const Phrases& phrases, const ClusterFacts& facts, const Milestone& milestone) {
  std::vector<std::string> indexes;
  for (LogIndex index = milestone.as<RequestDetail>().decided_before + 1;
       index <= facts.server(milestone.server).disk.length; ++index)
    if (facts.entry(milestone.server, index).request == milestone.entry().request)
      indexes.push_back(concat(index));
  if (indexes.size() < 2) return "";
  return concat(phrases.name(milestone.server), "'s log has it at indexes ", list_in_words(indexes),
                facts.world()->config().sessions ? ", but the client's session lets it take effect only once."
                                                 : ". Without client sessions, nothing filters a duplicate.");
}

}  // namespace

std::string client_label(const HistoryEvent& request) {
  return concat("k", request.command.client);
}

std::string request_headline(const Phrases& phrases, const Milestone& milestone) {
  const HistoryEvent& event = milestone.as<RequestDetail>().event;
  const std::string server = phrases.name(milestone.server), command = phrases.entry(milestone.entry());
  const std::string client = client_label(event);
  if (event.command.client == 0) return concat(server, " answers ", command, answer_words(event), ".");
  if (event.kind == HistoryEventKind::asked)
    return concat("Client ", client, " times out, and resends ", command, " to ", server, ".");
  if (event.kind == HistoryEventKind::unknown)
    return concat("Client ", client, milestone.stage == Stage::client_timed_out ? " times out, and" : "",
                  " gives up on ", command, ".");
  return concat(
      server, " answers client ", client, "'s ", command, answer_words(event),
      milestone.as<RequestDetail>().is_repeated
          ? ". It has applied that request before, so it repeats the result from the client's session."
          : ".");
}

std::string request_reason(const Phrases& phrases, const ClusterFacts& facts, const Milestone& milestone) {
  const HistoryEvent& event = milestone.as<RequestDetail>().event;
  const World& world = *facts.world();
  if (event.command.client == 0) return source_of_result(phrases, world, milestone);
  if (event.kind == HistoryEventKind::unknown)
    return "It does not know whether the request has taken effect, or still will.";
  if (event.kind == HistoryEventKind::asked) {
    const bool is_running = world.host(milestone.other)->status == ServerStatus::up;
    return concat("It has had no answer from ", phrases.name(milestone.other),
                  is_running ? "" : ", which is not running",
                  ", and cannot tell whether the request has taken effect.");
  }
  std::string text = concat("The client has sent it ", event.command.attempt + 1, " times.");
  append_sentences(text, duplicates_in_log(phrases, facts, milestone));
  return text;
}

}  // namespace paxoscope
