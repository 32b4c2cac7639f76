#include "ui/kit/reveal.h"

#include "base/text.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

float reveal_button(Context& context, std::string_view key, const Rect& row, std::string_view question,
                    bool& revealed, float css_size) {
  const Rect rect{{row.max.x - px(5.5f * css_size), row.min.y}, row.max};
  const char* word = revealed ? "Hide" : "Reveal";
  const ImU32 fill = mix(revealed ? ink.bg1 : ink.accent, ink.text, hovered(rect) ? 0.12f : 0);
  rounded_rect(canvas(), rect, px(6), fill, revealed ? ink.line2 : 0, px(1));
  text(canvas(), rect.middle(), Align::centre, Font::semibold, css_size, revealed ? ink.text : ink.on_accent,
       word);
  if (hot_area(context, key, rect, concat(word, ": ", question), "")) {
    revealed = !revealed;
    context.animating = true;
  }
  return rect.min.x;
}

void reveal_row(Context& context, const Rect& row, std::string_view question, bool& revealed) {
  const Rect words{row.min, {row.max.x - px(80), row.max.y}};
  context.semantics.add(concat("question ", question), SemanticRole::heading, question, "", words);
  elided_text({row.min.x, row.middle().y}, Font::semibold,
              fitting_size(Font::semibold, 14, 12, question, words.width()), ink.text, question,
              words.width());
  reveal_button(context, concat("reveal ", question), row, question, revealed);
}

}  // namespace paxoscope::ui
