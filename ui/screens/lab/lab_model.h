// The lab's state. LabScreen arranges it, LabLoader replaces its run, and LabTransport moves through that.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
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

struct LabModel {
  // These belong to the screen.
  Shell& shell;
  Selection& selection;
  TimelineView& timeline_view;
  Memory& memory;
  std::function<void()> show_current_run;  ///< The debugger calls it after replacing the run.

  LabRuns runs = {};
  RunPlayer player = {};
  std::optional<LiveSession> live = {};    ///< Refers to the source of `player`.
  std::unique_ptr<RunSource> tested = {};  ///< The tested run that another run has replaced.
  Workspace workspace = {};
  SubjectWorkspace subjects = {};
  BesideLab comparison = {};
  SideAnalysis analysis = {};
  MarkedMoment marked = {};
  Predictions predictions = {};
  RunMenu run_menu = {};
  LabDebugger debugger{shell, runs, player, workspace, run_menu.pauses, show_current_run};
  LabAnnouncer announcer = {};
  TimeUs followed_us = -1;    ///< The playhead's position when the timeline last followed it.
  bool has_inserted = false;  ///< An action of the user's latest choice has been inserted in the past.
  uint32_t presses = 0;       ///< The presses of Next that wait for the story or for the run.

  [[nodiscard]] bool compares() const;
  [[nodiscard]] bool borrows() const { return runs.borrowed() != nullptr; }
  /// Returns the open view, or nothing for Everything.
  [[nodiscard]] std::optional<Subject> view() const { return subjects.subject(); }
  [[nodiscard]] Layout layout() const;
  [[nodiscard]] Frame frame() const;
  /// Returns whether there are unapplied edits in Setup, or a class's votes whose answer is still to come.
  [[nodiscard]] bool has_unsaved_work();

  /// Reads the run again if it has moved.
  void refresh();
  /// Works on the verdicts for one frame. Returns whether work is left.
  bool analyse(const Layout& layout);
  /// Shows `command` to the debugger and the live session. Returns whether the session has carried it out.
  bool intercept(const Command& command);

  void add_notice(const std::string& message);
  /// Shows a confirmation, which need not be dismissed.
  void add_brief_notice(const std::string& message);
  /// Shows a notice about what the run's protocols ignore in its scenario, if there is anything.
  void show_warnings();
  /// Shows a notice if a comparison's right side has not performed more than `known` actions.
  void report_skipped_on_right(size_t known);
  /// Shows a server in the State tool, which then stops following the one that acts.
  void select_server(ServerId id);
  /// Opens the view that a link names. If the run has no such view, a notice says so.
  void show_linked_view(Subject view);
  /// Opens the tool that compares the marked moment with the present, if one is marked.
  void show_marked_moment();
  void unmark();
};

}  // namespace paxoscope::ui
