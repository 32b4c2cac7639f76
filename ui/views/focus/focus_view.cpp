#include "ui/views/focus/focus_view.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/widgets.h"
#include "ui/views/certificates/certificate_layout.h"
#include "ui/views/certificates/certificate_view.h"
#include "ui/views/clocks/clock_picture.h"
#include "ui/views/configurations/configurations_view.h"
#include "ui/views/election/election_view.h"
#include "ui/views/election/suspicion_view.h"
#include "ui/views/history/lesson_history.h"
#include "ui/views/log_view/entry_focus.h"
#include "ui/views/log_view/log_view.h"
#include "ui/views/shadow/life_line.h"
#include "ui/views/shadow/shadow_rows.h"

namespace paxoscope::ui {
namespace {

constexpr float kFocusMargin = 12;

ShadowStyle shadow_style_of(const FocusStyle& style) {
  return {.zoom = style.zoom, .shows_overwritten = !style.hides, .legend = style.legend};
}

LifeStyle life_style_of(const FocusStyle& style) {
  return {.zoom = style.zoom,
          .verdict = style.verdict,
          .brief = phone() || style.life == FocusStyle::Life::beside,
          .names_rule = false};
}

ElectionStyle election_style_of(const FocusStyle& style) {
  return {.zoom = style.zoom, .explanation = false};
}

/// Shows as much of the logs as fits, so that a migration can be followed, and highlights the newest
/// stop-sign.
LogStyle migration_log_style(const Observation& seen, const FocusStyle& style) {
  LogStyle log = teaching_log_style(seen, 12 * style.zoom);
  log.columns = static_cast<uint32_t>(std::clamp<LogIndex>(longest_log(seen) + 1, 6, 32));
  // Two lines leave room for both the command and, in a fetched entry, its donor.
  log.pitch = {72 * style.zoom, 34 * style.zoom};
  log.cell_height = 30 * style.zoom;
  log.cell.shows_overwritten = !style.hides;
  log.coloured_badges = true;
  log.footer = 24 * style.zoom;
  log.highlighted_index = newest_stop_sign(seen);
  log.highlight_caption = seen.words.stop_sign;
  log.right_margin = 24 * style.zoom;
  return log;
}

struct ShadowPlaces {
  Rect rows;
  Rect card;  ///< Empty if no life is shown.
};

ShadowPlaces place_shadow_log(const Observation& seen, const Rect& area, const FocusStyle& style) {
  ShadowPlaces places{{area.min, {area.max.x, area.min.y + shadow_rows_height(seen, shadow_style_of(style))}},
                      {}};
  const FutureLife* life = focused_life(seen, style.focus);
  if (life == nullptr || style.life == FocusStyle::Life::hidden) return places;
  places.card = {{area.min.x + px(kFocusMargin), places.rows.max.y}, {area.max.x - px(kFocusMargin), 0}};
  if (style.life == FocusStyle::Life::beside) {
    places.rows.max.x = area.max.x - px(300 * style.zoom);
    places.card.min = {places.rows.max.x + px(kFocusMargin), area.min.y};
  }
  places.card.max.y =
      places.card.min.y + life_card_height(seen, *life, places.card.width(), life_style_of(style));
  return places;
}

float cards_height(const Observation& seen, float width, const FocusStyle& style) {
  return configurations_height(seen, width - 2 * px(kFocusMargin), style.zoom) + px(4);
}

}  // namespace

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
      return seen.has_log && !seen.decides_one_value;
    case StepView::history:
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
  if (style.focus.view == StepView::configurations) {
    const LogStyle log = migration_log_style(seen, style);
    return cards_height(seen, width, style) + px(log.header + log.footer + 2) +
           px(log.pitch.y) * static_cast<float>(seen.servers.size());
  }
  if (style.focus.view == StepView::history) return lesson_history_height(context, style.zoom);
  const ShadowPlaces places = place_shadow_log(seen, {{0, 0}, {width, 0}}, style);
  return std::max(places.rows.max.y, places.card.max.y);
}

SymbolSet draw_focus_view(Context& context, const Rect& area, const FocusStyle& style) {
  const Observation& seen = context.frame.observation;
  const Rect inner{{area.min.x + px(kFocusMargin), area.min.y}, {area.max.x - px(kFocusMargin), area.max.y}};
  if (shows_events(style.focus.view)) {
    draw_clock_picture(context, inner, style.focus, style.zoom, !style.hides);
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
  if (style.focus.view == StepView::history) {
    draw_lesson_history(context, area, style.zoom);
    return {};
  }
  if (style.focus.view == StepView::configurations) {
    draw_configurations(context, inner, style.zoom);
    const LogStyle log = migration_log_style(seen, style);
    const Rect below{{area.min.x, area.min.y + cards_height(seen, area.width(), style)}, area.max};
    draw_log_view(context, lay_out_logs(context, below, log), log);
  } else {
    const FutureLife* life = focused_life(seen, style.focus);
    const ShadowPlaces places = place_shadow_log(seen, area, style);
    draw_shadow_rows(context, places.rows, shadow_style_of(style), life);
    if (life != nullptr && places.card.height() > 0)
      draw_life_card(context, places.card, *life, life_style_of(style));
  }
  SymbolSet symbols;
  symbols.add_logs(seen, !style.hides);
  return symbols;
}

}  // namespace paxoscope::ui
