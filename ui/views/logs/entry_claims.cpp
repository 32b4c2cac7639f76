#include "ui/views/logs/entry_claims.h"

#include <algorithm>

#include "base/text.h"
#include "engine/debug/diagnosis.h"
#include "engine/run/properties/log_conflicts.h"
#include "kinds/kinds.h"
#include "protocols.h"
#include "ui/views/logs/log_view.h"
#include "view/difference.h"

namespace paxoscope::ui {

bool has_violated_invariant(const Observation& seen) {
  return std::any_of(seen.checks.begin(), seen.checks.end(),
                     [](const CheckView& check) { return !check.holds; });
}

const ProtocolTraits& traits_of(const Observation& seen) {
  static constexpr ProtocolTraits kDefaultTraits;
  const auto* protocol = find_protocol(seen.protocol);
  return protocol != nullptr ? protocol->info().traits : kDefaultTraits;
}

const ServerView* undisputed_leader(const Observation& seen) {
  // A primary's log replaces nothing: certificates decide which requests survive.
  if (uses_certificates(kind_of(seen))) return nullptr;
  const ServerView* leader = nullptr;
  Epoch highest;
  for (const ServerView& server : seen.servers) {
    highest = std::max(highest, server.epoch);
    if (server.role == Role::leader && server.status != ServerStatus::down &&
        (leader == nullptr || server.epoch > leader->epoch))
      leader = &server;
  }
  if (leader == nullptr || leader->epoch.configuration != highest.configuration) return nullptr;
  const bool highest_too =
      highest.is_term ? leader->epoch.number == highest.number : leader->epoch == highest;
  return highest_too ? leader : nullptr;
}

bool is_in_conflict(const Observation& seen, const ServerView* leader, const ServerView& server,
                    const LogCell& cell) {
  if (leader == nullptr) return cell.will_be_overwritten;
  if (cell.removed || cell.state == CellState::trimmed || cell.state == CellState::snapshot) return false;
  if (const LogCell* theirs = cell_at(*leader, cell.index)) return entries_differ(cell, *theirs);
  // A trace may report a leader's own entry at a follower first, or leave out a part of the leader's log.
  if (leader->inferred || (cell.epoch.is_term && cell.epoch.number == leader->epoch.number)) return false;
  // Where logs have gaps, a leader may safely learn a decided entry later.
  return traits_of(seen).has_gaps ? !is_decided(server, cell) : cell.index > leader->log_length;
}

std::string conflict_meaning(const Observation& seen, const ServerView* leader) {
  if (leader != nullptr) return concat(seen.words.leader, " ", server_name(seen, leader->id), " lacks it");
  // These are the two cases of mark_overwritten_entries().
  if (has_violated_invariant(seen) && seen.byzantine.marked == 0 && !seen.byzantine.is_signed)
    return concat("a ", seen.words.leader, " lacks it");
  return concat("conflicts with a ", seen.words.final, " entry");
}

std::string bar_meaning(const Frame& frame) {
  const bool may_be_mistaken = has_violated_invariant(frame.observation) ||
                               (frame.run != nullptr && !disabled_switches(*frame.run).empty());
  return concat(may_be_mistaken ? "believed" : "known", " to be ", frame.observation.words.final);
}

}  // namespace paxoscope::ui
