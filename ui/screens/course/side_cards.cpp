#include "ui/screens/course/side_cards.h"

#include <optional>
#include <string>
#include <vector>

#include "reference/pages.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/navigation.h"
#include "ui/chrome/wrapped_text.h"

namespace paxoscope::ui {
namespace {

struct CardButton {
  std::string key;
  std::string label;  ///< The accessible name.
  std::string caption;
  const char* icon = nullptr;
};

/// Draws a card with a title, a description and buttons at `at`, and moves `at` below it. Returns the index
/// of the button that was pressed.
std::optional<size_t> draw_button_card(Context& context, PageScroll& scroll, ImVec2& at, float width,
                                       const std::string& title, std::string_view description,
                                       const std::vector<CardButton>& buttons) {
  const float left = at.x + px(16), inner = width - px(32), description_top = at.y + px(38);
  const TextStyle style{Font::regular, 12, 18, ink.text2};
  const float description_bottom = description_top + wrapped_text(nullptr, {}, inner, style, description);
  FlowLayout flow({left, description_bottom + px(10)}, inner, control_height());
  std::vector<Rect> places;
  places.reserve(buttons.size());
  for (const CardButton& entry : buttons)
    places.push_back(flow.place(entry.caption, entry.icon != nullptr ? 44 : 24));
  const Rect card{at, {at.x + width, flow.bottom() + px(16)}};

  rounded_rect(canvas(), card, px(8), ink.bg1, ink.line, px(1));
  text({left, at.y + px(23)}, Font::semibold, 16, ink.text, title);
  wrapped_text(&canvas(), {left, description_top}, inner, style, description);
  context.semantics.add("card " + title, SemanticRole::heading, title, description, at,
                        {card.max.x, description_bottom});
  std::optional<size_t> chosen;
  for (size_t i = 0; i < buttons.size(); ++i) {
    if (button(context, buttons[i].key, places[i], ButtonStyle::outline, buttons[i].label, buttons[i].caption,
               buttons[i].icon))
      chosen = i;
    scroll.follow_focus(context, buttons[i].key, places[i]);
  }
  at.y = card.max.y + px(14);
  return chosen;
}

}  // namespace

float SideCards::draw(Context& context, PageScroll& scroll, ImVec2 top_left, float width,
                      Progress& progress) {
  if (draw_button_card(context, scroll, top_left, width, "Practice and exams",
                       "Questions generated from real runs, at three levels of difficulty.",
                       {{"open practice", "Choose questions", "Choose questions", icon::pencil}}))
    navigate(context, Section::practice);

  if (progress != Progress()) {
    const char* reset = confirming_reset_ ? "Confirm reset" : "Reset progress";
    const auto chosen =
        draw_button_card(context, scroll, top_left, width, "Your progress",
                         "Progress is stored on this device. Export it as a link to continue on another.",
                         {{"take progress", "Export progress", "Export progress", icon::share},
                          {"clear progress", reset, reset}});
    if (chosen == 0u) ask_share(context, ShareKind::progress_link);
    if (chosen == 1u && confirming_reset_) progress = {};
    if (chosen) confirming_reset_ = chosen == 1u && !confirming_reset_;
  }

  std::vector<CardButton> buttons;
  for (const reference::Page& page : reference::pages()) {
    const char* shape = page.id == reference::kGlossaryPage     ? icon::book
                        : page.id == reference::kInvariantsPage ? icon::check
                                                                : nullptr;
    buttons.push_back({"open page " + page.id, "Reference: " + page.title, page.title, shape});
  }
  const bool is_loaded = !buttons.empty();  // Otherwise the reference says what has become of its download.
  if (!is_loaded)
    buttons.push_back({"open reference", "Open the reference", "Open the reference", icon::book});
  if (const auto chosen = draw_button_card(
          context, scroll, top_left, width, "Reference sheets",
          "State, messages, rules and invariants, on one printable sheet per protocol.", buttons))
    ask(context, cmd::OpenReference{is_loaded ? reference::pages()[*chosen].id
                                              : std::string(reference::kGlossaryPage)});
  return top_left.y;
}

}  // namespace paxoscope::ui
