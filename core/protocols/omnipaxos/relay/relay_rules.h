// The rules of a relay (F9), as pure functions. The paper has no relays.
#pragma once

#include <algorithm>
#include <cstdint>

#include "omnipaxos/config/rule_set.h"
#include "omnipaxos/messages/roles.h"

namespace paxoscope::omnipaxos::detail {

struct RelayInputs {
  bool is_leader = false;
  ServerId next_relay = 0;  ///< This server's own relay, or 0.
  bool has_entries = false;
  bool knows_leader = false;
  Ballot ballot;  ///< The ballot of the relayed shadow entries.
  Ballot promised;
};
enum class RelayOutcome : uint8_t {
  append_here,
  pass_to_relay,
  nothing_to_send,
  other_ballot,
  send_to_leader
};

inline RelayOutcome check_relay(const RelayInputs& in, const RuleSet& rules) {
  if (in.is_leader) return RelayOutcome::append_here;
  if (in.next_relay != 0) return RelayOutcome::pass_to_relay;
  if (!in.has_entries || !in.knows_leader) return RelayOutcome::nothing_to_send;
  // With a new ballot, the entries could be appended by two leaders, or after their proposer has cancelled
  // them.
  if (rules.has(Switch::F9_tag) && in.ballot != in.promised) return RelayOutcome::other_ballot;
  return RelayOutcome::send_to_leader;
}

struct ReportInputs {
  LogSummary log;
  Ballot promised;
  Phase phase = Phase::accept;
  bool sync_decided = false;
};

/// What a Report claims. Its receiver resolves and cancels futures by it.
struct ReportedProgress {
  LogIndex decided = 0;
  Ballot synced_ballot;  ///< A quorum has accepted this ballot's adopted log, and the relay's log extends it.
  bool operator==(const ReportedProgress&) const = default;
};

/// A relay reports only what is certain. Its undecided entries may still be replaced, and until a quorum has
/// accepted its ballot's log, a missing entry may still come back.
inline ReportedProgress choose_reported_progress(const ReportInputs& in, const RuleSet& rules) {
  const Ballot synchronized_in = in.phase == Phase::accept ? in.promised : Ballot{};
  if (rules.is_disabled(Switch::F9_certain)) return {in.log.length, synchronized_in};
  return {std::min(in.log.decided, in.log.length), in.sync_decided ? synchronized_in : Ballot{}};
}

}  // namespace paxoscope::omnipaxos::detail
