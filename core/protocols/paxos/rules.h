// The rule catalogue of Paxos: ids, sentences, sources, switches.
#pragma once

#include "base/rules.h"

namespace paxoscope {
struct TextbookInfo;  // replica/textbook.h
}

namespace paxoscope::paxos {

enum class Rule : uint8_t { S1, S2, S3, S4, S5, S6, S7, count };

/// Everything that can be switched off.
enum class Switch : uint8_t {
  S1_server, S1_restart,
  S2_lower, S2_durable,
  S3_quorum, S3_own, S3_highest, S3_two,
  S4_lower, S4_equal, S4_raise, S4_durable,
  S5_one, S5_across, S5_intersect,
  S6_resend, S6_backoff,
  S7_read,
  S6_adapt,
  count
};

/// What textbook mode turns off, in the order of TextbookInfo::optimizations.
enum class Optimization : uint8_t { refusal_replies, ballot_retransmission, accept_promises, count };

/// Position = Rule.
std::span<const RuleInfo> rules();
/// Position = Switch.
std::span<const SwitchInfo> switches();
/// Returns the pseudo-code, in the format of view/pseudo_code.h.
const char* pseudo_code();
/// Returns the sentences for its steps, in the format of world/narration.h.
const char* narration();
/// Returns how this implementation relates to Paxos Made Simple.
const TextbookInfo& textbook();

}  // namespace paxoscope::paxos
