#include "ui/screens/lab/class_vote.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

void ClassVote::begin(Prediction prediction, const Place& place) {
  Asked asked;
  for (const Prediction::Option& option : prediction.options) asked.options.push_back({option.words});
  const auto earlier = std::find_if(hidden_.begin(), hidden_.end(), [&](const Vote& vote) {
    return vote.asked_at == place && vote.prediction.question == prediction.question &&
           std::equal(asked.options.begin(), asked.options.end(), vote.asked.options.begin(),
                      vote.asked.options.end(),
                      [](const Asked::Option& a, const Asked::Option& b) { return a.words == b.words; });
  });
  if (earlier != hidden_.end()) {
    asked.options = std::move(earlier->asked.options);
    hidden_.erase(earlier);
  }
  shown_ = Vote{.prediction = std::move(prediction), .asked_at = place, .asked = std::move(asked)};
}

void ClassVote::hide() {
  if (!shown_) return;
  shown_->asked.stop_typing();
  if (shown_->asked.all_hands() > 0) hidden_.insert(hidden_.begin(), std::move(*shown_));
  shown_.reset();
}

void ClassVote::close() {
  if (shown_) shown_->is_closed = true;
  hide();
}

void ClassVote::close_all() {
  hide();
  std::erase_if(hidden_, [](const Vote& vote) { return vote.revealed_at.has_value(); });
  for (Vote& vote : hidden_) vote.is_closed = true;
}

void ClassVote::cancel() {
  if (shown_ && shown_->asked.is_typing()) return shown_->asked.stop_typing();
  close();
}

bool ClassVote::has_pending_votes() const {
  const auto is_pending = [](const Vote& vote) { return !vote.revealed_at && vote.asked.all_hands() > 0; };
  return (shown_ && is_pending(*shown_)) || std::any_of(hidden_.begin(), hidden_.end(), is_pending);
}

void ClassVote::follow(const Place& place) {
  if (shown_ && !shown_->covers(place)) hide();
  if (!shown_) {
    const auto covering = std::find_if(hidden_.begin(), hidden_.end(), [&](const Vote& vote) {
      return !vote.is_closed && vote.covers(place);
    });
    if (covering == hidden_.end()) return;
    shown_ = std::move(*covering);
    hidden_.erase(covering);
  }
  Vote& vote = *shown_;
  const bool is_answered =
      place.is_at_rest || place.event >= vote.prediction.answering_event.value_or(UINT64_MAX);
  vote.revealed_at = is_answered ? std::optional(place) : std::nullopt;
  vote.asked.right = is_answered ? std::optional(vote.prediction.right) : std::nullopt;
  vote.asked.open = place == vote.asked_at;
  if (!vote.asked.open) vote.asked.stop_typing();
}

bool ClassVote::take_key(unsigned character) {
  if (!is_shown()) return false;  // Afterwards, a late digit must not open a tool.
  Asked& asked = shown_->asked;
  if (const int number = digit_with_shift(character); number != 0)
    asked.vote(static_cast<size_t>(number - 1), false);
  else if (character < '0' || character > '9')
    return false;
  else if (asked.is_typing())
    asked.type_digit(character - '0');
  else
    asked.vote(asked.option_of(character), true);
  return true;
}

void ClassVote::draw(Context& context, const Rect& area) {
  if (!shown_) return;
  Asked& asked = shown_->asked;
  if (asked.is_typing() && key_pressed(ImGuiKey_Backspace)) asked.erase_digit();
  if (key_pressed(ImGuiKey_Enter)) asked.stop_typing();
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line);
  const Rect line{{area.min.x + px(22), area.min.y + px(4)}, {area.max.x - px(22), area.min.y + px(40)}};
  const char* hint = asked.open ? "Number keys count hands" : asked.right ? "" : "Next leads to the answer";
  const float used =
      text(canvas(), {line.max.x, line.middle().y}, Align::right, Font::regular, 16, ink.text2, hint);
  elided_text({line.min.x, line.middle().y}, Font::semibold, 22, ink.text, shown_->prediction.question,
              line.width() - used - px(12));
  context.semantics.add("class question", SemanticRole::text, shown_->prediction.question, hint, line);
  LessonSizes sizes = sizes_of(LessonForm::lecture);
  sizes.option_words = 18;
  const Frame& frame = context.frame;
  const LessonLook look{
      frame.observation, frame.timeline, frame.shown_us, true, LessonForm::lecture, sizes, {}};
  if (const std::optional<size_t> pressed = draw_option_row(
          context, {{line.min.x, line.max.y + px(2)}, {line.max.x, area.max.y - px(8)}}, look, asked))
    asked.vote(*pressed, true);
}

}  // namespace paxoscope::ui
