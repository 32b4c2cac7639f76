#include "scenarios/reference/protocol_sheets.h"

namespace paxoscope::reference {

std::span<const ProtocolSheet> protocol_sheets() {
  static const ProtocolSheet kSheets[] = {omnipaxos_sheet(),
                                          raft_sheet(),
                                          paxos_sheet(),
                                          multipaxos_sheet(),
                                          vr_sheet(),
                                          register_sheet(),
                                          two_phase_commit_sheet(),
                                          three_phase_commit_sheet(),
                                          pbft_sheet()};
  return kSheets;
}

}  // namespace paxoscope::reference
