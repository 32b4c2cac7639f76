// What a host and its checks read of a replica and its disk after each event. Plain numbers: words are for `describe`.
#pragma once

#include "base/epoch.h"
#include "base/types.h"

namespace paxoscope {

/// How a server stands to the configurations that it knows of.
enum class Standing : uint8_t {
  member,
  spare,    ///< of none yet
  joining,  ///< gets the log of one
  removed,
};

/// Of a running server. No member has an initialiser, so that a forgotten one is noticed.
struct Facts {
  Epoch promised;         ///< it takes nothing older
  Epoch leads;            ///< that it leads with, the log adopted; or none
  LogIndex decided;
  LogIndex length;
  ConfigurationId runs;   ///< that it is a member of; 0: none
  ConfigurationId joins;  ///< that it fetches the log for; 0: none
  Standing standing;
  ConfigurationId left;   ///< 0, or it may stop: others go on without it, and hold this one's log (C5, R7)
  uint32_t timer_ticks;   ///< until a timer fires, ≥ 1
  uint64_t waiting;       ///< own proposals, reads and requests without an end
  const char* broken;     ///< what the rules guarantee and what no longer holds; null
};

/// Of a running server, for those who look closer.
struct Aims {
  Epoch stands;           ///< it would lead with this; or none
  Epoch follows;          ///< its leader's; or none
  ConfigurationId place;  ///< that Facts::standing speaks of
  ServerSet wants;        ///< the next members, as far as they are only proposed; 0: no change is
  const char* timer;      ///< the one that fires next: "election"
  ServerSet suspects = 0; ///< With ballot leader election: the peers that missed its last heartbeat round.
};

/// Of what a crash leaves.
struct DiskFacts {
  Epoch promised;
  Epoch last;             ///< of the last entry, where votes go by (last, length); otherwise none
  LogIndex decided;
  LogIndex length;
  LogIndex gone;          ///< entries up to here were dropped, or stand in a snapshot
  ConfigurationId runs;   ///< as in Facts
  ConfigurationId holds;  ///< the newest one whose log is here: where logs are sealed, up to its end; 0: none
  ServerSet members;      ///< of the newest configuration that it knows, those on their way out included
  ServerSet next;         ///< who follows them, once that is accepted; 0: no change is
  uint32_t incarnation;   ///< of the newest start that proposes under durable names
};

inline uint32_t majority_of(ServerSet members) { return count_of(members) / 2 + 1; }

/// Who must hold an entry for it to be decided: `count` of `members`, and of `outgoing` if there are such.
struct Quorum {
  ConfigurationId configuration = 1;  ///< in which its ballots are counted
  ServerSet members = 0;
  uint32_t count = 0;
  ServerSet outgoing = 0;
  uint32_t outgoing_count = 0;

  bool operator==(const Quorum&) const = default;
};

/// What a disk says that its server has accepted, so that it could tell the leader: entries 1..length, in one ballot.
struct AcceptedLog {
  Epoch ballot;         ///< none: nothing yet from the leader that it has promised to follow
  LogIndex length = 0;
  LogIndex sealed = 0;  ///< the length of the configuration before, where that one is sealed
  Quorum quorum;        ///< who must have accepted an entry after these for it to be chosen: majorities

  bool operator==(const AcceptedLog&) const = default;
};

/// A set of servers that replicate together, as one server's log has it.
struct Configuration {
  ConfigurationId id;
  ServerSet members;
  ServerSet outgoing;  ///< the members before, while both sets must agree; 0: not joint
  ServerSet learners;  ///< receive the log and have no vote
  LogIndex begins;     ///< after this entry
  bool committed;      ///< nobody can take it back
};

/// One try to get an entry decided, as the protocol names it in its log.
struct AttemptName {
  ServerId proposer = 0;  ///< 0: none
  uint32_t incarnation = 0;
  uint64_t counter = 0;

  bool operator==(const AttemptName&) const = default;
  uint64_t key() const {
    return (static_cast<uint64_t>(proposer) << 56) ^ (static_cast<uint64_t>(incarnation) << 36) ^ counter;
  }
};

/// A register's timestamp: all writes of a key are ordered by it. Number 0: nothing was written.
struct WriteStamp {
  uint64_t number = 0;
  ServerId server = 0;
  uint32_t incarnation = 0;
  uint32_t counter = 0;

  auto operator<=>(const WriteStamp&) const = default;
  void add_to(Hasher& hasher) const { hasher.add(number, server, incarnation, counter); }
};

}  // namespace paxoscope
