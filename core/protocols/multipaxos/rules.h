// The rule catalogue of Multi-Paxos: ids, sentences, sources, switches. S2 to S5 are those of single-decree Paxos, in every slot.
#pragma once

#include "base/rules.h"

namespace paxoscope {
struct TextbookInfo;  // replica/textbook.h
}

namespace paxoscope::multipaxos {

enum class Rule : uint8_t { S1, S2, S3, S4, S5, M1, M2, M3, M4, M5, M6, M7, count };

/// Everything that can be switched off.
enum class Switch : uint8_t { M1_dropped, M2_gaps, M4_ballot, M7_read, M5_backoff, M5_overtaken, count };

/// Position = Rule.
std::span<const RuleInfo> rules();
extern const SubjectCatalogue kSubjects;  ///< For ProtocolInfo::subjects.
/// Position = Switch.
std::span<const SwitchInfo> switches();
/// Returns the text for ProtocolInfo::pseudo_code.
const char* pseudo_code();
/// Returns the sentences for its steps, in the format of world/narration.h.
const char* narration();
/// Returns how this implementation relates to Paxos Made Simple.
const TextbookInfo& textbook();

}  // namespace paxoscope::multipaxos
