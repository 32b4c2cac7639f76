// These functions are apart from panels.cpp, so that they also read a table that a program has replaced.
#include <algorithm>
#include <cassert>

#include "ui/views/tools/panels.h"
#include "view/describe_text.h"

namespace paxoscope::ui {

const Panel& panel_of(PanelId id) {
  const std::span<const Panel> all = panels();
  const auto found = std::find_if(all.begin(), all.end(), [&](const Panel& panel) { return panel.id == id; });
  assert(found != all.end());
  return *found;
}

std::string name_of(const Panel& panel, const Observation& observation) {
  return panel.name != nullptr ? panel.name : capital(observation.words.epoch) + "s";
}

}  // namespace paxoscope::ui
