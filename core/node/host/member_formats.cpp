#include "node/host/member_formats.h"

namespace paxoscope::native {

bool MemberFormats::may_number_writes() const {
  return peers_.requires_format_2() || peers_.may_number_writes(active_servers());
}

ServerSet MemberFormats::active_servers() const {
  const DiskFacts disk = replica_.durable().facts();
  ServerSet needed = disk.members | disk.next;
  // A join whose answer was lost leaves a server that never starts, and so never announces its format.
  // Only a member may ignore it, because a new server's log does not yet say who the members are.
  const bool is_member = contains(needed | replica_.learners(), roster_.self());
  for (const ServerId id : servers_in(roster_.wanted() & ~needed))
    if (!is_member || network_.accepted(id)) needed |= server_bit(id);
  return needed;
}

/// The others take this server for an older one if it does not number its writes. They would refuse it after
/// an entry that needs format 2.
bool MemberFormats::has_older_member() const {
  const bool has_peers = servers() != server_bit(roster_.self());
  return versions().older_member || (has_peers && !options_.number_writes && !may_number_writes());
}

/// A member that nobody has met does not count. It may never start, and is then the one to be removed.
bool MemberFormats::may_propose_conditionally() const {
  return may_number_writes() || (options_.number_writes && !has_older_member());
}

MemberVersions MemberFormats::versions() const {
  if (!peers_.any_outdated()) return {};
  const bool older = has_log_ && (peers_.without_format_2() & servers()) != 0 && !may_number_writes();
  return {older, older || (peers_.without_format_3() & (has_log_ ? active_servers() : servers())) != 0};
}

}  // namespace paxoscope::native
