// The lab: a run with all its views, to explore and, if it is simulated, to act on.
#pragma once

#include <memory>
#include <string>

#include "ui/screens/common/run_player.h"
#include "ui/screens/lab/annotations.h"
#include "ui/screens/lab/beside.h"
#include "ui/screens/lab/lab_announcer.h"
#include "ui/screens/lab/lab_debugger.h"
#include "ui/screens/lab/lab_runs.h"
#include "ui/screens/lab/live_session.h"
#include "ui/screens/lab/side_analysis.h"
#include "ui/screens/lab/subject_workspace.h"
#include "ui/screens/lab/workspace.h"

namespace paxoscope::ui {

class LabScreen final : public AppScreen {
 public:
  using AppScreen::AppScreen;

  // Each of these shows something else, from its current position. See LabRuns for what Undo can bring back.
  /// `keeps_previous` lets Undo return even to a run in which the user has not acted.
  void show(std::unique_ptr<Run> run, bool keeps_previous = false);
  /// Shows a run that may have no simulator. The controls that need one are then left out.
  void show_source(std::unique_ptr<RunSource> source);
  /// Shows a recording that grows. `trace` is what it has read so far.
  void show_live(std::unique_ptr<Recording> recording, std::string trace);
  /// Lets `shown`, which is the lab's recording, grow from now on. `trace` is what it has read so far.
  LiveSession& begin_live(Recording& shown, std::string trace) {
    return live_.emplace(shown, std::move(trace));
  }
  /// Keeps a live recording as an ordinary one.
  void end_live() { live_.reset(); }
  /// Returns null unless the lab shows a live cluster.
  LiveSession* live_session() { return live_ ? &*live_ : nullptr; }
  void show_still(StillFrame still);
  /// Shows a run that continues the one returned by copy_for_author().
  void show_copy(std::unique_ptr<Run> run);
  /// Shows the run of an edited scenario file, with the same tool and selection, and says `notice`.
  void show_reloaded(std::unique_ptr<Run> run, const std::string& notice);
  /// Shows the current run under another title. Undo does not return to the old one.
  void show_renamed(std::unique_ptr<Run> run);
  /// Plays the simulation again from its start, one action at a time, and stops where it is now.
  void replay_actions();
  /// Fills the stage with vector clocks, and asks the question of kClockExample, which must be the run.
  void present_clock_example();
  void borrow(BorrowedRun lesson);
  /// Must be called before the lender's run is destroyed.
  void end_borrowing(bool keep_actions);
  [[nodiscard]] bool borrows() const { return runs_.borrowed() != nullptr; }
  /// See LabRuns::openings().
  [[nodiscard]] uint32_t openings() const { return runs_.openings(); }

  /// Returns a copy of the simulation's current branch without a second side.
  [[nodiscard]] Result<std::unique_ptr<Run>> copy_for_author() const;
  /// Returns a lesson of the story that the open view tells.
  [[nodiscard]] Result<Scenario> make_story_lesson() const;
  void add_notice(const std::string& message);
  /// Shows a confirmation, which need not be dismissed.
  void add_brief_notice(const std::string& message);
  /// Shows a notice about what the run's protocols ignore in its scenario, if there is anything.
  void show_warnings();
  /// Shows a server in the State tool, which then stops following the one that acts.
  void select_server(ServerId id);
  /// Returns the open view, or nothing for Everything.
  [[nodiscard]] std::optional<Subject> view() const { return subjects_.subject(); }
  /// Returns whether there are unapplied edits in Setup, or a class's votes whose answer is still to come.
  [[nodiscard]] bool has_unsaved_work();
  /// Opens the view that a link names. If the run has no such view, a notice says so.
  void show_linked_view(Subject view);
  [[nodiscard]] std::optional<bool> chosen_following() const { return subjects_.chosen_following(); }
  /// Lets the view follow the story from the next step on, or keeps it to its subject.
  void set_following(bool follows) { subjects_.set_follows(follows); }
  LabDebugger& debugger() { return debugger_; }
  Workspace& workspace() { return workspace_; }

  RunPlayer& player() { return player_; }
  [[nodiscard]] const RunPlayer& player() const { return player_; }
  /// Holds the names of the messages that the user has filtered out.
  std::vector<std::string>& hidden_messages() { return run_menu_.hidden; }
  [[nodiscard]] const std::vector<std::string>& hidden_messages() const { return run_menu_.hidden; }

  bool draw() override;
  void apply(const Command& command) override;
  void on_hidden() override;
  [[nodiscard]] Section section() const override { return Section::lab; }
  [[nodiscard]] float presentation_scale() const override;
  void end_presentation() override { workspace_.presenting = false; }
  [[nodiscard]] bool wants_wheel(ImVec2 pointer) const override;
  [[nodiscard]] bool wants_zoom(ImVec2 pointer) const override;

 private:
  [[nodiscard]] HelpWords help(const Frame& frame) const override;
  /// Shows `source` and resets everything that belongs to the previous run. A tested run is set aside.
  void start(std::unique_ptr<RunSource> source);
  /// Like start() for the current run, but keeps the selected server and the watch.
  void restart_in_place();
  [[nodiscard]] Frame make_frame() const;
  [[nodiscard]] bool compares() const;
  [[nodiscard]] Layout make_layout() const;
  void refresh();
  /// Returns whether work is left for the next frame.
  bool analyse(const Layout& layout);
  void announce_event();
  void announce_end();
  void update_menus();
  void handle_keys(Context& context);
  /// Lets the arrows and a clicker move through the story.
  void handle_story_keys(Context& context);
  void handle_escape();
  void draw_workspace(Context& context, const Layout& layout);
  void draw_bar(Context& context, const Layout& layout);

  void apply_to_player(const PlayerCommand& command);
  void apply_to_view(const ViewCommand& command);
  void apply_to_simulation(const SimulationCommand& command, Run& run);
  void step_story(bool backwards);
  /// Carries out a press of Next, or one frame's share of it. Returns whether presses are left.
  bool follow_presses();
  /// Moves to the next stop, if it can be reached in this frame. Returns whether it has.
  bool reach_next_stop();
  void seek(const ComparedMoment& moment);
  /// Makes the run last until `time_us`, over several frames if need be. Returns whether it does already.
  bool lasts_until(TimeUs time_us);
  /// Doubles the simulation's duration. Returns false, after saying why, if that is not possible.
  bool extend_run();
  /// Replaces a lesson's run, which must stay as it is, by a copy. Returns false, after saying why, if that
  /// fails.
  bool own_run();
  void demonstrate(size_t position);
  void toggle_lecture();
  void show_known_bug(const std::string& switch_id);
  void show_marked_moment();
  void unmark();
  void start_over(const RunOptions& options, bool replay);
  void compare_with(const RightSide& right, bool expects_clients = false);
  void share(const cmd::Share& command);

  LabRuns runs_;
  RunPlayer player_;
  std::optional<LiveSession> live_;  ///< Refers to the source of `player_`.
  std::unique_ptr<RunSource>
      tested_;  ///< The tested run that a counterexample or a lesson's run has replaced.
  Workspace workspace_;
  SubjectWorkspace subjects_;
  BesideLab comparison_;
  SideAnalysis analysis_;
  MarkedMoment marked_;
  Predictions predictions_;
  RunMenu run_menu_;
  LabDebugger debugger_{
      shell_, runs_, player_, workspace_, run_menu_.pauses, [this] { start(runs_.source()); }};
  TimeUs followed_us_ = -1;  ///< The playhead's position when the timeline last followed it.
  uint32_t presses_ = 0;     ///< The presses of Next that wait for the story or for the run.
  bool announced_end_ = false;
  LabAnnouncer announcer_;
};

}  // namespace paxoscope::ui
