// The first record on a connection between two servers.
#pragma once

#include <cstdint>
#include <string>

#include "base/types.h"
#include "node/address.h"

namespace paxoscope::native {

/// Introduces the server that opened the connection.
struct Hello {
  static constexpr uint32_t kVersion = 1;        ///< The version of the peer protocol.
  static constexpr uint32_t kJoinAsLearner = 2;  ///< The `version` of a request to join as a learner.

  // Despite its name, `incarnation` holds the following flags and a fingerprint.

  /// Every hello has all of these, and a server of 0.7.0 refuses one without them.
  static constexpr uint32_t kRequiredFlags = 1u << 31 | 1u << 30 | 1u << 27;
  static constexpr uint32_t kHasCommits = 1u << 29, kHasMajority = 1u << 28;  ///< See ConflictParty.
  /// Set by a register's server, only because 0.7.0 requires it. `address.port` holds the two quorum sizes of
  /// such a server. No release reads that port from a member of a register, whose members are fixed.
  static constexpr uint32_t kHasQuorums = 1u << 26;
  static constexpr uint32_t kAwaitsRestore = 1u << 25;  ///< The cluster is to be restored from a backup.
  /// Set since version 0.7.0, except in a request to join.
  static constexpr uint32_t kSince07 = 1u << 24;
  /// These bits hold fingerprint() of the data directory that the sender has recorded for the recipient.
  static constexpr uint32_t kFingerprintMask = (1u << 24) - 1;

  /// The refusal unless is_supported(). It completes "server 2 …" or "the new server …".
  static constexpr const char* kTooOld =
      "runs a release older than 0.7.0, which cannot work with this one; stop it, and start it with the new "
      "release";

  /// A request to join looks the same since 0.4.0, so such a server is refused only when it connects.
  bool is_supported() const {
    return (incarnation & kRequiredFlags) == kRequiredFlags && (id == 0 || (incarnation & kSince07) != 0);
  }
  bool has_commits() const { return (incarnation & kHasCommits) != 0; }
  bool has_majority() const { return (incarnation & kHasMajority) != 0; }
  /// Returns whether the sender has recorded another data directory for the recipient.
  bool expects_other_than(uint64_t directory) const {
    const uint32_t expected = incarnation & kFingerprintMask;
    return expected != 0 && expected != fingerprint(directory);
  }
  bool awaits_restore() const { return (incarnation & kAwaitsRestore) != 0; }
  uint32_t read_quorum() const { return address.port >> 8; }
  uint32_t write_quorum() const { return address.port & 0xffu; }
  void set_quorums(uint32_t read, uint32_t write) {
    incarnation |= kHasQuorums;
    address.port = static_cast<uint16_t>(read << 8 | write);
  }
  /// Returns 0 only for folder 0, which stands for a server that has never been met.
  static constexpr uint32_t fingerprint(uint64_t folder) {
    return folder == 0 ? 0 : static_cast<uint32_t>(folder % kFingerprintMask) + 1;
  }

  uint32_t version = kVersion;
  uint64_t seed = 0;  ///< The checksum seed of the records that follow.
  uint64_t cluster = 0;
  std::string protocol;  ///< The protocol's ID.
  ServerId id = 0;       ///< 0 if the sender asks to join.
  ServerId to = 0;       ///< The server that the sender expects at this address.
  uint32_t incarnation = kRequiredFlags;
  /// The random ID of the sender's data directory. A server with another one has forgotten its promises (C8).
  uint64_t folder = 0;
  ServerAddress address;  ///< Where other servers reach the sender.
};
template <class A>
void fields(A& a, Hello& m) {
  a(m.version, m.seed, m.cluster, m.protocol).id(m.id).id(m.to)(m.incarnation, m.folder, m.address);
}

}  // namespace paxoscope::native
