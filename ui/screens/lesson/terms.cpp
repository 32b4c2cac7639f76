// The glossary in a lesson's sentence: a word says what it means where it stands.
#include <algorithm>
#include <cmath>
#include <set>

#include "base/text.h"
#include "engine/file/lesson_text.h"
#include "base/words.h"
#include "reference/glossary.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/look.h"

namespace paxoscope::ui {
namespace {

/// Below the word, or above it where a phone has no room below.
void draw_card(const Rect& word, const Rect& view, const LessonLook& look, const GlossaryTerm& term) {
  const float css = std::max(look.sizes.text * 0.84f, 14.0f), pad = px(css * 0.75f);
  const SentenceStyle style{css, css * 1.4f, ink.text, false, 0, Align::left};
  const float width = std::min(view.width() - px(24), px(css * 22)), inner = width - 2 * pad;
  const float height = sentence(nullptr, {0, 0}, inner, style, term.sentence) + 2 * pad * 0.8f;
  const float left = std::clamp(word.min.x - pad, view.min.x + px(12), view.max.x - px(12) - width);
  const float below = word.max.y + px(6), top = below + height < view.max.y ? below : word.min.y - px(6) - height;
  const Rect card{{std::round(left), std::round(top)}, {std::round(left + width), std::round(top + height)}};
  rounded_rect(overlay(), card, px(8), ink.bg2, ink.line2, px(1));
  sentence(&overlay(), {card.min.x + pad, card.min.y + pad * 0.8f}, inner, style, term.sentence);
}

bool has_word(std::string_view text, std::string_view word) {
  for (size_t at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1))
    if (at == 0 || text[at - 1] == ' ') return true;
  return false;
}

/// A row of dots under a word that is new.
void underline(const Rect& word, ImU32 colour) {
  const float y = std::round(word.max.y - px(1));
  dashed_line(canvas(), {word.min.x, y}, {word.max.x, y}, colour, line_width(1.5f), px(2), px(3));
}

}  // namespace

void draw_terms(Context& context, const Rect& view, const LessonLook& look, Terms& terms) {
  std::set<const GlossaryTerm*> shown;
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  const bool asks = pointer.x != terms.resting.x || pointer.y != terms.resting.y;
  if (asks) terms.resting = {-1, -1};
  if (ImGui::GetIO().MouseClicked[0]) terms.open.clear();
  for (const WordSpot& spot : terms.spots) {
    const GlossaryTerm* term = explain(spot.word, look.seen.protocol);
    if (term == nullptr || !phrase_in(std::string(term->sentence), terms.tells).empty()) continue;
    if (!shown.insert(term).second) continue;  // once in a sentence
    const auto forms = split_words(term->words);
    const bool is_new = std::none_of(forms.begin(), forms.end(), [&](std::string_view form) { return has_word(terms.met, form); });
    const std::string key = "term " + spot.word;
    const bool looked_at = (asks && hovered(spot.rect)) || context.semantics.focused(key) || terms.open == spot.word;
    if (is_new || looked_at) underline(spot.rect, looked_at ? ink.accent : ink.text3);
    if (looked_at) draw_card(spot.rect, view, look, *term);
    if (hot_area(context, key, spot.rect, "Definition of " + spot.word, term->sentence)) terms.open = spot.word;
  }
}

}  // namespace paxoscope::ui
