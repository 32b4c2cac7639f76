// The table of protocols with three more rows.
#include "protocols.h"

#include <vector>

#include "tests/toy/board/notice_board.h"
#include "tests/toy/ring/token_ring.h"
#include "tests/toy/single/single_replica.h"

#define protocols usual_protocols
#include "core/protocols/protocols.cpp"
#undef protocols

namespace paxoscope {

std::span<const Protocol<Command>* const> protocols() {
  static const single::SingleProtocol kSingle;
  static const token_ring::RingProtocol kTokenRing;
  static const notice_board::BoardProtocol kBoard;
  static const std::vector<const Protocol<Command>*> kAll = [] {
    std::vector<const Protocol<Command>*> all(usual_protocols().begin(), usual_protocols().end());
    all.push_back(&kSingle);
    all.push_back(&kTokenRing);
    all.push_back(&kBoard);
    return all;
  }();
  return kAll;
}

}  // namespace paxoscope
