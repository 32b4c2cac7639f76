#include "ui/views/subjects/focus/focus_view.h"

#include <algorithm>
#include <cmath>

#include "analysis/subjects/shadow_picture.h"
#include "analysis/subjects/step_picture.h"
#include "engine/run/run.h"
#include "lesson/highlighted_entry.h"
#include "protocols.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/certificates/certificate_layout.h"
#include "ui/views/logs/certificates/certificate_view.h"
#include "ui/views/subjects/election/election_view.h"
#include "ui/views/subjects/election/suspicion_view.h"
#include "ui/views/subjects/focus/experiment_view.h"
#include "ui/views/subjects/focus/lesson_history.h"
#include "ui/views/subjects/subject_view.h"
#include "ui/views/timeline/clocks/clock_picture.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr float kFocusMargin = 12;

ElectionStyle election_style_of(const FocusStyle& style) {
  return {.zoom = style.zoom, .explanation = false};
}

float picture_text_size(const FocusStyle& style) {
  return std::round(13 * style.zoom);
}

/// A verdict could answer an open question.
StepView history_view_of(const FocusStyle& style) {
  return style.hides ? StepView::history : style.focus.view;
}

bool needs_simulator(StepView view) {
  return view == StepView::configurations || view == StepView::leader_change;
}

/// Returns whether a lesson uses `emphasize`, but never on a low-water mark. Its pictures then leave the mark
/// out, because its students may not have met it yet.
bool omits_low_water_mark(const Scenario& lesson) {
  for (const ScenarioStep& step : lesson.steps)
    for (const StepSubject& subject : step.picture.emphasis.subjects)
      if (std::find(subject.fields.begin(), subject.fields.end(), "own_mark") != subject.fields.end())
        return false;
  return states_emphasis(lesson);
}

SubjectPicture focused_shadow_log(const Observation& seen, const FocusStyle& style) {
  const FutureLife* life = focused_life(seen, style.focus);
  if (life == nullptr) life = latest_future(seen);
  if (life == nullptr) {
    SubjectPicture empty;
    empty.conclusion = {{"There is no future yet."}};
    return empty;
  }
  SubjectPicture picture = shadow_picture(
      seen,
      {.life = life,
       .explains = style.verdict,
       .is_about_mark = style.shows_marks,
       .sent_mark = style.shows_own_mark ? server_of(seen, life->server)->shadow_log.own_mark : 0,
       .other_logs = style.merges_logs ? ShadowRequest::OtherLogs::merged : ShadowRequest::OtherLogs::each});
  if (style.run != nullptr && omits_low_water_mark(style.run->scenario())) picture.shadow.mark = 0;
  return picture;
}

}  // namespace

FocusStyle with_picture(FocusStyle style, const Run& run, const Observation& seen, const Emphasis* emphasis) {
  if (needs_simulator(style.focus.view) && has_focus_view(seen, style.focus))
    style.picture = std::make_shared<SubjectPicture>(
        step_picture(run.simulation(), seen, style.focus.view, emphasis, style.hides));
  style.run = &run;
  return style;
}

std::optional<Subject> subject_of(StepView view) {
  if (view == StepView::election) return Subject::election;
  if (view == StepView::leader_change) return Subject::leader_change;
  if (view == StepView::shadow_log) return Subject::futures;
  if (view == StepView::configurations) return Subject::reconfiguration;
  return std::nullopt;
}

const FutureLife* focused_life(const Observation& seen, const StepFocus& focus) {
  const auto life = std::find_if(seen.lives.rbegin(), seen.lives.rend(),
                                 [&](const FutureLife& each) { return each.id == focus.future; });
  return life == seen.lives.rend() ? nullptr : &*life;
}

bool has_focus_view(const Observation& seen, const StepFocus& focus) {
  switch (focus.view) {
    case StepView::logs:
      return false;
    case StepView::certificates:
      return has_certificates(seen);
    case StepView::shadow_log:
      return seen.has_shadow_log;
    case StepView::events:
    case StepView::lamport_clocks:
    case StepView::vector_clocks:
      return true;
    case StepView::suspicions:
    case StepView::election:
      return seen.has_ballot_election;
    case StepView::configurations:
    case StepView::odds:
    case StepView::timeouts:
    case StepView::leader_change: {
      const Protocol<paxoscope::Command>* protocol = find_protocol(seen.protocol);
      return protocol != nullptr && protocol->info().subjects != nullptr &&
             protocol->info().subjects->has_leader();
    }
    case StepView::history:
    case StepView::linearization:
    case StepView::stale_read:
    case StepView::consistency:
      return has_lesson_history(seen);
  }
  return false;
}

float focus_view_height(const Context& context, float width, const FocusStyle& style) {
  const Observation& seen = context.frame.observation;
  if (shows_events(style.focus.view)) return clock_picture_height(seen, style.zoom);
  if (style.focus.view == StepView::suspicions) return suspicion_view_height(seen, {.zoom = style.zoom});
  if (style.focus.view == StepView::certificates) return certificates_height(seen, style.zoom);
  if (style.focus.view == StepView::election)
    return election_view_height(context, width, election_style_of(style));
  if (shows_history(style.focus.view))
    return lesson_history_height(context, width, history_view_of(style), style.zoom);
  const float inner = width - 2 * px(kFocusMargin), size = picture_text_size(style);
  if (shows_other_runs(style.focus.view))
    return style.run != nullptr ? experiment_view_height(*style.run, style.focus.view, inner, style.zoom) : 0;
  if (needs_simulator(style.focus.view))
    return style.picture ? subject_picture_height(inner, *style.picture, size) : 0;
  return subject_picture_height(inner, focused_shadow_log(seen, style), size);
}

SymbolSet draw_focus_view(Context& context, const Rect& area, const FocusStyle& style) {
  const Observation& seen = context.frame.observation;
  const Rect inner{{area.min.x + px(kFocusMargin), area.min.y}, {area.max.x - px(kFocusMargin), area.max.y}};
  if (shows_events(style.focus.view)) {
    draw_clock_picture(context, inner, style.focus, style.zoom, !style.hides);
    return {};
  }
  if (shows_other_runs(style.focus.view)) {
    if (style.run != nullptr)
      draw_experiment_view(context, inner, *style.run, style.focus.view, style.zoom, style.hides);
    return {};
  }
  if (style.focus.view == StepView::suspicions) {
    draw_suspicion_view(context, inner, {.zoom = style.zoom});
    return {};
  }
  if (style.focus.view == StepView::certificates) {
    const float half = std::min(area.width(), px(540 * style.zoom)) / 2;
    const Rect centred{{std::round(area.middle().x - half), area.min.y},
                       {std::round(area.middle().x + half), area.max.y}};
    return draw_certificates(context, centred, {.zoom = style.zoom, .notes = !style.hides});
  }
  if (style.focus.view == StepView::election) {
    draw_election_view(context, area, election_style_of(style));
    return {};
  }
  if (shows_history(style.focus.view)) {
    draw_lesson_history(context, area, history_view_of(style), style.zoom);
    return {};
  }
  if (!needs_simulator(style.focus.view))
    draw_subject_picture(context, inner, focused_shadow_log(seen, style), picture_text_size(style));
  else if (style.picture)
    draw_subject_picture(context, inner, *style.picture, picture_text_size(style));
  SymbolSet symbols;
  symbols.add_logs(seen, false);
  symbols.remove(Symbol::decided_line);
  return symbols;
}

}  // namespace paxoscope::ui
