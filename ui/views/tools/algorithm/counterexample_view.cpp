#include "ui/views/tools/algorithm/counterexample_view.h"

#include <algorithm>
#include <cmath>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/run/run.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/debug_state.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kFindButtonWidth = 152, kPromptLine = 18;

float prompt_button_height() {
  return px(phone() ? 44 : 32);
}

/// Returns the width that the button leaves for the status.
float status_width(float prompt_width) {
  return prompt_width - px(kFindButtonWidth + 6);
}

std::string status_text(const DebugState& debug, const SearchPrompt& prompt) {
  return concat("**", debug.searching ? "Searching…" : prompt.status, "**");
}

/// Returns the height of the row with the status, its detail and the button.
float status_row_height(const DebugState& debug, const SearchPrompt& prompt, float width) {
  const float status =
      paragraph(nullptr, {}, status_width(width), 12, kPromptLine, 0, status_text(debug, prompt));
  return std::max(status + px(kPromptLine), prompt_button_height());
}

std::string inconclusive_text(const DebugState& debug) {
  return "**Inconclusive.** " + debug.inconclusive;
}

std::string verdict_of(const Diagnosis& diagnosis, const Run& run, Listing listing) {
  std::string verdict;
  if (!diagnosis.invariant.empty())
    verdict =
        concat("**", capital(diagnosis.invariant), " is violated** at event ", diagnosis.last_event, ".");
  else if (!diagnosis.missed_expectation.empty())
    verdict = concat("**No invariant is violated, but a liveness check fails:** “",
                     diagnosis.missed_expectation, "” does not hold.");
  else
    return "**With the current rules, nothing goes wrong in this run.** The steps describe the run without "
           "them.";
  if (!diagnosis.guilty_line.empty())
    verdict += concat(" ", capital(line_location(run, listing, diagnosis.guilty_line)),
                      " is disabled, and last changed the outcome at event ", diagnosis.guilty_event, ".");
  if (diagnosis.damage_event > diagnosis.last_event)
    verdict += concat(" **The damage shows** at event ", diagnosis.damage_event, ". ", diagnosis.damage);
  return verdict;
}

}  // namespace

void draw_disabled_background(const Rect& box) {
  rounded_rect(canvas(), box, px(6), mix(ink.bg1, ink.danger, 0.08f), mix(ink.bg1, ink.danger, 0.6f), px(1));
}

float search_prompt_height(const Frame& frame, const SearchPrompt& prompt, float width) {
  if (!prompt.has_button) return px(kPromptLine);
  const DebugState& debug = *frame.debug;
  const float row = status_row_height(debug, prompt, width);
  if (debug.inconclusive.empty()) return row;
  return row + px(6) + paragraph(nullptr, {}, width, 12, kPromptLine, 0, inconclusive_text(debug));
}

void draw_search_prompt(Context& context, const SearchPrompt& prompt, const Rect& area) {
  if (!prompt.has_button) {
    elided_text({area.min.x, area.middle().y}, Font::semibold, 12, prompt.alarming ? ink.danger : ink.text,
                prompt.status, area.width());
    context.semantics.add("disabled " + prompt.key, SemanticRole::text, prompt.status, prompt.detail, area);
    return;
  }
  const DebugState& debug = *context.frame.debug;
  const float width = status_width(area.width());
  const float row_bottom = area.min.y + status_row_height(debug, prompt, area.width());
  const std::string detail = debug.searching ? quantity(debug.explored_states, "state") : prompt.detail;
  const float status_top = area.min.y + (detail.empty() ? px(kPromptLine / 2) : 0);
  const float status_height =
      paragraph(&canvas(), {area.min.x, status_top}, width, 12, kPromptLine,
                prompt.alarming && !debug.searching ? ink.danger : ink.text, status_text(debug, prompt));
  if (!detail.empty())
    elided_text({area.min.x, status_top + status_height + px(kPromptLine / 2)}, Font::mono, 12, ink.text,
                detail, width);
  context.semantics.add("disabled " + prompt.key, SemanticRole::text,
                        debug.searching ? "Searching" : prompt.status, detail, area.min,
                        {area.min.x + width, row_bottom});

  const Rect target =
      around({area.max.x - px(kFindButtonWidth / 2), std::round((area.min.y + row_bottom) / 2)},
             px(kFindButtonWidth / 2), prompt_button_height() / 2);
  const std::string key = search_button_key(prompt);
  if (debug.searching) {
    if (button(context, key, target, ButtonStyle::outline, "Cancel the search", "Cancel", nullptr))
      ask(context, cmd::CancelCounterexample{});
  } else if (button(context, key, target, ButtonStyle::primary, "Find counterexample", "Find counterexample",
                    nullptr)) {
    ask(context, cmd::FindCounterexample{prompt.switch_id});
  }
  if (debug.inconclusive.empty()) return;
  paragraph(&canvas(), {area.min.x, row_bottom + px(6)}, area.width(), 12, kPromptLine, ink.body,
            inconclusive_text(debug));
  context.semantics.add("inconclusive " + prompt.key, SemanticRole::text, "Inconclusive", debug.inconclusive,
                        {area.min.x, row_bottom}, area.max);
}

float draw_diagnosis(Context& context, const Rect& column, float top, std::string_view key) {
  const Frame& frame = context.frame;
  if (frame.debug == nullptr || !frame.debug->diagnosis || frame.run == nullptr) return top;
  const Diagnosis& diagnosis = *frame.debug->diagnosis;
  const std::string verdict = verdict_of(diagnosis, *frame.run, frame.debug->listing(*frame.run));
  const float left = column.min.x + px(20), width = column.width() - px(40);
  const float text_bottom = top + px(10) + paragraph(nullptr, {}, width, 13, 20, 0, verdict);
  const bool has_line = !diagnosis.guilty_line.empty();
  const Rect target{{left, text_bottom + px(8)},
                    {left + px(168), text_bottom + px(8) + prompt_button_height()}};
  const Rect card{{column.min.x + px(8), top},
                  {column.max.x - px(8), (has_line ? target.max.y : text_bottom) + px(10)}};
  if (diagnosis.invariant.empty() && diagnosis.missed_expectation.empty())
    rounded_rect(canvas(), card, px(6), ink.bg2, ink.line, px(1));
  else
    draw_disabled_background(card);
  paragraph(&canvas(), {left, top + px(10)}, width, 13, 20, ink.text, verdict);
  std::string plain = verdict;
  std::erase(plain, '*');
  context.semantics.add(concat("diagnosis ", key), SemanticRole::text, "Counterexample", plain, card.min,
                        {card.max.x, text_bottom});
  if (has_line && button(context, concat("guilty line ", key), target, ButtonStyle::primary,
                         "Go to the offending line", "Go to the offending line", nullptr)) {
    ask(context, cmd::SeekEvent{diagnosis.guilty_event});
    ask(context, cmd::ShowCodeLine{diagnosis.guilty_line});
  }
  return card.max.y + px(8);
}

}  // namespace paxoscope::ui
