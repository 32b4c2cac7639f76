// The scrolling part of one tab of the experiment's panel.
#pragma once

#include <string>
#include <string_view>

#include "ui/kit/scroll_column.h"
#include "ui/views/charts/odds_chart.h"

namespace paxoscope::ui {

class TabColumn : public ScrollColumn {
 public:
  TabColumn(Context& context, std::string_view name, const Rect& area)
      : ScrollColumn(context, name, area,
                     {.left = 12, .right = 12, .top = 4, .bottom = 8, .above_heading = 4}) {}

  static float control_height() { return px(phone() ? 44 : 28); }
  Rect button_row(float css_indent = 4);
  /// Draws a button at the start of `rest`, which shrinks, or else in a new row.
  bool flow_button(Rect& rest, const BarButton& look);
  /// Draws how far some work has come, with a button. Returns whether that stops it.
  bool progress(const std::string& words, uint32_t done, uint32_t all);
  ChartButton chart_button();
};

}  // namespace paxoscope::ui
