#include "ui/views/tools/setup/byzantine_fields.h"

#include <algorithm>

#include "base/text.h"

namespace paxoscope::ui {

bool edit_byzantine_options(Fields& fields, const ProtocolKind& kind, uint32_t servers,
                            ByzantineOptions& options) {
  constexpr int64_t kMaxIndexes = 1000;
  const ByzantineOptions before = options;
  // A field with a default is empty while its value is 0.
  const auto edit = [&fields](const char* name, uint32_t& value, const NumberFormat& format) {
    if (const auto typed = fields.number(name, value == 0 ? kUnsetNumber : int64_t{value}, format))
      value = static_cast<uint32_t>(std::max<int64_t>(*typed, 0));
  };
  fields.section("Byzantine faults", concat("by default, f = ", (servers - 1) / kind.servers_per_liar));
  fields.columns(2);
  edit("Tolerated faults (f)", options.tolerated, {"", 1, 1, kMaxServers - 1, "Default"});
  edit("Matching replies", options.replies, {"", 1, 1, kMaxServers, "f + 1"});
  if (kind.has_checkpoints) {
    fields.columns(2);
    edit("Checkpoint interval", options.checkpoint_interval, {"indexes", 1, 1, kMaxIndexes});
    edit("Watermark window", options.window, {"indexes", 1, 1, kMaxIndexes});
  }
  return options != before;
}

}  // namespace paxoscope::ui
