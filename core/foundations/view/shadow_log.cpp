#include "view/shadow_log.h"

#include "base/text.h"
#include "view/named_text.h"

namespace paxoscope {

std::string shadow_entry_name(const std::vector<std::string>& names, const ShadowEntry& entry) {
  const std::string incarnation = entry.incarnation > 1 ? concat(".", entry.incarnation) : std::string();
  return concat(server_name(names, entry.proposer), incarnation, "#", entry.counter);
}

std::string shadow_entry_label(const std::vector<std::string>& names, const ShadowEntry& entry) {
  const std::string name = shadow_entry_name(names, entry);
  return entry.ballot ? concat(name, " · ", ballot_name(names, entry.ballot)) : name;
}

std::string shadow_name(const ShadowEntry& entry) {
  return shadow_entry_name({}, entry);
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
