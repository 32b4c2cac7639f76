// How a protocol relates to the paper that students are examined on.
#pragma once

#include <span>
#include <string_view>

namespace paxoscope {

/// Behaviour that the paper's algorithm lacks. Textbook mode turns it off, and it can also be chosen by
/// itself.
struct OptimizationInfo {
  const char* id;    ///< Its key under [optimizations], and its feature in the pseudo-code: "rejection_hint".
  const char* name;  ///< "Rejection hint"
  const char* paper;   ///< What the paper's algorithm does, in a sentence.
  const char* ours;    ///< What happens instead while it is on, in a sentence.
  const char* origin;  ///< Whose idea it is: "Raft paper §5.3", "etcd", "Paxoscope".
};

/// A difference from the paper that no option removes.
struct DifferenceInfo {
  const char* paper;   ///< What the paper says, in a sentence.
  const char* ours;    ///< What we do, in a sentence.
  const char* reason;  ///< Why, or when it can be observed, in a sentence.
};

/// Every list of differences, on a reference sheet, in Setup or in the rule pages, is generated from this.
struct TextbookInfo {
  const char* source;  ///< Completes "This run follows …": "Figure 2 of the Raft paper".
  /// At most 64. A replica asks ReplicaOptions::optimizations for the one at a position.
  std::span<const OptimizationInfo> optimizations = {};
  std::span<const DifferenceInfo> differences = {};
  const char* pseudo_code = "";  ///< The short listing, in the format of view/pseudo_code.h. May be empty.

  /// Returns null if there is no optimization with this ID.
  [[nodiscard]] const OptimizationInfo* find(std::string_view id) const {
    for (const OptimizationInfo& optimization : optimizations)
      if (id == optimization.id) return &optimization;
    return nullptr;
  }
};

}  // namespace paxoscope
