// The editor's panel for the texts that end a lesson.
#include <algorithm>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/screens/author/field.h"
#include "ui/screens/author/screen.h"

namespace paxoscope::ui {
namespace {

// Each of these is within the limits of the scenario format.
constexpr size_t kSummaryFields = 3;
constexpr size_t kSummaryFieldBytes = 300;
constexpr size_t kSolvedFieldBytes = 600;

void framed_field(Context& context, const Rect& box, const std::string& label, std::string& value,
                  const FieldLook& look) {
  rounded_rect(canvas(), box, px(6), ink.bg0, ink.line2, px(1));
  text_field(context, label, grown(box, -px(2)), label, value, look);
}

}  // namespace

void AuthorScreen::draw_ending(Context& context, const Rect& area) {
  const float left = area.min.x + px(24), right = area.max.x - px(24);
  const float pitch = std::min(px(76), (area.height() - px(100)) / 4.5f);
  float y = area.min.y + px(16);
  text({left, y + px(14)}, Font::semibold, 16, ink.text, "Summary");
  y += px(34);
  summary_lines_.resize(kSummaryFields);
  draft_->summary.clear();
  for (size_t i = 0; i < kSummaryFields; ++i) {
    std::string& line = summary_lines_[i];
    framed_field(context, {{left, y}, {right, y + pitch - px(8)}}, concat("Summary line ", i + 1), line,
                 {Font::regular, 14, "A main point, shown when the lesson ends", kSummaryFieldBytes, true});
    if (line.find_first_not_of(' ') != std::string::npos) draft_->summary.push_back(line);
    y += pitch;
  }
  text({left, y + px(18)}, Font::semibold, 16, ink.text, "When the task is solved");
  if (draft_->task && button(context, "remove task", {{right - px(120), y + px(2)}, {right, y + px(34)}},
                             ButtonStyle::outline, "Remove the task", "Remove the task", nullptr))
    draft_->task.reset();
  y += px(38);
  if (!draft_->task) {
    paragraph(&canvas(), {left, y}, right - left, 13, 20, ink.text2,
              "This lesson has no task. To add one, save the lesson and add a [[task]] table to the file.");
    return;
  }
  framed_field(context, {{left, y}, {right, y + pitch * 1.5f}}, "Why the solution works",
               draft_->task->solved,
               {Font::regular, 14, "Explain why the solution works", kSolvedFieldBytes, true});
}

}  // namespace paxoscope::ui
