// Drawing words of the visual language on one Canvas. Positions and sizes are device pixels (use px()).
#pragma once

#include <string>
#include <string_view>

#include "ui/kit/canvas.h"
#include "ui/kit/geometry.h"
#include "ui/kit/theme.h"

namespace paxoscope::ui {

/// Text whose capitals are centred on `middle_y`. Returns its width. `max_width` > 0 cuts it with "…".
float text(Canvas& list, ImVec2 at_x_middle_y, Align align, Font face, float css_size, ImU32 colour,
           std::string_view what, float max_width = 0);
inline float text_width(Font face, float css_size, std::string_view what) { return Canvas::TextWidth(face, css_size, what); }
/// Returns `what`, or its longest beginning that fits into `max_width` together with an ellipsis.
std::string shortened(Font face, float css_size, std::string_view what, float max_width);
/// Returns the largest font size from `css_size` down to `min_css_size` at which `what` fits into `max_width`.
float fitting_size(Font face, float css_size, float min_css_size, std::string_view what, float max_width);
/// Wrapped text; **bold** and `code` spans are honoured. Returns the height used. `list` may be null to measure.
float paragraph(Canvas* list, ImVec2 top_left, float width, float css_size, float css_line, ImU32 colour,
                std::string_view what);

/// How far a movement has come that begins quickly and ends slowly, after this share of its time.
float eased(double share);

void hairline(Canvas& list, ImVec2 a, ImVec2 b, ImU32 colour);
void dashed_line(Canvas& list, ImVec2 a, ImVec2 b, ImU32 colour, float thickness, float on, float off);
void dashed_rect(Canvas& list, ImVec2 min, ImVec2 max, float radius, ImU32 colour, float thickness, float on,
                 float off);
inline void dashed_rect(Canvas& list, const Rect& rect, float radius, ImU32 colour, float thickness, float on, float off) {
  dashed_rect(list, rect.min, rect.max, radius, colour, thickness, on, off);
}
void dashed_circle(Canvas& list, ImVec2 centre, float radius, ImU32 colour, float thickness, float on, float off);
/// Part of a ring, clockwise from twelve o'clock; `turns` is in [0, 1].
void arc(Canvas& list, ImVec2 centre, float radius, float turns, ImU32 colour, float thickness);
void rounded_rect(Canvas& list, ImVec2 min, ImVec2 max, float radius, ImU32 fill, ImU32 stroke, float thickness);
inline void rounded_rect(Canvas& list, const Rect& rect, float radius, ImU32 fill, ImU32 stroke, float thickness) {
  rounded_rect(list, rect.min, rect.max, radius, fill, stroke, thickness);
}
/// Draws a cut link: a dashed line with two bars across it at `share` of its length. `weight` scales the whole, and `alpha` fades
/// the dashes.
void cut_line(Canvas& list, ImVec2 from, ImVec2 to, float share, float weight, float alpha);
void hatch(Canvas& list, const Rect& rect, ImU32 colour, float gap);
void crown(Canvas& list, ImVec2 centre, float width, ImU32 colour, bool filled);
void octagon(Canvas& list, ImVec2 centre, float radius, ImU32 fill, ImU32 stroke, float thickness);
/// A disk as an upright drum, 12 high.
void disk(Canvas& list, ImVec2 centre, ImU32 colour);
/// Draws a clock face. Unlike the icon font's glyph, it also appears in exported figures.
void clock_symbol(Canvas& list, ImVec2 centre, float radius, ImU32 colour);
/// Draws a head and shoulders that are `size` high.
void person_symbol(Canvas& list, ImVec2 centre, float size, ImU32 colour);
void tick(Canvas& list, ImVec2 centre, ImU32 colour, float half = 4 * scale(), float thickness = 1.6f * scale());
void cross(Canvas& list, ImVec2 centre, float half, ImU32 colour, float thickness);
/// Draws a slashed circle, which marks a rejection. A cross marks a lost message.
void rejection_mark(Canvas& list, ImVec2 centre, float radius, ImU32 colour);
void arrow_head(Canvas& list, ImVec2 tip, ImVec2 direction, float length, ImU32 colour);
/// Ringed tick (ok) or ringed dash (danger), radius in CSS pixels.
void quorum_mark(Canvas& list, ImVec2 centre, float css_radius, bool good);
/// Draws the same with a dashed ring, for what a server merely believes.
void belief_mark(Canvas& list, ImVec2 centre, float css_radius, bool good, ImU32 colour = ink.text2);

/// Returns "term 4", "view 2" or "2·E". A bare number gets the protocol's word, which a ballot does not need.
std::string epoch_chip_text(const Epoch& epoch, const ProtocolWords& words, const std::vector<std::string>& names = {});
/// Draws a small ringed server name, and returns its width.
float server_badge(Canvas* list, float x_left, float middle_y, std::string_view name);
/// Draws a server's letter or name in a disc. A name is set smaller if it needs to be.
void server_name_in_disc(Canvas& list, ImVec2 centre, float radius, float css_size, ImU32 colour, std::string_view name);

}  // namespace paxoscope::ui
