#include "ui/screens/lab/class_vote.h"

#include <utility>

#include "base/text.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

void ClassVote::begin(Prediction prediction, const Place& place) {
  asked_ = {};
  for (const Prediction::Option& option : prediction.options) asked_.options.push_back({option.words});
  prediction_ = std::move(prediction);
  asked_at_ = place;
  revealed_at_.reset();
}

void ClassVote::follow(const Place& place) {
  if (!prediction_) return;
  if (place < asked_at_ || (revealed_at_ && place > *revealed_at_)) return end();
  const bool is_answered =
      place.is_at_rest || place.event >= prediction_->answering_event.value_or(UINT64_MAX);
  revealed_at_ = is_answered ? std::optional(place) : std::nullopt;
  asked_.right = is_answered ? std::optional(prediction_->right) : std::nullopt;
  asked_.open = place == asked_at_;
  if (!asked_.open) asked_.stop_typing();
}

bool ClassVote::take_key(unsigned character) {
  if (!is_shown()) return false;  // Afterwards, a late digit must not open a tool.
  if (const int number = digit_with_shift(character); number != 0)
    asked_.vote(static_cast<size_t>(number - 1), false);
  else if (character < '0' || character > '9')
    return false;
  else if (asked_.is_typing())
    asked_.type_digit(character - '0');
  else
    asked_.vote(asked_.option_of(character), true);
  return true;
}

void ClassVote::draw(Context& context, const Rect& area) {
  if (!prediction_) return;
  if (asked_.is_typing() && key_pressed(ImGuiKey_Backspace)) asked_.erase_digit();
  if (key_pressed(ImGuiKey_Enter)) asked_.stop_typing();
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line);
  const Rect line{{area.min.x + px(22), area.min.y + px(4)}, {area.max.x - px(22), area.min.y + px(40)}};
  const char* hint = asked_.open ? "Number keys count hands" : asked_.right ? "" : "Next leads to the answer";
  const float used =
      text(canvas(), {line.max.x, line.middle().y}, Align::right, Font::regular, 16, ink.text2, hint);
  elided_text({line.min.x, line.middle().y}, Font::semibold, 22, ink.text, prediction_->question,
              line.width() - used - px(12));
  context.semantics.add("class question", SemanticRole::text, prediction_->question, hint, line);
  LessonSizes sizes = sizes_of(LessonForm::lecture);
  sizes.option_words = 18;
  const Frame& frame = context.frame;
  const LessonLook look{
      frame.observation, frame.timeline, frame.shown_us, true, LessonForm::lecture, sizes, {}};
  if (const std::optional<size_t> pressed = draw_option_row(
          context, {{line.min.x, line.max.y + px(2)}, {line.max.x, area.max.y - px(8)}}, look, asked_))
    asked_.vote(*pressed, true);
}

}  // namespace paxoscope::ui
