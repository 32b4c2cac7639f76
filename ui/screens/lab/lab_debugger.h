// The lab's debugger: disables rules, searches for counterexamples and reports breakpoints.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ui/screens/common/run_player.h"
#include "ui/screens/lab/lab_runs.h"
#include "ui/screens/lab/workspace.h"
#include "ui/views/common/debug_state.h"

namespace paxoscope::ui {

class LabDebugger {
 public:
  /// Every argument must outlive the debugger. `show_run` is called after it has replaced the current run.
  LabDebugger(Shell& shell, LabRuns& runs, RunPlayer& player, Workspace& workspace,
              std::vector<Stop>& breakpoints, std::function<void()> show_run);
  ~LabDebugger();
  LabDebugger(const LabDebugger&) = delete;
  LabDebugger& operator=(const LabDebugger&) = delete;

  [[nodiscard]] const DebugState& state() const { return state_; }

  /// Forgets everything about the previous run, except the breakpoints.
  void reset();
  /// Call once per frame, after the player has advanced; `playing` says whether the playhead was moving.
  /// Returns whether the debugger needs another frame.
  bool update(bool playing);
  /// Must see every command before the player does, to know where a step began.
  void observe(const Command& command);
  /// Requires a source. A recording takes only the commands for breakpoints and watches.
  void apply(const DebugCommand& command);
  /// Shows the built-in counterexample for one rule in place of the lab's run. Returns false if there is
  /// none.
  bool open_known_counterexample(const std::string& protocol, const std::string& switch_id);
  /// Removes the messages that the shown counterexample never delivers, once the step that sent them is
  /// over. They would pile up in the cluster view.
  void remove_forgotten_messages(Observation& seen) const;
  /// Adds a breakpoint, given as parse_breakpoint() reads it.
  Result<void> add_breakpoint(std::string_view text);

 private:
  struct ActiveSearch;

  void toggle_rule(const std::string& switch_id);
  Result<void> make_rules_editable(const std::string& switch_id);
  void toggle_breakpoint(const std::string& text);
  void add_typed_breakpoint(const std::string& text);
  void watch(const std::string& text);
  void find_watched(bool backwards);
  /// Returns how the current event meets `stop`, or an empty string.
  [[nodiscard]] std::string reason_for(const Stop& stop) const;
  void report_breakpoint();
  void show_line(const std::string& name);

  void start_search(const std::string& switch_id);
  bool advance_search();
  void end_search();
  void open_counterexample(const CounterexampleProgress& found, const CounterexampleQuery& query);
  void update_diagnosis(const Run& run);

  Shell& shell_;
  LabRuns& runs_;
  RunPlayer& player_;
  Workspace& workspace_;
  std::vector<Stop>& breakpoints_;
  std::function<void()> show_run_;

  DebugState state_;
  std::unique_ptr<ActiveSearch> search_;
  std::optional<std::vector<std::string>> rules_;  ///< The disabled rules at the last update.
  std::vector<uint64_t> undelivered_;  ///< The messages in flight at the end of the diagnosed run.
  bool diagnosis_due_ = true;
  uint64_t last_event_ = 0;  ///< The run's position at the last update.
  bool rewound_ = false;     ///< A command since then has gone back to a breakpoint.
  bool stepped_ = false;     ///< A command since then has run forward in a way that stops at breakpoints.
};

/// Returns the event at which a counterexample opens: a few steps before its violation, if its protocol has a
/// story. Any other run opens at 0.
uint64_t counterexample_opening(const Run& run);

}  // namespace paxoscope::ui
