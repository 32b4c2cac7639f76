// OmniPaxos and Service over an application's own log: `OmniPaxos<T, Log, State, Observer>`. The second
// template argument decides the form. A PaxosState selects the class itself, and a Sequence selects a thin
// subclass.
#pragma once

#include <concepts>
#include <utility>

#include "base/result.h"
#include "base/rules.h"
#include "omnipaxos/config/config.h"
#include "omnipaxos/log/storage.h"

namespace paxoscope::omnipaxos::detail {

/// Interprets the template arguments of the long form.
template <class T, Sequence<T> Log, PaxosState State = MemoryState, class Observer = NoNotes>
struct LongForm {
  static_assert(std::same_as<Observer, NoNotes> || std::same_as<Observer, Notes>,
                "The observer must be NoNotes or Notes. Pass the notes on to your own observer.");
  using StateType = StateArgument<Log, State>;

  static Config with_observer(Config config) {
    config.explain = Observer::enabled;
    return config;
  }
};

/// Converts a started server into its subclass.
template <class Derived, class Base>
Result<Derived> as_subclass(Result<Base> started) {
  if (!started) return tl::unexpected<Error>(std::move(started.error()));
  return Derived(std::move(*started));
}

}  // namespace paxoscope::omnipaxos::detail
