#include "ui/views/figures/figure.h"

#include <algorithm>
#include <cfloat>

#include "base/text.h"
#include "kinds/kinds.h"
#include "scenarios/builtin.h"
#include "ui/kit/svg/svg_canvas.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/cluster_view.h"
#include "ui/views/cluster/links.h"
#include "ui/views/cluster/nodes.h"
#include "ui/views/figures/pictures.h"
#include "ui/views/log_column/log_grid.h"
#include "ui/views/log_column/registers.h"
#include "ui/views/logs/certificates/certificate_layout.h"
#include "ui/views/logs/certificates/certificate_view.h"
#include "ui/views/logs/state_table/state_table.h"
#include "ui/views/timeline/lab_timeline.h"
#include "ui/views/timeline/phase_diagram.h"
#include "ui/views/timeline/spacetime/lane_order.h"

namespace paxoscope::ui {
namespace {

constexpr float kFigureMargin = 16;

/// Draws the title, subtitle and caption. Returns their height.
float draw_figure_heading(const Figure& figure, float width) {
  const float left = px(kFigureMargin);
  const float room = width - 2 * left;
  text({left, px(22)}, Font::semibold, 16, ink.text, figure.title, room);
  float height = px(36);
  if (!figure.subtitle.empty()) {
    text({left, height + px(7)}, Font::regular, 12, ink.text2, figure.subtitle, room);
    height += px(20);
  }
  return height + paragraph(&canvas(), {left, height}, room, 14, 20, ink.body, figure.caption);
}

/// Returns the figure's title, with the protocol unless the title names it.
std::string figure_subject(const Frame& frame) {
  const std::string title = figure_title(frame);
  return title == frame.scenario.title ? concat(title, ", ", frame.observation.protocol) : title;
}

std::string describe_cluster(const Frame& frame) {
  const Observation& seen = frame.observation;
  std::string words = concat(figure_title(frame), " at ", time_label(frame.shown_us), ". ");
  for (const ServerView& server : seen.servers)
    words += concat(server_name(seen, server.id), ": ", server_state(server, seen), ". ");
  std::vector<LinkPair> pairs;
  merge_links(seen.links, pairs);
  for (const LinkPair& pair : pairs)
    if (pair.cut() || pair.one_way())
      words += concat(link_name(seen, pair.a, pair.b), " is ", link_state(seen, pair), ". ");
  return words;
}

Figure untitled_logs_figure(const Frame& frame) {
  Figure figure;
  figure.title = concat(kind_of(frame.observation).has_registers ? "Registers at " : "Logs at ",
                        time_label(frame.shown_us));
  figure.subtitle = figure_subject(frame);
  figure.description = figure_title(frame);
  return figure;
}

}  // namespace

std::string figure_title(const Frame& frame) {
  // A lab that was changed in Setup, or came from a link, keeps its title but not its ID.
  bool untitled = frame.scenario.title.empty();
  for (const char* id : {"lab", "empty-lab"})
    if (const BuiltinScenario* lab = find_builtin(id)) untitled |= frame.scenario.title == lab->title;
  if (!untitled) return frame.scenario.title;
  const size_t servers = frame.observation.servers.size();
  return concat(protocol_name(frame.observation.protocol), " with ", servers,
                servers == 1 ? " server" : " servers");
}

std::string figure_svg(const Frame& frame, const Figure& figure, const FigureOptions& options) {
  SvgCanvas svg(options.id_suffix, options.colour_hook);
  const CanvasRedirect redirect(svg);
  // A figure has the same layout on every device.
  const bool on_phone = phone();
  use_phone(false);

  Frame still = frame;
  still.playing = false;
  still.reduced_motion = false;
  DetachedState detached;
  Context context = detached.context(still);
  const float width = px(figure.size.x);
  const float top = options.title ? draw_figure_heading(figure, width) : 0;
  float bottom = top + px(figure.size.y);
  const SymbolSet symbols = figure.draw(context, {{0, top}, {width, bottom}});
  if (options.legend && symbols.bits != 0) {
    const Rect row{{px(kFigureMargin), bottom},
                   {width - px(kFigureMargin), bottom + px(figure.legend_size * 3)}};
    draw_legend_row(context, row, legend_items(symbols, still), figure.legend_size, Align::left);
    bottom = row.max.y;
  }
  use_phone(on_phone);
  return svg.document({{0, 0}, {width, bottom}}, ink.bg0, figure.title, figure.description);
}

Figure cluster_figure(const Frame& frame, const ClusterStyle& style, ImVec2 size) {
  const Observation& seen = frame.observation;
  Figure figure;
  figure.title = seen.event.title.empty() ? figure_title(frame) : seen.event.title;
  figure.subtitle = concat(figure_subject(frame), ", ", time_label(frame.shown_us));
  figure.description = describe_cluster(frame);
  figure.size = size;
  ClusterStyle passive = style;
  passive.input = ClusterStyle::Input::aim;
  figure.draw = [passive](Context& context, const Rect& area) {
    SymbolSet symbols = draw_cluster(context, area, passive).symbols;
    symbols.add(Symbol::epochs);
    return symbols;
  };
  return figure;
}

Figure logs_figure(const Frame& frame, const LogStyle& style) {
  const auto rows = static_cast<float>(frame.observation.servers.size());
  Figure figure = untitled_logs_figure(frame);
  figure.size = {style.head_width +
                     plan_ballot_columns(frame.observation, style.cell.text_size, FLT_MAX).width() +
                     style.pitch.x * static_cast<float>(style.columns) + style.right_margin + 1,
                 style.header + (style.pitch.y + style.band_height) * rows + style.footer + 1};
  figure.draw = [style](Context& context, const Rect& area) {
    draw_log_view(context, lay_out_logs(context, area, style), style);
    SymbolSet symbols;
    symbols.add_logs(context.frame.observation, style.cell.shows_overwritten);
    return symbols;
  };
  return figure;
}

Figure logs_figure(const Frame& frame) {
  const Observation& seen = frame.observation;
  const auto rows = static_cast<float>(seen.servers.size());
  Figure figure = untitled_logs_figure(frame);
  if (has_state_table(seen)) {
    figure.title = concat(state_table_heading(seen).title, " at ", time_label(frame.shown_us));
    figure.size = {720, state_table_height(seen) / scale()};
    figure.draw = [](Context& context, const Rect& area) {
      draw_state_table(context, area);
      return SymbolSet();
    };
  } else if (has_certificates(seen)) {
    figure.size = {720, certificates_height(seen, 1) / scale()};
    figure.draw = [](Context& context, const Rect& area) { return draw_certificates(context, area); };
  } else if (kind_of(seen).has_registers) {
    figure.size = {960, 80 + 32 * rows};
    figure.draw = [](Context& context, const Rect& area) {
      draw_registers(context, area);
      return SymbolSet();
    };
  } else {
    figure.size = {960, LabLogGrid::kIndexRow + 56 * rows + 1};
    figure.draw = [](Context& context, const Rect& area) {
      SymbolSet symbols = LabLogGrid(context, area, {.shadow_entries = false}).draw().common;
      symbols.add(Symbol::epochs);
      return symbols;
    };
  }
  return figure;
}

Figure timeline_figure(const Frame& frame, const TimelineView& visible) {
  Figure figure;
  figure.title = figure_title(frame);
  figure.description = visible.event_order ? "Messages in the order of their events"
                                           : concat("Messages from ", time_label(visible.from_us), " to ",
                                                    time_label(visible.to_us));
  const bool phases = shows_phases(visible, frame.observation);
  if (phases) figure.description = "Messages by phase";
  if (visible.clocks) figure.description = "Events with their logical timestamps";
  figure.size = {1200, 36 + 44 * static_cast<float>(lane_addresses(frame.observation).size())};
  figure.draw = [visible, phases](Context& context, const Rect& area) {
    context.timeline_view = visible;
    draw_chosen_timeline(context, area);
    SymbolSet symbols;
    symbols.add(Symbol::leader, !phases && !visible.clocks && !context.frame.timeline.leaders.empty());
    symbols.add(Symbol::epochs, !phases && !visible.clocks);
    symbols.add(Symbol::lost);
    return symbols;
  };
  return figure;
}

std::string stage_svg(const Frame& frame) {
  return figure_svg(frame, cluster_figure(frame, {.follows_links = true}));
}

std::string logs_svg(const Frame& frame) {
  return figure_svg(frame, logs_figure(frame));
}

std::string timeline_svg(const Observation& observation, const Timeline& timeline, const std::string& title,
                         const TimelineView& sight) {
  Scenario scenario;
  scenario.title = title;
  const std::vector<LessonStep> steps;
  const Frame frame{{scenario, steps, observation.time_us, timeline.last_time_us}, observation, timeline};
  return figure_svg(frame, timeline_figure(frame, sight));
}

}  // namespace paxoscope::ui
