#include "node/host/peers/founding.h"

#include <utility>

#include "base/text.h"
#include "node/host/peers/peer_notices.h"

namespace paxoscope::native {

namespace {

uint64_t directory_in(const std::vector<uint64_t>& directories, ServerId id) {
  return id <= directories.size() ? directories[id - 1] : 0;
}

/// Returns "server 2" or "servers 2, 3".
std::string name_servers(ServerSet servers) {
  std::string ids;
  for (const ServerId id : servers_in(servers)) ids += concat(ids.empty() ? "" : ", ", id);
  return concat(count_of(servers) == 1 ? "server " : "servers ", ids);
}

}  // namespace

// --- From the network

void Founding::peer_admitted(const Hello& hello) {
  if (gate_.is_closed()) peers_[hello.id] = {hello.folder};
}

void Founding::peer_refused(const Hello& hello) {
  const Identity& identity = roster_.identity();
  // The peer's protocol and members do not matter, because this server's may be as wrong as its directory.
  if (gate_.is_closed() && hello.is_supported() && hello.to == identity.id &&
      hello.expects_other_than(identity.folder))
    objectors_ |= server_bit(hello.id);
}

void Founding::peer_connected(ServerId peer) {
  if (gate_.is_closed()) owed_ |= server_bit(peer);
}

void Founding::receive(ServerId from, FoundingReport report) {
  context_.scheduler.wake();
  if (!gate_.is_closed()) {
    if (report.record.pending) owed_ |= server_bit(from);
    return;
  }
  if (report.awaits_restore && context_.traits.has_log) restore_gate_.expect_restore();
  peers_[from].report = std::move(report);
}

// --- In a round

bool Founding::advance(int64_t now_ms) {
  if (!gate_.is_closed()) return false;
  if (!gate_.record().pending) {
    const bool is_durable = own_.record == gate_.record();
    if (is_durable) open_gate();
    return is_durable;
  }
  if (!began_ms_) began_ms_ = now_ms;
  const Result<ServerSet, Obstacle> cohort = try_to_agree(now_ms);
  if (cohort) {
    gate_.record_agreement(*cohort);
    return false;
  }
  const Obstacle& obstacle = cohort.error();
  gate_.explain(obstacle.reason);
  if (now_ms >= *began_ms_ + kLogDelayMs && std::exchange(logged_, obstacle.reason) != obstacle.reason)
    context_.options.tell(obstacle.reason + obstacle.advice);
  return false;
}

/// Returns the cohort once this server may take part.
Result<ServerSet, Founding::Obstacle> Founding::try_to_agree(int64_t now_ms) {
  using Blocked = tl::unexpected<Obstacle>;
  is_listening_ = now_ms < *began_ms_ + kListenMs;
  const ServerSet self = server_bit(roster_.self()), founders = roster_.identity().first, met = reporters();
  ServerSet founded = 0;
  for (const ServerId id : servers_in(met)) {
    const FoundingStatus& record = report_of(id).record;
    if (record.pending) continue;
    if ((record.cohort & self) != 0 && unconfirmed(server_bit(id), self) == 0) return record.cohort;
    founded |= server_bit(id);
  }

  const ServerSet required = required_peers(founded), missing = required & ~met;
  // A required peer that has been admitted since has withdrawn its objection.
  if (const ServerSet objectors = objectors_ & (founded == 0 ? ~required | missing : missing))
    return Blocked(objection_of(objectors));
  if (missing != 0) return Blocked(waiting_for(missing, founded != 0));
  if (founded == 0) {
    if (auto difference = compare_backups(required)) return Blocked(std::move(*difference));
    if (is_listening_ && (required == 0 || (required | self) != founders))
      return Blocked({"this server is about to found a new cluster"});
  }
  if (auto conflict = record_directories(required | founded)) return Blocked(std::move(*conflict));

  const ServerSet cohort = (required & founders) | self;
  if (const ServerSet slow = unconfirmed(required | founded, cohort))
    return Blocked(waiting_for(slow, founded != 0));
  if (own_.directories != known_directories()) return Blocked({"this server is founding a new cluster"});
  return cohort;
}

ServerSet Founding::reporters() const {
  ServerSet found = 0;
  for (const auto& [id, peer] : peers_)
    if (peer.report && context_.network.hears(id)) found |= server_bit(id);
  return found;
}

/// `founded` are the peers that already take part. They know which members have ever started.
ServerSet Founding::required_peers(ServerSet founded) const {
  ServerSet required = founded == 0 ? roster_.identity().first : 0;
  for (const ServerId peer : servers_in(founded))
    for (const ServerId id : servers_in(report_of(peer).members))
      if (directory_in(report_of(peer).directories, id) != 0) required |= server_bit(id);
  return required & ~server_bit(roster_.self()) & ~set_of(context_.options.found_without);
}

std::optional<Founding::Obstacle> Founding::compare_backups(ServerSet peers) const {
  ServerId owner = roster_.self();
  uint64_t backup = restore_gate_.offered_backup();
  for (const ServerId id : servers_in(peers)) {
    const uint64_t other = report_of(id).backup;
    if (other == 0) continue;
    if (backup != 0 && other != backup)
      return Obstacle{
          concat("the cluster cannot be founded, because ", name_servers(server_bit(owner) | server_bit(id)),
                 " were given different backups"),
          "; restart one of them with the other's file"};
    owner = id;
    backup = other;
  }
  return std::nullopt;
}

/// Stores the founders' directories, unless this server and `peers` disagree about one.
std::optional<Founding::Obstacle> Founding::record_directories(ServerSet peers) {
  const std::vector<uint64_t> known = known_directories();
  std::map<ServerId, uint64_t> agreed;
  for (const ServerId id : servers_in(roster_.identity().first)) {
    uint64_t directory = directory_in(known, id);
    const auto agrees = [&directory](uint64_t other) {
      if (directory == 0) directory = other;
      return other == 0 || other == directory;
    };
    bool is_agreed = !contains(peers, id) || agrees(peers_.at(id).directory);
    for (const ServerId peer : servers_in(peers))
      is_agreed = is_agreed && agrees(directory_in(report_of(peer).directories, id));
    if (!is_agreed)
      return Obstacle{concat("the founders know server ", id, " with different data directories"),
                      concat("; start server ", id, " with its original one")};
    if (directory != 0 && id != roster_.self()) agreed[id] = directory;
  }
  for (const auto& [id, directory] : agreed) {
    roster_.record_directory(id, directory);
    // A founder that is not among `peers` may have been admitted with another directory.
    if (const auto peer = peers_.find(id); peer != peers_.end() && peer->second.directory != directory)
      context_.network.hang_up(id);
  }
  return std::nullopt;
}

/// Returns those of `peers` that have yet to store the directories of `cohort` as this server knows them.
ServerSet Founding::unconfirmed(ServerSet peers, ServerSet cohort) const {
  const std::vector<uint64_t> known = known_directories();
  ServerSet found = 0;
  for (const ServerId peer : servers_in(peers))
    for (const ServerId id : servers_in(cohort))
      if (directory_in(report_of(peer).directories, id) != directory_in(known, id)) found |= server_bit(peer);
  return found;
}

Founding::Obstacle Founding::waiting_for(ServerSet missing, bool is_late) const {
  const NodeOptions& options = context_.options;
  if (is_late)
    return {
        concat("this server is new to a running cluster, and is waiting for ", name_servers(missing),
               " to meet it"),
        concat(". Start the missing servers. If one is down for good, restart this server with its ID in ",
               options.names.found_without)};
  return {concat("this server is new, and is waiting for ", name_servers(missing), " to found the cluster"),
          concat(". If this server has run before, ", options.data,
                 " is the wrong data directory; restart it with the right one. Otherwise start the missing "
                 "servers, or name a minority of them in ",
                 options.names.found_without, " at all the others")};
}

Founding::Obstacle Founding::objection_of(ServerSet objectors) const {
  return {concat("this server is new, but its ID is known with another data directory at ",
                 name_servers(objectors)),
          concat(". Restart it with that directory instead of ", context_.options.data,
                 ". If it is meant to found a new cluster, stop the old cluster and then restart it")};
}

std::vector<uint64_t> Founding::known_directories() const {
  const Identity& identity = roster_.identity();
  std::vector<uint64_t> directories(identity.servers.back().address.id);
  for (const Identity::Server& server : identity.servers) directories[server.address.id - 1] = server.folder;
  directories[identity.id - 1] = identity.folder;
  return directories;
}

void Founding::open_gate() {
  gate_.open();
  context_.paths.count(HostPath::founded);
  if (!logged_.empty()) context_.options.tell("the founders have agreed, and this server now takes part");
  // A founder whose directory was not recorded must repeat its hello.
  for (const auto& [id, peer] : std::exchange(peers_, {}))
    if (const Identity::Server* known = roster_.find(id); known != nullptr && known->folder == 0)
      context_.network.hang_up(id);
}

void Founding::report(int64_t now_ms) {
  if (!gate_.is_closed() && owed_ == 0) return;
  FoundingReport current{gate_.record(), known_directories(), roster_.wanted(),
                         restore_gate_.record().awaited, restore_gate_.offered_backup()};
  const bool has_changed = std::exchange(own_, current) != current;
  if (gate_.is_closed() && (has_changed || now_ms >= next_report_ms_)) {
    next_report_ms_ = now_ms + kReportIntervalMs;
    for (const auto& [id, peer] : peers_) owed_ |= server_bit(id);
    owed_ |= roster_.identity().first;
    if (has_changed) context_.scheduler.wake();
  }
  for (const ServerId id : servers_in(std::exchange(owed_, 0) & ~server_bit(roster_.self())))
    send_notice(context_.network, id, PeerNotice::founding, own_);
}

/// The gossip's rounds are frequent enough for the reports and the log.
int64_t Founding::deadline_ms() const {
  return gate_.record().pending && is_listening_ && began_ms_ ? *began_ms_ + kListenMs : kNoDeadline;
}

}  // namespace paxoscope::native
