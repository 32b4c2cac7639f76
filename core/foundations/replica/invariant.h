// An invariant that a protocol, or a kind of protocol, adds to the checker's built-in ones.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/types.h"

namespace paxoscope {

struct Command;  // replica/command.h
template <class T>
class Durable;  // replica/replica.h
template <class T>
class Replica;

/// One server, as an invariant sees it. Cast the pointers to the protocol's own classes.
struct CheckedServer {
  ServerId id = 0;
  const Replica<Command>* replica = nullptr;  ///< Null while the server is down.
  const Durable<Command>* disk = nullptr;     ///< What a crash would leave of the server. Never null.
};

/// What an invariant remembers between events. It starts empty, is copied with the simulator, and is part of
/// the state that the model checker hashes, so it must not hold times or event numbers.
using InvariantMemory = std::vector<uint64_t>;

struct InvariantInfo {
  const char* id = "";           ///< Names it in JSON, scenarios and breakpoints: "one-holder".
  const char* title = "";        ///< "Mutual Exclusion"
  const char* summary = "";      ///< Follows the title in lists: "at most one server holds the lock".
  const char* description = "";  ///< A complete sentence that states the invariant.
  /// Called at the start and after every event at a server, until it first fails. Returns a description of
  /// the violation, or nothing if the invariant holds. It must depend only on its arguments.
  std::optional<std::string> (*check)(std::span<const CheckedServer> servers,
                                      InvariantMemory& memory) = nullptr;
};

}  // namespace paxoscope
