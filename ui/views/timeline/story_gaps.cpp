#include "ui/views/timeline/story_gaps.h"

#include <algorithm>

#include "engine/recording/recording.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/timeline/event_arrows.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {
namespace {

/// The total of the natural gaps between the story's events, which is too slow to add up in every frame.
struct StoryWidth {
  bool downwards = false, heartbeats = false;
  float scale = 0;
  size_t hidden = 0;
  float total = 0;
};

}  // namespace

StoryGaps::StoryGaps(Context& context, const TestedRun& test, float length, bool downwards)
    : frame_(context.frame),
      test_(test),
      downwards_(downwards),
      heartbeats_(TestViewOptions::of(context.memory).heartbeats),
      zoom_(context.timeline_view.event_zoom) {
  // A story that would need narrower gaps than this scrolls instead.
  constexpr float kMinSqueeze = 0.01f;
  if (test.story.empty()) return;
  const auto gaps = static_cast<float>(test.story.size() - 1);
  story_gap_ = std::min(px(downwards ? 48 : 240), length * 0.5f / std::max(gaps, 1.0f));
  auto& width = context.memory.of<StoryWidth>("story width");
  const size_t hidden = frame_.hidden != nullptr ? frame_.hidden->size() : 0;
  if (width.downwards != downwards || width.heartbeats != heartbeats_ || width.scale != scale() ||
      width.hidden != hidden) {
    width = {downwards, heartbeats_, scale(), hidden};
    for (uint64_t event = test.story.front().event; event < test.story.back().event; ++event)
      if (test.story_at(event) == nullptr) width.total += natural_gap(event);
  }
  // A short story is stretched, which makes room for its labels.
  const float widest = downwards ? 1 : 3;
  const float fitting =
      std::clamp((length * 0.84f - story_gap_ * gaps) / std::max(width.total, 1.0f), kMinSqueeze, widest);
  // Zooming in spreads the squeezed events faster than the others.
  squeeze_ = std::min(zoom_ > 1 ? fitting * zoom_ * zoom_ * zoom_ : fitting, std::max(fitting, 1.0f));
}

float StoryGaps::natural_gap(uint64_t event) const {
  if (frame_.recording->is_change(event)) return event_gap(frame_, event, downwards_);
  return scale() * (heartbeats_ ? 6 : 1);
}

float StoryGaps::operator()(uint64_t event) const {
  if (test_.story_at(event) != nullptr) return story_gap_ * zoom_;
  const bool within =
      !test_.story.empty() && event > test_.story.front().event && event < test_.story.back().event;
  return natural_gap(event) * (within ? squeeze_ : 1) * zoom_;
}

}  // namespace paxoscope::ui
