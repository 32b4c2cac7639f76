#include "ui/screens/player/story_column.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "ui/chrome/search/page_scroll.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

/// Returns the room, in CSS pixels, that a picture's rows leave for a comparison or the suggestions.
float reserve_under_rows(float height) {
  return phone() || height < 320 ? 48 : 104;
}

/// Returns `style`, with the largest size up to its own at which `content` fits.
TextStyle fitted_style(TextStyle style, float width, float height, const std::string& content) {
  constexpr float kMinSize = 11, kLinePitch = 1.25f;
  for (;; --style.size) {
    style.line_height = std::round(style.size * kLinePitch);
    if (style.size <= kMinSize || wrapped_text(nullptr, {}, width, style, content) <= height) return style;
  }
}

/// Returns the height that the headline and the reason take of `box`. Without a canvas it only measures.
float write_headline(Canvas* target, const Rect& box, const ToldStep& told, bool is_lecture) {
  const auto write = [&](float top, float room, const TextStyle& style, const std::string& content) {
    return wrapped_text(target, {box.min.x, box.min.y + top}, box.width(),
                        fitted_style(style, box.width(), room, content), content);
  };
  const float top = px(2) + write(0, box.height() * 0.45f,
                                  {.face = Font::semibold,
                                   .size = phone()      ? 17.0f
                                           : is_lecture ? 30.0f
                                                        : 26.0f,
                                   .colour = ink.text},
                                  told.headline);
  return top + write(top, box.height() - top,
                     {.size = phone()      ? 14.0f
                              : is_lecture ? 25.0f
                                           : 18.0f,
                      .colour = ink.body},
                     told.reason);
}

float remark_padding() {
  return px(phone() ? 4 : 8);
}
float remark_text_width(float width) {
  return width - 3 * remark_padding() - px(2);
}

struct ColumnScroll {
  PageScroll scroll;
  uint64_t event = 0;  ///< Each step begins at the top.
};

class ColumnPainter {
 public:
  ColumnPainter(Context& context, const Rect& area, const StoryColumn& column)
      : context_(context),
        area_(area),
        column_(column),
        memory_(context.memory.of<ColumnScroll>("story column")),
        gap_(px(phone() ? 4 : 10)),
        is_low_(phone() || area.height() < px(300)),
        remark_style_(fitted_style({.size = phone() ? 13.0f : 17.0f, .colour = ink.body},
                                   remark_text_width(area.width()), std::max(area.height() * 0.3f, px(80)),
                                   column.told.remark)) {}

  void draw() {
    constexpr float kAnyHeight = 10'000;
    const bool is_whole_view = column_.strip != nullptr;
    const float head =
        is_whole_view ? write_headline(nullptr, {{}, {area_.width(), kAnyHeight}}, column_.told, false) + gap_
                      : 0;
    const float strip = is_whole_view ? px(44) : 0, remark = remark_height(),
                suggestions = suggestions_height(), cards = min_cards_height();
    const Rect room{
        {}, {area_.width(), is_whole_view ? kAnyHeight : area_.height() - remark - suggestions - cards}};
    const float size =
        fitting_picture_size(column_.picture, room, is_whole_view ? kAnyHeight : area_.height(),
                             px(reserve_under_rows(area_.height() / scale())));
    const float picture = subject_picture_height(area_.width(), column_.picture, size);
    const float height = std::max(area_.height(), head + picture + cards + remark + suggestions + strip);

    PageScroll& scroll = memory_.scroll;
    if (const uint64_t event = context_.frame.observation.event.number;
        std::exchange(memory_.event, event) != event && !context_.frame.playing)
      scroll.to_top();
    const Rect visible{{area_.min.x - px(6), area_.min.y}, {area_.max.x + px(6), area_.max.y}};
    const Within within(context_, visible);
    scroll.begin(context_, visible, height);
    const auto band = [&](float top, float bottom) {
      return Rect{{area_.min.x, scroll.top() + top}, {area_.max.x, scroll.top() + bottom}};
    };
    const float foot = height - strip - suggestions - remark;
    if (is_whole_view) draw_step_headline(context_, band(0, kAnyHeight), column_.told, false);
    draw_subject_picture(context_, band(head, head + picture), column_.picture, size, column_.change);
    if (cards > 0) draw_invitations(band(head + picture + gap_, foot));
    if (remark > 0) draw_remark(band(foot + gap_, foot + remark));
    if (suggestions > 0) draw_suggestions(band(foot + remark + gap_, height - strip));
    if (is_whole_view) draw_story_strip(context_, band(height - strip, height), *column_.strip);
    scroll.end(height);
    scroll.handle_arrow_keys(context_);
  }

 private:
  // Each of these heights includes the gap above the part, and is 0 without it.
  [[nodiscard]] float remark_height() const {
    if (column_.told.remark.empty()) return 0;
    return gap_ + remark_card_height(area_.width(), remark_style_, column_.told.remark);
  }
  [[nodiscard]] float suggestions_height() const {
    return column_.suggestions.empty() || context_.frame.read_only ? 0 : gap_ + px(is_low_ ? 44 : 92);
  }
  [[nodiscard]] float min_cards_height() const {
    const size_t rows = (column_.invitations.size() + 1) / 2;
    return rows == 0 ? 0 : gap_ + px(48) * static_cast<float>(rows);
  }

  void draw_remark(const Rect& card) const {
    draw_remark_card(card, remark_style_, column_.told.remark);
    context_.semantics.add("remark", SemanticRole::text, "The script says", column_.told.remark, card);
  }

  std::optional<size_t> draw_cards(const char* key, const Rect& area, const std::vector<ChoiceCard>& cards,
                                   size_t columns) {
    for (size_t i = 0; i < cards.size(); ++i)
      memory_.scroll.follow_focus(context_, concat(key, " ", i),
                                  choice_card_rect(area, cards.size(), columns, i));
    return draw_choice_cards(context_, key, area, cards, columns);
  }

  void draw_suggestions(Rect area) {
    if (!is_low_) {
      text({area.min.x, area.min.y + px(10)}, Font::regular, 15, ink.text2, "What next?");
      area.min.y += px(24);
    }
    std::vector<ChoiceCard> cards;
    for (const Suggestion& one : column_.suggestions) cards.push_back({one.title, one.question});
    if (const std::optional<size_t> chosen = draw_cards("suggestion", area, cards, kMaxSuggestions))
      perform_together(context_, column_.suggestions[*chosen].actions);
  }

  void draw_invitations(const Rect& area) {
    std::vector<ChoiceCard> cards;
    for (const Invitation& invitation : column_.invitations) cards.push_back(invitation.card);
    const size_t columns = area.height() >= px(phone() ? 48 : 60) * static_cast<float>(cards.size()) ? 1 : 2;
    if (const std::optional<size_t> chosen = draw_cards("demonstration", area, cards, columns))
      ask(context_, column_.invitations[*chosen].command);
  }

  Context& context_;
  Rect area_;
  const StoryColumn& column_;
  ColumnScroll& memory_;
  float gap_;
  bool is_low_;
  TextStyle remark_style_;
};

}  // namespace

float remark_card_height(float width, const TextStyle& style, const std::string& words) {
  return wrapped_text(nullptr, {}, remark_text_width(width), style, words) + 2 * remark_padding();
}

void draw_remark_card(const Rect& card, const TextStyle& style, const std::string& words) {
  rounded_rect(canvas(), card, px(4), ink.bg2, 0, 0);
  canvas().AddRectFilled(card.min, {card.min.x + px(3), card.max.y}, ink.accent);
  wrapped_text(&canvas(), {card.min.x + 2 * remark_padding() + px(2), card.min.y + remark_padding()},
               remark_text_width(card.width()), style, words);
}

void draw_step_headline(Context& context, const Rect& box, const ToldStep& told, bool is_lecture) {
  const float height = write_headline(&canvas(), box, told, is_lecture);
  context.semantics.add("stage title", SemanticRole::heading, told.headline, told.reason,
                        Rect{box.min, {box.max.x, box.min.y + height}});
}

void draw_story_column(Context& context, const Rect& area, const StoryColumn& column) {
  ColumnPainter(context, area, column).draw();
}

size_t rows_that_fit(float height, Subject subject) {
  constexpr float kRowHeight = 2.5f * kMinPictureText;
  // The headings take almost a row, and the configurations three more.
  const float rows = (height - reserve_under_rows(height)) / kRowHeight -
                     (subject == Subject::reconfiguration ? 3.6f : 0.6f);
  return static_cast<size_t>(std::max(rows, 0.0f));
}

}  // namespace paxoscope::ui
