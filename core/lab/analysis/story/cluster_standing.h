// How a simulated cluster stands, seen from outside: who leads, who is out of reach and what still waits.
#pragma once

#include <vector>

#include "analysis/facts/cluster_facts.h"
#include "world/connectivity.h"

namespace paxoscope {

/// A proposal of the user's or the script's that has no ending yet.
struct WaitingEntry {
  EntryName name;
  LogIndex index = 0;         ///< 0 if it is in no log.
  ServerSet holders = 0;      ///< The servers whose logs have it, running or not.
  ServerId proposer = 0;      ///< The server that still waits for its outcome, if there is one.
  bool is_decided = false;    ///< Some server has decided it, but its proposer does not know.
  bool is_displaced = false;  ///< Some server has decided another entry at its index.
  LogIndex decided_at =
      0;  ///< Where this request has been decided at some time, which every server may have forgotten.
};

struct ClusterStanding {
  /// `facts` must be a simulation's.
  explicit ClusterStanding(const ClusterFacts& facts);

  /// Takes account of a decision in the run's past, which the servers' state may no longer show.
  void note_decision(const EntryName& entry, LogIndex index);

  Connectivity network;
  ServerId leader = 0;    ///< The leader that can decide entries, if there is one.
  ServerId informed = 0;  ///< The leader, or else the server that knows most about the members.
  ServerSet members = 0;  ///< According to that server.
  ServerSet down = 0;
  ServerSet paused = 0;
  ServerSet full = 0;               ///< These run with a full disk.
  ServerSet failed = 0;             ///< These run, but have failed an assertion.
  ServerSet old_leaders = 0;        ///< These run and believe that they lead, but can decide nothing.
  ServerSet followers = 0;          ///< These exchange messages with the leader, and follow it.
  ServerSet joining = 0;            ///< These run, but wait for a log.
  ServerSet removed = 0;            ///< These run, and know that they are no longer members.
  ServerSet outsiders = 0;          ///< These run as members or learners, but are neither for the leader.
  bool has_running_quorum = false;  ///< It leaves out those that are joining.
  std::vector<WaitingEntry> waiting;
};

}  // namespace paxoscope
