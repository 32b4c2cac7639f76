// The rule catalogue of two-phase commit.
#pragma once

#include "base/rules.h"

namespace paxoscope {
struct TextbookInfo;  // replica/textbook.h
}

namespace paxoscope::two_phase_commit {

enum class Rule : uint8_t { T1, T2, T3, T4, count };

/// The parts of the rules that can be disabled.
enum class Switch : uint8_t { T1_durable, T1_alone, T2_all, T2_durable, T3_done, T4_first, T4_guess, count };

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

}  // namespace paxoscope::two_phase_commit
