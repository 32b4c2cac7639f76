// Changes each protocol's metadata as a correct server does.
#pragma once

#include <string>

#include "testing/storage_test.h"

namespace paxoscope::storage_model {

/// Both models have the same members. Those that return a string describe what they have done.
struct PaxosModel {
  using Metadata = detail::PaxosMetadata;

  void restart();
  std::string promise(Rng& random, bool leases);
  /// Returns whether the log may grow without a new leader.
  [[nodiscard]] bool accepts_entries() const;
  /// Accepts the log of a new leader, which keeps the entries up to `kept`.
  void follow_new_leader(LogIndex kept, Rng& random);
  void append(uint32_t count, Rng& random);
  /// Appends one entry that changes the members.
  void append_reconfiguration(Rng& random);
  /// Completes that change, if that must come before any other. Returns whether it did.
  bool finish_reconfiguration();
  LogIndex& decided() { return metadata.values.decided; }
  void trim(LogIndex index) { metadata.shadow_log.trim(index); }
  void reset_to(LogIndex index) { metadata.shadow_log.reset_to(index); }

  Metadata metadata;
};

struct RaftModel {
  using Metadata = detail::RaftMetadata;

  void restart();
  std::string promise(Rng& random, bool leases);
  [[nodiscard]] bool accepts_entries() const { return metadata.values.term != 0; }
  void follow_new_leader(LogIndex kept, Rng& random);
  void append(uint32_t count, Rng& random);
  void append_reconfiguration(Rng& random);
  static bool finish_reconfiguration() { return false; }
  /// A storage need not keep commitIndex, so the model keeps its own.
  LogIndex& decided() { return committed; }
  void trim(LogIndex index) { metadata.marks.trim(index); }
  void reset_to(LogIndex index) { metadata.marks.reset_to(index, metadata.values.term); }

  Metadata metadata;
  LogIndex committed = 0;
};

}  // namespace paxoscope::storage_model
