#include "view/shadow_log.h"

#include "base/text.h"
#include "view/observation.h"

namespace paxoscope {

std::string shadow_name(const ShadowEntry& entry) {
  const std::string incarnation = entry.incarnation > 1 ? concat(".", entry.incarnation) : std::string();
  return concat(server_label(entry.proposer), incarnation, "#", entry.counter);
}

std::string shadow_label(const ShadowEntry& entry) {
  return entry.ballot ? concat(shadow_name(entry), " · ", epoch_label(entry.ballot)) : shadow_name(entry);
}

std::string_view stage_name(LifeStageKind kind) {
  switch (kind) {
    case LifeStageKind::pending:
      return "pending";
    case LifeStageKind::accepted:
      return "accepted";
    case LifeStageKind::overwritten:
      return "overwritten";
    case LifeStageKind::resolved:
      return "resolved";
    case LifeStageKind::cancelled:
      return "cancelled";
    case LifeStageKind::lost:
      return "lost";
  }
  return "";
}

}  // namespace paxoscope
