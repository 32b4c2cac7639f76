#include "ui/screens/player/side_names.h"

#include "base/text.h"
#include "ui/views/tools/algorithm/code_listing.h"

namespace paxoscope::ui {

SideNames names_of_sides(const Run& run) {
  SideNames names;
  for (const size_t side : {0U, 1U}) {
    const Run& own = side_of(run, side);
    names[side] = short_protocol_name(own.options().protocol);
    if (const std::string off = disabled_rule_name(&own); !off.empty()) names[side] += ", without " + off;
    if (run.options().seed != run.beside()->options().seed)
      names[side] += concat(", seed ", own.options().seed);
  }
  return names[0] != names[1] ? names : SideNames{names[0] + ", left", names[1] + ", right"};
}

}  // namespace paxoscope::ui
