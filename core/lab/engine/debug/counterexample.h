// The search for a run that shows why a disabled rule is needed.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "engine/debug/counterexample_script.h"
#include "engine/run/run_types.h"
#include "explore/explorer.h"

namespace paxoscope {

struct CounterexampleQuery {
  std::string protocol;
  std::vector<std::string> switches_off;  ///< The rule of most interest comes first.
  /// The model checker's limit for its first configuration. Each further one gets a quarter of it.
  uint64_t max_states = 500'000;
  ProtocolMode mode = {};  ///< The counterexample uses these optimizations if it can, and otherwise says so.
};

enum class SearchStatus : uint8_t { searching, found, inconclusive };

struct CounterexampleProgress {
  SearchStatus status = SearchStatus::searching;
  uint64_t states = 0;   ///< The states that the model checker has explored so far.
  std::string scenario;  ///< If found: the counterexample as TOML. Run it with the query's rules.
  uint64_t seed = 1;     ///< If found: the seed with which to run it.
  std::string bounds;    ///< If inconclusive: sentences that say what was searched.
};

/// Plays the short script for exactly the disabled rules, if there is one. Otherwise it model-checks a few
/// configurations of three servers. Some rules matter only with disk delays, clocks, reconfiguration or long
/// runs, which are out of the model checker's reach, so it then tries each rule's own script, and finally
/// each rule's regression scenario. In every case, the result has been seen to go wrong with exactly these
/// rules. If some optimizations are off and no run fails in that mode, a script is played in its own.
class CounterexampleSearch {
 public:
  explicit CounterexampleSearch(CounterexampleQuery query);

  /// Does a few milliseconds of work. Returns false when the search has finished.
  bool advance();
  [[nodiscard]] const CounterexampleProgress& progress() const { return progress_; }

 private:
  /// One configuration for the model checker.
  struct Model {
    Scenario scenario;
    ExploreBounds bounds;
  };

  void add_models(const ProtocolInfo& protocol);
  /// Plays the scripts for `rules` in the query's mode, and then the textbook script in its own.
  void play_scripts_for(const std::vector<std::string>& rules);
  /// Returns whether the script exists and ends the search. `mode` is null for the script's own.
  bool play_script(const std::vector<std::string>& rules, bool textbook, const ProtocolMode* mode);
  void check_model();
  void replay_known_scenario();
  void finish(const Scenario& counterexample, uint64_t seed);
  void give_up();
  [[nodiscard]] RunOptions options(uint64_t seed) const;

  CounterexampleQuery query_;
  CounterexampleProgress progress_;
  bool started_ = false;
  std::vector<Model> models_;
  bool beyond_model_checker_ = false;  ///< A safety rule is disabled, but no model is small enough.
  size_t next_model_ = 0;
  std::unique_ptr<Explorer> explorer_;  ///< Checks `models_[next_model_]`; null until that has begun.
  uint64_t finished_states_ = 0;        ///< The states of the models before it.
  size_t next_script_ = 0;  ///< The position in the query of the next rule whose own script is tried.
  bool lacks_optimizations_ = false;  ///< The query turns off some of the protocol's optimizations.
  size_t next_default_script_ = 0;  ///< As `next_script_`, for the scripts played with every optimization on.
  size_t replays_ = 0;
  std::string hint_;  ///< Names another variant of the protocol for which a regression scenario is written.
};

/// Returns the model checker's `path` with a hold before each action, so that its steps are apart on the
/// timeline. Together the holds last at most `available_us`.
std::vector<Action> spread_in_time(std::vector<Action> path, TimeUs available_us);

}  // namespace paxoscope
