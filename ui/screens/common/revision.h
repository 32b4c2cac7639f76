// Revision: a short route through the lessons on each protocol, and the practice that follows lessons.
#pragma once

#include <span>
#include <string_view>

#include "ui/kit/command.h"

namespace paxoscope::ui {

struct RevisionRoute {
  const char* protocol;                       ///< Its display name.
  std::span<const std::string_view> lessons;  ///< IDs of built-in lessons, in the order in which to revise.
};

std::span<const RevisionRoute> revision_routes();

/// Returns the command that opens practice questions on these lessons, which must have some. The questions
/// depend on `now_s`, so that a second visit gets new ones.
Command practise_lessons(std::span<const std::string_view> lesson_ids, double now_s);

}  // namespace paxoscope::ui
