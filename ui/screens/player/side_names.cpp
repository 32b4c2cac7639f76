#include "ui/screens/player/side_names.h"

#include "base/text.h"
#include "ui/views/tools/algorithm/code_listing.h"

namespace paxoscope::ui {

SideNames names_of_sides(const Run& run, std::optional<std::array<bool, 2>> introduced) {
  if (introduced && !(*introduced)[0] && run.options().protocol == run.beside()->options().protocol)
    return {kSidePlaces[0], kSidePlaces[1]};
  SideNames names;
  for (const size_t side : {0U, 1U}) {
    const Run& own = side_of(run, side);
    const std::string& id = own.options().protocol;
    names[side] = short_protocol_name(id);
    const bool is_known = !introduced || (*introduced)[side];
    if (const char* extension = own.world().protocol().info().extension; introduced && extension != nullptr)
      names[side] = concat(short_protocol_name(id.substr(0, id.find('-'))), " with ",
                           is_known ? extension : "an extension");
    if (!is_known) continue;
    if (const std::string off = disabled_rule_name(&own); !off.empty()) names[side] += ", without " + off;
    if (run.options().seed != run.beside()->options().seed)
      names[side] += concat(", seed ", own.options().seed);
  }
  return names[0] != names[1] ? names : SideNames{names[0] + ", left", names[1] + ", right"};
}

}  // namespace paxoscope::ui
