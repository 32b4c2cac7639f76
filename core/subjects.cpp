// Pairs each protocol's catalogue of rules with its subjects. A protocol's variants share both.
#include "replica/subjects.h"

#include <algorithm>
#include <string_view>

#include "multipaxos/rules.h"
#include "multipaxos/subjects.h"
#include "omnipaxos/adapter/subjects.h"
#include "omnipaxos/config/rules.h"
#include "raft/adapter/subjects.h"
#include "raft/rules/rules.h"
#include "replica/protocol_info.h"
#include "vr/rules.h"
#include "vr/subjects.h"

namespace paxoscope {

const SubjectCatalogue* subjects_of(const ProtocolInfo& protocol) {
  struct Row {
    std::span<const RuleInfo> (*rules)();
    const SubjectCatalogue* subjects;
  };
  static constexpr Row kRows[] = {
      {multipaxos::rules, &multipaxos::kSubjects},
      {omnipaxos::rules, &omnipaxos::kSubjects},
      {raft::rules, &raft::kSubjects},
      {vr::rules, &vr::kSubjects},
  };
  const auto has_same_id = [](const RuleInfo& one, const RuleInfo& other) {
    return std::string_view(one.id) == other.id;
  };
  for (const Row& row : kRows)
    if (const std::span<const RuleInfo> rules = row.rules();
        std::equal(rules.begin(), rules.end(), protocol.rules.begin(), protocol.rules.end(), has_same_id))
      return row.subjects;
  return nullptr;
}

}  // namespace paxoscope
