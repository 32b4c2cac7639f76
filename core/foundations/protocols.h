// The table of protocols: the one place that knows them all. Worlds, the swarm, the loader, the command, menus and the page take
// their rows from here; a new protocol is a folder and a row in protocols.cpp.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "replica/command.h"
#include "replica/key_value.h"
#include "replica/payload.h"
#include "replica/replica.h"

namespace paxoscope {

/// In the order in which they are offered.
std::span<const Protocol<Command>* const> protocols();
/// Those that real servers can run (node/node.h), the usual one first; the page has none.
std::span<const Protocol<Payload>* const> server_protocols();
/// Null if there is none with this id.
inline const Protocol<Command>* find_protocol(std::string_view id) {
  for (const Protocol<Command>* protocol : protocols())
    if (id == protocol->info().id) return protocol;
  return nullptr;
}
/// "omnipaxos, raft": for error messages.
inline std::string protocol_list() {
  std::string text;
  for (const Protocol<Command>* protocol : protocols())
    text.append(text.empty() ? "" : ", ").append(protocol->info().id);
  return text;
}

}  // namespace paxoscope
