// OmniPaxos with calm takeover, as a protocol that the user can choose by name.
#pragma once

#include <memory>

#include "omnipaxos/adapter/omnipaxos_replica.h"

namespace paxoscope {

template <class T>
class CalmOmniPaxosProtocol final : public BasicOmniPaxosProtocol<T> {
 public:
  CalmOmniPaxosProtocol() : info_(BasicOmniPaxosProtocol<T>::info()) {
    info_.id = "omnipaxos-calm";
    info_.name = "OmniPaxos + calm takeover";
    info_.short_name = "Calm OmniPaxos";
    info_.extension = "calm takeover";
    info_.supports.calm_takeover = false;  // The setting has no effect, because it is always on.
  }

  [[nodiscard]] const ProtocolInfo& info() const override { return info_; }

  [[nodiscard]] Result<std::unique_ptr<Replica<T>>> start(const Start& start,
                                                          const Durable<T>& durable) const override {
    Start calm = start;
    calm.options.calm_takeover = true;
    return BasicOmniPaxosProtocol<T>::start(calm, durable);
  }

 private:
  ProtocolInfo info_;
};

}  // namespace paxoscope
