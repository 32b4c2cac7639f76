#include "ui/views/subjects/picture_line.h"

#include <algorithm>
#include <cmath>

#include "base/words.h"
#include "ui/kit/draw.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

Font span_face(const PictureSpan& span) {
  if (span.epoch) return Font::mono;
  return span.tone == PictureSpan::Tone::normal || span.tone == PictureSpan::Tone::faint ? Font::regular
                                                                                         : Font::semibold;
}

ImU32 span_colour(const PictureSpan& span) {
  switch (span.tone) {
    case PictureSpan::Tone::faint:
      return ink.text2;
    case PictureSpan::Tone::good:
      return ink.ok;
    case PictureSpan::Tone::bad:
      return ink.danger;
    case PictureSpan::Tone::normal:
    case PictureSpan::Tone::strong:
      break;
  }
  return ink.text;
}

float span_gap(float size) {
  return px(size * 0.3f);
}
float badge_pitch(float size) {
  return px(size * 1.95f);
}

float meter_pitch(const QuorumTally& tally, float size) {
  return px(size * std::min(1.0f, 5.4f / static_cast<float>(tally.members)));
}

float span_width(const PictureSpan& span, float size) {
  if (span.tally.members != 0)
    return meter_pitch(span.tally, size) * static_cast<float>(span.tally.members) + span_gap(size);
  if (span.servers != 0) return badge_pitch(size) * static_cast<float>(count_of(span.servers));
  return std::ceil(text_width(span_face(span), size, span.text)) + (span.epoch ? px(size) : 0);
}

/// Draws a box for each member, filled if it counts, and a line after as many as a quorum needs.
void draw_meter(ImVec2 at, const PictureSpan& span, float size) {
  const float pitch = meter_pitch(span.tally, size), gap = std::max(px(3), std::round(pitch * 0.28f)),
              half = px(size * 0.34f);
  const ImU32 colour = span.tone == PictureSpan::Tone::normal ? ink.accent : span_colour(span);
  for (uint32_t i = 0; i < span.tally.members; ++i) {
    const float x = at.x + pitch * static_cast<float>(i);
    const bool counts = i < span.tally.count;
    rounded_rect(canvas(), {{x, at.y - half}, {x + pitch - gap, at.y + half}}, px(2), counts ? colour : 0,
                 counts ? colour : ink.text3, px(1));
  }
  const float threshold = std::round(at.x + pitch * static_cast<float>(span.tally.needed) - gap / 2);
  canvas().AddRectFilled({threshold - px(1), at.y - 2 * half}, {threshold + px(1), at.y + 2 * half},
                         ink.text);
}

void draw_span_badges(const Frame& frame, ImVec2 at, const PictureSpan& span, float size, bool is_dimmed) {
  const float radius = px(size * 0.88f);
  for (const ServerId id : servers_in(span.servers)) {
    const ServerView* server = server_of(frame.observation, id);
    const ImVec2 centre{at.x + radius, at.y};
    const bool is_down = server == nullptr || server->status == ServerStatus::down;
    const bool is_faint =
        is_down || is_dimmed || contains(span.faint_servers, id) || server->configuration == 0;
    if (is_down) {
      dashed_circle(canvas(), centre, radius, ink.text2, line_width(1.5f), px(4), px(3));
    } else if (is_faint) {
      canvas().AddCircle(centre, radius, ink.text3, 0, line_width(1.5f));
    } else {
      const EpochColours colours = colours_of(server->epoch, frame.timeline);
      canvas().AddCircleFilled(centre, radius, colours.fill);
      canvas().AddCircle(centre, radius, colours.stroke, 0,
                         line_width(server->role == Role::leader ? 3.5f : 1.5f));
    }
    server_name_in_disc(canvas(), centre, radius, size, is_faint ? ink.text2 : ink.text,
                        server_name(frame.observation, id));
    at.x += badge_pitch(size);
  }
}

}  // namespace

float picture_line_width(const PictureLine& line, float size) {
  float width = 0;
  for (const PictureSpan& span : line) width += span_width(span, size) + span_gap(size);
  return std::max(width - span_gap(size), 0.0f);
}

void draw_picture_line(const Frame& frame, ImVec2 at, const PictureLine& line, float size, bool is_dimmed) {
  for (const PictureSpan& span : line) {
    const float width = span_width(span, size);
    if (span.tally.members != 0) {
      draw_meter(at, span, size);
    } else if (span.servers != 0) {
      draw_span_badges(frame, at, span, size, is_dimmed);
    } else if (span.epoch) {
      const EpochColours colours = colours_of(span.epoch, frame.timeline);
      const Rect chip = around({at.x + width / 2, at.y}, width / 2, px(size * 0.82f));
      rounded_rect(canvas(), chip, px(4), is_dimmed ? 0 : colours.fill,
                   is_dimmed ? ink.line2 : colours.stroke, line_width(1.5f));
      text(canvas(), chip.middle(), Align::centre, Font::mono, size, is_dimmed ? ink.text2 : ink.text,
           span.text);
    } else {
      text(canvas(), at, Align::left, span_face(span), size, is_dimmed ? ink.text2 : span_colour(span),
           span.text);
    }
    at.x += width + span_gap(size);
  }
}

std::vector<PictureLine> wrap_picture_line(const PictureLine& line, float size, float width) {
  std::vector<PictureLine> lines(1);
  const auto add = [&](const PictureSpan& span) {
    lines.back().push_back(span);
    if (lines.back().size() == 1 || picture_line_width(lines.back(), size) <= width) return;
    lines.back().pop_back();
    lines.push_back({span});
  };
  for (const PictureSpan& span : line) {
    if (span.epoch || span.servers != 0 || span.tally.members != 0 || span_width(span, size) <= width / 4) {
      add(span);
      continue;
    }
    for (std::string_view words = span.text; !words.empty();)
      add({std::string(take_until(words, ' ')), span.tone});
  }
  return lines;
}

}  // namespace paxoscope::ui
