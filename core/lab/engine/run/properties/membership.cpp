#include "engine/run/properties/membership.h"

#include <vector>

namespace paxoscope {

ClusterMembership cluster_membership(const World& world, LogIndex decided) {
  std::vector<Configuration> known, own;
  for (const World::Host& host : world.hosts()) {
    if (is_twin(host.id)) continue;
    own.clear();
    host.storage().configurations(own);
    known.insert(known.end(), own.begin(), own.end());
  }
  ClusterMembership membership;
  for (const Configuration& one : known)
    if (one.committed && one.id > membership.committed.id) membership.committed = one;
  membership.newest = membership.committed;
  // If its index is decided and nobody knows the change as committed, another entry took its place.
  for (const Configuration& one : known)
    if (one.id > membership.newest.id && one.begins > decided) membership.newest = one;
  return membership;
}

}  // namespace paxoscope
