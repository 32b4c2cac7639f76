// "What if…" in a lecture: the slide on which the lecturer acts while the script is paused.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "lesson/what_if.h"
#include "ui/screens/lesson/parts.h"
#include "ui/screens/lesson/sides.h"
#include "ui/screens/player/story_view.h"
#include "ui/views/common/progress_watch.h"

namespace paxoscope::ui {

/// What the slide shows of the lesson that waits.
struct PausedLesson {
  FootLook progress;
  bool at_step = false;  ///< False in the opening example, in a task and after the last step.
  std::string sentence;
  bool hides = false;          ///< A question is open, so the picture shows only what the servers know.
  bool shows_ballots = false;  ///< As LessonLook::ballots.
  SideNames side_names;
  StepFocus focus;                     ///< The view that stands in place of the logs.
  std::optional<Subject> subject;      ///< The open view, if the picture is the scene of a story.
  float head_height = 0;               ///< Of the text above the picture, in CSS pixels.
  const Scenario* scenario = nullptr;  ///< The lesson's.
};

class WhatIfScreen {
 public:
  WhatIfScreen(const Run& run, PausedLesson lesson);

  /// Returns whether the user has asked to go back to the lesson.
  bool draw(Context& context, const Rect& view);
  /// Handles the keys that step forward and back.
  void take_keys();
  /// Returns false if the character means nothing here. `letters` says whether letters are shortcuts.
  bool take_character(unsigned character, bool letters);
  /// Cancels the action that waits for a server. Returns false if none does.
  bool disarm();
  /// Shows a prompt or a refusal in place of the paused step's sentence.
  void set_status(std::string status, bool is_refusal);
  /// Returns the part of the last frame that the wheel scrolls, if any.
  [[nodiscard]] Rect scrolling() const { return scrolling_; }
  [[nodiscard]] const WhatIf& what_if() const { return what_if_; }

 private:
  /// The buttons, from left to right.
  enum Control : uint8_t {
    kPropose,
    kCrash,
    kRestart,
    kPartition,
    kHeal,
    kTimeOut,
    kStep,
    kPlay,
    kReturn,
    kNone
  };

  void press(Control control);
  /// Gives the waiting action a server.
  void pick(ServerId id);
  void act(Action action);
  /// Moves to the next stop. Returns false if there is none.
  bool step();
  void step_back();
  /// Observes the runs after they have moved, and words the headline and the list of changes.
  void refresh();
  /// Describes a side of the story at the present event.
  void describe_scene(size_t side);

  [[nodiscard]] LessonLook look_of(size_t side) const;
  void draw_head(Context& context, const Rect& area) const;
  /// Returns the server that was clicked, or 0.
  ServerId draw_picture(Context& context, const Rect& view, float head);
  void draw_changes(Context& context, const Rect& row) const;
  /// Draws each side's verdict at its end of `row`, and returns the rest of the row.
  Rect draw_verdicts(Context& context, Rect row);
  void draw_status(Context& context, const Rect& row) const;
  [[nodiscard]] Control draw_controls(Context& context, const Rect& row, Control first, Control last) const;

  WhatIf what_if_;
  PausedLesson lesson_;
  uint64_t first_event_;
  std::array<Observation, 2> seen_;
  /// One for each side if the picture is the scene of a story, and otherwise none.
  std::vector<std::unique_ptr<StoryView>> stories_;
  std::array<Subject, 2> subjects_ = {};
  float table_height_ = 0;  ///< As in StoryView::Setting.
  Memory memory_;           ///< The picture's own, so that the paused step's views stay as they are.
  std::vector<ProgressWatch> progress_;  ///< One for each side; none while a question is open.
  std::string title_, reasons_, status_;
  std::vector<std::string> changes_;  ///< One for each action, oldest first.
  std::string announcement_;          ///< For screen readers; empty once it has been spoken.
  bool is_refusal_ = false;
  bool has_down_server_ = false, has_cut_link_ = false;
  ActionPicker picker_;
  bool playing_ = false;
  double next_step_s_ = 0;
  Rect scrolling_;
  std::optional<cmd::KeepWhatIf>
      typed_request_;  ///< A key has asked for it, and the next frame passes it on.
};

}  // namespace paxoscope::ui
