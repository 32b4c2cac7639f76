// The pseudo-code lines that an event executed.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/run/simulation.h"
#include "view/line_recorder.h"

namespace paxoscope {

/// Finds an event's lines by replaying it on a copy with tracing on, so a run pays only when it is asked.
class CodeTrace {
 public:
  explicit CodeTrace(const Simulation& simulation) : simulation_(simulation) {}

  /// Returns a listing of the simulation's protocol, with the lines of the optimizations that are on. It has
  /// no handlers if the protocol lacks that listing.
  [[nodiscard]] const PseudoCode& pseudo_code(Listing listing = Listing::implementation) const;
  /// Returns the lines that a computed event executed, in order; event 0 has none. The result is valid until
  /// the next call. Consecutive events are the cheapest to ask for.
  [[nodiscard]] const std::vector<ExecutedLine>& executed_lines(
      uint64_t event, Listing listing = Listing::implementation) const;
  /// Returns the lines of the current event.
  [[nodiscard]] const std::vector<ExecutedLine>& executed_lines(
      Listing listing = Listing::implementation) const {
    return executed_lines(simulation_.event(), listing);
  }
  /// Returns whether the event executed a line with this id or hook, in either listing.
  [[nodiscard]] bool executes(std::string_view line_id, uint64_t event) const;

  /// Plays the next event on `copy`, as Simulation::replay() does, and returns the lines that it executed.
  std::vector<ExecutedLine> replay(RunState& copy, EventParts* parts = nullptr) const;

 private:
  struct TracedEvent {
    uint64_t revision = 0;
    RunState after;
    std::vector<ExecutedLine> reported = {};
    std::optional<std::vector<ExecutedLine>> located[2] = {};  ///< By Listing.
  };

  std::vector<ExecutedLine> record(RunState& copy, EventParts* parts) const;
  TracedEvent& trace(uint64_t event) const;

  const Simulation& simulation_;
  mutable std::optional<PseudoCode> listings_[2];  ///< By Listing.
  mutable std::optional<TracedEvent> traced_;      ///< The event that was last asked for.
};

}  // namespace paxoscope
