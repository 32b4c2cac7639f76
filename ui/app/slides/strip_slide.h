// A figure strip: the servers' logs at several moments, side by side, as papers draw them.
#pragma once

#include <string>
#include <vector>

#include "ui/app/slides/animation.h"
#include "ui/app/slides/strip_moments.h"

namespace paxoscope::ui {

inline constexpr size_t kMaxStripMoments = 6;

/// Returns the strip of `moments` as a still figure, which is as high as its contents need. `names` are the
/// servers' names in the picture; the moments' texts are drawn as they are.
Result<Animation> plan_strip(StripMoments& source, const std::vector<StripMoment>& moments,
                             const std::vector<std::string>& names);

}  // namespace paxoscope::ui
