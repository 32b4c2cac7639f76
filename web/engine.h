// The class behind `Simulation` in JavaScript (web/simulation.js): one run, driven through plain values. Compiled
// without exceptions, so errors come back as {error: sentence} and the JavaScript side throws.
#pragma once

#include <emscripten/val.h>

#include <memory>
#include <string>

#include "engine/run/run.h"

namespace paxoscope::web {

/// Where an Engine's run lives: in the Engine itself, or in the page's App, which shows it.
class RunPlace {
 public:
  virtual ~RunPlace() = default;
  virtual Run* run() = 0;
  virtual void put(std::unique_ptr<Run> run) = 0;
  /// After the run moved or was acted upon.
  virtual void changed() {}
  /// A lesson is in front, whichever of its runs it shows.
  virtual bool teaches() const { return false; }
  /// Returns that lesson's scenario, of which the run may be only one scene; null unless a lesson is in front.
  virtual const Scenario* taught_scenario() const { return nullptr; }
};

class Engine {
 public:
  Engine();
  explicit Engine(std::unique_ptr<RunPlace> place) : place_(std::move(place)) {}

  /// Reads a scenario and starts it. `options`: {name, protocol, seed, off, journal, right, rightSeed, rightOff}, all strings, all
  /// optional; `off` is a comma-separated list of switches, `journal` the text of `journal()`.
  emscripten::val load(const std::string& toml, const emscripten::val& options);

  // Each returns {moved: boolean} or {error}.
  emscripten::val step(const std::string& unit);
  emscripten::val step_back(const std::string& unit);
  emscripten::val run_until(double time_us);
  emscripten::val seek(double event);
  emscripten::val run_to_end();
  emscripten::val perform(const std::string& action);
  emscripten::val undo();

  // Undefined while there is no run.
  emscripten::val observe(double first_index, double count);
  emscripten::val pending();
  emscripten::val pseudo_code();
  /// The pseudo-code lines that the present event executed, in order.
  emscripten::val executed_lines();
  emscripten::val violations();
  /// One sentence for each key or action of the scenario that the run's protocol ignores.
  emscripten::val warnings();
  emscripten::val lesson();
  emscripten::val summary();
  emscripten::val progress();
  /// Tells the whole run on a copy. Returns its steps or {error}.
  emscripten::val story();
  /// Returns what `paxoscope run --odds --json` has under `odds`, or {error}.
  emscripten::val odds();
  /// `values` is as for `--vary`, and `protocols` has IDs with commas between. Returns {rows, csv} or {error}.
  emscripten::val vary(const std::string& values, const std::string& protocols, double seeds);
  /// Measures the whole run on a copy. Returns {series, csv} or {error}.
  emscripten::val metrics(double window_us, double seeds);
  /// {scenario, protocol, seed, off, event, timeUs, journal, right, rightSeed, rightOff, stateHash}: what a permalink and the page need.
  emscripten::val position();
  /// Identifies the run's scenario, whatever its options; `load` returns the same as `script`. Empty while there is no run.
  std::string script();
  /// Writes the run's scenario as text, for one that the App has made itself, such as a question's. Empty during a lesson.
  std::string made_source();

 private:
  Run* run() { return place_->run(); }
  emscripten::val moved(bool moved);

  std::unique_ptr<RunPlace> place_;
};

}  // namespace paxoscope::web
