// Servers of OmniPaxos that do one thing wrong, to see what notices it.
#pragma once

#include <memory>

#include "omnipaxos/adapter/omnipaxos_replica.h"

namespace paxoscope::bench {

template <class Own>
struct Odd : OmniPaxosReplica {
  using OmniPaxosReplica::OmniPaxosReplica;
  std::unique_ptr<Replica> copy() const override { return std::make_unique<Own>(static_cast<const Own&>(*this)); }
};

/// OmniPaxos with such servers.
template <class Server>
struct OddProtocol final : OmniPaxosProtocol {
  Result<std::unique_ptr<Replica<Command>>> start(const Start& start, const Durable<Command>& durable) const override {
    return std::make_unique<Server>(*start_service(start, durable), start);
  }
};

}  // namespace paxoscope::bench
