// A lesson on paper: the text and the picture of each step, the questions, and the answers on their own page.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "engine/run/run.h"

namespace paxoscope::ui {

/// Returns a self-contained HTML document in the light theme. Fails if a step is never reached.
Result<std::string> lesson_sheet(const Scenario& lesson, const RunOptions& options);

/// A part of a lecture. A title slide has no lesson.
struct HandoutPart {
  std::string title;
  std::string text;
  std::optional<Scenario> lesson = {};
};
/// Returns one such document for all parts.
Result<std::string> lecture_sheet(const std::string& title, std::span<const HandoutPart> parts);

}  // namespace paxoscope::ui
