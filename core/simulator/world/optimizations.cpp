#include "world/optimizations.h"

namespace paxoscope {

bool has_textbook_mode(const ProtocolInfo& protocol) {
  return protocol.textbook != nullptr && !protocol.textbook->optimizations.empty();
}

bool is_enabled(const WorldConfig& config, std::string_view optimization_id) {
  for (const OptimizationChoice& choice : config.optimizations)
    if (choice.id == optimization_id) return choice.enabled;
  return !config.textbook;
}

bool runs_without(const WorldConfig& config, const ProtocolInfo& protocol, std::string_view optimization_id) {
  return !is_enabled(config, optimization_id) && protocol.textbook != nullptr &&
         protocol.textbook->find(optimization_id) != nullptr;
}

SwitchSet optimization_set(const WorldConfig& config, const ProtocolInfo& protocol) {
  SwitchSet set;
  if (protocol.textbook == nullptr) return set;
  uint8_t position = 0;
  for (const OptimizationInfo& optimization : protocol.textbook->optimizations) {
    if (!is_enabled(config, optimization.id)) set.turn_off(position);
    ++position;
  }
  return set;
}

std::vector<const OptimizationInfo*> enabled_optimizations(const WorldConfig& config,
                                                           const ProtocolInfo& protocol) {
  std::vector<const OptimizationInfo*> enabled;
  if (protocol.textbook == nullptr) return enabled;
  for (const OptimizationInfo& optimization : protocol.textbook->optimizations)
    if (is_enabled(config, optimization.id)) enabled.push_back(&optimization);
  return enabled;
}

}  // namespace paxoscope
