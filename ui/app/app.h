// The whole screen: owns the run, turns input into commands, lays the views out and draws them. One App per
// ImGui context. The platform (browser shim, desktop window, test) feeds ImGuiIO, calls `frame` and draws the
// lists.
//
// Keys: words typed arrive as characters (ImGuiIO::AddInputCharacter, also when no text field is active);
// arrows, Home, End, Escape, Enter, Space and Tab through ImGuiIO::KeysDown and KeyMap. Space counts once: as
// the character.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/run/run.h"
#include "ui/app/settings.h"
#include "ui/chrome/dividers.h"
#include "ui/chrome/layout.h"
#include "ui/chrome/phone.h"
#include "ui/chrome/playback.h"
#include "ui/chrome/topbar.h"
#include "ui/kit/semantics.h"
#include "ui/kit/theme.h"
#include "ui/kit/view.h"
#include "ui/screens/author/screen.h"
#include "ui/screens/course/map.h"
#include "ui/screens/lab/beside.h"
#include "ui/screens/lab/previous_runs.h"
#include "ui/screens/lesson/screen.h"
#include "ui/screens/practice/screen.h"
#include "ui/views/cluster/fingers.h"
#include "ui/views/menus/run_menu.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

class App {
 public:
  App();
  ~App();

  /// Size of the view in device pixels and device pixels per CSS pixel. When `drawn_scale` is not
  /// `fonts_scale` the caller rebuilds the atlas (`build_fonts`) and its texture before the next frame.
  void set_size(int width_px, int height_px, float scale);
  /// Drawn pixels per pixel of the type scale: a projector shows everything larger where there is room.
  float drawn_scale() const;
  /// Shows this run from where it stands, in the lab. Null: the empty screen.
  void load(std::unique_ptr<Run> run);
  /// A lesson that has not begun is taught from its first step; any other run is shown as `load` does.
  void open(std::unique_ptr<Run> run);
  /// Questions made from real runs: "exam-1.9-7-10". Fails with a sentence for a name that none has.
  Result<void> open_exam(std::string_view id);
  const ExamScreen& exam_screen() const { return exam_screen_; }
  /// An exam has begun, so that the platform can draw its questions ahead and hand them over; empty: it is over or was given up. May be
  /// unset.
  std::function<void(const std::string& id)> on_exam;
  /// The question at this position of the present exam, as exam::write_question() has it.
  void take_question(size_t at, std::string_view text);
  /// Called when the search needs scenario texts that are not built in. Answer with add_scenario_text(). May be unset.
  std::function<void()> on_texts_wanted;
  /// Supplies the text of a built-in scenario, so that the search covers its captions.
  void add_scenario_text(std::string_view id, std::string toml);
  /// Set by a platform that can search beside the screen.
  StartSearch start_search = nullptr;
  /// Set by a platform that has threads to lend to a search within frames.
  Spread spread;
  /// How far somebody is in the lesson or exam that fills the view, for whoever keeps that (a course system, a frame that is unloaded).
  struct Standing {
    std::string id;    ///< a lesson's, or an exam's as addresses name it; empty: a lesson of one's own
    std::string memo;  ///< what recall() takes
    bool ended = false;
    size_t right = 0, questions = 0;
  };
  /// Nothing: the lab is shown.
  std::optional<Standing> standing() const;
  /// Goes on where `memo` says, in the same lesson or exam that was just opened.
  void recall(std::string_view memo);
  /// From a lesson to the lab, at the same moment of the same run.
  void open_lab();
  /// Loads one of the built-in scenarios by id; an error is shown as a card. Returns whether it worked.
  bool load_scenario_by_id(std::string_view id);
  /// Asked first when a person picks a scenario; returns whether it was taken care of. Unset: the built-in
  /// ones.
  std::function<bool(const std::string& id)> on_load_scenario;

  /// A person wants to take something along. `kind`: "lesson" (a link to the scenario in the text), "link", "png" and "toml" (the
  /// platform makes them), "open" (it asks for a file; of "toml" the text is that of a run that was changed, else empty),
  /// "report", "stage", "logs", "svg" (drawings of the stage, the logs and the timeline), "sheet" (of a lesson, to print), "mermaid",
  /// "shiviz" or "trace", with the text, "scorm" (a file for course systems, with its title), "sheets" (many exams to print), "progress" (a link's part from # on), "code" (that opens the lesson's step on a phone). Unset: nothing of it can be done here.
  std::function<void(const std::string& kind, const std::string& text)> on_share;

  /// One frame of the current ImGui context, NewFrame to Render. `now_s`: real time in seconds. Returns
  /// whether another frame is wanted: while playing or animating, and up to 3 frames after input. Zero frames
  /// when idle.
  bool frame(double now_s);
  /// Call when input arrived or anything outside changed: the next 3 frames are drawn.
  void wake() { frames_wanted_ = 3; }

  Semantics& semantics() { return semantics_; }
  /// The one on the screen.
  Run* run() const { return !lesson_screen_.in_front() && own_run_ ? own_run_.get() : lesson_screen_.run(); }
  LessonScreen& lesson_screen() { return lesson_screen_; }
  const LessonScreen& lesson_screen() const { return lesson_screen_; }
  /// After driving the run from outside (bindings): reads it again and shows where it stands.
  void run_changed();

  void set_theme(ThemeName name);
  /// What the system wishes: a theme that a person chose stays.
  void follow_theme(ThemeName name) {
    if (!chosen_theme_) set_theme(name);
  }
  /// What a person chose, to be found again (settings.cpp). The window's size is the platform's.
  Settings settings() const;
  void use(const Settings& settings);
  /// Days since 1970 where the person is: questions come again after a day and a week. 0: nobody knows, nothing comes.
  void set_today(uint32_t day) {
    if (std::exchange(today_, day) != day) wake();
  }
  /// Joins what was done on another device, as its link says. Returns how many lessons are done now.
  size_t take_progress(std::string_view link);
  ThemeName theme_name() const { return theme_name_; }
  /// True when the wheel does something at the pointer's place (else the page may scroll).
  bool wants_wheel() const;
  /// True when two fingers or the wheel with Ctrl do something at the pointer's place.
  bool wants_zoom() const;
  /// Two fingers, and the wheel that stands for them; ImGuiIO knows of neither. Wake the App after each.
  Fingers& fingers() { return fingers_; }
  void set_reduced_motion(bool reduced) { reduced_motion_ = reduced; }
  /// A card with this sentence over the stage until it is closed.
  void show_error(std::string sentence);

  /// Shows fixed values instead of a run (tests, pictures).
  struct Fixed {
    Observation observation;
    Timeline timeline;
    Scenario scenario;
    std::vector<LessonStep> lesson;
    TimeUs shown_us = 0;
    TimeUs end_us = 0;
    TimeUs view_from_us = -1, view_to_us = -1;  ///< the timeline's window, -1: chosen
    std::vector<GivenAnswer> answers = {};
  };
  void show_fixed(Fixed fixed);

  void select_server(ServerId id) { selection_.server = id; }
  void play(bool on);
  bool playing() const { return playback_.playing(); }
  /// Keys of one letter, digit or sign do something; Space and the named keys always do.
  void set_letter_keys(bool on) { letter_keys_ = on; }
  bool letter_keys() const { return letter_keys_; }
  TimeUs shown_us() const { return playback_.shown_us(); }

 private:
  bool pass_time(double now_s);
  Arrangement arrangement() const;
  Layout layout_here() const;
  void refresh(const Layout& layout);
  void apply_style();
  Frame make_frame(double now_s) const;
  bool draw_lab(double now_s);
  void draw_views(Context& context, const Layout& layout);
  void draw_panel(Context& context, const Rect& area);
  void draw_phone(Context& context, const Layout& layout);
  void draw_help(Context& context, const Layout& layout);
  void draw_error(Context& context, const Layout& layout);
  void draw_empty(const Layout& layout);
  void speak();

  // The course map and the lesson in front of the lab (app_lesson.cpp).
  bool draw_course(double now_s);
  bool draw_lesson_screen(double now_s);
  bool draw_exam_screen(double now_s);
  void tell_exam();
  void follow(LessonScreen::Wish wish);
  void take_lesson_keys();
  void return_to_lesson();
  ThemeName drawn_theme() const;
  void show_run();
  std::unique_ptr<Run> builtin_run(std::string_view id);

  // The search and the reference (app_reference.cpp).
  void take_search_key();
  void open_search();
  void open_rule(const std::string& code);

  // Lessons of one's own (app_author.cpp).
  void make_lesson();
  bool take_own_run(const RunOptions& options);
  bool draw_author(double now_s);
  void follow(AuthorScreen::Wish wish);

  // Input to commands, commands to the run (app_input.cpp).
  void handle_keys();
  void handle_character(unsigned character);
  void ask(Command::Kind kind, uint64_t number = 0) { commands_.push_back({.kind = kind, .number = number}); }
  void apply(const Command& command);
  void apply_to_run(const Command& command);
  void go_to_lesson_step(uint64_t step);
  void answer(size_t step, size_t choice);
  /// The run may go another way now, and another answer be right.
  void mark_answers();
  void change_speed(int direction);
  /// The panel that this key opens, if there is one.
  void show_panel_of(unsigned key);
  void share(const std::string& kind);
  // Comparing with a marked moment, and with another run beside this one (app_compare.cpp).
  void mark(size_t branch);
  void unmark();
  void refresh_compared();
  void stand_beside(const RightSide& right);

  // Replacing the run (app_replace.cpp).
  /// Restarts the scenario with other options. With `replay`, the user's actions are repeated in the new run.
  void start_over(RunOptions options, bool replay);
  /// Moves the lab's run to `previous_runs_` if the user has acted in it. Call it just before the run is replaced.
  void keep_run(std::vector<JournalEntry> initial_actions);
  void restore_previous_run();
  /// Takes back the last action or, if that came later, the replacement of the run.
  void undo();
  /// Tells the menus whether there is a previous run.
  void offer_previous_run();
  /// Shows `run` in the lab and discards the present one.
  void set_run(std::unique_ptr<Run> run);
  /// Closes everything that could cover a newly opened run or exam.
  void close_overlays();
  /// Adds a message that is not an error to the card over the stage. The card closes when the user moves on.
  void show_notice(const std::string& message);
  /// Shows a notice about the scenario keys and actions that the run's protocols ignore, if there are any.
  void show_warnings();

  /// After the run moved: shows its moment, gliding there when `glide` and motion is wanted.
  void show_moment(bool glide);
  const Timeline& timeline() const;
  TimeUs end_us() const;

  std::unique_ptr<Run> own_run_;  ///< null: the lab shows the lesson's
  PreviousRuns previous_runs_;
  std::unique_ptr<Fixed> fixed_;
  Observation observation_;  ///< of the run's present event
  Observation before_;       ///< what the stage shows while it glides to the present event
  std::vector<LessonStep> lesson_;
  std::vector<Violation> violations_;
  std::vector<ExpectationResult> expectations_;
  std::vector<GivenAnswer> answers_;
  std::vector<JournalEntry> judged_journal_;  ///< that they were judged with
  std::optional<Marked> marked_;  ///< what the present moment is compared with
  LogWindow marked_window_;       ///< what of the logs is compared
  Observation compared_;          ///< the present moment, of that part; read while something is marked
  bool stale_ = true;  ///< the run moved since it was read
  LogWindow window_;
  size_t panel_ = 0;  ///< position in panels()
  uint64_t log_first_ = 0;  ///< first log index asked for, 0: follow the end

  LessonScreen lesson_screen_;
  BesideLab beside_;
  AuthorScreen author_;
  ExamScreen exam_screen_;
  CourseMap course_;
  std::string told_exam_;  ///< to on_exam
  Progress progress_;
  uint32_t today_ = 0;
  size_t go_on_at_ = 0;      ///< the step at which the next lesson begins
  bool skips_hook_ = false;  ///< the next lesson begins at that step even if it is the first
  std::string next_lesson_;  ///< a scenario's id; empty: there is none
  ThemeName lecture_theme_ = ThemeName::projector;
  bool prefers_lab_ = false;  ///< where lessons are opened
  Memory memory_;  ///< of views
  Semantics semantics_;
  Selection selection_;
  Playback playback_;
  TimelineView timeline_view_;
  TopBarView top_bar_;
  PhoneView phone_;
  PartSizes sizes_{};
  DividerHand divider_;
  Fingers fingers_;
  RunMenu run_menu_;
  std::vector<Command> commands_;
  std::string error_;
  bool error_is_notice_ = false;

  int width_ = 1440, height_ = 900;
  float scale_ = 1, styled_scale_ = 0;
  ThemeName theme_name_ = ThemeName::dark, styled_theme_ = ThemeName::dark;
  std::optional<ThemeName> chosen_theme_;
  bool reduced_motion_ = false, letter_keys_ = true;
  int frames_wanted_ = 3;
  ImVec2 last_pointer_{-1, -1};
  uint64_t spoken_event_ = 0;
  size_t spoken_step_ = 0;  ///< of the lesson, 1-based; 0: none
};

}  // namespace paxoscope::ui
