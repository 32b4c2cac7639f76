// The lectures that come with the program.
#pragma once

#include <cstddef>
#include <span>

#include "lecture/lecture.h"

namespace paxoscope::ui {

struct ReadyLecture {
  const char* title;
  bool shows_futures;
  /// Each is the ID of a built-in scenario, or else a slide's title and text with a line break between them.
  std::span<const char* const> parts;
};

std::span<const ReadyLecture> ready_lectures();
Lecture lecture_of(const ReadyLecture& ready);

}  // namespace paxoscope::ui
