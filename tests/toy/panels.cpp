// The table of panels with two more rows.
#include "ui/views/tools/panels.h"

#include <vector>

#define panels usual_panels
#include "ui/views/tools/panels.cpp"
#undef panels

namespace paxoscope::ui {

DrawPanel draw_cuts;

std::span<const Panel> panels() {
  static const std::vector<Panel> kAll = [] {
    std::vector<Panel> all(usual_panels().begin(), usual_panels().end());
    const auto custom = [](int n) { return static_cast<PanelId>(static_cast<int>(PanelId::first_custom) + n); };
    all.push_back({.id = custom(0), .name = "Cuts", .key = ';', .draw = draw_cuts});
    all.push_back({.id = custom(1), .name = "Shadow cuts",
                   .applies = [](const Frame& frame) { return frame.observation.has_shadow_log; }, .draw = draw_cuts});
    return all;
  }();
  return kAll;
}

}  // namespace paxoscope::ui
