// The error message for an action that names a participant that the simulation does not have.
#pragma once

#include <string>

#include "base/text.h"
#include "world/world.h"

namespace paxoscope {

inline std::string why_absent(const World& world, ServerId address) {
  const std::vector<std::string>& names = world.config().names;
  const std::string name = server_name(names, address);
  if (is_client(address) && !world.traits().signs_messages)
    return concat("clients of ", world.protocol().info().name,
                  " call servers directly, so they have no links, messages or timers to control");
  if (is_client(address)) return concat("there is no client ", name);
  if (is_twin(address) && world.host(identity_of(address)) != nullptr)
    return concat("there is no twin ", name, "; start it with: twin ",
                  server_name(names, identity_of(address)));
  return concat("there is no server ", server_name(names, identity_of(address)), " in this cluster");
}

}  // namespace paxoscope
