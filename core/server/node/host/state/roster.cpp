#include "node/host/state/roster.h"

#include <algorithm>

#include "base/assert.h"

namespace paxoscope::native {

Roster::Roster(Identity identity, PathCounters& paths) : identity_(std::move(identity)), paths_(paths) {
  check_invariants();
}

const Identity::Server* Roster::find_by_directory(uint64_t directory) const {
  const auto found = std::ranges::find(identity_.servers, directory, &Identity::Server::folder);
  return found != identity_.servers.end() ? &*found : nullptr;
}

void Roster::apply_members(ServerSet members) {
  paths_.count(HostPath::members_changed);
  identity_.wanted = members;
  learners_ &= members;
  changed_ = true;
}

void Roster::apply_learner_change(const LearnerChange& change) {
  if (!contains(learners_, change.server)) return;
  paths_.count(change.promote ? HostPath::learner_promoted : HostPath::learner_removed);
  learners_ &= ~server_bit(change.server);
  if (change.promote) return;
  identity_.wanted &= ~server_bit(change.server);
  changed_ = true;
}

void Roster::apply_join(Identity::Server server, bool as_learner) {
  const Identity::Server* known = find_by_directory(server.folder);
  if (known == nullptr && ids_left() == 0) return;
  const ServerId id = known != nullptr ? known->address.id : identity_.servers.back().address.id + 1;
  const ServerSet wanted = identity_.wanted | server_bit(id);
  const bool fits = count_of(wanted) <= kMaxServers;
  if (as_learner && (fits || known != nullptr)) learners_ |= server_bit(id);
  if (!fits) return;
  if (as_learner) paths_.count(HostPath::learner_joined);
  identity_.wanted = wanted;
  server.address.id = id;
  learn(server);
}

void Roster::apply_restore(LogIndex positions_from) {
  identity_.positions_from = positions_from;
  changed_ = true;
}

void Roster::install(const HostPart& snapshot) {
  identity_.wanted = snapshot.wanted;
  identity_.positions_from = snapshot.positions_from;
  learners_ = snapshot.learners;
  for (const Identity::Server& server : snapshot.servers) learn(server);
}

void Roster::record_directory(ServerId id, uint64_t directory) {
  Identity::Server* known = identity_.find(id);
  PAXO_ASSERT(known != nullptr && directory != 0);
  PAXO_ASSERT(known->folder == 0 || known->folder == directory);
  changed_ = changed_ || known->folder == 0;
  known->folder = directory;
}

void Roster::change_address(const ServerAddress& address) {
  Identity::Server* known = identity_.find(address.id);
  PAXO_ASSERT(known != nullptr && address.id != identity_.id);
  known->address = address;
  changed_ = servers_changed_ = true;
}

/// What is already known about a server stays, because this server may reach it under another address.
void Roster::learn(const Identity::Server& server) {
  Identity::Server* known = identity_.find(server.address.id);
  if (known != nullptr && (known->folder != 0 || server.folder == 0)) return;
  if (known != nullptr) {
    known->folder = server.folder;
  } else {
    const auto id_of = [](const Identity::Server& one) { return one.address.id; };
    identity_.servers.insert(std::ranges::upper_bound(identity_.servers, server.address.id, {}, id_of),
                             server);
  }
  changed_ = servers_changed_ = true;
  check_invariants();
}

void Roster::check_invariants() const {
  PAXO_ASSERT(identity_.find(identity_.id) != nullptr);
  ServerId previous = 0;
  for (const Identity::Server& server : identity_.servers) {
    PAXO_ASSERT(server.address.id > previous && server.address.id <= kMaxServerId);
    previous = server.address.id;
  }
}

}  // namespace paxoscope::native
