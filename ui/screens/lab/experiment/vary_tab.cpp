#include <algorithm>
#include <string>
#include <vector>

#include "analysis/sweep/sweep_text.h"
#include "base/text.h"
#include "engine/run/place_text.h"
#include "engine/run/properties/downtime.h"
#include "ui/kit/frame_work.h"
#include "ui/screens/lab/experiment/experiment_tabs.h"
#include "ui/screens/lab/experiment/tab_column.h"
#include "ui/screens/slide/slide.h"
#include "ui/views/common/fields.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

void draw_vary_choices(Fields& fields, VaryTool& tool, const PlacedActions& actions, int columns) {
  std::vector<std::string> settings, measures, rivals;
  for (const Variation& setting : tool.settings()) {
    settings.push_back(capital(variation_title(setting)));
    for (const PlacedAction& placed : actions)
      if (setting.action != 0 && placed.number == setting.action)
        settings.back() += ": " + action_label(placed.action(), tool.asked().phrases.names);
  }
  for (const CurveMeasure& measure : tool.measures())
    measures.push_back(measure_name(measure, tool.asked().phrases));
  for (const auto* protocol : tool.protocols())
    rivals.push_back(rivals.empty() ? "No other protocol" : full_protocol_name(protocol->info()));
  rivals.emplace_back("All protocols");
  fields.columns(columns);
  if (const auto chosen = fields.select("Vary", settings, tool.setting())) tool.choose_setting(*chosen);
  if (std::string values = tool.values(); fields.line("Values", values, "", tool.problem().empty()))
    tool.type_values(values);
  if (columns == 2) fields.columns(columns);
  if (const auto chosen = fields.select("Plot", measures, tool.measure())) tool.choose_measure(*chosen);
  if (const auto chosen = fields.select("Compare with", rivals, tool.rival())) tool.choose_rival(*chosen);
}

std::string curve_gaps(const CurveChart& chart) {
  std::string gaps;
  for (const auto* protocol : curve_protocols(chart.points))
    append_sentences(gaps, curve_gaps_text(chart.points, protocol, chart.measure));
  return gaps;
}

std::string curve_figure_svg(const Frame& frame, const VaryTool& tool) {
  CurveChart chart = tool.chart();
  chart.selected = chart.own = std::nullopt;
  Slide slide;
  slide.title = concat(measure_name(chart.measure, tool.asked().phrases), " by ",
                       variation_title(chart.points.front().variation));
  slide.caption = concat("Simulated with Paxoscope's implementations. ",
                         curve_method(chart.measure, tool.curve().finished_seeds()));
  append_sentences(slide.caption, curve_omissions_text(chart.points));
  append_sentences(slide.caption, curve_gaps(chart));
  slide.caption_lines = 2;
  if (chart.measure.kind == CurveMeasure::Kind::downtime)
    slide.footnote = concat("Downtime: ", kDowntimeDefinition);
  slide.draw = [&](Context&, const Rect& area) {
    draw_curve_chart(area, chart,
                     [](const Rect&, const std::string&, const std::string&, bool) { return false; });
    return SymbolSet();
  };
  return slide_svg(frame, slide, {});
}

void draw_spot_runs(Context& context, TabColumn& column, const CurveChart& chart, const CurveSpot& spot) {
  const CurvePoint& point = chart.points[spot.point];
  const SweepRow& row = *point.row_of(spot.protocol);
  column.text(concat(full_protocol_name(spot.protocol->info()), " at ", variation_label(point.variation),
                     ": ", curve_value_text(row, chart.measure), "."),
              {14, 20, ink.text, 4, 4});
  const CurveValue value = curve_value(row, chart.measure);
  const bool is_answer = chart.measure.kind == CurveMeasure::Kind::answer;
  const bool has_failure = !row.incomplete.empty() || row.worst().outcome >= RunOutcome::stuck;
  const SeedResult* failed = !has_failure ? nullptr
                             : row.is_ranked() && row.worst().outcome >= RunOutcome::stuck
                                 ? &row.worst()
                                 : &row.incomplete.front();
  const std::pair<const char*, const SeedResult*> offers[] = {
      {"Watch the median run", value.middle},
      {is_answer ? "Watch a yes" : "Watch the highest", value.highest},
      {is_answer ? "Watch a no" : "Watch the lowest", value.lowest},
      {"Watch one that fails", failed}};
  Rect buttons = column.button_row();
  for (const auto& [word, run] : offers)
    if (run != nullptr && column.flow_button(buttons, {.word = word, .icon = icon::play}))
      ask(context,
          cmd::EditExperiment{cmd::EditExperiment::Kind::watch_point, static_cast<int64_t>(run->seed)});
}

void draw_curve_exports(Context& context, TabColumn& column, VaryTool& tool) {
  constexpr uint32_t kMoreSeeds = 100;
  Curve& curve = tool.curve();
  Rect row = column.button_row();
  if (column.flow_button(row, {.word = "Export CSV"}))
    ask(context, cmd::Share{ShareKind::results_csv, curve_csv(curve.points(), tool.asked())});
  if (column.flow_button(row, {.word = "Export figure"}))
    ask(context, cmd::Share{ShareKind::figure_svg, curve_figure_svg(context.frame, tool)});
  const uint32_t more = curve.seeds() < kDefaultSweepSeeds ? kDefaultSweepSeeds : kMoreSeeds;
  if (more > curve.seeds() && column.flow_button(row, {.word = concat("Continue to ", more, " seeds")}))
    curve.set_seeds(more);
}

void draw_curve(Context& context, const Rect& area, VaryTool& tool) {
  Curve& curve = tool.curve();
  TabColumn column(context, "vary", area);
  if (tool.is_visiting())
    if (Rect row = column.button_row();
        column.flow_button(row, {.word = "Back to your run", .style = ButtonStyle::primary}))
      ask(context, cmd::RestoreRun{});
  const std::string omissions = curve_omissions_text(curve.points());
  for (const std::string* problem : {&tool.problem(), &curve.refusal(), &omissions})
    if (!problem->empty()) column.text(*problem, {13, 18, ink.danger, 4, 4});
  const CurveChart chart = tool.chart();
  if (curve.finished_seeds() > 0) {
    const float height = std::clamp(area.max.y - column.y() - px(phone() ? 110 : 66), px(190), px(420));
    if (const auto spot = draw_curve_chart(column.row(height), chart, column.chart_button())) {
      tool.select(*spot);
      context.animating = true;
    }
    column.space(4);
    if (chart.selected) draw_spot_runs(context, column, chart, *chart.selected);
  }
  if (curve.is_running()) {
    if (column.progress(concat("Playing seed ", curve.finished_seeds() + 1, " of ", curve.seeds()),
                        curve.finished_seeds(), curve.seeds()))
      curve.set_seeds(curve.finished_seeds());
    return;
  }
  if (curve.points().empty()) return;
  if (curve.finished_seeds() == 0) {
    if (Rect row = column.button_row(); column.flow_button(row, {.word = "Continue"}))
      curve.set_seeds(kDefaultSweepSeeds);
    return;
  }
  if (const std::string gaps = curve_gaps(chart); !gaps.empty())
    column.text(gaps, {13, 18, ink.danger, 6, 4});
  draw_curve_exports(context, column, tool);
  column.text(
      concat(curve_method(chart.measure, curve.finished_seeds()),
             chart.measure.kind == CurveMeasure::Kind::downtime ? concat(" Downtime: ", kDowntimeDefinition)
                                                                : ""),
      {13, 18, ink.text2, 0, 4});
}

}  // namespace

void draw_vary_tab(Context& context, const Rect& area, ExperimentEditor& editor) {
  VaryTool& tool = editor.vary();
  context.animating |= tool.curve().is_running();
  work_for_one_frame([&] { return tool.advance(*context.frame.run); });
  const int columns = area.width() < px(600) ? 2 : 4;
  const float split = area.min.y + (tool.is_visiting() ? 0 : Fields::columns_height(4 / columns));
  draw_curve(context, {{area.min.x, split}, area.max}, tool);
  if (!tool.is_visiting()) {
    Fields fields(context, context.memory.of<FieldState>("vary fields"), {area.min, {area.max.x, split}},
                  10'000);
    draw_vary_choices(fields, tool, editor.actions(), columns);
    fields.finish();
  }
  context.animating |= tool.curve().is_running();
}

}  // namespace paxoscope::ui
