// The lesson on the screen: plays it from step to step, draws it, and takes keys and presses. The App owns one; the lab shows
// the same run when it is opened from here.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/lesson/play.h"
#include "ui/screens/lesson/parts.h"
#include "ui/screens/lesson/sides.h"
#include "ui/views/print/figure.h"

namespace paxoscope::ui {

class WhatIfScreen;  // ui/screens/lesson/what_if_screen.h

class LessonScreen {
 public:
  LessonScreen();
  ~LessonScreen();

  /// Shows this lesson from where it stands.
  void start(std::unique_ptr<LessonPlay> play);
  /// Says whether the lesson is the last of a revision route, which continues with practice questions.
  void set_ends_route(bool ends) { ends_route_ = ends; }
  void stop() { play_.reset(); }
  bool started() const { return play_ != nullptr; }
  /// It fills the view; else the lab does.
  bool in_front() const { return started() && !in_lab_; }
  /// To one of the steps, counted from 1. False: there is none.
  bool go_to(size_t step);
  void open_lab();
  void return_to_lesson();
  /// Whether the keys of Next and Back lead anywhere.
  bool leads_on() const { return play_->place() != LessonPlace::end; }
  bool leads_back() const { return play_->place() != LessonPlace::hook && (play_->step() > 0 || play_->lesson().hook || play_->place() > LessonPlace::question); }
  /// As LessonPlay has them.
  std::string memo() const { return play_->memo(); }
  void recall(std::string_view memo) { play_->recall(memo), arrive(); }
  LessonPlay::Score score() const { return play_->score(); }
  Run* run() const { return play_ ? &play_->run() : nullptr; }
  const Scenario& scenario() const { return play_->scenario(); }
  const RunOptions& options() const { return play_->options(); }
  size_t step() const { return play_->step(); }  ///< 0-based
  size_t steps() const { return play_->steps(); }

  /// False: somebody has moved the run from where the lesson stands.
  bool at_its_moment() const { return !movement_.way.empty() || play_->run().event() == play_->moment(); }

  /// A projector's full screen, with keys of a remote and counted hands.
  bool lecture() const { return in_front() && lecture_; }
  void set_lecture(bool on);
  /// Returns whether the lecturer has paused the script to act on a copy of the run.
  bool in_what_if() const { return what_if_ != nullptr; }
  /// Returns null unless in_what_if().
  WhatIfScreen* what_if_screen() { return what_if_.get(); }

  /// Before anything is drawn: goes on with what moves. Returns whether something does.
  bool advance(double now_s, bool still);
  const Observation& seen() const { return seen_; }
  TimeUs shown_us() const { return shown_us_; }

  /// What a press leads to outside the lesson.
  enum class Wish : uint8_t { none, lab, next_lesson, code, sheet, scorm };
  /// `next_title`: of the lesson after this one; empty: there is none.
  Wish draw(Context& context, const Rect& view, TopBarView& bar, const std::string& next_title);
  /// Returns the current step as a figure for `figure_svg`. It is valid until the lesson moves on.
  Figure figure() const;
  /// Returns what the picture shows now, for drawing it in another layout.
  LessonLook look_in(LessonForm form) const { return look_of(seen_, play_->run().timeline(), form, sizes_of(form, seen_.servers.size())); }
  /// The same for the right side of a comparison, if there is one.
  std::optional<LessonLook> right_look_in(LessonForm form) const {
    if (!beside_) return std::nullopt;
    return look_of(*beside_, play_->run().beside()->timeline(), form, sizes_of(form, beside_->servers.size()));
  }
  /// Requires a comparison.
  std::array<SideName, 2> names_of_sides() const;
  /// Starts to replay the way to the current step. Returns its length in seconds, which may be 0.
  double replay_step() {
    go_again();
    return movement_.length_s;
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
  /// What stands over the picture; of the place that was left while the run moves on.
  struct Told {
    std::string title, text;
    size_t step = 0;
    LessonPlace place = LessonPlace::step;
    Topics draws = {};
  };
  struct Movement {
    std::vector<LessonPlay::Stretch> way;
    double start_s = -1, length_s = 0;
  };

  void begin_what_if();
  void end_what_if();
  /// Returns whether a lecture's heading is the question, which it is for as long as the answers are shown.
  bool shows_question() const { return lecture_ && !asked_.words.empty(); }
  void go_on();
  void go_back();
  void go_again();
  void move_here();  ///< plays the way to the present place, or stands there at once
  void arrive();
  void look();  ///< at the run's present moment, on both sides if it has two
  std::string news() const;
  void read_question();
  void read_terms();
  void choose(size_t option);
  void count(size_t option, int by);
  void type_count(unsigned character);
  void use_tool(const Item& item);
  void use_in_task(const Action& action);
  void act(FreeAct what);
  void undo();
  void read_tools();
  std::string heading() const;
  std::string verdict() const;
  /// Returns what a solved task says: the number of moves, and why they worked.
  std::string solved_text() const;
  /// Lays out and draws the summary in place of the picture. Returns the area left for the offers.
  Rect draw_ending(Context& context, const Rect& area, const LessonLook& look);
  FootLook foot(const std::string& next_title) const;
  std::vector<Offer> offers() const;
  float draw_head(Context& context, const Rect& head, const LessonLook& look);
  void draw_verdict(Context& context, ImVec2 left_middle, const LessonLook& look);
  Wish draw_side(Context& context, const LessonLayout& layout, LessonLook& look);
  /// Draws the picture and the tray of a task in which the student plays a traitor.
  void draw_traitor_task(Context& context, const Rect& body, LessonLook& look);
  LessonLook look_of(const Observation& seen, const Timeline& timeline, LessonForm form, const LessonSizes& sizes) const;
  Rect draw_both(Context& context, const Rect& area, const LessonLook& look);
  float side_height(const LessonLook& look, const Rect& view) const;
  /// Whether a lecture or a phone gives its whole screen to the two clusters.
  bool shows_bare_sides(LessonForm form) const;
  Wish draw_bare_comparison(Context& context, const Rect& view, TopBarView& bar, const std::string& next_title);
  Wish take_press(FootPress press);
  float foot_faded() const;
  void draw_black(Context& context, const Rect& view);
  Wish press_next();

  std::unique_ptr<LessonPlay> play_;
  std::unique_ptr<WhatIfScreen> what_if_;  ///< Null except in a lecture.
  bool in_lab_ = false, lecture_ = false, black_ = false, still_ = false;
  bool ends_route_ = false;
  Told told_;
  Movement movement_;
  Terms terms_;
  Observation seen_;
  std::optional<Observation> beside_;  ///< the right side
  TimeUs shown_us_ = 0;
  double now_s_ = 0, pointer_s_ = 0;  ///< when the pointer moved last
  Asked asked_;                       ///< no options: nothing is asked or revealed
  bool reveals_here_ = false;         ///< No later step can show the answer to this step's question, so a lecture shows it here.
  struct Said {
    std::string words, because;
    bool right = false;
  };
  Said said_;                         ///< the answer that this step judges; no words: none
  const Question* counted_ = nullptr; ///< that the hands are for
  ToolBox tools_;
  std::string refusal_;               ///< why a tool could not be used
  std::string lacked_;                ///< by a try that missed its goal
  bool solution_shown_ = false;       ///< The task's moves are those of "Show a solution", not the student's.
  size_t hints_ = 0;                  ///< that were given in this task
  Rect scrolling_;                    ///< LessonLook::scrolling of the last frame.
  std::string news_;
};

}  // namespace paxoscope::ui
