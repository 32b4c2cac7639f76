// Speeds up the linearizability check of histories with concurrent appends.
#pragma once

#include <string_view>
#include <vector>

#include "history/fingerprint_set.h"
#include "history/linearizability.h"

namespace paxoscope {

/// The digests of all prefixes of the texts that reads returned or that a cas expected.
///
/// No appends can turn a state outside this set into one that any operation observes, so all such states
/// are equivalent. The search then visits each set of concurrent appends once, not each of its orders.
class ObservedPrefixes {
 public:
  /// Beyond this many prefixes the set stops growing and rules nothing out.
  static constexpr size_t kMaxPrefixes = 2'000'000;

  void add(std::string_view observed);
  /// False only if `state` is not a prefix of any text that was added.
  bool may_contain(const HistoryDigest& state) const;

 private:
  FingerprintSet digests_;
  size_t count_ = 0;
};

/// Like the plain check_linearizable(), with the same verdict whenever both reach one. `observed` must hold
/// every read's result and every cas's expected value; null disables the optimization.
LinearizabilityResult check_linearizable(const std::vector<HistoryOperation>& operations,
                                         HistoryDigest initial, const LinearizabilityBudget& budget,
                                         const ObservedPrefixes* observed);

}  // namespace paxoscope
