#ifndef __EMSCRIPTEN__  // the page has no servers

#include "multipaxos/factory.h"
#include "omnipaxos/factory.h"
#include "protocols.h"
#include "quorum_register/payload_register.h"
#include "raft/factory.h"

namespace paxoscope {

std::span<const Protocol<Payload>* const> server_protocols() {
  static const Protocol<Payload>* const kAll[] = {
      new_raft<Payload>("raft-both", "Raft + both", true, true),
      new_raft<Payload>("raft", "Raft", false, false),
      new_raft<Payload>("raft-prevote", "Raft + PreVote", true, false),
      new_raft<Payload>("raft-checkquorum", "Raft + CheckQuorum", false, true),
      new_omnipaxos<Payload>(),
      new_calm_omnipaxos<Payload>(),
      new_multipaxos<Payload>("multipaxos", "Multi-Paxos", true),
      new PayloadRegisterProtocol,
  };
  return kAll;
}

}  // namespace paxoscope

#endif
