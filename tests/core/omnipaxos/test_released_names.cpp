// The shadow log still compiles under the names that releases have offered. The core uses none of them.
#include <type_traits>
#include <utility>

#include "omnipaxos/omnipaxos.h"

namespace paxoscope::omnipaxos {

template class ReleasedShadowLogNames<char>;

static_assert(std::is_same_v<Proposer<char>::Waiting, OwnShadowEntry<char>>);
static_assert(std::is_same_v<decltype(std::declval<OmniPaxos<char>&>().proposer()), const Proposer<char>&>);

}  // namespace paxoscope::omnipaxos
