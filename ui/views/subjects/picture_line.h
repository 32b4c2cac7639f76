// Draws a line of text, epoch chips, server badges and quorum meters.
#pragma once

#include "analysis/subjects/subject_picture.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the line's width in device pixels if it does not wrap. `size` is its text's, in CSS pixels.
float picture_line_width(const PictureLine& line, float size);
/// Draws the line from `at`, which is level with the middle of its text. A dimmed line loses its
/// fills, but not the contrast of its letters.
void draw_picture_line(const Frame& frame, ImVec2 at, const PictureLine& line, float size,
                       bool is_dimmed = false);
/// Breaks the line into lines that fit into `width`, between its spans and between the words of its texts.
std::vector<PictureLine> wrap_picture_line(const PictureLine& line, float size, float width);

}  // namespace paxoscope::ui
