// Tracks which data formats the peers understand, so that no server is sent entries that it would ignore.
#pragma once

#include <cstdint>
#include <utility>

#include "node/host/hello.h"
#include "node/host/ports.h"
#include "node/host/wal_record.h"

namespace paxoscope::native {

class PeerFormats {
 public:
  /// Completes "server 2 …" or "the new server …".
  static constexpr const char* kTooOld =
      "runs an older release that cannot apply this cluster's log; upgrade it";

  /// Returns the formats that this server announces in Hello::incarnation.
  static uint32_t hello_flags(bool number_writes) {
    return Hello::kFormat3 | (number_writes ? Hello::kFormat2 | Hello::kSince04 : 0);
  }

  PeerFormats(const ServerMetadata& stored, const NodeOptions& options, PeerNetwork& network)
      : options_(options),
        network_(network),
        self_(stored.identity.id),
        without_format_2_(stored.older_format),
        without_format_3_(stored.without_format_3) {}

  /// Records what a peer of this cluster has announced.
  void record(const Hello& hello);
  /// Records that a peer knows these servers to lack format 2. A server's own hello counts for more.
  void record_older(ServerSet servers);
  /// Tells `recipients` which of `members` lack format 2. They may never have met those.
  void report_older(ServerSet members, ServerSet recipients);
  /// Reports that the log may hold entries of format 2. Servers that cannot apply them are refused from then
  /// on.
  void require_format_2();
  /// Disconnects the peers that the state machine has outgrown (NodeOptions::requires_format_3).
  void enforce_format_3();

  bool is_too_old(const Hello& hello) const;
  bool requires_format_2() const { return requires_format_2_; }
  /// Returns whether writes may be numbered, which all of `members` must understand.
  bool may_number_writes(ServerSet members) const;
  /// Returns whether some peer is known or feared to lack a format. If not, no member does.
  bool any_outdated() const { return (without_format_2_ | without_format_3_) != 0; }
  ServerSet without_format_2() const { return without_format_2_; }
  ServerSet without_format_3() const { return without_format_3_; }
  /// Returns the peers whose last hello to this process lacked Hello::kSince04.
  ServerSet before_0_4() const { return before_0_4_; }
  /// Returns whether without_format_3() has changed since the last call, and so must be stored.
  bool take_changed() { return std::exchange(changed_, false); }
  /// Returns whether without_format_2() has grown since checkpoint_began(). Only checkpoints store it.
  bool needs_checkpoint() const { return needs_checkpoint_; }
  void checkpoint_began() { needs_checkpoint_ = false; }

 private:
  const NodeOptions& options_;
  PeerNetwork& network_;
  ServerId self_;
  ServerSet with_format_2_ = 0;  ///< The peers whose last hello announced format 2.
  ServerSet without_format_2_;   ///< The peers whose last hello, here or at another server, did not.
  ServerSet without_format_3_;   ///< The peers that may run a version before 0.2.0.
  ServerSet before_0_4_ = 0;
  bool requires_format_2_ = false;
  bool changed_ = false;
  bool needs_checkpoint_ = false;
};

}  // namespace paxoscope::native
