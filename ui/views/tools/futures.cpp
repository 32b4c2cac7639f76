// The Futures tool: the life of the selected future, or the list of all futures with their states and ages. The list is
// oldest first, keeps its end in view, and draws only the rows that are visible.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/draw.h"
#include "ui/kit/names.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/tools/panels.h"
#include "ui/views/logs/proposals.h"
#include "ui/views/tools/future_page.h"
#include "ui/views/log_column/future_selection.h"
#include "ui/views/timeline/timeline.h"
#include "ui/views/tools/watch/watch_bar.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kFuturesHead = 26, kFuturesRow = 28, kTallRow = 52;
/// Where columns begin, CSS pixels from the left edge; the age is counted from the right edge.
constexpr float kCommandAt = 80, kServerAt = 199, kBallotAt = 232, kStateAt = 306, kAgeAt = 160, kAgeBar = 84;

Scroll& futures_scroll(const Context& context) { return context.memory.of<Scroll>("futures"); }

/// "at 24: stop-sign ends config 1": what else there is to say of a state.
std::string outcome(const FutureView& future) {
  const bool placed = future.state == FutureState::accepted || future.state == FutureState::resolved;
  if (!placed || future.index == 0) {
    const bool lost = future.state == FutureState::unknown && future.reason.empty();
    return lost ? "lost when its server crashed" : future.reason;
  }
  const char* between = future.reason.empty() ? "" : ", ";
  return concat("at index ", future.index, between, future.reason);
}

/// Whole milliseconds are enough from ten on.
std::string age_text(TimeUs age_us) {
  return duration_value(age_us < 10'000 ? age_us : (age_us + 500) / 1000 * 1000).text;
}

/// Grey until it was accepted, then the ballot's colour; danger when it was cancelled.
void draw_age_bar(const Rect& bar, const FutureView& future, TimeUs full_us, ImU32 ballot) {
  const auto x_of = [&](TimeUs age_us) {
    const double share = std::min(static_cast<double>(age_us) / static_cast<double>(full_us), 1.0);
    return bar.min.x + std::max(px(3), static_cast<float>(share) * bar.width());
  };
  const bool cancelled = future.state == FutureState::cancelled;
  const float end = x_of(future.age_us);
  canvas().AddRectFilled(bar.min, bar.max, ink.line, px(3));
  canvas().AddRectFilled(bar.min, {end, bar.max.y}, cancelled ? ink.danger : ink.neutral.stroke, px(3));
  if (cancelled || future.accepted_after_us < 0) return;
  const float from = std::min(x_of(future.accepted_after_us), end - px(3));
  canvas().AddRectFilled({from, bar.min.y}, {end, bar.max.y}, ballot, px(3));
  canvas().AddRectFilled({from, bar.min.y}, {std::min(from + px(3), end), bar.max.y}, ballot);
}

/// Draws one frame of the view.
class FuturesView {
 public:
  FuturesView(Context& context, const Rect& area, bool wide) 
      : context_(context), lives_(context.frame.observation.lives), area_(area), wide_(wide) {}

  float pitch() const { return px(wide_ ? kFuturesRow : kTallRow); }

  void draw_head(float middle) {
    const std::string epoch = capital(context_.frame.observation.words.epoch);
    const std::pair<float, const char*> names[] = {{16, "Future"},
                                                   {kCommandAt, "Command"},
                                                   {kServerAt - 14, "Server"},
                                                   {kBallotAt, epoch.c_str()},
                                                   {kStateAt, "State"}};
    for (const auto& [at, name] : names) head(area_.min.x + px(at), middle, name);
    head(area_.max.x - px(kAgeAt), middle, "Age");
  }

  /// The longest age in sight, rounded up: what a full bar stands for.
  void measure(size_t first, size_t last) {
    const std::vector<FutureView>& futures = context_.frame.observation.futures;
    TimeUs longest = 50'000;
    for (size_t i = first; i < last; ++i) longest = std::max(longest, futures[i].age_us);
    full_us_ = tick_distance(longest);
  }

  void draw(const FutureView& future, const Rect& row) {
    const Item self = proposal_item(future.attempt_id, future.made_event);
    const std::string why = outcome(future), age = age_text(future.age_us);
    const Rect seen = futures_scroll(context_).clipped(row);
    const std::string key = concat("future ", future.id, " ", future.made_event);
    const size_t commands = context_.commands.size();
    const bool lit = offer_proposal(
        context_, key, seen, concat("Future ", future.id, " ", future.command),
        concat(future_word(future.state), why.empty() ? "" : " ", why, ", at server ", server_name(context_.frame.observation, future.server),
                ", ", context_.frame.observation.words.epoch, " ", epoch_name(context_.frame.observation, future.epoch), ", ", age),
        self, future.made_event, future.settled_event);
    const bool has_life = std::any_of(lives_.begin(), lives_.end(), [&](const FutureLife& life) { return life.attempt_id == future.attempt_id; });
    const bool is_pressed = context_.commands.size() > commands;
    if (is_pressed && has_life) lists_all_futures(context_.memory) = false;
    if (is_pressed && !has_life) watch_value(context_, future.server, "future " + future.id);
    if (context_.semantics.focused(key) && seen.height() < row.height())
      futures_scroll(context_).reveal(context_, row.min.y, row.max.y);
    if (lit) canvas().AddRectFilled(row.min, row.max, mix(ink.bg0, ink.accent, 0.12f), px(6));
    const ImU32 ballot = colours_of(future.epoch, context_.frame.timeline).stroke;
    if (wide_)
      draw_wide(future, row, why, age, ballot);
    else
      draw_tall(future, row, why, age, ballot);
    if (seen.height() > 0 && hovered(seen) && !why.empty()) tooltip(why);
  }

 private:
  static void head(float x, float middle, const char* name) {
    text({x, middle}, Font::regular, 12, ink.text2, name);
  }

  void draw_wide(const FutureView& future, const Rect& row, const std::string& why, const std::string& age,
                 ImU32 ballot) {
    const float middle = row.middle().y, left = area_.min.x, right = area_.max.x;
    hairline(canvas(), row.min, {row.max.x, row.min.y}, with_alpha(ink.line, 0.6f));
    const auto mono = [&](float css_x, float css_room, std::string_view words) {
      const bool fits = text_width(Font::mono, 13, words) <= px(css_room);
      text({left + px(css_x), middle}, Font::mono, fits ? 13 : 12, ink.text, words, px(css_room));
    };
    mono(16, kCommandAt - 20, future.id);
    mono(kCommandAt, kServerAt - kCommandAt - 12, future.command);
    server_badge(&canvas(), left + px(kServerAt - 4), middle, server_name(context_.frame.observation, future.server));
    if (future.epoch)
      epoch_chip(&canvas(), left + px(kBallotAt), middle, future.epoch, context_.frame);
    else text({left + px(kBallotAt + 7), middle}, Font::mono, 12, ink.text2, epoch_label({}));
    draw_state({left + px(kStateAt), middle}, right - px(kAgeAt + 12), future, why, ballot);
    draw_age_bar({{right - px(kAgeAt), middle - px(3)}, {right - px(kAgeAt - kAgeBar), middle + px(3)}}, future, full_us_,
                 ballot);
    text(canvas(), {right - px(16), middle}, Align::right, Font::mono, 12, ink.text2, age);
  }

  /// Two lines: what became of it, and what it is. A long reason stands behind what it is.
  void draw_tall(const FutureView& future, const Rect& row, const std::string& why, const std::string& age,
                 ImU32 ballot) {
    const float first = row.min.y + px(15), second = row.min.y + px(37), left = area_.min.x + px(16);
    hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
    const float right = area_.max.x - px(16);
    const float at = right - text(canvas(), {right, first}, Align::right, Font::mono, 12, ink.text2, age) - px(54);
    draw_age_bar({{at, first - px(3)}, {at + px(46), first + px(3)}}, future, full_us_, ballot);
    const float word = px(24 + 10) + text_width(Font::semibold, 13, future_word(future.state));
    const bool below = left + word + text_width(Font::regular, 12, why) > at - px(8);
    draw_state({left, first}, at - px(8), future, below ? std::string() : why, ballot);
    float x = left + server_badge(&canvas(), left - px(3), second, server_name(context_.frame.observation, future.server)) + px(2);
    x += text({x, second}, Font::mono, 12, ink.text2, future.id, px(88)) + px(10);
    const float chip = future.epoch ? epoch_chip(nullptr, 0, 0, future.epoch, context_.frame) : 0;
    x += text({x, second}, Font::mono, 13, ink.text, future.command, right - chip - px(8) - x) + px(10);
    const float room = right - chip - px(8) - x;
    if (below && room > px(24)) elided_text({x, second}, Font::regular, 12, ink.text2, why, room);
    if (future.epoch) epoch_chip(&canvas(), right - chip, second, future.epoch, context_.frame);
  }

  static void draw_state(ImVec2 at, float right, const FutureView& future, const std::string& why, ImU32 ballot) {
    draw_future_mark({at.x + px(8), at.y}, 8 * scale(), future.state, ink.bg0, ballot);
    float x = at.x + px(24);
    x += text({x, at.y}, Font::semibold, 13, ink.text, future_word(future.state)) + px(10);
    if (right - x > px(24)) elided_text({x, at.y}, Font::regular, 12, ink.text2, why, right - x);
  }

  Context& context_;
  const std::vector<FutureLife>& lives_;
  Rect area_;
  bool wide_;
  TimeUs full_us_ = 1;
};

void draw_future_list(Context& context, const Rect& area) {
  const std::vector<FutureView>& futures = context.frame.observation.futures;
  Rect list = area;
  const bool wide = area.width() >= px(kNarrowPanel);
  FuturesView view(context, area, wide);
  if (wide) {
    view.draw_head(list.min.y + px(13));
    list.min.y += px(kFuturesHead);
  }
  const float pitch = view.pitch(), height = pitch * static_cast<float>(futures.size()) + px(2);
  Scroll& rows = futures_scroll(context);
  rows.begin(context, list, height, true);
  // A row more on each side: the keyboard reaches what is not in sight.
  const auto row_at = [&](float y) { return static_cast<size_t>(std::max(0.0f, std::floor((y - rows.top()) / pitch))); };
  const size_t above = row_at(list.min.y), first = above > 0 ? above - 1 : 0;
  const size_t last = std::min(row_at(list.max.y) + 2, futures.size());
  view.measure(first, last);
  for (size_t i = first; i < last; ++i) {
    const float y = rows.top() + pitch * static_cast<float>(i);
    view.draw(futures[i], {{area.min.x + px(8), y}, {area.max.x - px(8), y + pitch}});
  }
  rows.end(height);
}

}  // namespace

void draw_futures(Context& context, const Rect& area) {
  const Observation& seen = context.frame.observation;
  if (seen.futures.empty() && seen.lives.empty())
    return draw_nothing_yet(context, area, "No futures yet",
                            seen.words.say("A server returns a future for each proposal. The future resolves with the index at which the command "
                                           "was decided, or is cancelled if it never will be.") +
                                (context.frame.read_only ? "" : " Choose Propose and click a server, or add a client."));
  // Only a shadow log records the stages of a future.
  if (seen.lives.empty()) return draw_future_list(context, area);

  bool& lists_all = lists_all_futures(context.memory);
  const std::string all = concat("All ", seen.futures.size());
  const BarButton toggle{.word = all, .label = "All futures", .opens_menu = true, .selected = lists_all};
  const float middle = area.min.y + px(26), half = px(phone() ? 22 : 14), right = area.max.x - px(16);
  const Rect button{{right - bar_button_width(toggle), middle - half}, {right, middle + half}};
  const Rect title{{area.min.x + px(16), button.min.y}, {button.min.x - px(8), button.max.y}};
  const Rect body{{area.min.x, area.min.y + px(50)}, area.max};
  const FutureLife* life = selected_life(seen, context.selection);
  if (lists_all) {
    text({title.min.x, middle}, Font::semibold, 16, ink.text, "All futures");
    draw_future_list(context, body);
  } else if (life != nullptr) {
    draw_future_title(context, title, *life);
    draw_future_page(context, body, *life);
  } else {
    draw_nothing_yet(context, body, "No future selected",
                     "This entry's future was resolved or cancelled long ago, so its history is no longer available. Rewind to see it.");
  }
  if (!bar_button(context, "all futures", button, toggle)) return;
  lists_all = !lists_all;
  context.animating = true;
}

}  // namespace paxoscope::ui
