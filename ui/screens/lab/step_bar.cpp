#include "ui/screens/lab/step_bar.h"

#include <algorithm>
#include <cmath>

#include "analysis/subjects/describe_subject.h"
#include "base/text.h"
#include "engine/recording/recording.h"
#include "engine/run/run.h"
#include "kinds/kinds.h"
#include "trace/text_pool.h"
#include "ui/kit/bar_button.h"
#include "ui/screens/lab/step_text.h"
#include "ui/views/common/progress_watch.h"
#include "ui/views/common/verdict_chip.h"
#include "ui/views/logs/entry_claims.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/tools/traitor/tray_model.h"

namespace paxoscope::ui {
namespace {

/// While a live cluster only exchanges heartbeats, the headline keeps its latest milestone.
bool shows_milestone(const Frame& frame) {
  const EventView& event = frame.observation.event;
  return frame.live != nullptr && frame.recording != nullptr && frame.playing && event.heartbeat &&
         !frame.timeline.marks.empty() && frame.timeline.marks.back().event <= event.number;
}

/// Returns whether the run has ended with a heartbeat or a timer, which says nothing about how it went.
bool ends_idle(const Frame& frame) {
  const EventView& event = frame.observation.event;
  return frame.run != nullptr && (event.heartbeat || event.kind == EventKind::timer) &&
         is_at_last_event(*frame.run) && kind_of(frame.observation).elects_leaders;
}

std::string step_headline(const Frame& frame) {
  if (ends_idle(frame)) return state_headline(frame.observation);
  if (shows_milestone(frame))
    return traces::without_markup("Latest: " + frame.recording->title(frame.timeline.marks.back().event));
  return frame.observation.event.title.empty() ? "Initial state" : frame.observation.event.title;
}

/// The button is equally wide in both states, so that a violation does not rewrap the headline.
void draw_safety_button(Context& context, const Rect& row) {
  const Observation& seen = context.frame.observation;
  const auto holding = std::count_if(seen.checks.begin(), seen.checks.end(),
                                     [](const CheckView& check) { return check.holds; });
  const bool safe = !has_violated_invariant(seen);
  // A crash or a stall is a failure, but breaks no safety rule.
  const TestedRun* test = failed_run(context.frame);
  const char* word = safe                                                             ? "Safe"
                     : test != nullptr && test->outcome == TestedRun::Outcome::failed ? "Failed"
                                                                                      : "Unsafe";
  const Rect rect{{row.max.x - px(84), row.min.y}, row.max};
  const ImU32 colour = safe ? ink.ok : ink.danger;
  rounded_rect(canvas(), rect, px(6),
               !safe           ? mix(ink.bg0, ink.danger, 0.16f)
               : hovered(rect) ? ink.bg2
                               : 0,
               safe ? ink.line2 : ink.danger, px(1));
  const Font face = safe ? Font::regular : Font::semibold;
  const float x = std::round(rect.middle().x - (text_width(face, 14, word) + px(21)) / 2);
  quorum_mark(canvas(), {x + px(8), rect.middle().y}, 8, safe);
  text({x + px(21), rect.middle().y}, face, 14, colour, word);
  const std::string exempt = exemption_phrase(seen.byzantine, seen.names);
  if (!exempt.empty() && hovered(rect))
    tooltip(concat("The invariants cover only correct servers, so ", exempt, "."));
  if (hot_area(context, "safety", rect, word,
               test != nullptr ? concat("the test fails at event ", test->event)
                               : concat(holding, " of ", seen.checks.size(), " invariants hold",
                                        exempt.empty() ? "" : "; ", exempt)))
    ask(context, cmd::ShowPanel{test != nullptr ? PanelId::failure : PanelId::invariants});
}

/// Returns the width of the verdict on progress; 0 if there is none. Where room is short, it has only its
/// shape.
float progress_button_width(const Context& context, const Rect& area) {
  const bool has_verdict = context.frame.progress != nullptr || context.frame.progress_is_hidden;
  // On a phone, the prompt of a waiting action needs the rest of the row.
  if (!has_verdict || (phone() && context.selection.picker.waits())) return 0;
  return px(phone() ? 44 : area.width() < px(600) ? 32 : 112);
}

void draw_progress_button(Context& context, const Rect& rect) {
  if (context.frame.progress_is_hidden) {
    constexpr char kReason[] = "It appears once you have answered the script's questions.";
    const BarButton look{.word = rect.width() > px(60) ? "Progress" : "",
                         .icon = icon::lock,
                         .label = "Hidden verdict on progress",
                         .value = kReason};
    if (bar_button(context, "progress", rect, look)) ask(context, cmd::ShowPanel{PanelId::script});
    if (hovered(rect)) tooltip(concat("The verdict on progress is hidden. ", kReason));
    return;
  }
  const ProgressWatch& progress = *context.frame.progress;
  draw_verdict_chip(progress, rect, 14, hovered(rect));
  const std::string summary = progress.summary();
  if (hovered(rect) && progress.report() != nullptr)
    tooltip(concat(progress.word(), ". Click for the explanation."));
  if (hot_area(context, "progress", rect, "Verdict on progress", concat(progress.word(), ". ", summary)))
    ask(context, cmd::ShowPanel{PanelId::progress});
}

}  // namespace

bool is_at_last_event(const Run& run) {
  // The first test spares most frames a copy of the state.
  return run.end_us() - run.now_us() <= 2 * run.scenario().world.election_timeout_us &&
         run.simulation().situation().world.next_event_us() > run.end_us();
}

float draw_verdict_buttons(Context& context, const Rect& row) {
  const float progress_width = progress_button_width(context, row);
  const float safety_right = row.max.x - (progress_width > 0 ? progress_width + px(phone() ? 4 : 8) : 0);
  draw_safety_button(context, {row.min, {safety_right, row.max.y}});
  if (progress_width > 0) draw_progress_button(context, {{row.max.x - progress_width, row.min.y}, row.max});
  return safety_right - px(84);
}

float draw_step_bar(Context& context, const Rect& area, const Rect& buttons) {
  const EventView& event = context.frame.observation.event;
  const std::string headline = step_headline(context.frame);
  const std::string reasons = ends_idle(context.frame) ? "The run ends here. Its last event: " + event.title
                              : event.reasons.empty()  ? event.subtitle
                                                       : event.reasons;
  const float gap = px(phone() ? 4 : 8), progress_width = progress_button_width(context, area);
  const float safety_right = buttons.max.x - (progress_width > 0 ? progress_width + gap : 0);
  const float why_right = safety_right - px(84) - gap;
  const Rect why{{why_right - px(56), buttons.min.y}, {why_right, buttons.max.y}};
  const bool beside_buttons = inside(buttons, area);
  const Rect box{{area.min.x + px(16), area.min.y + px(beside_buttons ? 9 : 6)},
                 {area.max.x - px(16), area.max.y - px(4)}};
  const StepTextBox space{beside_buttons ? why.min.x - px(12) - box.min.x : box.width(), box.width(),
                          box.height(), beside_buttons ? buttons.max.y + px(3) - box.min.y : 0};
  StepText fitted = fit_step_text(headline, reasons, space, area.width() < px(700) ? 16 : 20);

  fitted.headline_style.colour = ink.text;
  fitted.reasons_style.colour = ink.body;
  wrapped_text(&canvas(), box.min, space.headline_width, fitted.headline_style,
               fitted.headline.empty() ? "Open Why? to read about this step." : fitted.headline);
  wrapped_text(&canvas(),
               {box.min.x, box.min.y + std::max(fitted.headline_height, space.min_headline_height)},
               space.width, fitted.reasons_style, fitted.reasons);
  context.semantics.add("stage title", SemanticRole::heading, headline, reasons,
                        Rect{box.min, {box.min.x + space.headline_width, box.max.y}});
  if (beside_buttons)
    hairline(canvas(), {area.min.x, area.max.y - px(1)}, {area.max.x, area.max.y - px(1)}, ink.line);

  const char* dot_meaning = fitted.complete ? "" : "The explanation continues here";
  if (bar_button(context, "open why", why, {.word = "Why?", .value = dot_meaning}))
    ask(context, cmd::ShowPanel{PanelId::why});
  if (!fitted.complete) {
    canvas().AddCircleFilled({why.max.x - px(2), why.min.y + px(2)}, px(4), ink.accent);
    if (hovered(why)) tooltip(dot_meaning);
  }
  draw_safety_button(context, {buttons.min, {safety_right, buttons.max.y}});
  if (progress_width > 0)
    draw_progress_button(context, {{buttons.max.x - progress_width, buttons.min.y}, buttons.max});
  return why.min.x;
}

}  // namespace paxoscope::ui
