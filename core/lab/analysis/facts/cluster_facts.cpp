#include "analysis/facts/cluster_facts.h"

namespace paxoscope {

Configuration ClusterFacts::newest_configuration(ServerId id) const {
  const std::vector<Configuration> known = configurations(id);
  return known.empty() ? Configuration{1, server(id).disk.members, 0, 0, 0, true} : known.back();
}

ServerSet ClusterFacts::holders(LogIndex index, uint64_t wanted) const {
  ServerSet found = 0;
  for (const ServerId id : servers_in(wanted != 0 ? servers() : 0))
    if (identity(id, index) == wanted) found |= server_bit(id);
  return found;
}

ServerSet ClusterFacts::quorum_among(ServerId id, QuorumUse use, ServerSet supporters) const {
  const Configuration newest = newest_configuration(id);
  if (newest.members == 0) return 0;
  const QuorumSizes sizes = quorums(id, newest.id, newest.members);
  const bool is_quorum =
      count_of(supporters & newest.members) >= (use == QuorumUse::electing ? sizes.read : sizes.write) &&
      (newest.outgoing == 0 || count_of(supporters & newest.outgoing) >= majority_of(newest.outgoing));
  return is_quorum ? supporters & (newest.members | newest.outgoing) : 0;
}

}  // namespace paxoscope
