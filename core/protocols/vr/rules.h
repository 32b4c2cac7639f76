// The rule catalogue of Viewstamped Replication: ids, sentences, sources, switches.
#pragma once

#include "base/rules.h"

namespace paxoscope {
struct TextbookInfo;  // replica/textbook.h
}

namespace paxoscope::vr {

enum class Rule : uint8_t { V1, V2, V3, V4, V5, V6, V7, V8, V9, count };

/// Everything that can be switched off.
enum class Switch : uint8_t {
  V1_status,
  V3_normal, V3_wait,
  V4_order,
  V5_late, V5_write,
  V6_view, V6_log,
  V7_nonce, V7_silent, V7_quorum, V7_primary, V7_highest, V7_starts,
  V8_cut, V8_together,
  V9_prepared,
  V3_disk, V3_backoff,
  count
};

/// What textbook mode turns off, in the order of TextbookInfo::optimizations.
enum class Optimization : uint8_t { commit_notice, heartbeat_message, do_view_change_vote, eager_prepare_ok, count };

/// Position = Rule.
std::span<const RuleInfo> rules();
extern const SubjectCatalogue kSubjects;  ///< For ProtocolInfo::subjects.
/// Position = Switch.
std::span<const SwitchInfo> switches();
/// Returns the text for ProtocolInfo::pseudo_code.
const char* pseudo_code();
/// Returns the sentences for its steps, in the format of world/narration.h.
const char* narration();
/// Returns how the variant with or without disks relates to Viewstamped Replication Revisited.
const TextbookInfo& textbook(bool disks);

}  // namespace paxoscope::vr
