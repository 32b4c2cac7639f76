// Draws a proposer's log, the shadow log beneath it, and the futures that wait for its shadow entries.
#pragma once

#include <vector>

#include "analysis/subjects/subject_picture.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the picture's height in device pixels, with text of `size` CSS pixels.
float shadow_log_height(const ShadowPicture& picture, float size);

/// Draws `picture` into `area`. Each entry has moved by `share` from where it was in `before`, which may be
/// null.
void draw_shadow_log(Context& context, const Rect& area, const ShadowPicture& picture, float size,
                     const ShadowPicture* before, float share);

/// Returns the lines that list the futures for which a picture of this width has no column. They fit at 85%
/// of `size`.
std::vector<PictureLine> list_other_futures(const ShadowPicture& picture, float width, float size);

}  // namespace paxoscope::ui
