// This program's table of protocols: the usual ones under their usual IDs, each with its text scrambled.
#include "protocols.h"

#include <vector>

#include "tests/scramble/scrambled_protocol.h"

#define protocols usual_protocols
#include "core/protocols/protocols.cpp"
#undef protocols

namespace paxoscope {

std::span<const Protocol<Command>* const> protocols() {
  // Like the usual table, this one lives until the program ends.
  static const auto& kAll = *[] {
    auto* all = new std::vector<const Protocol<Command>*>;
    for (const Protocol<Command>* protocol : usual_protocols())
      all->push_back(new scramble::ScrambledProtocol(*protocol));
    return all;
  }();
  return kAll;
}

}  // namespace paxoscope
