// PBFT's rules and switches, and the texts that describe the protocol.
#pragma once

#include <cstdint>
#include <span>

#include "base/rules.h"

namespace paxoscope {
struct TextbookInfo;  // replica/textbook.h
}

namespace paxoscope::pbft {

enum class Rule : uint8_t { Z1, Z2, Z3, Z4, Z5, Z6, Z7, Z8, Z9, Z10, count };

enum class Switch : uint8_t {
  Z1_size,
  Z1_distinct,
  Z1_signature,
  Z2_request,
  Z2_window,
  Z2_one,
  Z3_backups,
  Z3_digest,
  Z3_durable,
  Z4_commit,
  Z5_one,
  Z5_broadcast,
  Z6_quorum,
  Z7_stop,
  Z7_executed,
  Z7_proof,
  Z8_quorum,
  Z8_highest,
  Z8_null,
  Z8_check,
  Z9_oldest,
  Z9_wait,
  Z9_double,
  Z9_join,
  Z9_alone,
  Z10_forward,
  Z10_verify,
  count
};

/// Indexed by Rule.
std::span<const RuleInfo> rules();
/// Indexed by Switch.
std::span<const SwitchInfo> switches();
/// Returns the text for ProtocolInfo::pseudo_code.
const char* pseudo_code();
/// Returns the sentences for its steps, in the format of world/narration.h.
const char* narration();
/// Returns how this implementation relates to Castro and Liskov's paper.
const TextbookInfo& textbook();

}  // namespace paxoscope::pbft
