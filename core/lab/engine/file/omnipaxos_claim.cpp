#include "engine/file/omnipaxos_claim.h"

#include <algorithm>
#include <string>

#include "base/text.h"
#include "world/action.h"
#include "world/future_lives.h"

namespace paxoscope {

namespace {

bool is_stage_name(std::string_view name) {
  for (auto kind = uint8_t{0}; kind <= static_cast<uint8_t>(LifeStageKind::lost); ++kind)
    if (name == stage_name(static_cast<LifeStageKind>(kind))) return true;
  return false;
}

bool holds_shadow_entry(const StateClaim& claim, const ServerView& server) {
  const ShadowEntry wanted{claim.from, claim.incarnation, claim.number, {}};
  const auto& pending = server.shadow_log.pending;
  return std::any_of(
             server.cells.begin(), server.cells.end(),
             [&](const LogCell& cell) { return cell.shadow.same_attempt(wanted) && !cell.cleaned_up; }) ||
         std::any_of(pending.begin(), pending.end(),
                     [&](const PendingEntry& each) { return each.entry.same_attempt(wanted); });
}

bool mark_has_passed(const StateClaim& claim, const ServerView& server) {
  for (const LowWaterMark& mark : server.shadow_log.marks)
    if (mark.proposer == claim.from)
      return std::pair(mark.incarnation, mark.counter) > std::pair(claim.incarnation, claim.number);
  return false;
}

}  // namespace

Result<Claim> parse_future_id(std::string_view id) {
  const std::string claim = concat(id, " settled");
  WordReader words(claim);
  Result<Claim> future = parse_claim(true, words);
  if (future && words.done()) return future;
  return fail(quote(id) + " is not an operation ID; write one like k1#3 or op#1");
}

Result<void> read_shadow_name(std::string_view name, StateClaim& claim) {
  const size_t hash = std::min(name.find('#'), name.size());
  const size_t dot = std::min(name.find('.'), hash);
  const auto proposer = parse_server(name.substr(0, dot));
  const uint64_t incarnation =
      dot == hash ? 1 : read_number(name.substr(dot + 1, hash - dot - 1), UINT32_MAX).value_or(0);
  const uint64_t counter = read_number(name.substr(std::min(hash + 1, name.size())), UINT32_MAX).value_or(0);
  if (!proposer || incarnation == 0 || counter == 0)
    return fail(quote(name) + " is not a shadow entry; write its proposer and counter, as in B#2");
  claim.from = *proposer;
  claim.incarnation = static_cast<uint32_t>(incarnation);
  claim.number = counter;
  return {};
}

Result<void> read_life(WordReader& words, StateClaim& claim) {
  const Result<Claim> future = parse_future_id(words.take());
  if (!future) return tl::unexpected<Error>(future.error());
  claim.text = operation_id(future->client, future->number);
  claim.stages = words.take();
  const std::string_view stages = claim.stages;
  for (size_t begin = 0; begin <= stages.size();) {
    const size_t end = std::min(stages.find(',', begin), stages.size());
    if (const std::string_view name = stages.substr(begin, end - begin); !is_stage_name(name))
      return fail(quote(name) +
                  " is not a stage; list pending, accepted, overwritten, resolved, cancelled or lost, "
                  "separated by commas");
    begin = end + 1;
  }
  return {};
}

Result<void> read_fetched(WordReader& words, StateClaim& claim) {
  const auto server = parse_server(words.take());
  const auto count = read_number(words.take(), UINT32_MAX);
  if (!server || !count) return fail("expected a server and a number of entries, as in 'fetched F 4'");
  claim.from = *server;
  claim.number = *count;
  return {};
}

bool holds_at_server(const StateClaim& claim, const ServerView& server) {
  if (claim.kind == StateKind::shadow) return holds_shadow_entry(claim, server);
  if (claim.kind == StateKind::cleaned) return mark_has_passed(claim, server);
  if (claim.kind == StateKind::fetched) {
    uint64_t fetched = 0;
    for (const CatchUpPiece& piece : server.catch_up) fetched += piece.done ? piece.to - piece.from : 0;
    return server.joining != 0 && fetched >= claim.number;
  }
  if (!server.election) return false;
  const ElectionView& election = *server.election;
  if (claim.kind == StateKind::elected)
    return election.elected.number == claim.number && election.elected.owner == claim.to;
  ServerSet heard = server_bit(claim.from);
  for (const HeartbeatReplyView& reply : election.last_round) heard |= server_bit(reply.from);
  return election.round > 0 && heard == claim.servers;
}

bool life_matches(const StateClaim& claim, const FutureLives& lives) {
  std::string stages;
  for (const LifeRecord* life : lives.all()) {
    if (operation_id(life->command.client, life->command.number) != claim.text) continue;
    stages.clear();
    for (const AttemptRecord& attempt : life->attempts)
      for (const StageRecord& stage : attempt.stages) append_item(stages, ",", stage_name(stage.kind));
  }
  return stages == claim.stages;
}

}  // namespace paxoscope
