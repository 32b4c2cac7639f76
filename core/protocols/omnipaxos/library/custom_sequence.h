// OmniPaxos and Service over an application's own log: `OmniPaxos<T, Log, State>`. The second
// template argument decides the form. A PaxosState selects the class itself, and a Sequence selects a thin
// subclass.
#pragma once

#include <utility>

#include "base/result.h"
#include "omnipaxos/log/storage.h"

namespace paxoscope::omnipaxos::detail {

/// Interprets the template arguments of the long form.
template <class T, Sequence<T> Log, PaxosState State = MemoryState>
struct LongForm {
  using StateType = StateArgument<Log, State>;
};

/// Converts a started server into its subclass.
template <class Derived, class Base>
Result<Derived> as_subclass(Result<Base> started) {
  if (!started) return tl::unexpected<Error>(std::move(started.error()));
  return Derived(std::move(*started));
}

}  // namespace paxoscope::omnipaxos::detail
