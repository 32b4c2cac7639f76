#include "ui/views/figures/focus_figure.h"

#include <string>
#include <vector>

#include "base/text.h"
#include "ui/kit/names.h"
#include "ui/views/cluster/shop_view.h"
#include "ui/views/subjects/election/election_text.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

std::string focus_description(const Observation& seen, const StepFocus& focus) {
  std::string words;
  if (focus.view == StepView::election)
    for (const ServerView& server : seen.servers)
      words += concat(server_name(seen, server.id), ": ", election_summary(server), " ");
  if (const FutureLife* life = focus.view == StepView::shadow_log ? focused_life(seen, focus) : nullptr)
    for (const LifeAttempt& attempt : life->attempts)
      for (const LifeStage& stage : attempt.stages)
        words +=
            concat(shadow_entry_name(seen.names, attempt.entry), ": ", stage.title, ", ", stage.detail, ". ");
  return words;
}

}  // namespace

Figure focus_figure(const Frame& frame, const FocusStyle& style, float css_width) {
  // Measuring draws nothing, so the context's outputs are thrown away.
  DetachedState detached;
  const Context measuring = detached.context(frame);
  const char* name = style.focus.view == StepView::election        ? "Ballot leader election"
                     : shows_events(style.focus.view)              ? "Events"
                     : style.focus.view == StepView::suspicions    ? "Failure detectors"
                     : style.focus.view == StepView::certificates  ? "Certificates"
                     : shows_history(style.focus.view)             ? "Client history"
                     : style.focus.view == StepView::leader_change ? "Leader change"
                     : shows_other_runs(style.focus.view)          ? "Other runs"
                     : style.focus.view == StepView::shadow_log    ? "Shadow log"
                                                                   : "Configurations";
  Figure figure;
  figure.title = concat(name, " at ", time_label(frame.shown_us));
  figure.subtitle = figure_title(frame);
  figure.description = concat(figure.title, ". ", focus_description(frame.observation, style.focus));
  figure.size = {css_width, focus_view_height(measuring, px(css_width), style) / scale() + 8};
  figure.draw = [style](Context& context, const Rect& area) { return draw_focus_view(context, area, style); };
  return figure;
}

Figure shop_figure(const ClusterStyle& style) {
  Figure figure;
  figure.title = figure.description = "The shop's three servers, its warehouse and a customer";
  figure.size = {1200, 380};
  figure.draw = [style](Context& context, const Rect& area) {
    draw_shop_view(context, area, style);
    return SymbolSet();
  };
  return figure;
}

}  // namespace paxoscope::ui
