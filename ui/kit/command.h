// What a view can ask for. Each group has one handler, which visits it, so a command without a case does not
// compile.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

#include "engine/run/run_types.h"
#include "imgui.h"
#include "replica/subjects.h"
#include "ui/kit/destinations.h"
#include "ui/kit/item.h"
#include "ui/kit/panel_id.h"

namespace paxoscope::ui {
namespace cmd {

// --- Handled by App: these lead to another screen or to the platform.

struct Navigate {
  Section section = Section::home;
};
/// Returns to where the user came from.
struct LeaveScreen {};
struct LoadScenario {
  std::string id;                   ///< A built-in scenario, an exam or a link.
  std::optional<size_t> step = {};  ///< The lesson step to open, instead of the first.
};
struct ReturnToLesson {};
/// Opens the lesson editor with the lab's run. On a page, it first asks for the lesson's cluster.
struct MakeLesson {};
/// Opens the lesson editor with a new run of this scenario.
struct StartLesson {
  std::string toml;
  std::string title;
};
/// Opens the lesson editor with the lesson that is being shown.
struct EditLesson {};
/// Shows the course map, from which the next lesson opens in lecture mode.
struct ChooseLecture {};
/// Saves the lecturer's departure from the script in My work, or copies a link to it.
struct KeepWhatIf {
  bool as_link = false;
};
struct OpenWork {
  std::string key;
  WorkUse use = WorkUse::open;
};
/// Reports that an item has a new name, and so a new key, in case it is open.
struct FollowRename {
  std::string old_key;
  std::string new_key;
};
/// Saves the lab's run in My work under this name.
struct NameExperiment {
  std::string name;
};
struct NewAssignment {};
/// Saves all of My work as a file.
struct ExportWork {};
/// Plays the author's draft.
struct TryLesson {};
/// Opens the lab with the run that the current screen shows.
struct OpenLab {};
struct OpenSearch {};
/// Opens a rule in the reference sheet of the lab's protocol.
struct OpenRule {
  std::string code;
};
struct OpenReference {
  std::string page_id;
};
/// Plays a run that the Solve screen offers, in the lab.
struct ShowSolutionRun {
  std::string claim;
};
/// Tests the faults of the lab's run on all protocols.
struct StartSweep {};
struct ReturnToSweep {};
/// Shows one of the sweep's runs in the lab.
struct WatchSweepRun {
  const char* protocol = nullptr;
  uint64_t seed = 0;
  uint64_t event = 0;
};
struct ExportSweepSlide {
  ShareKind kind = ShareKind::figure_svg;
};
/// Shows the contents of one of ready_lectures().
struct OpenReadyLecture {
  size_t position = 0;
};
/// Makes a lecture of these items of My work, and opens it for editing.
struct NewLecture {
  std::vector<std::string> keys = {};
};
/// Acts on the open lecture.
struct UseLecture {
  enum class Kind : uint8_t {
    show,     ///< Goes to `part` and `step`, in lecture mode only if that is on.
    present,  ///< The same, in lecture mode.
    next,
    previous,
    contents,
    edit,  ///< Opens `part` in the lab or the lesson editor.
    handout,
  };
  Kind kind = Kind::contents;
  size_t part = 0;
  size_t step = 0;
};
struct ToggleTheme {};
/// Lets the user pick traces or a history to open.
struct ChooseFiles {};
/// Opens an assignment as a student sees it, with a way back to the teachers' page.
struct TryAssignment {
  std::string text;  ///< The assignment's text form.
};
/// Replays a student's moves, with a way back to the teachers' page, which keeps its state.
struct ReviewHandIn {
  std::string code;
  std::string assignment;  ///< The assignment's text form.
};

// --- Handled by RunPlayer: these move the playhead or act on the run.

struct Play {};
struct Pause {};
struct SetSpeed {
  float speed = 1;
};
struct Perform {
  Action action;
  bool joins_previous = false;  ///< One choice of the user made both, so one Undo takes back both.
};
struct Step {
  Stop until = StepUnit::change;
};
struct StepBack {
  Stop until = StepUnit::change;
};
struct ToStart {};
struct ToEnd {};
struct SeekEvent {
  uint64_t event = 0;
};
struct SeekTime {
  TimeUs time_us = 0;
};
struct SeekNarration {
  size_t step = 0;
};
struct Undo {};
struct GoToBranch {
  size_t branch = 0;
};
struct DeleteBranch {
  size_t branch = 0;
};
/// Renames the current branch.
struct NameBranch {
  std::string name;
};
/// Plays moves on a new branch, as Branches::play() does.
struct PlayBranch {
  std::string name;
  std::vector<std::optional<Action>> moves;
};

// --- Handled by LabScreen: these change what the lab shows, and need no simulator.

struct SelectServer {
  ServerId server = 0;
};
struct OpenMenu {
  Item item;
};
/// Shows or hides the entries that are chosen, whether or not a server knows it.
struct ToggleChosen {};
/// Closes a phone's sheet, which hides the logs.
struct ShowStage {};
struct ShowPanel {
  PanelId id = PanelId::state;
};
/// Opens the menu of the message types that are drawn.
struct OpenMessageFilter {
  ImVec2 at;
};
/// Opens one of the step-by-step views, or else Everything.
struct ShowSubject {
  std::optional<Subject> subject;
};
struct AskClass {};  ///< Begins a vote on what happens next, or ends the one that is shown.
/// Moves to the next or the previous step of the run's story.
struct StepStory {
  bool backwards = false;
};
/// Returns to a step that has been passed.
struct ShowStoryStep {
  uint64_t event = 0;
};
struct FollowStory {
  bool follows = true;
};
/// Lets the lab's start show all of its offers and controls.
struct ShowMoreToTry {};
/// Opens or closes the list of the experiment's actions.
struct ShowExperiment {
  bool is_shown = true;
  std::optional<uint64_t> event = {};  ///< The action that this event has performed is selected.
};
struct TogglePresenter {};
/// Marks the current moment, so that others can be compared with it.
struct MarkMoment {};
struct Unmark {};
/// Applies the run menu's breakpoints.
struct SetPauses {};
/// Opens the run that shows what goes wrong in our Raft without this rule.
struct ShowKnownBug {
  std::string switch_id;
};
/// Returns to the tested run that another run has replaced.
struct ReturnToTest {};

// --- Handled by LabScreen: these need a simulator, and most replace its run.

struct Answer {
  size_t step = 0;
  size_t choice = 0;
};
/// Marks the state of another branch at the current time.
struct MarkBranch {
  size_t branch = 0;
};
struct CompareWith {
  RightSide right;  ///< The protocol kNobody closes the comparison.
};
/// Returns to the run that the current one replaced.
struct RestoreRun {};
struct StartOver {};
/// Opens one of the lab's demonstrations, with the current protocol.
struct Demonstrate {
  size_t position = 0;
};
/// Runs another scenario. The user's actions are replayed unless its logs are new.
struct ApplySetup {
  std::string toml;
};
/// Doubles the scenario's duration and keeps playing.
struct ExtendRun {};
struct SetProtocol {
  std::string id;
};
struct SetServers {
  uint32_t count = 0;
};
/// Changes the selected action of the experiment, or a setting, and plays the result.
struct EditExperiment {
  enum class Kind : uint8_t {
    move_to_stop,  ///< `value` is a position in its ActionTrack.
    move_by,       ///< `value` is in microseconds.
    replace,       ///< The user's next action takes its place.
    toggle_off,
    remove,
    scale_timeout,  ///< `value` is in percent, as for the latency.
    scale_latency,
    // These open a run that answers a question about the experiment.
    open_change,   ///< `value` is its position among those that are offered.
    watch_future,  ///< `value` is the step from which it goes otherwise.
    watch_point,   ///< `value` is the seed of the curve's selected point.
  };
  Kind kind = Kind::remove;
  int64_t value = 0;
};

// --- Handled by LabDebugger.

struct ToggleRule {
  std::string switch_id;
};
struct ToggleBreakpoint {
  std::string stop;  ///< As parse_stop() reads it.
};
/// Sets a breakpoint that the user has typed, and shows it in the watch bar.
struct AddBreakpoint {
  std::string text;
};
/// Shows a stop in the watch bar. An empty one closes the bar.
struct Watch {
  std::string stop;
};
/// Moves to the next or the previous event that meets the watch bar's stop.
struct FindWatched {
  bool backwards = false;
};
/// Opens one of the current event's source_lines() in the editor, or stops the debugger there.
struct UseSourceLine {
  size_t position = 0;
  bool debugs = false;
};
/// Switches whether breakpoints trap into an attached debugger.
struct ToggleTrap {};
/// Searches for a violation with the rules that are disabled.
struct FindCounterexample {
  std::string switch_id;  ///< The switch on whose line the user asked.
};
struct CancelCounterexample {};
struct ShowCodeLine {
  std::string id;  ///< Of a line, a switch or a rule.
};

// --- Handled by the active screen.

struct Share {
  ShareKind kind = ShareKind::link;
  std::string text = {};  ///< See ShareKind. If it is empty, the screen may supply it.
};
/// Stops recording a live cluster, or starts again.
struct ToggleAttached {};

}  // namespace cmd

using AppCommand =
    std::variant<cmd::Navigate, cmd::LeaveScreen, cmd::LoadScenario, cmd::ReturnToLesson, cmd::MakeLesson,
                 cmd::TryLesson, cmd::OpenLab, cmd::OpenSearch, cmd::OpenRule, cmd::OpenReference,
                 cmd::ToggleTheme, cmd::ChooseFiles, cmd::TryAssignment, cmd::ReviewHandIn,
                 cmd::ShowSolutionRun, cmd::StartLesson, cmd::EditLesson, cmd::ChooseLecture, cmd::KeepWhatIf,
                 cmd::OpenWork, cmd::FollowRename, cmd::NameExperiment, cmd::NewAssignment, cmd::ExportWork,
                 cmd::StartSweep, cmd::ReturnToSweep, cmd::WatchSweepRun, cmd::ExportSweepSlide,
                 cmd::OpenReadyLecture, cmd::NewLecture, cmd::UseLecture>;
using PlayerCommand =
    std::variant<cmd::Play, cmd::Pause, cmd::SetSpeed, cmd::Perform, cmd::Step, cmd::StepBack, cmd::ToStart,
                 cmd::ToEnd, cmd::SeekEvent, cmd::SeekTime, cmd::SeekNarration, cmd::Undo, cmd::GoToBranch,
                 cmd::DeleteBranch, cmd::NameBranch, cmd::PlayBranch>;
using ViewCommand =
    std::variant<cmd::SelectServer, cmd::OpenMenu, cmd::ToggleChosen, cmd::ShowStage, cmd::ShowPanel,
                 cmd::OpenMessageFilter, cmd::TogglePresenter, cmd::MarkMoment, cmd::Unmark, cmd::SetPauses,
                 cmd::ShowKnownBug, cmd::ReturnToTest, cmd::ShowSubject, cmd::StepStory, cmd::ShowStoryStep,
                 cmd::FollowStory, cmd::ShowMoreToTry, cmd::AskClass, cmd::ShowExperiment>;
using SimulationCommand =
    std::variant<cmd::Answer, cmd::MarkBranch, cmd::CompareWith, cmd::RestoreRun, cmd::StartOver,
                 cmd::ApplySetup, cmd::ExtendRun, cmd::SetProtocol, cmd::SetServers, cmd::Demonstrate>;
using DebugCommand = std::variant<cmd::ToggleRule, cmd::ToggleBreakpoint, cmd::ToggleTrap, cmd::AddBreakpoint,
                                  cmd::Watch, cmd::FindWatched, cmd::UseSourceLine, cmd::FindCounterexample,
                                  cmd::CancelCounterexample, cmd::ShowCodeLine>;

/// Any of the structs in `cmd` converts to this.
using Command = std::variant<AppCommand, PlayerCommand, ViewCommand, SimulationCommand, DebugCommand,
                             cmd::Share, cmd::ToggleAttached, cmd::EditExperiment>;

/// Returns the `Wanted` inside `command`, or null if it is another command.
template <class Wanted, class... Groups>
const Wanted* command_if(const std::variant<Groups...>& command) {
  const Wanted* found = nullptr;
  const auto look_in = [&found]<class Group>(const Group* group) {
    if constexpr (std::is_same_v<Group, Wanted>)
      found = group;
    else if constexpr (std::is_convertible_v<Wanted, Group>)
      found = std::get_if<Wanted>(group);
  };
  (look_in(std::get_if<Groups>(&command)), ...);
  return found;
}

/// Returns whether `command` is one of `Wanted`.
template <class... Wanted>
bool is_command(const Command& command) {
  return ((command_if<Wanted>(command) != nullptr) || ...);
}

}  // namespace paxoscope::ui
