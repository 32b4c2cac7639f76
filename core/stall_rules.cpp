// Pairs each protocol's catalogue of rules with its stall rules. A protocol's variants share both.
#include "replica/stall_rules.h"

#include "multipaxos/rules.h"
#include "multipaxos/stall_rules.h"
#include "omnipaxos/adapter/stall_rules.h"
#include "omnipaxos/config/rules.h"
#include "paxos/rules.h"
#include "paxos/stall_rules.h"
#include "pbft/rules.h"
#include "pbft/stall_rules.h"
#include "quorum_register/rules.h"
#include "quorum_register/stall_rules.h"
#include "raft/adapter/stall_rules.h"
#include "raft/rules/rules.h"
#include "replica/protocol_info.h"
#include "two_phase_commit/rules.h"
#include "two_phase_commit/stall_rules.h"
#include "two_phase_commit/three_phase_rules.h"
#include "vr/rules.h"
#include "vr/stall_rules.h"

namespace paxoscope {

std::span<const StallRule> stall_rules_of(const ProtocolInfo& protocol) {
  struct Row {
    std::span<const RuleInfo> (*catalogue)();
    std::span<const StallRule> stall_rules;
  };
  static constexpr Row kRows[] = {
      {multipaxos::rules, multipaxos::kStallRules},
      {omnipaxos::rules, omnipaxos::kStallRules},
      {paxos::rules, paxos::kStallRules},
      {pbft::rules, pbft::kStallRules},
      {quorum_register::rules, quorum_register::kStallRules},
      {raft::rules, raft::kStallRules},
      {two_phase_commit::rules, two_phase_commit::kStallRules},
      {vr::rules, vr::kStallRules},
      {two_phase_commit::three_phase::rules, two_phase_commit::kThreePhaseStallRules},
  };
  for (const Row& row : kRows)
    if (row.catalogue().data() == protocol.rules.data()) return row.stall_rules;
  return {};
}

}  // namespace paxoscope
