// Conflicts between logs: two servers hold different entries at the same index. No single server can see
// them.
#pragma once

#include <vector>

#include "view/observation.h"
#include "world/world.h"

namespace paxoscope {

/// Returns, in ascending order, the indexes at which two logs conflict or a log has a hole. Logs that merely
/// end earlier do not count. Only the newest 1,024 entries of each log are compared.
std::vector<LogIndex> differing_log_indexes(const World& world);
/// As above, among the observed entries.
std::vector<LogIndex> differing_log_indexes(const Observation& seen);
/// Returns whether two cells at the same index are known to hold different entries.
bool entries_differ(const LogCell& one, const LogCell& other);

/// Sets `LogCell::will_be_overwritten`. While the invariants hold, an entry is overwritten if another one is
/// decided at its index. Once one is `violated`, being decided protects nothing: the newest leader's log
/// wins.
void mark_overwritten_entries(Observation& seen, bool violated);

/// Removes from each chosen entry the servers that have learned a different entry at its index.
void drop_dissenting_learners(Observation& seen);

}  // namespace paxoscope
