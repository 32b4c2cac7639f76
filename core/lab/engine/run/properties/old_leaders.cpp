#include "engine/run/properties/old_leaders.h"

#include <algorithm>

#include "base/text.h"
#include "view/roles.h"

namespace paxoscope {

void mark_old_leaders(const Timeline& timeline, uint64_t event, Observation& seen) {
  Epoch highest;
  for (const ServerView& server : seen.servers)
    if (server.leads && server.role != Role::preparing) highest = std::max(highest, server.leads);
  for (const LeaderSpan& span : timeline.leaders)
    if (span.has_followers && span.elected_event <= event) highest = std::max(highest, span.epoch);
  for (ServerView& server : seen.servers) {
    if (server.role != Role::leader || !server.leads || server.leads.number >= highest.number) continue;
    server.role = Role::old_leader;
    name_role(server, RoleId::old_leader);
    server.role_text = concat("Old ", seen.words.leader);
  }
}

}  // namespace paxoscope
