#include "ui/views/cluster/stage.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "scenarios/recording/recording.h"
#include "scenarios/trace/text_pool.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/cluster_view.h"
#include "ui/views/cluster/stage_layout.h"
#include "ui/views/legend/lab_legend.h"
#include "ui/views/live/live_view.h"
#include "view/knowledge.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr float kLegend = 26, kLegendFrom = 330;  ///< a low stage needs its height for the servers

void open_faults(Context& context, const Rect& fault, std::string_view word) {
  if (context.frame.live != nullptr) draw_back_to_live(context, fault);
  if (context.frame.read_only) return;
  if (button(context, "add fault", fault, ButtonStyle::outline, "Inject fault", word, icon::bolt))
    open_menu(context, {Item::Kind::server, 0, 0, 0}, {fault.min.x, fault.max.y + px(4)});
}

/// Draws the Manage and Propose buttons to the left of `fault`, and returns the place of the leftmost one.
Rect open_proposers(Context& context, const Rect& fault) {
  if (context.frame.live != nullptr) return fault;  // The Back to live button is there.
  if (context.frame.read_only) return {{fault.max.x + px(8), fault.min.y}, {fault.max.x + px(8), fault.max.y}};
  const float gap = px(phone() ? 4 : 8), width = px(phone() ? 44 : 96);
  const Rect manage{{fault.min.x - gap - fault.height(), fault.min.y}, {fault.min.x - gap, fault.max.y}};
  if (hovered(manage)) tooltip("Manage clients, members and snapshots");
  if (button(context, "manage", manage, ButtonStyle::outline, "Manage the cluster", "", icon::sitemap))
    open_menu(context, kManageMenu, {manage.min.x, manage.max.y + px(4)});
  const Rect rect{{manage.min.x - gap - width, fault.min.y}, {manage.min.x - gap, fault.max.y}};
  if (button(context, "propose", rect, ButtonStyle::outline, "Propose", phone() ? "" : "Propose", icon::plus)) {
    open_menu(context, {Item::Kind::server, 0, 0, 0}, {rect.min.x, rect.max.y + px(4)});
    context.memory.of<MenuRequest>(kMenuRequest).proposes = true;
  }
  return rect;
}

/// Left of the faults, where there is no row for the legend.
Rect open_legend(Context& context, const Rect& fault) {
  const Rect rect{{fault.min.x - px(80), fault.min.y}, {fault.min.x - px(8), fault.max.y}};
  legend_button(context, "show legend", rect, "Legend", ButtonStyle::outline);
  return rect;
}

/// Left of what stands in the title: shows all again.
float open_whole(Context& context, const Rect& area, float right) {
  if (context.selection.zoom.factor <= 1) return right;
  const Rect rect{{right - px(phone() ? 52 : 92), area.min.y + px(phone() ? 4 : 8)}, {right - px(8), area.min.y + px(phone() ? 48 : 40)}};
  const std::string near = concat(std::lround(context.selection.zoom.factor * 100), "%");
  if (button(context, "whole stage", rect, ButtonStyle::outline, concat("Reset the zoom, currently ", near), phone() ? "" : near,
             icon::expand))
    context.selection.zoom = {}, context.animating = true;  // the next frame shows it
  return rect.min.x;
}

/// A phone has room for the event alone, in up to two lines.
void draw_phone_title(Context& context, const Rect& area, std::string_view title) {
  const Rect fault{{area.max.x - px(52), area.min.y + px(4)}, {area.max.x - px(8), area.min.y + px(48)}};
  const float x = area.min.x + px(16), room = open_whole(context, area, open_proposers(context, fault).min.x) - x - px(8);
  const std::string bold = concat("**", title, "**");
  const float height = paragraph(nullptr, {0, 0}, room, 14, 20, 0, bold);
  if (height > px(44))
    elided_text({x, area.min.y + px(25)}, Font::semibold, 14, ink.text, title, room);
  else
    paragraph(&canvas(), {x, area.min.y + px(25) - std::round(height / 2)}, room, 14, 20, ink.text, bold);
  context.semantics.add("stage title", SemanticRole::heading, title, context.frame.observation.event.subtitle,
                        {x, area.min.y + px(4)}, {x + room, area.min.y + px(48)});
  open_faults(context, fault, "");
}

/// While a live cluster only exchanges heartbeats, the headline keeps its latest milestone.
std::string stage_headline(const Frame& frame) {
  const EventView& event = frame.observation.event;
  const std::vector<MarkRecord>& marks = frame.timeline.marks;
  if (frame.live != nullptr && frame.recording != nullptr && frame.playing && event.heartbeat && !marks.empty() &&
      marks.back().event <= event.number)
    return traces::without_markup("Latest: " + frame.recording->title(marks.back().event));
  return event.title.empty() ? "Initial state" : event.title;
}

void draw_title(Context& context, const Rect& area, bool has_legend) {
  const EventView& event = context.frame.observation.event;
  const std::string title = stage_headline(context.frame);
  if (phone()) return draw_phone_title(context, area, title);
  const float width = px(120), x = area.min.x + px(16);
  const Rect fault{{area.max.x - px(16) - width, area.min.y + px(8)},
                   {area.max.x - px(16), area.min.y + px(40)}};
  const Rect propose = open_proposers(context, fault);
  const float room = open_whole(context, area, (has_legend ? propose : open_legend(context, propose)).min.x) - x - px(16);
  const bool fits = text_width(Font::semibold, 16, title) <= room;
  elided_text({x, area.min.y + px(20)}, Font::semibold, fits ? 16 : 14, ink.text, title, room);
  elided_text({x, area.min.y + px(43)}, Font::regular, 12, ink.text2, event.subtitle, room);
  context.semantics.add("stage title", SemanticRole::heading, title, event.subtitle, {x, area.min.y + px(8)},
                        {x + room, area.min.y + px(52)});
  open_faults(context, fault, "Inject fault");
}

/// The stage of what the frame says; `truth`: what is written below it speaks of that.
void draw_picture(Context& context, Context& truth, const Rect& area) {
  const bool limited = truth.selection.eyes != 0;
  const bool with_legend = (area.height() >= px(kLegendFrom) && !phone()) || limited;
  const Rect legend{{area.min.x + px(16), area.max.y - px(kLegend)}, {area.max.x - px(16), area.max.y - px(4)}};
  const float foot = with_legend ? legend.min.y : area.max.y;
  draw_title(context, area, with_legend && !limited);
  draw_cluster(context, {area.min, {area.max.x, foot}}, {.top_margin = kStageTitle});
  if (limited) {
    draw_eyes(truth, legend);
  } else if (with_legend) {
    draw_stage_legend(context, legend);
  }
}

}  // namespace

void draw_stage(Context& context, const Rect& area) {
  const ServerId eyes = context.selection.eyes;
  if (server_of(context.frame.observation, eyes) == nullptr) context.selection.eyes = 0;
  if (context.selection.eyes == 0) return draw_picture(context, context, area);
  const Observation known = as_seen_by(context.frame.observation, context.frame.timeline, eyes);
  const Timeline colours = colours_only(context.frame.timeline);
  const Frame limited = context.frame.with(known, colours);
  Context picture = context.with(limited);
  draw_picture(picture, context, area);
}

}  // namespace paxoscope::ui
