#include "ui/kit/view.h"

#include <set>

#include "protocols.h"
#include "scenarios/run/run.h"

namespace paxoscope::ui {

std::string protocol_name(const std::string& id) {
  const auto* protocol = find_protocol(id);
  return protocol != nullptr ? protocol->info().name : id;
}

std::string rules_off(const Frame& frame) {
  if (frame.run == nullptr) return "";
  std::set<std::string> names(frame.scenario.switches_off.begin(), frame.scenario.switches_off.end());
  names.insert(frame.run->options().switches_off.begin(), frame.run->options().switches_off.end());
  std::string off;
  for (const auto& one : find_protocol(frame.observation.protocol)->info().switches)
    if (names.contains(one.id)) off.append(off.empty() ? "" : ", ").append(one.id);
  return off;
}

}  // namespace paxoscope::ui
