#include "ui/screens/lab/lab_announcer.h"

#include <utility>

#include "base/text.h"
#include "ui/screens/lesson/look.h"
#include "ui/views/tools/script/steps.h"

namespace paxoscope::ui {
namespace {

/// Returns what a screen reader says on reaching `step`, which is counted from 1.
std::string step_announcement(const std::vector<LessonStep>& steps, size_t step) {
  const LessonStep& reached = steps[step - 1];
  const std::string words =
      concat("Step ", step, " of ", steps.size(), ": ", reached.title, ". ", reached.text);
  return spoken(reached.question == nullptr ? words : concat(words, " Predict: ", reached.question->words));
}

}  // namespace

std::string LabAnnouncer::words_for_step(uint64_t event, const ToldStep& told, bool shows_notice) {
  // A step can change without the event, because the last one may share it.
  const std::string words =
      concat(told.headline, " ", told.reason, told.remark.empty() ? "" : " ", told.remark);
  const bool is_new = std::exchange(step_text_, words) != words;
  return std::exchange(event_, event) != event || (is_new && !shows_notice) ? words : "";
}

std::string LabAnnouncer::words_for_event(const EventView& event, const std::vector<LessonStep>& narration) {
  if (std::exchange(event_, event.number) == event.number) return "";
  std::string words = event.title;
  const int index = present_step(narration);
  const size_t step = index < 0 ? 0 : static_cast<size_t>(index) + 1;
  if (std::exchange(narration_step_, step) != step && step > 0) {
    if (!words.empty()) words += words.ends_with('.') ? " " : ". ";
    words += step_announcement(narration, step);
  }
  return words;
}

}  // namespace paxoscope::ui
