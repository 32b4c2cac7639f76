#include "protocols.h"

#include "multipaxos/factory.h"
#include "omnipaxos/factory.h"
#include "paxos/factory.h"
#include "pbft/factory.h"
#include "quorum_register/factory.h"
#include "raft/factory.h"
#include "two_phase_commit/factory.h"
#include "vr/factory.h"

namespace paxoscope {

std::span<const Protocol<Command>* const> protocols() {
  static const Protocol<Command>* const kAll[] = {
      new_omnipaxos<Command>(),
      new_calm_omnipaxos<Command>(),
      new_raft<Command>("raft", "Raft", false, false),
      new_raft<Command>("raft-prevote", "Raft + PreVote", true, false),
      new_raft<Command>("raft-checkquorum", "Raft + CheckQuorum", false, true),
      new_raft<Command>("raft-both", "Raft + both", true, true),
      new_paxos(),
      new_multipaxos<Command>("multipaxos", "Multi-Paxos", true),
      new_multipaxos<Command>("multipaxos-quiet", "Multi-Paxos, quiet candidates", false),
      new_vr("vr", "Viewstamped Replication", true),
      new_vr("vr-diskless", "VR without disks", false),
      new_register("register", "Register", false),
      new_register("register-local", "Register + local reads", true),
      new_two_phase_commit(),
      new_three_phase_commit(),
      new_pbft(),
  };
  return kAll;
}

}  // namespace paxoscope
