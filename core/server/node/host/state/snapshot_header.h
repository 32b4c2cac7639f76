// The first part of every snapshot, which holds the host's share of the replicated state.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/types.h"
#include "node/host/common/identity.h"
#include "node/host/state/write_order.h"
#include "node/storage.h"

namespace paxoscope::native {

struct HostPart {
  LogIndex position = 0;        ///< The last index that the snapshot includes.
  LogIndex positions_from = 0;  ///< This field and the next two are as in Identity.
  ServerSet wanted = 0;
  std::vector<Identity::Server> servers;
  // Formats 3 and 4 store these two.
  ServerSet learners = 0;       ///< Those of `wanted` that have no vote.
  bool has_sessions = false;    ///< The next parts are a SessionTable.
  BackupId restored_from = {};  ///< Only format 4 stores it.
};
template <class A>
void fields(A& a, HostPart& m) {
  a(m.position, m.positions_from, m.wanted, m.servers);
}

/// Encodes the first part of a snapshot in format 4. Format 1 is a HostPart. Format 2 appends its version and
/// `writes`, format 3 the learners and sessions, and format 4 the backup that the cluster was restored from.
std::string write_snapshot_header(const HostPart& host, const AppliedWrites& writes);
/// Decodes any format. Returns false if the bytes are something else.
bool read_snapshot_header(std::string_view bytes, HostPart& host, AppliedWrites& writes);

}  // namespace paxoscope::native
