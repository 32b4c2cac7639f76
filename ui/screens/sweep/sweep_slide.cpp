#include "ui/screens/sweep/sweep_slide.h"

#include <algorithm>
#include <cmath>

#include "analysis/sweep/sweep_text.h"
#include "base/text.h"
#include "engine/run/properties/downtime.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/screens/slide/slide.h"
#include "ui/screens/sweep/sweep_network.h"
#include "ui/screens/sweep/sweep_table.h"

namespace paxoscope::ui {

std::string sweep_slide_svg(const SweepScreen& screen) {
  const std::vector<SweepRow> rows = screen.exported_rows();
  Slide slide;
  slide.width = rows.size() > 8 ? 1200 : 1000;
  slide.title = sweep_headline(rows);
  slide.caption = "Simulated with Paxoscope's implementations. " + sweep_remarks(rows);
  slide.footnote = concat("Downtime: ", kDowntimeDefinition);
  slide.draw = [&](Context& context, const Rect& area) {
    const Rect picture{area.min, {area.min.x + px(270), area.min.y + px(210)}};
    draw_sweep_network(context, picture, screen.network());
    float y = picture.max.y;
    for (const SweepSetting& setting : describe_sweep(screen.plan()))
      y += px(4) + wrapped_text(&canvas(), {area.min.x, y}, picture.width(),
                                {Font::regular, 12, 16, ink.body}, concat(setting.name, ": ", setting.text));

    const TimeUs axis_us = downtime_axis_us(rows);
    Rect place{{picture.max.x + px(20), area.min.y}, {area.max.x, area.min.y + px(40)}};
    draw_sweep_heading(place, axis_us);
    const float height =
        std::min(std::floor((area.max.y - place.max.y) / static_cast<float>(rows.size())), px(96));
    for (const SweepRow& row : rows) {
      place = {{place.min.x, place.max.y}, {place.max.x, place.max.y + height}};
      hairline(canvas(), place.min, {place.max.x, place.min.y}, ink.line);
      draw_sweep_row(context, place, row, axis_us);
    }
    return SymbolSet();
  };
  return slide_svg(screen.page_frame(), slide, {});
}

}  // namespace paxoscope::ui
