// The app as its platform sees it: draws frames, and passes commands and calls on to its parts. One App per ImGui context. The
// platform (browser shim, desktop window, test) feeds ImGuiIO, calls `frame` and draws the lists.
//
// Keys: words typed arrive as characters (ImGuiIO::AddInputCharacter, also when no text field is active);
// arrows, Home, End, Escape, Enter, Space and Tab through ImGuiIO::AddKeyEvent. Space counts once: as
// the character.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "engine/run/run.h"
#include "ui/app/authoring.h"
#include "ui/app/display.h"
#include "ui/app/frame_schedule.h"
#include "ui/app/lecturer.h"
#include "ui/app/navigator.h"
#include "ui/app/router.h"
#include "ui/app/run_opener.h"
#include "ui/app/run_owner.h"
#include "ui/app/saved_work.h"
#include "ui/app/screens.h"
#include "ui/app/search_overlay.h"
#include "ui/app/settings.h"
#include "ui/app/work_keeper.h"
#include "ui/chrome/search/search_panel.h"
#include "ui/kit/input_pacing.h"
#include "ui/views/cluster/fingers.h"

namespace paxoscope::ui {

class App {
 public:
  /// Starts on the home screen.
  App();
  ~App();

  // --- The platform

  Platform& platform() { return shell_.platform; }
  /// Size of the view in device pixels and device pixels per CSS pixel. When `drawn_scale` is not
  /// `fonts_scale` the caller rebuilds the atlas (`build_fonts`) and its texture before the next frame.
  void set_size(int width_px, int height_px, float scale);
  /// Drawn pixels per pixel of the type scale: a projector shows everything larger where there is room.
  float drawn_scale() const;
  /// One frame of the current ImGui context, NewFrame to Render. `now_s`: real time in seconds. Returns
  /// whether another frame is wanted: while playing or animating, and up to 3 frames after input. Zero frames
  /// when idle.
  bool frame(double now_s);
  /// Call when input arrived or anything outside changed: the next 3 frames are drawn.
  void wake() { frames_.wake(); }
  Semantics& semantics() { return shell_.semantics; }
  /// These two queue input in order with ImGui's: a press of a semantic item, and a character from the clipboard. That is text
  /// for a field, and never a shortcut.
  void activate(uint32_t item_id);
  void paste(char32_t character);
  /// Returns whether the search is open. It takes characters even while its field does not have the keyboard.
  bool searching() const { return search_.is_open(); }
  /// True when the wheel does something at the pointer's place (else the page may scroll).
  bool wants_wheel() const { return shell_.bar.help_open || navigator_.screen().wants_wheel(ImGui::GetIO().MousePos); }
  /// True when two fingers or the wheel with Ctrl do something at the pointer's place.
  bool wants_zoom() const { return navigator_.screen().wants_zoom(ImGui::GetIO().MousePos); }
  /// Two fingers, and the wheel that stands for them; ImGuiIO knows of neither. Wake the App after each.
  Fingers& fingers() { return fingers_; }
  /// A card with this sentence over the screen until it is closed.
  void show_error(std::string sentence);
  void show_help() { shell_.bar.help_open = true; }
  /// Supplies the text of a built-in scenario, so that the search covers its captions.
  void add_scenario_text(std::string_view id, std::string toml);
  /// Says why a data file of the reference is missing. The reference and the search show that in its place.
  void set_reference_failure(const std::string& reason);

  // --- Opening things

  Location location() const { return navigator_.location(); }
  void show_home() { navigator_.go_to(ScreenId::home); }
  /// Goes where a section's tab in the navigation bar leads.
  void navigate_to(Section section) {
    router_.go_to_section(section);
    wake();
  }
  /// Returns from a page to the lesson, exam or run behind it, as that was left. Returns false if there is none.
  bool resume();
  bool at_home() const { return navigator_.is_at(ScreenId::home); }
  bool at_work() const { return navigator_.is_at(ScreenId::work); }
  /// Shows this run from where it stands, in the lab. Null empties the lab and shows the home screen. See LabLoader::show().
  void load(std::unique_ptr<Run> run, bool keeps_previous = false) { opener_.load(std::move(run), keeps_previous); }
  /// Shows a run that may have no simulator, such as a recording, in the lab.
  void load_source(std::unique_ptr<RunSource> source) { opener_.load_source(std::move(source)); }
  /// Shows a live cluster in the lab, beginning with its trace's header. The platform then feeds live_session().
  Result<void> open_live(const std::string& header) { return opener_.load_live(header); }
  /// Returns null unless the lab has a live cluster.
  LiveSession* live_session() {
    std::optional<LiveSession>& live = runs_.lab().model().live;
    return live ? &*live : nullptr;
  }
  /// A lesson that has not begun is taught from its first step; any other run is shown as `load` does.
  void open(std::unique_ptr<Run> run) { opener_.open(std::move(run)); }
  /// Loads one of the built-in scenarios by id; an error is shown as a card. Returns whether it worked.
  bool load_scenario_by_id(std::string_view id);
  /// From a lesson to the lab, at the same moment of the same run.
  void open_lab() { opener_.move_lesson_to_lab(); }
  /// Questions made from real runs: "exam-1.9-7-10". Fails with a sentence for a name that none has.
  Result<void> open_exam(std::string_view id) { return opener_.open_exam(id); }
  /// Checks a recorded client history and shows it. An error has the form "NAME:LINE: reason", and changes nothing.
  Result<void> open_history(const std::string& name, std::string_view text);
  /// Shows the typed question that a link beginning with "#solve/" carries. An error changes nothing.
  Result<void> open_question(std::string_view link);
  /// Returns null unless the Solve screen fills the view.
  SolveScreen* shown_solve_screen() { return navigator_.is_at(ScreenId::solve) ? &screens_.solve : nullptr; }
  /// Returns the text that the user has typed in Solve's tabs. A link carries only one of them.
  std::string solve_memo() const { return screens_.solve.memo(); }
  void recall_solve(std::string_view memo) { screens_.solve.recall(memo); }
  /// Plays the sweep that a link beginning with "#experiment/" carries. An error changes nothing.
  Result<void> open_sweep(std::string_view link) { return show_sweep(read_sweep_link(link)); }
  /// Returns null unless a sweep's results fill the view.
  const SweepScreen* shown_sweep_screen() const { return navigator_.is_at(ScreenId::sweep) ? &screens_.sweep : nullptr; }
  /// Shows fixed values instead of a run (tests, pictures).
  using Fixed = StillFrame;
  void show_fixed(Fixed fixed) { opener_.load_still(std::move(fixed)); }

  // --- The open run

  /// The simulation on the screen, or behind a page or an exam; null if there is none, and during an assignment.
  Run* run() const { return is_assignment(location().screen) ? nullptr : runs_.run(); }
  /// After driving the run from outside (bindings): reads it again and shows where it stands.
  void run_changed();
  void play(bool on);
  bool playing() const { return runs_.player().playback().playing(); }
  TimeUs shown_us() const { return runs_.player().playback().shown_us(); }
  void select_server(ServerId id) { runs_.lab().model().select_server(id); }
  /// Returns the view in which the lab shows run(), or nothing for Everything and for other screens' runs.
  std::optional<Subject> lab_view() const { return runs_.holder() == ScreenId::lab ? runs_.lab().model().view() : std::nullopt; }
  /// Shows run() in one of the lab's views, as a link does. If its protocol lacks the view, a notice says so.
  void show_lab_view(Subject view);
  /// Returns whether that view follows the story, or nothing if it does what a link would by default.
  std::optional<bool> lab_follows() const { return lab_view() ? runs_.lab().model().subjects.chosen_following() : std::nullopt; }
  void follow_story(bool follows);
  LabScreen& lab_screen() { return runs_.lab(); }
  /// Sets a breakpoint in the lab's run, as parse_breakpoint() reads it.
  Result<void> add_breakpoint(std::string_view text) { return runs_.lab().debugger().add_breakpoint(text); }
  /// True in lecture mode and presenter mode, for which the platform fills the display.
  bool presenting() const { return navigator_.screen().presentation_scale() > 0; }

  // --- Lessons and exams

  LessonScreen& lesson_screen() { return runs_.lesson(); }
  const LessonScreen& lesson_screen() const { return runs_.lesson(); }
  const ExamScreen& exam_screen() const { return screens_.practice.exam(); }
  /// The question at this position of the present exam, as exam::write_question() has it.
  void take_question(size_t at, std::string_view text);
  /// How far somebody is in the lesson or exam that fills the view, for whoever keeps that (a course system, a frame that is unloaded).
  struct Standing {
    std::string id;    ///< a lesson's, or an exam's as addresses name it; empty: a draft that is being tried
    std::string memo;  ///< what recall() takes
    bool ended = false;
    size_t right = 0, questions = 0;
  };
  /// Nothing: the lab is shown.
  std::optional<Standing> standing() const;
  /// Goes on where `memo` says, in the same lesson or exam that was just opened.
  void recall(std::string_view memo);
  /// Returns what a link to run() leaves out: its other branches, and the lesson that is being made of it.
  std::string run_memo() const { return run() == nullptr ? "" : runs_.memo(); }
  /// Restores that, after the link has been opened. A damaged memo changes nothing.
  void recall_run(std::string_view memo);

  // --- Lectures

  /// Opens the lecture that a link carries, at `place` or else at its contents.
  Result<void> open_lecture(std::string_view text, std::optional<LecturePlace> place = {}) { return lecturer_.open_text(text, place); }
  const Lecturer& lecturer() const { return lecturer_; }

  // --- Assignments

  /// Opens an assignment from its text form, at the attempt in `code` unless that is empty. An error changes nothing.
  Result<void> open_assignment(std::string_view text, std::string_view code = {}, AssignmentMode mode = AssignmentMode::student) {
    return opener_.open_assignment(text, code, mode);
  }
  /// Returns null unless an assignment fills the view.
  const AssignmentScreen* shown_assignment() const { return is_assignment(location().screen) ? &screens_.assignment : nullptr; }
  void set_lms_student(assignment::Student student) { screens_.assignment.set_lms_student(std::move(student)); }

  // --- My work

  /// The platform fills this, and carries out its writes after each frame. Wake the App after either.
  WorkLibrary& work() { return shell_.work; }
  /// Brings the library up to date at once. Call it before the window closes.
  void save_work() {
    keeper_.save(runs_.holder() == ScreenId::lab);
    lecturer_.keep_up();
  }
  /// Returns whether closing or reloading the app would lose something that the user has entered, so that the platform must ask first.
  bool has_unsaved_work();
  /// The platform calls this once it has saved a shared text. Exported marks are unsaved work until then. A browser never calls it,
  /// because it does not learn whether a download was cancelled.
  void note_saved(std::string_view text) { screens_.teachers.note_saved(text); }
  /// Returns what saves run().
  Autosave& autosave() { return keeper_.autosave(runs_.holder() == ScreenId::editor); }
  /// Imports a file that My work has exported, and shows the list. An error changes nothing.
  Result<void> import_work(std::string_view text) { return saved_work_.import_file(text); }

  // --- Preferences

  void set_theme(ThemeName name);
  /// What the system wishes: a theme that a person chose stays.
  void follow_theme(ThemeName name) {
    if (!display_.chosen_theme) set_theme(name);
  }
  ThemeName theme_name() const { return display_.theme; }
  void set_reduced_motion(bool reduced) { shell_.reduced_motion = reduced; }
  /// Keys of one letter, digit or sign do something; Space and the named keys always do.
  bool letter_keys() const { return shell_.letter_keys; }
  /// What a person chose, to be found again. The window's size is the platform's.
  Settings settings() const;
  void use(const Settings& settings);
  /// Takes over the progress that other windows have `stored`, but not their preferences. `stored` is empty if there is no readable
  /// record. Returns what must be stored now, if anything. The platform calls note_settings_stored() if storing it succeeds.
  std::optional<Settings> sync_settings(const std::optional<Settings>& stored);
  void note_settings_stored() { synced_ = settings(); }
  /// Days since 1970 where the person is: questions come again after a day and a week. 0: nobody knows, nothing comes.
  void set_today(uint32_t day) {
    if (std::exchange(shell_.today, day) != day) wake();
  }
  /// Joins what was done on another device, as its link says. Returns how many lessons are done now.
  size_t take_progress(std::string_view link);

 private:
  /// Passes `command` to the part that carries it out.
  void apply(const AppCommand& command);
  /// Applies the commands that the frame has queued. Returns whether one of them may have edited something.
  bool apply_commands();
  /// Shows the error, if there is one.
  void report(const Result<void>& result);
  Result<void> show_sweep(Result<SweepPlan> plan);

  Shell shell_;
  Display display_;
  Fingers fingers_;
  InputPacing input_;
  FrameSchedule frames_;
  SearchPanel search_;
  Settings synced_;  ///< This window's preferences when they were last stored, and the progress that it last knew to be stored.

  // Each part uses only those above it.
  RunOwner runs_{shell_};
  Screens screens_{shell_, search_.model(), runs_};
  WorkKeeper keeper_{shell_, runs_.lab(), runs_.editor(), screens_.teachers.assignment_setup()};
  Navigator navigator_{shell_, screens_, runs_, search_, frames_};
  Authoring authoring_{shell_, runs_, navigator_, keeper_};
  RunOpener opener_{shell_, screens_, runs_, navigator_, authoring_};
  Router router_{shell_, screens_, runs_, navigator_, opener_, authoring_};
  Lecturer lecturer_{shell_, screens_, runs_, navigator_, opener_, search_.model()};
  SavedWork saved_work_{shell_, screens_, runs_, navigator_, opener_, authoring_, keeper_, lecturer_};
  SearchOverlay search_overlay_{shell_, search_, screens_, runs_, navigator_, opener_, router_};
};

}  // namespace paxoscope::ui
