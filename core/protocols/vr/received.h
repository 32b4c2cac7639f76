// The messages that a replica collects until it has a quorum of them.
#pragma once

#include <vector>

#include "base/hash_members.h"
#include "replica/codec.h"
#include "vr/messages.h"

namespace paxoscope::vr::detail {

/// A list of these holds at most one from each sender, in the order of arrival.
template <class Kept>
struct Received {
  ServerId sender = 0;
  Kept message;

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(sender, message)); }
};
using DoViewChanges = std::vector<Received<DoViewChange>>;
using RecoveryReplies = std::vector<Received<RecoveryAnswer>>;

template <class Kept>
ServerSet senders_of(const std::vector<Received<Kept>>& messages) {
  ServerSet senders = 0;
  for (const Received<Kept>& received : messages) senders |= server_bit(received.sender);
  return senders;
}

template <class Kept>
void discard_from(std::vector<Received<Kept>>& messages, ServerId sender) {
  std::erase_if(messages, [&](const Received<Kept>& received) { return received.sender == sender; });
}

}  // namespace paxoscope::vr::detail
