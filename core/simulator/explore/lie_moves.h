// The lies that the model checker lets a Byzantine server tell.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "replica/lie.h"
#include "world/world.h"

namespace paxoscope {

/// A search tries at most this many different lies, so that a set of them fits into 64 bits.
inline constexpr uint32_t kMaxExploredLies = 64;

/// Returns every kind of lie. Those that name a request come with each of up to four open requests and with
/// one that no client has signed, and forgeries come in each server's name. The result is empty unless the
/// protocol signs its messages and a server is marked.
std::vector<Lie> lies_to_explore(const World& world);

/// Returns the positions in `lies`, as bits, of those that the sender of this message could tell with it.
uint64_t applicable_lies(const World& world, const World::Flight& flight, std::span<const Lie> lies);

}  // namespace paxoscope
