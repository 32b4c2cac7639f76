// Which servers belong to the cluster. A server's own belief does not decide this: a removed server may never
// hear of its removal, and a deposed leader may keep a membership change that was never committed.
#pragma once

#include "base/types.h"
#include "replica/facts.h"
#include "world/world.h"

namespace paxoscope {

struct ClusterMembership {
  Configuration newest = {};     ///< Committed, or still able to commit. Its id is 0 if no server knows any.
  Configuration committed = {};  ///< The newest that some server knows to be committed.

  /// Returns whether the server must receive the log, as a voter or a learner.
  [[nodiscard]] bool includes(ServerId id) const {
    return committed.id == 0 || contains(committed.members | committed.outgoing | committed.learners, id);
  }
};

/// `decided` is the highest index that any server has decided.
ClusterMembership cluster_membership(const World& world, LogIndex decided);

}  // namespace paxoscope
