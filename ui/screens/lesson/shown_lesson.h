// A lesson as the screen shows it, for the functions that word and draw it.
#pragma once

#include <string>
#include <vector>

#include "ui/screens/lesson/lesson_playhead.h"
#include "ui/screens/lesson/lesson_question.h"
#include "ui/screens/lesson/task_attempt.h"
#include "ui/screens/player/lesson_story.h"

namespace paxoscope::ui {

/// The place whose text stands above the picture. While the run moves, it is the place that was left.
struct ToldPlace {
  std::string title = {};
  std::string text = {};
  size_t step = 0;
  LessonPlace place = LessonPlace::step;
  Topics draws = {};
  std::string values = {};  ///< See lesson_values().
};

/// It refers to the parts of a LessonScreen, and changes none of them.
struct ShownLesson {
  const LessonPlay& play;
  const ToldPlace& told;
  const LessonPlayhead& playhead;
  const LessonQuestion& question;
  const TaskAttempt& task;
  bool lecture;
  bool exports_packages = true;  ///< The platform can export an LMS package.
  LessonStory* story = nullptr;  ///< Null unless the picture is the scene of a story.

  [[nodiscard]] bool is_at(LessonPlace place) const { return told.place == place; }
  [[nodiscard]] bool is_at_step() const { return is_at(LessonPlace::step) || is_at(LessonPlace::question); }
  /// Returns whether a lecture's heading is the question, which it is for as long as the answers are shown.
  [[nodiscard]] bool heading_asks() const { return lecture && !question.asked().words.empty(); }
  /// Returns whether a lecture shows the answer to this step's question here.
  [[nodiscard]] bool reveals_here() const { return lecture && question.reveals_here(); }
};

}  // namespace paxoscope::ui
