#include "view/knowledge.h"

#include <algorithm>

#include "base/address.h"
#include "base/text.h"

namespace paxoscope {
namespace {

std::string leader_words(const Observation& seen, const Epoch& epoch) {
  return epoch.owner == 0 ? "none" : concat(server_name(seen, epoch.owner), " (", epoch_name(seen, epoch), ")");
}

/// The one who leads with the highest ballot.
Epoch true_leader(const Observation& seen) {
  Epoch found;
  for (const ServerView& server : seen.servers) {
    const bool leads = server.status == ServerStatus::up && server.role == Role::leader && server.leads;
    if (!leads) continue;
    const bool later = server.leads.configuration > found.configuration ||
                       (server.leads.configuration == found.configuration && server.leads.number > found.number);
    if (!found || later) found = server.leads;
  }
  return found;
}

/// Of each register the newest value that anyone stores.
void compare_registers(const Observation& seen, const ServerView& self, std::vector<Belief>& beliefs) {
  for (const RegisterCell& own : self.registers) {
    const RegisterCell* newest = &own;
    for (const ServerView& server : seen.servers)
      for (const RegisterCell& cell : server.registers) {
        const bool later = cell.stamp.number > newest->stamp.number ||
                           (cell.stamp.number == newest->stamp.number && cell.stamp.owner > newest->stamp.owner);
        if (cell.key == own.key && later) newest = &cell;
      }
    beliefs.push_back({own.key, own.value, newest->value});
  }
}

}  // namespace

Epoch believed_leader(const Timeline& timeline, ServerId server, TimeUs at_us) {
  for (auto change = timeline.changes.rbegin(); change != timeline.changes.rend(); ++change)
    if (change->server == server && change->kind == LaneKind::leader && change->from_us <= at_us) return change->epoch;
  return {};
}

Observation as_seen_by(const Observation& seen, const Timeline& timeline, ServerId server) {
  Observation known = seen;
  known.chosen.clear();
  const Epoch leader = believed_leader(timeline, server, seen.time_us);
  // A server cannot tell a twin from its original, and knows of no Byzantine server but itself.
  const auto shown_as = [server](ServerId address) { return identity_of(address) == identity_of(server) ? server : identity_of(address); };
  const auto is_hidden = [&](ServerId address) { return shown_as(address) != address; };
  std::erase_if(known.servers, [&](const ServerView& other) { return is_hidden(other.id); });
  std::erase_if(known.stores, [&](const StoreView& store) { return is_hidden(store.server); });
  std::erase_if(known.links, [&](const LinkView& link) { return is_hidden(link.from) || is_hidden(link.to); });
  ByzantineView& byzantine = known.byzantine;
  byzantine.marked &= server_bit(server);
  byzantine.played &= server_bit(server);
  std::erase_if(byzantine.tray, [&](const TrayEntry& entry) { return entry.from != server; });
  std::erase_if(byzantine.standing_lies, [&](const StandingLie& lie) { return identity_of(lie.from) != identity_of(server); });
  for (ClientView& client : known.clients) client.progress = {};
  for (ServerView& other : known.servers) {
    if (other.id == server) continue;
    ServerView blank;
    blank.id = other.id;
    blank.name = other.name;
    blank.configuration = other.configuration;
    blank.role = Role::learner;
    blank.role_text = "unknown";
    if (other.id == leader.owner) {
      blank.role = Role::leader;
      blank.role_id = RoleId::leader;
      blank.role_text = "presumed leader";
      blank.epoch = blank.leads = leader;
    }
    other = std::move(blank);
  }
  for (LinkView& link : known.links) {
    const LinkView plain{link.from, link.to};
    link = plain;
  }
  std::erase_if(known.messages, [&](const MessageView& message) { return message.from != server; });
  for (MessageView& message : known.messages) message.to = shown_as(message.to);
  return known;
}

std::vector<Belief> beliefs_of(const Observation& seen, const Timeline& timeline, ServerId server) {
  std::vector<Belief> beliefs;
  const auto self = std::find_if(seen.servers.begin(), seen.servers.end(), [&](const ServerView& one) { return one.id == server; });
  if (self == seen.servers.end()) return beliefs;
  if (!seen.has_log) {
    compare_registers(seen, *self, beliefs);
    return beliefs;
  }
  beliefs.push_back({"leader", leader_words(seen, believed_leader(timeline, server, seen.time_us)), leader_words(seen, true_leader(seen))});
  LogIndex most = 0;
  for (const ServerView& other : seen.servers)
    if (!contains(seen.byzantine.marked, other.id)) most = std::max(most, other.decided_index);
  beliefs.push_back({seen.words.final, std::to_string(self->decided_index), std::to_string(most)});
  return beliefs;
}

}  // namespace paxoscope
