// The other members of a configuration.
#pragma once

#include <utility>
#include <vector>

#include "base/types.h"

namespace paxoscope::omnipaxos {

/// A vector of server IDs that tells an empty list, which asks for a single-server cluster, from a list that
/// was never set. Any assignment sets it, including `peers = {}`.
class PeerList : public std::vector<ServerId> {
 public:
  using std::vector<ServerId>::vector;
  PeerList() = default;
  PeerList(std::vector<ServerId> peers) : std::vector<ServerId>(std::move(peers)) {}

  static PeerList unset() {
    PeerList list;
    list.is_assigned_ = false;
    return list;
  }
  [[nodiscard]] bool is_set() const { return is_assigned_ || !empty(); }

 private:
  bool is_assigned_ = true;
};

}  // namespace paxoscope::omnipaxos
