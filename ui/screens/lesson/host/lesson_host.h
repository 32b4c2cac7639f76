// The lesson as a screen of the App.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "scenarios/builtin.h"
#include "ui/screens/common/screen.h"
#include "ui/screens/lesson/screen.h"

namespace paxoscope::ui {

/// Connects a LessonScreen to the keyboard, the saved progress and the other screens.
class LessonHost final : public AppScreen {
 public:
  using AppScreen::AppScreen;

  /// Starts `play`. A `draft` is being tried by its author, so every way out leads back to the editor.
  void start(std::unique_ptr<LessonPlay> play, bool draft);
  LessonScreen& lesson() { return lesson_; }
  [[nodiscard]] const LessonScreen& lesson() const { return lesson_; }
  [[nodiscard]] bool is_draft() const { return draft_ && lesson_.started(); }
  /// Makes the open lesson a part of a lecture, which goes on with `next_title`, or else ends that.
  void set_lecture_part(std::optional<std::string> next_title) { next_part_ = std::move(next_title); }
  [[nodiscard]] bool is_lecture_part() const { return next_part_.has_value(); }
  /// Saves the open "What if…" in My work, or copies a link to it.
  void keep_what_if(bool as_link);

  bool draw() override;
  [[nodiscard]] Section section() const override { return Section::course; }
  [[nodiscard]] float presentation_scale() const override;
  [[nodiscard]] bool wants_wheel(ImVec2 pointer) const override {
    return shell_.bar.menu != TopMenu::none || lesson_.scrolls_at(pointer);
  }
  void end_presentation() override { lesson_.set_lecture(false); }

 private:
  [[nodiscard]] HelpWords help(const Frame& frame) const override;
  /// Sets what follows the lesson: the next stop of the selected route, or else the next lesson of the
  /// course.
  void choose_next();
  void handle_keys();
  void follow(LessonScreen::Wish wish);
  void export_handout();

  LessonScreen lesson_;
  const BuiltinScenario* next_ = nullptr;          ///< The lesson after this one, if any.
  const RevisionRoute* finished_route_ = nullptr;  ///< The selected route, if this lesson is its last.
  FigureOptions figure_options_;
  bool draft_ = false;
  std::optional<std::string> next_part_;
  std::optional<size_t> noted_step_;  ///< The step that was last recorded in the progress.
};

}  // namespace paxoscope::ui
