// The key-value store of a simulated Maelstrom node.
#pragma once

#include <map>

#include "model/transcript.h"

namespace paxoscope::testing {

class SimulatedStore {
 public:
  Answer execute(const Operation& operation) {
    const auto found = values_.find(operation.key);
    if (operation.kind != OperationKind::write && found == values_.end()) return {Answer::Kind::missing_key};
    if (operation.kind == OperationKind::read) return {Answer::Kind::ok, found->second};
    if (operation.kind == OperationKind::cas && found->second != operation.from)
      return {Answer::Kind::mismatch};
    values_[operation.key] = operation.id;
    return {Answer::Kind::ok};
  }

 private:
  std::map<int64_t, int64_t> values_;
};

}  // namespace paxoscope::testing
