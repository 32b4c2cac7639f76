#include "ui/screens/lab/class_vote.h"

#include <algorithm>
#include <utility>

#include "ui/kit/widgets.h"

namespace paxoscope::ui {

void ClassVote::begin(Prediction prediction, const Place& place) {
  poll_.take_up([&](const auto& tally) {
    const Prediction& earlier = tally.origin.prediction;
    return tally.origin.asked_at == place && earlier.question == prediction.question &&
           std::equal(earlier.options.begin(), earlier.options.end(), prediction.options.begin(),
                      prediction.options.end(),
                      [](const auto& a, const auto& b) { return a.words == b.words; });
  });
  Asked& asked = poll_.present.asked;
  if (asked.options.empty())
    for (const Prediction::Option& option : prediction.options) asked.options.push_back({option.words});
  poll_.present.origin = {std::move(prediction), place, std::nullopt};
  follow(place);
}

void ClassVote::close() {
  poll_.present.origin.is_closed = true;
  poll_.set_aside();
}

void ClassVote::close_all() {
  poll_.set_aside();
  std::erase_if(poll_.others, [](const auto& tally) { return tally.origin.revealed_at.has_value(); });
  for (auto& tally : poll_.others) tally.origin.is_closed = true;
}

void ClassVote::cancel() {
  if (!poll_.present.asked.stop_typing()) close();
}

bool ClassVote::has_pending_votes() const {
  const auto is_pending = [](const auto& tally) {
    return !tally.origin.revealed_at && tally.asked.all_hands() > 0;
  };
  return is_pending(poll_.present) || std::any_of(poll_.others.begin(), poll_.others.end(), is_pending);
}

void ClassVote::follow(const Place& place) {
  const auto covers = [&](const auto& tally) {
    return !tally.origin.is_closed && tally.origin.covers(place);
  };
  if (!(is_shown() && covers(poll_.present)) && !poll_.take_up(covers)) return;
  auto& [vote, asked] = poll_.present;
  const bool is_answered =
      place.is_at_rest || place.event >= vote.prediction.answering_event.value_or(UINT64_MAX);
  vote.revealed_at = is_answered ? std::optional(place) : std::nullopt;
  asked.right = is_answered ? std::optional(vote.prediction.right) : std::nullopt;
  asked.open = place == vote.asked_at;
  if (!asked.open) asked.stop_typing();
}

bool ClassVote::take_key(unsigned character) {
  // While the tally is shown, a late digit must not open a tool.
  return is_shown() && poll_.present.asked.take_vote_key(character);
}

void ClassVote::draw(Context& context, const Rect& area) {
  if (!is_shown()) return;
  Asked& asked = poll_.present.asked;
  const std::string& question = poll_.present.origin.prediction.question;
  asked.take_typing_keys();
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line);
  const Rect line{{area.min.x + px(22), area.min.y + px(4)}, {area.max.x - px(22), area.min.y + px(40)}};
  const char* hint = asked.open ? "Number keys count hands" : asked.right ? "" : "Next leads to the answer";
  const float used =
      text(canvas(), {line.max.x, line.middle().y}, Align::right, Font::regular, 16, ink.text2, hint);
  elided_text({line.min.x, line.middle().y}, Font::semibold, 22, ink.text, question,
              line.width() - used - px(12));
  context.semantics.add("class question", SemanticRole::text, question, hint, line);
  const Rect row{{line.min.x, line.max.y + px(2)}, {line.max.x, area.max.y - px(8)}};
  if (const auto pressed = draw_option_row(context, row, {.words = 18, .counts_hands = true}, asked))
    asked.vote(*pressed, true);
}

}  // namespace paxoscope::ui
