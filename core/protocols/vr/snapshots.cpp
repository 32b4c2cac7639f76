#include "vr/snapshots.h"

#include <memory>
#include <utility>

namespace paxoscope::vr::detail {

Result<void> take_snapshot(ServerState& server, LogIndex last) {
  const Log& log = server.log();
  if (last > server.commit_number()) return fail("a snapshot can cover only committed operations");
  if (last <= log.gone()) return fail("nothing has been committed since the last snapshot");
  server.observer.report(SnapshotTaken{log.gone() + 1, last});

  auto snapshot = std::make_shared<Snapshot>();
  snapshot->index = last;
  if (log.snapshot) snapshot->state = log.snapshot->state;
  for (LogIndex number = log.gone() + 1; number <= last; ++number)
    StateOf<Command>::apply(snapshot->state, number, log.at(number)->value);
  // A primary needs each sender's latest request to recognize duplicates (V9).
  for (const ServerId id : servers_in(server.config.members))
    if (const Origin newest = log.newest_of(id, last); newest.server != 0) snapshot->newest.push_back(newest);
  server.edit_log().snapshot = std::move(snapshot);
  server.edit_log().operations.trim(last);
  return {};
}

}  // namespace paxoscope::vr::detail
