#include "ui/app/slides/animation.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"

namespace paxoscope::ui {

Result<void> Animation::add_scene(double moving_s, double resting_s) {
  const auto frames_in = [](double seconds) {
    return static_cast<uint32_t>(std::lround(seconds * kAnimationFrameRate));
  };
  const size_t scene = shots.empty() ? 0 : shots.back().scene + 1;
  const uint32_t moving = frames_in(moving_s);
  for (uint32_t frame = 0; frame < moving; ++frame)
    shots.push_back({scene, static_cast<double>(frame) / moving, 1});
  shots.push_back({scene, 1, std::max(frames_in(resting_s), 1U)});

  uint32_t total = 0;
  for (const Shot& shot : shots) total += shot.frames;
  if (total <= kMaxAnimationMinutes * 60 * kAnimationFrameRate) return {};
  return fail(concat("An animation can last at most ", kMaxAnimationMinutes,
                     " minutes. Choose a shorter range or a higher speed."));
}

}  // namespace paxoscope::ui
