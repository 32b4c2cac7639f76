// Tracks which leader each server received its log entries from.
#pragma once

#include <vector>

#include "view/timeline.h"

namespace paxoscope {

/// A Raft entry carries only its term, and normally the term identifies the leader. With a rule disabled, two
/// servers can lead in the same term; this record then tells their entries apart, so that each is drawn in
/// its leader's colour. It is a value and is copied into checkpoints.
class EntryAuthors {
 public:
  /// Records that `server`, which follows (or is) `leader`, has a log of `length` entries that ends in
  /// `last_term`. Call it after every event at that server.
  void record(ServerId server, const Epoch& leader, LogIndex length, uint64_t last_term);

  /// Sets the owner of every log cell in `seen` whose term has more than one leader in `timeline`.
  void attribute(const Timeline& timeline, Observation& seen) const;

 private:
  /// The server's entries of `term` up to `last_index` came from `leader`, unless an earlier segment covers
  /// them.
  struct Segment {
    ServerId server = 0;
    ServerId leader = 0;
    uint64_t term = 0;
    LogIndex last_index = 0;
  };

  /// Returns the leader that gave `server` this entry, or 0 if it arrived in a later term.
  [[nodiscard]] ServerId direct_author(ServerId server, const LogCell& cell) const;
  /// Returns the leader that gave any server this entry, or 0 if that is unknown.
  [[nodiscard]] ServerId any_author(const Observation& seen, const LogCell& cell) const;

  std::vector<Segment> segments_;
};

}  // namespace paxoscope
