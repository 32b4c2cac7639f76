// Moves a simulation by steps and by time, and pauses it at violations and breakpoints.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/run/code_trace.h"
#include "engine/run/simulation.h"
#include "engine/run/watchpoint.h"

namespace paxoscope {

class Stepper {
 public:
  Stepper(Simulation& simulation, const CodeTrace& code) : simulation_(simulation), code_(code) {}

  [[nodiscard]] const Simulation& simulation() const { return simulation_; }

  /// Moves to the next event that meets `to`, is a violation or hits a breakpoint. Returns false if nothing
  /// moved, and also at a violation, so that a caller's loop ends there.
  bool step(const Stop& to);
  /// Moves to the previous event that meets `to`, or to event 0. Returns false if it was at event 0.
  bool step_back(const Stop& to);
  /// Returns the next or the previous event that meets `stop`, past any pauses. The position does not change.
  std::optional<uint64_t> find(const Stop& stop, bool backwards);
  /// Plays the events up to and including `until_us`. Returns false if nothing moved, or if a violation or a
  /// breakpoint paused it.
  bool run_until(TimeUs until_us);
  /// Moves to the last event at or before `time_us`. Beyond the computed events it pauses as run_until()
  /// does. Returns whether it moved.
  bool seek_time(TimeUs time_us);
  /// Moves to the last event at or before `time_us` without pausing.
  void catch_up(TimeUs time_us);

  void set_breakpoints(std::vector<Stop> breakpoints) { breakpoints_ = std::move(breakpoints); }
  [[nodiscard]] const std::vector<Stop>& breakpoints() const { return breakpoints_; }
  /// Makes each event that puts a message into a traitor's tray count as a breakpoint.
  void set_pauses_at_tray(bool pauses) { pauses_at_tray_ = pauses; }
  [[nodiscard]] bool at_breakpoint() const { return hits_breakpoint(simulation_.event()); }
  /// Returns whether `event`, which must have been computed, meets `stop`.
  [[nodiscard]] bool meets(const Stop& stop, uint64_t event) const;

 private:
  Watchpoint& watchpoint(const Stop& stop) const;
  [[nodiscard]] bool hits_breakpoint(uint64_t event) const;
  [[nodiscard]] std::vector<Violation> violations_at(uint64_t event) const;
  [[nodiscard]] bool stops_for_violation(uint64_t event) const;
  [[nodiscard]] bool violates(std::string_view check_id, uint64_t event) const;
  [[nodiscard]] bool sends(std::string_view message, uint64_t event) const;

  Simulation& simulation_;
  const CodeTrace& code_;
  std::vector<Stop> breakpoints_;
  bool pauses_at_tray_ = false;
  mutable std::vector<std::unique_ptr<Watchpoint>> watchpoints_;
};

}  // namespace paxoscope
