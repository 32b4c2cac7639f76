#include "ui/kit/view.h"

#include "protocols.h"
#include "engine/run/run.h"

namespace paxoscope::ui {

std::string protocol_name(const std::string& id) {
  const auto* protocol = find_protocol(id);
  return protocol != nullptr ? protocol->info().name : id;
}

std::string short_protocol_name(const std::string& id) {
  const auto* protocol = find_protocol(id);
  return protocol != nullptr && protocol->info().short_name != nullptr ? protocol->info().short_name : protocol_name(id);
}

}  // namespace paxoscope::ui
