#include <cmath>

#include "base/text.h"
#include "check/invariant_text.h"
#include "protocols.h"
#include "ui/kit/draw.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/tools/inspector.h"
#include "ui/views/tools/traitor/tray_model.h"

namespace paxoscope::ui {
namespace {

constexpr float kChecksHead = 34, kChecksRow = 28, kLine = 18;  ///< kRow: of one line

void draw_state_mark(ImVec2 c, bool holds) {
  const ImU32 colour = holds ? ink.ok : ink.danger;
  canvas().AddCircleFilled(c, 8 * scale(), mix(ink.bg1, colour, 0.2f));
  const float s = scale();
  holds ? tick(canvas(), c, colour, 4 * s, 1.8f * s) : cross(canvas(), c, 3 * s, colour, 1.8f * s);
}

/// The events that prove a violation, as buttons; returns the height used. `context` null measures only.
float draw_events(Context* context, const Rect& area, float top, const std::string& check,
                  const std::vector<uint64_t>& events) {
  float x = area.min.x + px(42), y = top;
  for (uint64_t event : events) {
    const std::string word = concat("Event ", event);
    const float width = std::ceil(text_width(Font::regular, 13, word)) + px(20);
    if (x > area.min.x + px(42) && x + width > area.max.x - px(16)) x = area.min.x + px(42), y += px(32);
    const Rect box{{x, y}, {x + width, y + px(26)}};
    x += width + px(8);
    if (context == nullptr) continue;
    const std::string key = concat("violation ", check, " ", word);
    const Rect seen = inspector_scroll(*context).clipped(box);
    reveal_when_focused(*context, key, box);
    const bool shown = seen.height() > px(8);
    if (shown ? button(*context, key, box, ButtonStyle::outline, word, word, nullptr)
              : context->semantics.add(key, SemanticRole::button, word, "", seen)) {
      ask(*context, cmd::SeekEvent{event});
    }
  }
  return events.empty() ? 0 : y - top + px(34);
}

const std::vector<uint64_t>& proof_of(const Frame& frame, const std::string& check) {
  static const std::vector<uint64_t> none;
  if (frame.violations == nullptr) return none;
  for (const Violation& violation : *frame.violations)
    if (violation.check == check) return violation.events;
  return none;
}

/// What went wrong, and its events, below a row `row` high, all on a ground in danger's colour. Returns the height used below.
float draw_violation(Context& context, const Rect& area, float row_top, float row, const CheckView& check) {
  const float width = area.width() - px(42 + 16), top = row_top + row;
  const std::vector<uint64_t>& proof = proof_of(context.frame, check.id);
  const float words = paragraph(nullptr, {0, 0}, width, 13, 20, 0, check.text) + px(4);
  const float height = words + draw_events(nullptr, area, top, check.id, proof);
  canvas().AddRectFilled({area.min.x + px(8), row_top}, {area.max.x - px(8), top + height},
                         mix(ink.bg1, ink.danger, 0.1f), px(4));
  paragraph(&canvas(), {area.min.x + px(42), top}, width, 13, 20, ink.text, check.text);
  draw_events(&context, area, top + words, check.id, proof);
  return height + px(4);
}

/// Returns the full statement of an invariant, or an empty string if the protocol or the invariant is unknown.
std::string statement_of(const CheckView& check, const Observation& seen) {
  const auto* protocol = find_protocol(seen.protocol);
  const auto invariant = protocol != nullptr ? find_invariant(check.id, protocol->info()) : std::nullopt;
  return invariant ? invariant->description : "";
}

float draw_check(Context& context, const Rect& area, float top, const CheckView& check) {
  const float middle = top + px(14);
  // A long name takes more lines.
  const float room = area.width() - px(42 + 16 + 8) - text_width(Font::mono, 12, check.detail);
  const std::string name = check.holds ? check.name : concat("**", check.name, "**");
  const float row = px(kChecksRow - kLine) + paragraph(nullptr, {0, 0}, room, 13, kLine, 0, name);
  const float below = check.holds ? 0 : draw_violation(context, area, top, row, check);
  draw_state_mark({area.min.x + px(24), middle}, check.holds);
  text(canvas(), {area.max.x - px(16), middle}, Align::right, Font::mono, 12, ink.text2, check.detail);
  paragraph(&canvas(), {area.min.x + px(42), top + px((kChecksRow - kLine) / 2)}, room, 13, kLine, check.holds ? ink.text : ink.danger, name);
  const Rect seen = inspector_scroll(context).clipped({{area.min.x, top}, {area.max.x, top + row}});
  if (hovered(seen))
    if (const std::string statement = statement_of(check, context.frame.observation); !statement.empty()) tooltip(statement);
  context.semantics.add("check " + check.id, SemanticRole::text, check.name,
                        check.holds ? "holds, " + check.detail : "violated: " + check.text, seen);
  return row + below;
}

/// Says which servers the invariants leave out, if any, and returns the height used.
float draw_exemption(Context& context, const Rect& area, float top) {
  const Observation& seen = context.frame.observation;
  if (seen.byzantine.marked == 0) return 0;
  const std::string warning = tolerance_warning(seen);
  const std::string words = concat("The invariants cover only correct servers, so ", exemption_phrase(seen.byzantine, seen.names), ".",
                                   warning.empty() ? "" : " ", warning);
  const float height = px(12) + paragraph(&canvas(), {area.min.x + px(16), top + px(4)}, area.width() - px(32), 13, kLine,
                                          warning.empty() ? ink.text2 : ink.danger, words);
  context.semantics.add("checks exempt", SemanticRole::text, words, "",
                        inspector_scroll(context).clipped({{area.min.x, top}, {area.max.x, top + height}}));
  return height;
}

}  // namespace

float draw_checks(Context& context, const Rect& area) {
  const std::vector<CheckView>& checks = context.frame.observation.checks;
  size_t hold = 0;
  for (const CheckView& check : checks) hold += check.holds;
  const std::string count = concat(hold, " of ", checks.size(), " hold");
  const float middle = area.min.y + px(22);
  text({area.min.x + px(16), middle}, Font::semibold, 14, ink.text, "Invariants");
  text(canvas(), {area.max.x - px(16), middle}, Align::right, Font::regular, 12,
       hold == checks.size() ? ink.text2 : ink.danger, count);
  context.semantics.add("checks", SemanticRole::heading, "Invariants", count,
                        inspector_scroll(context).clipped({area.min, {area.max.x, area.min.y + px(kChecksHead)}}));
  float y = area.min.y + px(kChecksHead);
  y += draw_exemption(context, area, y);
  // What is wrong comes first.
  for (const bool holds : {false, true})
    for (const CheckView& check : checks)
      if (check.holds == holds) y += draw_check(context, area, y, check);
  return y + px(8);
}

}  // namespace paxoscope::ui
