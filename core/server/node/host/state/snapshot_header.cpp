#include "node/host/state/snapshot_header.h"

#include "replica/codec.h"

namespace paxoscope::native {

namespace {

constexpr uint32_t kSnapshotFormat = 2, kExtendedSnapshotFormat = 3, kRestoredSnapshotFormat = 4;

}  // namespace

std::string write_snapshot_header(const HostPart& host, const AppliedWrites& writes) {
  ByteWriter out;
  out(host, kRestoredSnapshotFormat, writes, host.learners, host.has_sessions, host.restored_from);
  return out.take();
}

bool read_snapshot_header(std::string_view bytes, HostPart& host, AppliedWrites& writes) {
  Reader in(bytes);
  in.value(host);
  writes = {};
  uint32_t format = kSnapshotFormat;
  if (!in.done()) in(format, writes);
  host.learners = 0;
  host.has_sessions = false;
  host.restored_from = {};
  if (format >= kExtendedSnapshotFormat) in(host.learners, host.has_sessions);
  if (format >= kRestoredSnapshotFormat) in(host.restored_from);
  return in.done() && format >= kSnapshotFormat && format <= kRestoredSnapshotFormat;
}

}  // namespace paxoscope::native
