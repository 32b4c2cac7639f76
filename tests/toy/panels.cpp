// The table of panels with one row more.
#include "ui/views/panels/panels.h"

#include <vector>

#define panels usual_panels
#include "ui/views/panels/panels.cpp"
#undef panels

namespace paxoscope::ui {

DrawPanel draw_cuts;

std::span<const Panel> panels() {
  static const std::vector<Panel> kAll = [] {
    std::vector<Panel> all(usual_panels().begin(), usual_panels().end());
    all.push_back({.name = "Cuts", .key = '9', .is_there = always, .draw = draw_cuts});
    return all;
  }();
  return kAll;
}

}  // namespace paxoscope::ui
