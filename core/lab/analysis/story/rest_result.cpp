#include "analysis/story/rest_result.h"

#include <algorithm>

#include "analysis/availability/progress_text.h"
#include "analysis/story/claim_kinds.h"

namespace paxoscope {
namespace {

/// Returns the spans from the one that was under way at the user's last action.
std::span<const DecidingSpan> recent_spans(const Story& story) {
  TimeUs acted_us = 0;
  for (const Milestone& milestone : story.account().milestones())
    if (milestone.stage == Stage::action && !milestone.is_scripted()) acted_us = milestone.time_us;
  std::span<const DecidingSpan> spans = story.account().availability().spans_until(INT64_MAX);
  while (spans.front().to_us < acted_us) spans = spans.subspan(1);
  return spans;
}

}  // namespace

Sentences recovery_headline(const GapSummary& gaps) {
  return Sentences().say(gaps.count == 1 ? claims::kRecovered : claims::kRecoveredOften,
                         {.count = gaps.count, .time_us = gaps.longest_us});
}

bool is_gap_between_configurations(std::span<const DecidingSpan> spans) {
  const auto is_gap = [](const DecidingSpan& span) { return span.is_gap(); };
  const auto gap = std::find_if(spans.begin(), spans.end(), is_gap);
  return std::count_if(spans.begin(), spans.end(), is_gap) == 1 && gap != spans.begin() &&
         gap + 1 != spans.end() && gap[-1].leader != 0 &&
         gap[1].epoch.configuration > gap[-1].epoch.configuration;
}

void add_result(StepClaims& said, const Story& story, const Milestone& rest, const StepSetting& setting,
                bool has_no_quorum) {
  using namespace claims;
  if (rest.rest() == Rest::run_ends || story.has_violation()) return;
  const std::span<const DecidingSpan> spans = recent_spans(story);
  const bool is_restless = rest.rest() == Rest::leaders_repeat;
  // On an unreliable network, the account may know of later gaps.
  const bool is_lasting = !is_restless && spans.back().from_us <= story.run().now_us();
  // A request can wake a cluster that has no leader, so only the verdict knows whether that is stuck.
  const bool is_stuck =
      is_lasting && spans.back().leader == 0 &&
      (has_no_quorum || (setting.progress != nullptr && setting.progress->verdict == ProgressVerdict::stuck));
  if (is_stuck) said.headline = Sentences().say(kStuck).add(said.headline);
  if (is_stuck || is_restless) {
    said.wants_repair = setting.repair == nullptr;
    if (setting.repair != nullptr && !setting.repair->actions.empty())
      said.reason.say(kRepair).naming(repair_commands(*setting.repair, story.run().names()));
  }
  if (!is_lasting || spans.back().leader == 0) return;
  const GapSummary gaps = summarize_gaps(spans, story.run().now_us());
  if (gaps.count == 0) return;
  if (!is_gap_between_configurations(spans)) said.headline = recovery_headline(gaps).add(said.headline);
  said.reason.say(gaps.count == 1 ? kGapLasted : kGapsLasted,
                  {.count = gaps.count, .time_us = gaps.longest_us});
}

}  // namespace paxoscope
