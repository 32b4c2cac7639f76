// Says at rest whether the cluster has recovered, and what would repair it if it has not.
#pragma once

#include <span>

#include "analysis/account/availability_record.h"
#include "analysis/story/step_text.h"

namespace paxoscope {

/// Says "Recovered after 1.20 s". There must be at least one gap.
Sentences recovery_headline(const GapSummary& gaps);
/// Returns whether `spans` have just one gap, and that lies between the leaders of two configurations.
bool is_gap_between_configurations(std::span<const DecidingSpan> spans);

/// Puts the result before the headline of `rest`, the last step of a simulation's story, and its explanation
/// after the reason. It covers the time since the user's last action, or the whole run if there was none.
/// `has_no_quorum`: the cluster is known to be stuck even without StepSetting::progress.
void add_result(StepClaims& said, const Story& story, const Milestone& rest, const StepSetting& setting,
                bool has_no_quorum);

}  // namespace paxoscope
