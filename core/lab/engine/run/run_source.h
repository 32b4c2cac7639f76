// The interface through which screens read a run, whether it is simulated or recorded.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/run/run_types.h"
#include "view/timeline.h"

namespace paxoscope {

class Recording;  // engine/recording/recording.h

/// A sequence of events with a current position. Moving the position never changes the events.
class RunSource {
 public:
  RunSource() = default;
  RunSource(const RunSource&) = delete;
  RunSource& operator=(const RunSource&) = delete;
  virtual ~RunSource() = default;

  /// Returns the description of the run. Screens read its title, summary and protocols.
  [[nodiscard]] virtual const Scenario& scenario() const = 0;

  /// Returns the number of the current event; 0 is the initial state.
  [[nodiscard]] virtual uint64_t event() const = 0;
  [[nodiscard]] virtual TimeUs now_us() const = 0;
  [[nodiscard]] virtual TimeUs end_us() const = 0;

  // Each of these returns false if the position did not change.
  virtual bool step(const Stop& to) = 0;
  virtual bool step_back(const Stop& to) = 0;
  virtual bool seek(uint64_t event) = 0;
  /// Moves to the last event at or before `time_us`.
  virtual bool seek_time(TimeUs time_us) = 0;
  /// Plays forward to `time_us`. Unlike seek_time(), it may stop early at a violation or a breakpoint.
  virtual bool run_until(TimeUs time_us) { return seek_time(time_us); }

  /// Sets the breakpoints of run_until(). A source may ignore them.
  virtual void pause_at(const std::vector<Stop>& /*stops*/) {}
  [[nodiscard]] virtual bool at_pause() const { return false; }

  /// Returns the state after the current event, with the log entries in `window`.
  [[nodiscard]] virtual Observation observe(const LogWindow& window) const = 0;
  [[nodiscard]] virtual const Timeline& timeline() const = 0;
  /// Returns the violations found at or before the current event.
  [[nodiscard]] virtual std::vector<Violation> violations() const = 0;
  [[nodiscard]] virtual bool violated() const { return !violations().empty(); }
  [[nodiscard]] virtual std::vector<LessonStep> narration() const { return {}; }
  [[nodiscard]] virtual std::vector<ExpectationResult> expectations() const { return {}; }

  /// Returns the simulation behind this source, which accepts actions; null if there is none.
  [[nodiscard]] virtual Run* simulator() const { return nullptr; }
  /// Returns the recording that this source is; null if it is none.
  [[nodiscard]] virtual const Recording* recording() const { return nullptr; }
};

}  // namespace paxoscope
