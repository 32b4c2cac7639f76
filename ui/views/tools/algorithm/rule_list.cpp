#include "ui/views/tools/algorithm/rule_list.h"

#include <cmath>
#include <utility>

#include "base/text.h"
#include "engine/run/run.h"
#include "protocols.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/debug_state.h"
#include "ui/views/tools/algorithm/code_listing.h"

namespace paxoscope::ui {

float draw_rule_list(Context& context, Scroll& scroll, const Rect& column, float top) {
  const Run& run = *context.frame.run;
  const PseudoCode& code = run.code().pseudo_code(context.frame.debug->listing(run));
  const float left = column.min.x + px(16), width = column.width() - px(32);
  text({left, top + px(14)}, Font::semibold, 14, ink.text, "Choose a rule to break");
  float y = top + px(30);
  for (const SwitchInfo& rule : find_protocol(run.options().protocol)->info().switches) {
    bool has_checkbox = false;
    for (const CodeHandler& handler : code.handlers)
      for (const CodeLine& line : handler.lines) has_checkbox |= line.checkbox && line.switch_id == rule.id;
    if (!has_checkbox) continue;
    const std::string title = switch_title(run, Listing::textbook, rule.id), key = concat("rule ", rule.id);
    const std::string effect = concat("Without it: ", rule.text);
    const Rect row{{left - px(8), y},
                   {left + width + px(8), y + px(30) + paragraph(nullptr, {}, width, 12, 17, 0, effect)}};
    if (hovered(scroll.clipped(row))) canvas().AddRectFilled(row.min, row.max, ink.bg2, px(4));
    elided_text({left, y + px(14)}, Font::semibold, 13, ink.accent, title, width);
    paragraph(&canvas(), {left, y + px(24)}, width, 12, 17, ink.body, effect);
    if (context.semantics.focused(key) &&
        std::exchange(context.memory.of<std::string>("focused rule"), key) != key)
      scroll.reveal(context, row.min.y, row.max.y);
    if (hot_area(context, key, scroll.clipped(row), "Show the rule: " + title, effect))
      ask(context, cmd::ShowCodeLine{rule.id});
    y = row.max.y;
  }
  return y + px(8);
}

}  // namespace paxoscope::ui
