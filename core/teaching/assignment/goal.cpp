#include "assignment/goal.h"

#include <algorithm>

#include "base/text.h"
#include "check/invariant_text.h"
#include "kinds/kinds.h"
#include "view/describe_text.h"

namespace paxoscope::assignment {
namespace {

std::string describe_state_goal(const StateClaim& claim) {
  if (claim.negated || claim.twins != 0) return {};
  const bool several = count_of(claim.servers) > 1;
  const std::string all = labels_of(claim.servers, " and ");
  switch (claim.kind) {
    case StateKind::role:
      if (claim.text == "down" || claim.text == "paused")
        return concat(all, several ? " are " : " is ", claim.text);
      return several ? concat(all, " each act as ", claim.text) : concat(all, " is a ", claim.text);
    case StateKind::holds:
      return concat(all, several ? " hold " : " holds ", claim.text);
    case StateKind::lacks:
      return concat(all, several ? " lack " : " lacks ", claim.text);
    case StateKind::nowhere:
      return concat("no server holds ", claim.text);
    case StateKind::chosen:
      return concat(claim.text, " is chosen");
    case StateKind::committed:
      if (claim.servers == 0) return concat(claim.text, " is committed");
      return concat(labels_of(claim.servers, " or "), " knows that ", claim.text, " is committed");
    default:
      return {};
  }
}

}  // namespace

std::string describe_goal_claim(const Expectation& claim, const ProtocolInfo& protocol) {
  switch (claim.kind) {
    case Expectation::Kind::violated:
      if (claim.name.empty()) return "an invariant is violated";
      for (const InvariantText& invariant : invariants_of(protocol))
        if (invariant.id == claim.name) return concat("the invariant “", invariant.title, "” is violated");
      return {};
    case Expectation::Kind::decided_at_least:
      return concat(claim.server == 0 ? "some server" : server_label(claim.server), " has decided at least ",
                    claim.value, claim.value == 1 ? " entry" : " entries");
    case Expectation::Kind::state:
      return describe_state_goal(claim.state);
    default:
      return {};
  }
}

Result<Expectation> parse_goal_claim(std::string_view text, const ProtocolInfo& protocol, uint32_t servers) {
  auto claim = parse_expectation(text, WorldConfig().election_timeout_us);
  if (!claim || claim->side != Side::both || describe_goal_claim(*claim, protocol).empty())
    return fail(
        concat(quote(text), " is not a goal for ", protocol.name,
               ". Examples: violation, role A leader, committed x=1 at B, nowhere x=1, decided at least 2."));
  ServerId highest = claim->server;
  for (const ServerId id : servers_in(claim->state.servers)) highest = std::max(highest, id);
  if (highest > servers)
    return fail(concat("The goal names server ", server_label(highest), ", but there are only ", servers,
                       " servers."));
  return claim;
}

std::vector<GoalChoice> violation_goals(const ProtocolInfo& protocol) {
  std::vector<GoalChoice> goals = {{"Any invariant", "violation"}};
  for (const InvariantText& invariant : invariants_of(protocol))
    goals.push_back({invariant.title, concat("violation ", invariant.id)});
  return goals;
}

std::vector<GoalChoice> progress_goals(const ProtocolInfo& protocol, uint32_t servers) {
  std::vector<GoalChoice> goals;
  for (ServerId id = 1; kind_of(protocol).elects_leaders && id <= servers; ++id)
    goals.push_back({concat(server_label(id), " leads"), concat("role ", server_label(id), " leader")});
  for (ServerId id = 1; protocol.traits.has_log && id <= servers; ++id)
    goals.push_back(
        {concat(server_label(id), " decides"), concat("decided at least 1 at ", server_label(id))});
  return goals;
}

}  // namespace paxoscope::assignment
