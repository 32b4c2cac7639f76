#include "ui/views/menus/region_latency_card.h"

#include <array>

#include "base/text.h"
#include "engine/file/setup_edit.h"
#include "engine/file/setup_reader.h"
#include "ui/kit/values.h"
#include "ui/views/cluster/regions/region_view.h"
#include "ui/views/common/fields.h"
#include "ui/views/menus/menus.h"

namespace paxoscope::ui {

bool draw_region_latency_card(Context& context, ImVec2 at, bool fresh) {
  constexpr NumberFormat kFormat{"ms", 1000, kMinLinkLatencyUs, kMaxDelayUs};
  const Scenario& scenario = context.frame.scenario;
  const RegionPair pair = context.memory.of<RegionPair>(kEditedRegionPair);
  WorldConfig world = scenario.world;
  TimeUs& latency_us = world.regions[pair.later].latency_us[pair.earlier];
  auto& typed = context.memory.of<std::array<char, 16>>("region latency");
  if (fresh) {
    typed = {};
    format_decimal(latency_us, kFormat.scale).copy(typed.data(), typed.size() - 1);
  }
  const bool valid = parse_decimal(typed.data(), kFormat).has_value();
  const int answer =
      text_card(context, at,
                concat(world.regions[pair.earlier].name, " to ", world.regions[pair.later].name, ", in ms"),
                valid ? "Enter to rerun, Esc to cancel" : "Type a number from 0.1 to 60000",
                "One-way latency in milliseconds", typed.data(), typed.size(), fresh);
  if (answer == kMenuClosed) return false;
  const Result<int64_t> parsed = parse_decimal(typed.data(), kFormat);
  if (answer == kMenuOpen || !parsed) return true;
  latency_us = *parsed;
  if (const auto source = rewrite_setup(scenario, world, context.frame.observation.protocol))
    ask(context, cmd::ApplySetup{*source});
  return false;
}

}  // namespace paxoscope::ui
