#include "analysis/story/request_text.h"

#include <vector>

#include "analysis/story/claim_kinds.h"
#include "replica/key_value.h"
#include "world/world.h"

namespace paxoscope {
namespace {

/// Adds a claim about the milestone's request.
Sentences& add_request_claim(Sentences& said, Join join, const ClaimKind& kind, const Milestone& milestone,
                             LogIndex index = 0) {
  const uint32_t client = milestone.as<RequestDetail>().event.command.client;
  return said.add(join, kind, {.server = milestone.server, .index = index, .count = client})
      .about(milestone.entry());
}

/// Says how a request has ended, to follow "A answers get x".
void add_answer(Sentences& said, const Milestone& milestone) {
  using namespace claims;
  const HistoryEvent& end = milestone.as<RequestDetail>().event;
  const Operation operation = parse_operation(end.command.label());
  const std::string_view result = end.text.view();
  const auto add = [&](Join join, const ClaimKind& kind, std::string_view text) {
    add_request_claim(said, join, kind, milestone).naming(text);
  };
  if (end.kind == HistoryEventKind::failed) return add(Join::colon, kRequestFailed, result);
  if (!has_result(operation.kind)) return;
  if (operation.kind != OperationKind::cas)
    return result.empty() ? add(Join::colon, kNoValue, operation.key) : add(Join::space, kResult, result);
  if (result == "true") return add(Join::colon, kSwapped, "");
  add(Join::colon, kNotSwapped, operation.key);
  add(Join::space, kValueWasNot, operation.expected);
}

/// Says from which state a result comes, and whether that was up to date.
Sentences source_of_result(const World& world, const Milestone& milestone) {
  using namespace claims;
  const LogIndex decided = milestone.as<RequestDetail>().decided_before;
  Sentences said;
  for (const World::ReadAt& read : world.reads()) {
    if (read.command.identity() != milestone.entry().identity) continue;
    add_request_claim(said, Join::sentence, read.index == 0 ? kReadsEmptyState : kReadsState, milestone,
                      read.index);
    return add_request_claim(said, Join::sentence, read.index >= decided ? kReadIsFresh : kReadMayBeStale,
                             milestone, decided);
  }
  return add_request_claim(said, Join::sentence, kThroughLog, milestone);
}

/// Says whether a retry has put a request into the log of the answering server more than once.
void add_duplicates(Sentences& said, const ClusterFacts& facts, const Milestone& milestone) {
  using namespace claims;
  std::vector<LogIndex> indexes;
  for (LogIndex index = milestone.as<RequestDetail>().decided_before + 1;
       index <= facts.server(milestone.server).disk.length; ++index)
    if (facts.entry(milestone.server, index).request == milestone.entry().request) indexes.push_back(index);
  if (indexes.size() < 2) return;
  for (size_t i = 0; i < indexes.size(); ++i)
    add_request_claim(said, list_join(i, indexes.size(), Join::sentence), i == 0 ? kCopiesInLog : kCopyAt,
                      milestone, indexes[i]);
  const bool has_sessions = facts.world()->config().sessions;
  said.add(has_sessions ? Join::but : Join::sentence, has_sessions ? kSessionFilters : kNothingFilters);
}

}  // namespace

Sentences request_headline(const Milestone& milestone) {
  using namespace claims;
  const auto& request = milestone.as<RequestDetail>();
  Sentences said;
  const auto say = [&](const ClaimKind& kind) -> Sentences& {
    return add_request_claim(said, Join::sentence, kind, milestone);
  };
  const bool is_users = request.event.command.client == 0;
  if (!is_users && request.event.kind == HistoryEventKind::asked) return say(kResends);
  if (!is_users && request.event.kind == HistoryEventKind::unknown)
    return say(milestone.stage == Stage::client_timed_out ? kTimesOutForGood : kGivesUp);
  add_answer(say(is_users ? kAnswers : kAnswersClient), milestone);
  if (!is_users && request.is_repeated) say(kRepeatsResult);
  return said;
}

Sentences request_reason(const ClusterFacts& facts, const Milestone& milestone) {
  using namespace claims;
  const HistoryEvent& event = milestone.as<RequestDetail>().event;
  const World& world = *facts.world();
  if (event.command.client == 0) return source_of_result(world, milestone);
  Sentences said;
  if (event.kind == HistoryEventKind::unknown)
    return add_request_claim(said, Join::sentence, kOutcomeUnknown, milestone);
  if (event.kind == HistoryEventKind::asked) {
    said.say(kUnanswered, {milestone.other}).about(milestone.entry());
    if (world.host(milestone.other)->status != ServerStatus::up)
      said.add(Join::comma, kNotRunning, {milestone.other});
    return add_request_claim(said, Join::and_clause, kCannotTell, milestone);
  }
  said.say(kTimesSent, {.count = event.command.attempt + 1U}).about(milestone.entry());
  add_duplicates(said, facts, milestone);
  return said;
}

}  // namespace paxoscope
