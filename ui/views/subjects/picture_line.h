// Draws a line of text, epoch chips and server badges.
#pragma once

#include "scenarios/analysis/subjects/subject_picture.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the line's width in device pixels if it does not wrap. `size` is its text's, in CSS pixels.
float picture_line_width(const PictureLine& line, float size);
/// Draws the line from `at`, which is level with the middle of its text.
void draw_picture_line(const Frame& frame, ImVec2 at, const PictureLine& line, float size);
/// Breaks the line into lines that fit into `width`, between its spans and between the words of its texts.
std::vector<PictureLine> wrap_picture_line(const PictureLine& line, float size, float width);

}  // namespace paxoscope::ui
