// The rule catalogue of three-phase commit. The N in its codes stands for non-blocking.
#pragma once

#include "two_phase_commit/rules.h"

namespace paxoscope::two_phase_commit::three_phase {

enum class Rule : uint8_t { N1, N2, N3, N4, N5, count };

/// The parts of the rules that can be disabled.
enum class Switch : uint8_t {
  N1_durable,
  N1_all,
  N2_acks,
  N2_timeout,
  N3_lowest,
  N3_elect,
  N4_commit,
  N4_precommit,
  N5_passive,
  N5_all,
  count
};

/// Returns the rules, indexed by Rule.
std::span<const RuleInfo> rules();
/// Returns the switches, indexed by Switch.
std::span<const SwitchInfo> switches();
/// Returns the pseudo-code, in the format of view/pseudo_code.h.
const char* pseudo_code();
/// Returns the sentences for its steps, in the format of world/narration.h.
const char* narration();
/// Returns how this implementation relates to the textbook protocol.
const TextbookInfo& textbook();

}  // namespace paxoscope::two_phase_commit::three_phase
