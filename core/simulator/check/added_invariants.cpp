#include "check/added_invariants.h"

#include "base/assert.h"
#include "kinds/kinds.h"
#include "world/world.h"

namespace paxoscope {

std::vector<const InvariantInfo*> added_invariants(const ProtocolInfo& protocol) {
  std::vector<const InvariantInfo*> all;
  for (const std::span<const InvariantInfo> invariants : {kind_of(protocol).invariants, protocol.invariants})
    for (const InvariantInfo& invariant : invariants) all.push_back(&invariant);
  return all;
}

AddedInvariants::AddedInvariants(const ProtocolInfo& protocol) {
  for (const InvariantInfo* invariant : added_invariants(protocol)) {
    PAXO_ASSERT(invariant->check != nullptr);
    states_.push_back({invariant});
  }
}

std::vector<AddedInvariants::Failure> AddedInvariants::check(const World& world) {
  CheckedServer servers[kMaxServers];
  size_t count = 0;
  for (const World::Host& host : world.hosts())
    if (!contains(world.marked(), host.id))
      servers[count++] = {host.id, host.server ? &*host.server : nullptr, &world.disk_of(host)};
  std::vector<Failure> failures;
  for (State& state : states_) {
    if (state.failed) continue;
    std::optional<std::string> text = state.invariant->check({servers, count}, state.memory);
    state.failed = text.has_value();
    if (text) failures.push_back({state.invariant, std::move(*text)});
  }
  return failures;
}

void AddedInvariants::add_to(Hasher& hasher) const {
  for (const State& state : states_) {
    hasher.add(state.memory.size(), state.failed);
    for (const uint64_t word : state.memory) hasher.add(word);
  }
}

}  // namespace paxoscope
