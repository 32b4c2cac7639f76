// What a library replica stores about itself and its cluster, and how a restart is checked against that.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "base/result.h"
#include "omnipaxos/config/config.h"
#include "storage/storage.h"

namespace paxoscope::omnipaxos::detail {

/// The settings that all founders of a cluster must share. Later configurations get theirs from a stop-sign.
struct FoundingSettings {
  ServerSet members = 0;      ///< 0 if they are not known, as at a spare that has met no member.
  uint32_t read_quorum = 0;   ///< 0 if the sizes are not known.
  uint32_t write_quorum = 0;  ///< 0 if the sizes are not known.
  Ballot first_leader = {};
};
template <class A>
void fields(A& a, FoundingSettings& m) {
  a(m.members, m.read_quorum, m.write_quorum, m.first_leader);
}

/// The content of PaxosValues::identity.
struct StorageIdentity {
  static constexpr uint8_t kVersion = 1;

  uint8_t version = kVersion;
  ServerId server = 0;  ///< The storage's owner.
  FoundingSettings founding = {};
  /// The random ID of each known server's storage, including this one. None is 0.
  std::map<ServerId, uint64_t> storages = {};
  bool awaits_founders = false;  ///< This founder has yet to learn that all founders agree.
  bool is_migrated = false;      ///< The storage had been used before it got an identity.
  ServerSet unidentified = 0;    ///< The members from before any migration that are not in `storages` yet.

  /// Returns the ID of that server's storage, or 0 if it is not known.
  [[nodiscard]] uint64_t storage_of(ServerId id) const;
  /// Returns whether `other` belongs to a server that this one has known with a different storage.
  [[nodiscard]] bool contradicts(const StorageIdentity& other) const;
  /// Returns whether both servers may belong to the same cluster, judging by their founding settings.
  [[nodiscard]] bool shares_settings(const StorageIdentity& other) const;
};
template <class A>
void fields(A& a, StorageIdentity& m) {
  a(m.version).id(m.server)(m.founding, m.storages, m.awaits_founders, m.is_migrated, m.unidentified);
}

/// Returns text such as "the members 1, 2, 3, read quorum 2, write quorum 2 and no first leader".
std::string settings_text(const FoundingSettings& settings);

/// Returns the identity with which a replica starts from `stored`, and draws a storage ID if there is none.
/// Fails if `config` contradicts the storage. `member` is false for a spare.
Result<StorageIdentity> identity_at_start(const Config& config, bool member, const PaxosValues& stored);

}  // namespace paxoscope::omnipaxos::detail
