#include "library/handshakes.h"

#include <algorithm>

#include "base/assert.h"
#include "base/text.h"
#include "library/reachability.h"

namespace paxoscope::omnipaxos::detail {

namespace {

constexpr const char* kReplacementAdvice =
    "replace this server through a reconfiguration, with a spare that has a new ID";

/// Explains why the server of `own` must stop, although `peer` may be the one that was started wrongly.
std::string explain_own_conflict(const StorageIdentity& own, const StorageIdentity& peer) {
  if (peer.contradicts(own))
    return concat(
        "server ", peer.server, " knows server ", own.server,
        " with a different storage, whose promises and entries this one lacks; start server ", own.server,
        " with its original storage. If that is lost, ", kReplacementAdvice,
        peer.awaits_founders ? ". If the cluster has never run, give every founder a new storage" : "",
        own.is_migrated ? ". A PaxosState of your own must store PaxosValues::identity" : "");
  const std::string difference = concat("server ", own.server, " has ", settings_text(own.founding),
                                        ", but server ", peer.server, " has ", settings_text(peer.founding));
  if (!own.awaits_founders)
    return concat(difference, "; start server ", own.server,
                  " with the storage and the quorum sizes that it had in this cluster");
  if (peer.awaits_founders || peer.founding.members == 0)
    return concat(
        difference,
        "; give all founders the same settings, and a new storage to each one whose settings change");
  return concat(difference, " and is already in use; start server ", own.server,
                " with a new storage, and with those settings or as a spare");
}

bool has_majority_of(ServerSet members, ServerSet servers) {
  return 2 * count_of(members & servers) > count_of(members);
}

}  // namespace

Handshakes::Handshakes(StorageIdentity identity, ServerSet members, uint32_t period_ticks, Logger* logger)
    : identity_(std::move(identity)), period_ticks_(period_ticks), logger_(logger), confirmed_(self()) {
  // A spare and a removed server wait until they are needed, because their peers may be gone.
  if (contains(members, identity_.server)) requests_ = requested_ = members & ~self();
}

bool Handshakes::is_established(const Progress& progress) const {
  return !identity_.awaits_founders && progress.members != 0;
}

bool Handshakes::handle(const Greeting& greeting, const Progress& progress) {
  const StorageIdentity& peer = greeting.sender;
  const ServerSet sender = server_bit(peer.server);
  if (sender == self() || peer.storage_of(peer.server) == 0) return false;
  if (greeting.wants_reply) replies_ |= sender;
  if (failure_) return false;
  if (!identity_.shares_settings(peer) || identity_.contradicts(peer) || peer.contradicts(identity_)) {
    refuse(greeting, progress);
    return false;
  }
  if (greeting.receiver_decided > progress.decided) {
    stop(concat("server ", identity_.server, " had stored the decided index ", greeting.receiver_decided,
                ", but its storage has only ", progress.decided,
                ", so it is an older copy that may lack promises and entries; start it with its latest "
                "storage. If that is lost, ",
                kReplacementAdvice));
    return false;
  }
  refused_ &= ~sender;
  distrusted_ &= ~sender;
  rejected_by_ &= ~sender;
  peers_decided_[peer.server] = std::max(peers_decided_[peer.server], greeting.sender_decided);

  const bool has_changed = record(greeting);
  if (has_changed) requests_ |= sender | accepted_ | (identity_.awaits_founders ? required_founders() : 0);
  const bool has_founded = found_if_confirmed();
  if (!identity_.awaits_founders && !peer.awaits_founders && peer.storage_of(identity_.server) != 0)
    accepted_ |= sender;
  has_met_majority_ |= has_majority_of(progress.members, accepted_ | self());
  return has_changed || has_founded;
}

/// Adds what an agreeing peer knows to the identity. Returns whether that has changed.
bool Handshakes::record(const Greeting& greeting) {
  const StorageIdentity& peer = greeting.sender;
  bool has_changed = false;
  const auto add = [&](ServerId server, uint64_t storage) {
    if (!identity_.storages.emplace(server, storage).second) return;
    has_changed = true;
    confirmed_ = self();
    identity_.unidentified &= ~server_bit(server);
  };
  add(peer.server, peer.storage_of(peer.server));
  if (identity_.awaits_founders && peer.awaits_founders) {
    for (const auto& [server, storage] : peer.storages) add(server, storage);
    if (peer.storages == identity_.storages && (greeting.confirmed & ~confirmed_) != 0) {
      confirmed_ |= greeting.confirmed;
      requests_ |= required_founders();
    }
  }
  if (!greeting.is_established) return has_changed;

  if (identity_.awaits_founders) {
    if (peer.storage_of(identity_.server) == 0) return has_changed;
    // What this founder has recorded on its own may include a storage that the cluster refuses.
    identity_.storages = peer.storages;
    identity_.awaits_founders = false;
    requests_ |= identity_.founding.members;
    return true;
  }
  if (identity_.founding.members == 0 && peer.founding.members != 0) {
    identity_.founding = peer.founding;
    has_changed = true;
  }
  // Only a server that knows of a member from before the migration can tell whether it has a new storage.
  for (const auto& [server, storage] : peer.storages)
    if (!contains(identity_.unidentified, server)) add(server, storage);
  for (const ServerId server : servers_in(peer.unidentified & ~identity_.unidentified))
    if (identity_.storage_of(server) == 0) {
      identity_.unidentified |= server_bit(server);
      has_changed = true;
    }
  return has_changed;
}

ServerSet Handshakes::missing_founders() const {
  if (!identity_.awaits_founders) return 0;
  ServerSet unknown = 0;
  for (const ServerId founder : servers_in(required_founders()))
    if (identity_.storage_of(founder) == 0) unknown |= server_bit(founder);
  // Nobody can confirm while a founder is unknown, so only that one is to blame.
  return unknown != 0 ? unknown : required_founders() & ~confirmed_;
}

bool Handshakes::found_if_confirmed() {
  if (!identity_.awaits_founders || missing_founders() != 0) return false;
  identity_.awaits_founders = false;
  requests_ |= identity_.founding.members;
  return true;
}

Result<bool> Handshakes::found_without(ServerSet absent) {
  if (failure_) return tl::unexpected<Error>(*failure_);
  if (!identity_.awaits_founders) return false;
  const FoundingSettings& founding = identity_.founding;
  if (const ServerSet others = absent & ~(founding.members & ~self()); others != 0)
    return fail(
        concat("only the other founders can be absent, and those do not include ", list_servers(others)));
  const uint32_t needed =
      std::max({count_of(founding.members) / 2 + 1, founding.read_quorum, founding.write_quorum});
  if (count_of(founding.members & ~absent) < needed)
    return fail(concat("this cluster needs at least ", needed, " of its founders; start more of them"));
  absent_ = absent;
  return found_if_confirmed();
}

/// Whoever has never been a member gives way. An established replica stops only for established peers, so a
/// newcomer cannot stop a server that has the cluster's data.
void Handshakes::refuse(const Greeting& greeting, const Progress& progress) {
  const StorageIdentity& peer = greeting.sender;
  const ServerSet sender = server_bit(peer.server);
  const bool is_peer_replaced = identity_.contradicts(peer);
  const bool is_replaced = peer.contradicts(identity_);
  const bool has_other_settings = !identity_.shares_settings(peer);
  accepted_ &= ~sender;
  greeted_ &= ~sender;
  if (!contains(refused_, peer.server)) {
    replies_ |= sender;
    warn(concat(
        "server ", identity_.server, " refuses server ", peer.server, ": ",
        is_peer_replaced ? explain_own_conflict(peer, identity_) : explain_own_conflict(identity_, peer)));
  }
  refused_ |= sender;
  if (peer.is_migrated) distrusted_ |= sender;
  if (greeting.is_established && (is_replaced || (has_other_settings && !is_peer_replaced)))
    rejected_by_ |= sender;

  const bool is_in_conflict_with_founders =
      identity_.awaits_founders && has_other_settings &&
      (greeting.is_established || contains(identity_.founding.members, peer.server));
  const bool gives_way =
      !is_established(progress) && !is_peer_replaced && (is_replaced || is_in_conflict_with_founders);
  const bool is_outvoted = !has_met_majority_ && contains(progress.members & rejected_by_, peer.server) &&
                           !has_majority_of(progress.members, ~rejected_by_);
  const bool is_sole_founder = (identity_.founding.members | progress.members) == self();
  // A sole founder, or one that did without this peer, has founded a second cluster under an old ID.
  const bool is_second_cluster = greeting.is_established && is_replaced && !is_peer_replaced &&
                                 (is_sole_founder || contains(identity_.founding.members, peer.server));
  if (gives_way || is_outvoted || is_second_cluster) stop(explain_own_conflict(identity_, peer));
}

void Handshakes::stop(std::string reason) {
  warn(reason);
  failure_ = Error{std::move(reason)};
  accepted_ = greeted_ = 0;
}

void Handshakes::warn(const std::string& text) const {
  if (logger_ != nullptr) logger_->log(LogLevel::warning, text);
}

void Handshakes::request(ServerId peer) {
  const ServerSet due = failure_ ? 0 : server_bit(peer) & ~(accepted_ | requested_);
  requests_ |= due;
  requested_ |= due;
}

bool Handshakes::tick(uint32_t ticks, const Progress& progress) {
  if (ticks < ticks_to_period_end()) {
    elapsed_ticks_ += ticks;
    return false;
  }
  elapsed_ticks_ = 0;
  requested_ = 0;
  if (contains(progress.members, identity_.server))
    for (const ServerId member : servers_in(progress.members)) request(member);
  if (progress.durable_decided > announced_decided_) {
    announced_decided_ = progress.durable_decided;
    replies_ |= accepted_ & progress.members;
  }
  if (++periods_ == kPeriodsBeforeWarning && identity_.awaits_founders && !failure_)
    warn(
        concat("server ", identity_.server, " is waiting for the other founders of its new cluster (",
               list_servers(missing_founders()),
               "); start them, or call found_without. If the cluster is not new, this is the wrong storage"));
  return true;
}

std::vector<std::pair<ServerId, Greeting>> Handshakes::take_greetings(const Progress& progress) {
  std::vector<std::pair<ServerId, Greeting>> greetings;
  // A reply never asks for another one, so two replicas that refuse each other fall silent.
  const ServerSet asked = failure_ ? 0 : requests_ & ~accepted_;
  for (const ServerId peer : servers_in((requests_ | replies_) & ~self())) {
    const auto decided = peers_decided_.find(peer);
    greetings.emplace_back(
        peer, Greeting{identity_, is_established(progress), contains(asked, peer), confirmed_,
                       progress.durable_decided, decided != peers_decided_.end() ? decided->second : 0});
  }
  requests_ = replies_ = 0;
  PAXO_ASSERT(accepted_ == 0 || is_running());
  greeted_ = accepted_;
  return greetings;
}

}  // namespace paxoscope::omnipaxos::detail
