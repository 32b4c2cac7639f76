#include "ui/screens/lab/standing_view.h"

#include <algorithm>
#include <cmath>

#include "analysis/availability/run_outcome.h"
#include "base/quantity.h"
#include "base/text.h"
#include "ui/kit/values.h"
#include "ui/kit/widgets.h"
#include "ui/views/timeline/timeline.h"
#include "ui/views/tools/metrics/plot.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kLaneLeft = 56, kLaneRight = 16;  ///< The margins of the timeline's lanes.

/// One score of both sides.
struct Measure {
  std::string name;
  const char* definition;
  std::array<double, 2> values;
  std::array<std::string, 2> words;
  bool more_is_better;
};

void draw_measure(Context& context, const Rect& card, const Measure& measure,
                  const std::array<Standing, 2>& standings, const std::array<std::string, 2>& names) {
  const float left = card.min.x + px(16), right = card.max.x - px(16), pitch = std::floor(card.height() / 3);
  const float title = card.min.y + pitch / 2 + px(2);
  text({left, title}, Font::semibold, 12, ink.text, measure.name + " so far");
  if (hovered(card))
    tooltip(concat(measure.definition, measure.more_is_better ? " Higher is better." : " Lower is better."));
  const float name_width = px(120), number_width = px(80);
  const double most = std::max({measure.values[0], measure.values[1], 1e-9});
  for (size_t side = 0; side < 2; ++side) {
    const float y = title + (pitch - px(2)) * static_cast<float>(side + 1);
    const double own = measure.values[side], other = measure.values[1 - side];
    const bool better = !standings[side].is_stuck && (measure.more_is_better ? own > other : own < other);
    elided_text({left, y}, Font::regular, 12, ink.text2, names[side], name_width - px(8));
    const Rect bar{{left + name_width, y - px(4)}, {right - number_width, y + px(4)}};
    canvas().AddRectFilled(bar.min, bar.max, ink.bg2, px(2));
    const float length = bar.width() * static_cast<float>(own / most);
    if (length >= 1)
      canvas().AddRectFilled(bar.min, {bar.min.x + length, bar.max.y}, series_colour(side), px(2));
    text(canvas(), {right, y}, Align::right, Font::mono, 12, better ? ink.ok : ink.text, measure.words[side]);
    context.semantics.add(concat("measure ", measure.name, side), SemanticRole::text,
                          concat(measure.name, ", ", names[side]), measure.words[side],
                          Rect{{left, y - pitch / 2}, {right, y + pitch / 2}});
  }
}

Measure downtime_measure(const std::array<Standing, 2>& standings) {
  Measure measure{"Downtime", kDowntimeDefinition, {}, {}, false};
  const TimeUs longest_us = std::max(standings[0].downtime_us, standings[1].downtime_us);
  for (size_t side = 0; side < 2; ++side) {
    const Standing& own = standings[side];
    // A downtime without an end gets the longer bar, even if no operation has been waiting.
    measure.values[side] = static_cast<double>(own.is_stuck ? 4 * longest_us + 1 : own.downtime_us);
    measure.words[side] = own.is_stuck ? kStillDown : seconds(own.downtime_us);
  }
  return measure;
}

}  // namespace

void draw_waits(Context& context, const Rect& row, const Standing& standing) {
  const TimelineView& view = context.timeline_view;
  canvas().AddRectFilled(row.min, row.max, ink.bg1);
  const float left = row.min.x + px(kLaneLeft), right = row.max.x - px(kLaneRight);
  const auto x_of = [&](TimeUs time_us) {
    const double share = static_cast<double>(time_us - view.from_us) /
                         static_cast<double>(std::max<TimeUs>(view.length_us(), 1));
    return std::clamp(left + static_cast<float>(share) * (right - left), left, right);
  };
  const Rect bar{{left, row.min.y + px(2)}, {right, row.min.y + px(12)}};
  rounded_rect(canvas(), bar, px(3), ink.bg0, ink.line, px(1));
  const float now = x_of(context.frame.shown_us);
  canvas().AddRectFilled({x_of(0), bar.min.y + px(1)}, {now, bar.max.y - px(1)}, with_alpha(ink.ok, 0.55f));
  const std::vector<std::pair<TimeUs, TimeUs>>& waits = standing.waits;
  for (const auto& [from_us, to_us] : waits) {
    const float from = x_of(from_us), to = std::min(x_of(to_us), now);
    if (to <= from) continue;
    canvas().AddRectFilled({from, bar.min.y + px(1)}, {to, bar.max.y - px(1)}, ink.bg0);
    hatch(canvas(), {{from, bar.min.y + px(1)}, {to, bar.max.y - px(1)}}, ink.danger, px(4));
  }
  const float middle = row.min.y + px(23);
  float x = left;
  canvas().AddRectFilled({x, middle - px(4)}, {x + px(16), middle + px(4)}, with_alpha(ink.ok, 0.55f), px(2));
  x += px(22) + text({x + px(22), middle}, Font::regular, 11, ink.text2, "responding promptly") + px(20);
  hatch(canvas(), {{x, middle - px(4)}, {x + px(16), middle + px(4)}}, ink.danger, px(4));
  text({x + px(22), middle}, Font::regular, 11, ink.text2, "a client is kept waiting");
  context.semantics.add("waits", SemanticRole::text, "Clients were kept waiting",
                        quantity(waits.size(), "time"), row);
}

void draw_standings(Context& context, const Rect& area, const std::array<Standing, 2>& standings,
                    const std::array<std::string, 2>& names) {
  const Standing &left = standings[0], &right = standings[1];
  const auto count = [](const char* name, const char* definition, uint64_t on_left, uint64_t on_right,
                        bool more_is_better) {
    return Measure{name,
                   definition,
                   {static_cast<double>(on_left), static_cast<double>(on_right)},
                   {std::to_string(on_left), std::to_string(on_right)},
                   more_is_better};
  };
  std::vector<Measure> measures = {
      count("Completed operations", "Client operations that succeeded, including your own proposals.",
            left.completed_operations, right.completed_operations, true),
      downtime_measure(standings)};
  if (standings[0].has_log && standings[1].has_log)
    measures.push_back(count("Leader changes", "How often leadership moved to a different server.",
                             standings[0].leader_changes, standings[1].leader_changes, false));
  const bool in_row = area.width() > px(600);
  const float width = std::floor(area.width() / (in_row ? 3.0f : 1.0f));
  const float height =
      std::clamp(std::floor((area.height() - px(4)) / (in_row ? 1.0f : 3.0f)), px(45), px(72));
  ImVec2 corner{area.min.x, area.min.y + px(2)};
  for (const Measure& measure : measures) {
    if (corner.y + height > area.max.y) break;
    draw_measure(context, {corner, {corner.x + width, corner.y + height}}, measure, standings, names);
    (in_row ? corner.x : corner.y) += in_row ? width : height;
  }
}

}  // namespace paxoscope::ui
