#include "library/storage_identity.h"

#include <algorithm>
#include <random>

#include "base/text.h"
#include "library/encoding.h"
#include "library/reachability.h"
#include "omnipaxos/log/storage_owner.h"

namespace paxoscope::omnipaxos::detail {

namespace {

/// Two starts with the same inputs must get different IDs, so this cannot be seeded. Replicas only compare
/// the IDs for equality.
uint64_t draw_storage_id() {
  std::random_device device;
  return std::uniform_int_distribution<uint64_t>(1)(device);
}

ServerSet configured_members(const Config& config) {
  ServerSet members = server_bit(config.pid);
  for (const ServerId peer : config.peers) members |= server_bit(peer);
  return members;
}

/// Returns false if `config` contradicts the stored configurations. It may name any of them, or a later one,
/// which was decided while this server was down.
bool has_stored_members(const Config& config, const PaxosValues& stored) {
  const ConfigurationId newest = stored.sealed.empty() ? stored.configuration : stored.sealed.back().id + 1;
  if (stored.members == 0 || config.configuration > newest) return true;
  const ServerSet members = configured_members(config);
  return members == stored.members || (stored.stop && members == stored.stop->members) ||
         std::any_of(stored.sealed.begin(), stored.sealed.end(),
                     [members](const SealedConfiguration& sealed) { return sealed.members == members; });
}

/// A size of 0 stands for a majority.
FoundingSettings with_quorums(ServerSet members, uint32_t read_quorum, uint32_t write_quorum) {
  const uint32_t majority = count_of(members) / 2 + 1;
  return {members, read_quorum != 0 ? read_quorum : majority, write_quorum != 0 ? write_quorum : majority};
}

/// Returns the quorum sizes that `config` asks of the running configuration. It can only set those of the
/// configuration that it names.
FoundingSettings requested_quorums(const Config& config, const PaxosValues& stored) {
  if (config.configuration != stored.configuration) return with_quorums(stored.members, 0, 0);
  return with_quorums(stored.members, config.read_quorum, config.write_quorum);
}

bool has_same_quorums(const FoundingSettings& one, const FoundingSettings& other) {
  return one.read_quorum == other.read_quorum && one.write_quorum == other.write_quorum;
}

/// Fails if `config` would make this server count other quorums than the rest of its configuration.
Result<void> check_stored_quorums(const Config& config, const PaxosValues& stored,
                                  const FoundingSettings& founding) {
  const bool is_first = stored.configuration == 1;
  const bool sets_sizes =
      config.configuration == stored.configuration && (config.read_quorum != 0 || config.write_quorum != 0);
  if (!is_first && !sets_sizes) return {};
  const ConfigurationOptions chosen = options_of(stored.configuration, stored.options);
  const FoundingSettings running =
      is_first ? founding : with_quorums(stored.members, chosen.read_quorum, chosen.write_quorum);
  const FoundingSettings requested = requested_quorums(config, stored);
  if (has_same_quorums(running, requested)) return {};
  return fail(concat("this storage runs configuration ", stored.configuration, " with read quorum ",
                     running.read_quorum, " and write quorum ", running.write_quorum, ", but server ",
                     config.pid, " was started with ", requested.read_quorum, " and ", requested.write_quorum,
                     "; start it with the stored sizes, and change them through a reconfiguration"));
}

StorageIdentity new_identity(const Config& config, bool member, const PaxosValues& stored) {
  StorageIdentity identity;
  identity.server = config.pid;
  identity.storages[config.pid] = draw_storage_id();
  if (stored.incarnation != 0) {
    identity.is_migrated = true;
    identity.unidentified = stored.members | (stored.stop ? stored.stop->members : 0);
    for (const SealedConfiguration& sealed : stored.sealed) {
      identity.unidentified |= sealed.members;
      if (sealed.id == 1) identity.founding = {sealed.members, 0, 0, sealed.named};
    }
    identity.unidentified &= ~server_bit(config.pid);
  } else if (member) {
    identity.founding = with_quorums(configured_members(config), config.read_quorum, config.write_quorum);
    identity.founding.first_leader = config.skip_prepare_use_leader;
    identity.awaits_founders = !config.peers.empty();
  }
  return identity;
}

}  // namespace

uint64_t StorageIdentity::storage_of(ServerId id) const {
  const auto found = storages.find(id);
  return found != storages.end() ? found->second : 0;
}

bool StorageIdentity::contradicts(const StorageIdentity& other) const {
  if (const uint64_t known = storage_of(other.server); known != 0)
    return known != other.storage_of(other.server);
  return contains(unidentified, other.server) && !other.is_migrated;
}

bool StorageIdentity::shares_settings(const StorageIdentity& other) const {
  const FoundingSettings &own = founding, &theirs = other.founding;
  if (own.read_quorum != 0 && theirs.read_quorum != 0 && !has_same_quorums(own, theirs)) return false;
  // The first leader matters only to a founder that is about to act on it.
  if (awaits_founders || other.awaits_founders)
    return own.members == theirs.members && own.first_leader == theirs.first_leader;
  return own.members == 0 || theirs.members == 0 || own.members == theirs.members;
}

std::string settings_text(const FoundingSettings& settings) {
  if (settings.members == 0) return "the settings of a spare";
  std::string text = concat("the members ", list_servers(settings.members));
  if (settings.read_quorum != 0)
    text += concat(", read quorum ", settings.read_quorum, ", write quorum ", settings.write_quorum);
  const Ballot& leader = settings.first_leader;
  if (!leader) return text + " and no first leader";
  return concat(text, " and the first leader ", leader.server, " (ballot ", leader.n, ", priority ",
                leader.priority, ")");
}

Result<StorageIdentity> identity_at_start(const Config& config, bool member, const PaxosValues& stored) {
  Result<StorageIdentity> identity = stored.identity.empty() ? new_identity(config, member, stored)
                                                             : from_bytes<StorageIdentity>(stored.identity);
  if (!identity || identity->version != StorageIdentity::kVersion)
    return fail(
        "PaxosValues::identity is damaged, or a later release wrote it; use that release, or replace this "
        "server through a reconfiguration");
  if (Result<void> own = StorageOwner{identity->server, true}.claim(config.pid); !own)
    return tl::unexpected<Error>(own.error());
  if (member && !has_stored_members(config, stored))
    return fail(concat("this storage belongs to a cluster with the members ", list_servers(stored.members),
                       ", but server ", config.pid,
                       " was started with other members; correct its peers, or give it its own storage"));
  // A migrated storage recorded no quorum sizes, so they can be corrected until every member has agreed.
  if (identity->is_migrated && stored.configuration == 1 &&
      (identity->unidentified != 0 || stored.identity.empty())) {
    identity->founding = requested_quorums(config, stored);
    identity->founding.first_leader = stored.named;
  }
  if (Result<void> same = check_stored_quorums(config, stored, identity->founding); !same)
    return tl::unexpected<Error>(same.error());
  return identity;
}

}  // namespace paxoscope::omnipaxos::detail
