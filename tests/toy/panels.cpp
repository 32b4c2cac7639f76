// The table of panels with three more rows.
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
    all.push_back({.name = "Cuts", .key = ';', .is_there = always, .draw = draw_cuts});
    all.push_back({.name = "Side cuts", .draw = draw_cuts, .place = PanelPlace::side, .side_width = 448});
    all.push_back({.name = "Wide cuts", .draw = draw_cuts, .protocols = "omnipaxos", .place = PanelPlace::wide});
    return all;
  }();
  return kAll;
}

}  // namespace paxoscope::ui
