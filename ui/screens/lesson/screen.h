// The lesson on the screen: plays it from step to step, draws it, and takes keys and presses. The App owns
// one; the lab shows the same run when it is opened from here.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "lesson/play.h"
#include "ui/screens/lesson/focus_layout.h"
#include "ui/screens/lesson/lesson_picture.h"

namespace paxoscope::ui {

class WhatIfScreen;  // ui/screens/lesson/what_if_screen.h

class LessonScreen {
 public:
  LessonScreen();
  ~LessonScreen();

  /// Shows this lesson from where it stands.
  void start(std::unique_ptr<LessonPlay> play);
  /// Draws a lesson from a story as any other, because only those pictures can show the time between steps.
  void drop_story() { story_.reset(); }
  /// Says whether the lesson is the last of a revision route, which continues with practice questions.
  void set_ends_route(bool ends) { ends_route_ = ends; }
  /// Says whether the lesson is a part of a lecture. Its first and last steps then lead to the other parts.
  void set_lecture_part(bool is_part) { is_part_ = is_part; }
  void stop() { play_.reset(); }
  bool started() const { return play_ != nullptr; }
  /// It fills the view; else the lab does.
  bool in_front() const { return started() && !in_lab_; }
  /// To one of the steps, counted from 1. False: there is none.
  bool go_to(size_t step);
  void open_lab();
  void return_to_lesson();
  /// Whether the keys of Next and Back lead anywhere within the lesson.
  bool leads_on() const { return play_->place() != LessonPlace::end; }
  bool leads_back() const { return !play_->is_at_start(); }
  /// As LessonPlay has them.
  std::string memo() const { return play_->memo(); }
  void recall(std::string_view memo) { play_->recall(memo), arrive(); }
  LessonPlay::Score score() const { return play_->score(); }
  Run* run() const { return play_ ? &play_->run() : nullptr; }
  const Scenario& scenario() const { return play_->scenario(); }
  const RunOptions& options() const { return play_->options(); }
  size_t step() const { return play_->step(); }  ///< 0-based
  size_t steps() const { return play_->steps(); }
  /// Returns the lab's view that shows the same as the present step, if there is one.
  std::optional<Subject> subject() const {
    return play_ ? subject_of(shown_focus(*play_).view) : std::nullopt;
  }

  /// False: somebody has moved the run from where the lesson stands.
  bool at_its_moment() const { return playhead_.moving() || play_->run().event() == play_->moment(); }

  /// A projector's full screen, with keys of a remote and counted hands.
  bool lecture() const { return in_front() && lecture_; }
  void set_lecture(bool on);
  /// Returns whether hands have been counted in a lesson that has not ended yet.
  bool has_votes() const { return started() && leads_on() && question_.has_votes(); }
  /// Returns whether the lecturer has paused the script to act on a copy of the run.
  bool in_what_if() const { return what_if_ != nullptr; }
  /// Returns null unless in_what_if().
  WhatIfScreen* what_if_screen() { return what_if_.get(); }

  /// Before anything is drawn: goes on with what moves. Returns whether something does.
  bool advance(double now_s, bool still);
  const Observation& seen() const { return playhead_.seen(); }
  TimeUs shown_us() const { return playhead_.shown_us(); }

  /// What a press leads to outside the lesson.
  enum class Wish : uint8_t { none, lab, next_lesson, code, sheet, scorm, next_part, previous_part, contents };
  /// `next_title`: of the lesson after this one; empty: there is none.
  Wish draw(Context& context, const Rect& view, TopBarView& bar, const std::string& next_title);
  /// Returns the current step as a figure for `figure_svg`. It is valid until the lesson moves on.
  Figure figure() const { return lesson_figure(state()); }
  /// Returns what the picture shows now, for drawing it in another layout.
  LessonLook look_in(LessonForm form) const {
    return lesson_look(state(), form, sizes_of(form, seen().servers.size()));
  }
  /// The same for the right side of a comparison, if there is one.
  std::optional<LessonLook> right_look_in(LessonForm form) const {
    if (playhead_.beside() == nullptr) return std::nullopt;
    return lesson_look(state(), form, sizes_of(form, playhead_.beside()->servers.size()), true);
  }
  /// Requires a comparison.
  SideNames names_of_sides() const { return lesson_side_names(state()); }
  /// Starts to replay the way to the current step. Returns its length in seconds, which may be 0.
  double replay_step() {
    if (play_->again() && !playhead_.begin_moving(*play_)) arrive();
    return playhead_.length_s();
  }
  /// A question is open: nothing on the screen, the lab's parts included, may answer it.
  bool hides() const { return started() && play_->hides(); }
  /// Returns whether the wheel scrolls something at `pointer`.
  bool scrolls_at(ImVec2 pointer) const { return scrolling_.contains(pointer); }
  /// Named keys of this frame, and characters. Signs that do nothing here are left to the App: false.
  Wish take_keys(TopBarView& bar);
  bool take_character(unsigned character, bool shift, bool letters, Wish& wish);
  /// What readers are told since the last call.
  std::string take_news() { return std::exchange(news_, {}); }

 private:
  ShownLesson state() const {
    return {*play_, told_, playhead_, question_, task_, lecture_, exports_packages_, shown_story()};
  }
  /// Returns null unless the present place shows the lesson's own run, and that was made from a story.
  LessonStory* shown_story() const;
  void begin_what_if();
  void end_what_if();
  void go_on();
  void go_back();
  void go_again();
  void move_here();  ///< plays the way to the present place, or stands there at once
  void arrive();
  void follow(TaskEffect effect);
  void choose(size_t option);
  /// Returns whether Next leaves this part of a lecture.
  bool ends_part() const;
  Wish press_next();
  Wish press_back();
  Wish take_press(FootPress press);
  Wish take_offer(Context& context, Offer::Kind kind);
  FootLook foot(const std::string& next_title) const;
  /// Draws the options, tools or offers beside the picture.
  Wish draw_side(Context& context, const Rect& area, const LessonLook& look);
  /// Draws the picture and the tray of a task in which the student plays a traitor.
  void draw_traitor_task(Context& context, const Rect& body, LessonLook& look);

  std::unique_ptr<LessonPlay> play_;
  std::unique_ptr<WhatIfScreen> what_if_;  ///< Null except in a lecture.
  std::unique_ptr<LessonStory> story_;
  ToldPlace told_;
  LessonPlayhead playhead_;
  LessonQuestion question_;
  TaskAttempt task_;
  Terms terms_;
  bool in_lab_ = false, lecture_ = false, ends_route_ = false, is_part_ = false, exports_packages_ = true;
  double now_s_ = 0, pointer_s_ = 0;  ///< when the pointer moved last
  Rect scrolling_;                    ///< LessonLook::scrolling of the last frame.
  float head_height_ = 0;  ///< Of the last frame's text, in CSS pixels.
  std::string news_;
};

}  // namespace paxoscope::ui
