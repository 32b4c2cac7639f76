// Describes a simulation's current event as an Observation: the state, what changed, and why.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/run/code_trace.h"
#include "engine/run/simulation.h"
#include "view/observation.h"
#include "world/state_changes.h"

namespace paxoscope {

/// Nothing is described while a simulation plays. The current event is replayed when somebody looks at it,
/// and the result is cached for the frames that follow.
class Describer {
 public:
  Describer(const Simulation& simulation, const CodeTrace& code) : simulation_(simulation), code_(code) {}

  /// Returns the state after the current event, with the log entries in `window` and `names` for A, B, C….
  [[nodiscard]] Observation observe(const LogWindow& window, const std::vector<std::string>& names) const;
  /// Returns only Observation::event, and does not describe the other messages in flight.
  [[nodiscard]] EventView event(const std::vector<std::string>& names) const;

 private:
  struct ReplayedEvent {
    uint64_t event = 0;
    std::optional<RunState> before = {};  ///< Empty for event 0.
    EventParts parts = {};
  };

  /// Adds the event and everything that depends on earlier events to a description of the current state.
  [[nodiscard]] Observation complete(Observation seen, const LogWindow& window) const;
  /// Empties the caches if they are for other names, or for events that have been discarded.
  void validate_caches(const std::vector<std::string>& names) const;
  const ReplayedEvent& current_event() const;
  /// Plays the event after `state`, which becomes the state after it.
  [[nodiscard]] ReplayedEvent replay(RunState& state) const;
  /// If the event has decided an entry whose future was cancelled, replaces its reasons by those of the
  /// cancellation. What else the event did may concern other futures.
  void explain_by_evidence(Observation& seen) const;
  /// Lists, for each server that is down, the values that it lost in its crash.
  void mark_lost(Observation& seen) const;

  const Simulation& simulation_;
  const CodeTrace& code_;
  mutable uint64_t revision_ = 0;  ///< The simulation's revision for which the caches below are valid.
  mutable std::vector<std::string> names_;  ///< The names in the caches below.
  mutable std::optional<ReplayedEvent> replayed_;
  mutable std::map<uint64_t, ServerView> before_crash_;  ///< By the event of a crash: the server before it.
  mutable uint64_t inspected_event_ = 0;
  mutable InspectedServers inspected_;  ///< After that event.
};

}  // namespace paxoscope
