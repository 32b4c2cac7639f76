#include "ui/screens/sweep/sweep_screen.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "analysis/sweep/sweep_text.h"
#include "base/text.h"
#include "engine/run/properties/downtime.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/checkbox.h"
#include "ui/kit/frame_work.h"
#include "ui/screens/sweep/sweep_network.h"
#include "ui/screens/sweep/sweep_table.h"

namespace paxoscope::ui {
namespace {

constexpr float kSweepSidebar = 300, kSweepTickColumn = 44, kSweepWatchColumn = 92;

Rect sweep_cells_of(const Rect& row) {
  return {{row.min.x + px(kSweepTickColumn), row.min.y}, {row.max.x - px(kSweepWatchColumn), row.max.y}};
}

}  // namespace

void SweepScreen::open(SweepPlan plan) {
  network_ = observe_sweep_network(plan.scenario);
  sweep_.emplace(std::move(plan));
  scroll_.to_top();
}

std::vector<SweepRow> SweepScreen::exported_rows() const {
  std::vector<SweepRow> rows = sweep_->rows();
  std::erase_if(rows, [&](const SweepRow& row) {
    return std::count(unticked_.begin(), unticked_.end(), &row.protocol->info()) > 0;
  });
  return rows;
}

void SweepScreen::draw_page(Context& context, const Rect& area) {
  simulate(context);
  const float row_height = std::clamp(std::floor((area.height() / scale() - 272) / 8), 48.0f, 72.0f);
  const float split = area.min.x + (area.width() >= px(1100) ? px(kSweepSidebar) : 0);
  {
    Form form(context, scroll_, {{split, area.min.y}, area.max}, 1100);
    draw_results(context, form, row_height);
    if (split == area.min.x) return draw_setup(context, form);
  }
  canvas().AddRectFilled(area.min, {split, area.max.y}, ink.bg1);
  Form form(context, setup_scroll_, {area.min, {split, area.max.y}}, kSweepSidebar);
  draw_setup(context, form);
}

void SweepScreen::simulate(Context& context) {
  if (!sweep_->is_running()) return;
  context.animating = true;
  if (!work_for_one_frame([&] { return sweep_->advance(kEventsPerSlice); }))
    context.semantics.say(sweep_headline(sweep_->rows()));
}

void SweepScreen::draw_setup(Context& context, Form& form) {
  if (shell_.can_go_back && form.action("Back to the lab")) ask(context, cmd::Navigate{Section::lab});
  const Rect picture = form.row(px(220));
  rounded_rect(canvas(), picture, px(8), ink.bg0, ink.line, px(1));
  draw_sweep_network(context, picture, network_);
  for (const SweepSetting& setting : describe_sweep(plan())) {
    form.space(10);
    const Rect name = form.row(px(20));
    text({name.min.x, name.middle().y}, Font::regular, 13, ink.text2, setting.name);
    const Rect body = form.row(
        wrapped_text(&canvas(), {name.min.x, name.max.y}, form.width(), {.colour = ink.text}, setting.text));
    context.semantics.add(setting.name, SemanticRole::text, setting.name, setting.text, name.min, body.max);
  }
  form.space(16);
  if (form.action("Partition atlas")) ask(context, cmd::Share{ShareKind::connectivity_table});
}

void SweepScreen::draw_results(Context& context, Form& form, float css_row_height) {
  const std::vector<SweepRow> rows = sweep_->rows();
  if (sweep_->is_running()) {
    draw_progress(context, form);
  } else {
    form.title(sweep_headline(rows));
    form.paragraph(concat(sweep_remarks(rows), " Exports contain the ticked protocols."));
    draw_exports(context, form);
  }
  const TimeUs axis_us = downtime_axis_us(rows);
  const bool stacks = sweep_cells_of(form.row(0)).width() < px(kMinSweepTableWidth);
  if (stacks)
    form.paragraph(concat("The bars show downtimes from 0 to ",
                          format_metric(MetricDefinition::Unit::duration, axis_us), "."),
                   ink.text2);
  else
    draw_sweep_heading(sweep_cells_of(form.row(px(40))), axis_us);
  for (const SweepRow& row : rows)
    draw_row(context, form, form.row(px(stacks ? kStackedSweepRow : css_row_height)), row, axis_us);
  form.space(8);
  form.paragraph(concat("Downtime: ", kDowntimeDefinition,
                        " An outcome is the lab's verdict on progress at the end of a run. Watch opens the "
                        "worst seed there, with the reason."),
                 ink.text2);
}

void SweepScreen::draw_progress(Context& context, Form& form) {
  const uint32_t finished = sweep_->finished_seeds();
  form.title(concat("Playing seed ", finished + 1, " of ", plan().seeds));
  const Rect row = form.row(px(28)), bar = around(row.middle(), row.width() / 2, px(2));
  canvas().AddRectFilled(bar.min, bar.max, ink.bg3);
  canvas().AddRectFilled(
      bar.min,
      {bar.min.x + bar.width() * static_cast<float>(finished) / static_cast<float>(plan().seeds), bar.max.y},
      ink.accent);
  if (!form.action("Cancel")) return;
  if (finished > 0)
    sweep_->set_seeds(finished);
  else
    ask(context, cmd::LeaveScreen{});
}

void SweepScreen::draw_exports(Context& context, Form& form) {
  const std::vector<SweepRow> rows = exported_rows();
  if (form.action("Export slide (SVG)", ButtonStyle::primary, !rows.empty()))
    ask(context, cmd::ExportSweepSlide{ShareKind::figure_svg});
  if (can_share(context, ShareKind::figure_png) &&
      form.action("Slide as PNG", ButtonStyle::outline, !rows.empty()))
    ask(context, cmd::ExportSweepSlide{ShareKind::figure_png});
  if (form.action("Export CSV", ButtonStyle::outline, !rows.empty()))
    ask(context, cmd::Share{ShareKind::results_csv, sweep_csv(rows)});
  if (form.action("Copy link")) ask(context, cmd::Share{ShareKind::question_link, sweep_link(plan())});
  const uint32_t more = plan().seeds < kDefaultSweepSeeds ? kDefaultSweepSeeds
                        : plan().seeds < 100              ? 100
                                                          : kMaxSweepSeeds;
  if (more > plan().seeds && form.action(concat("Continue to ", more, " seeds"))) {
    sweep_->set_seeds(more);
    context.animating = true;
  }
}

void SweepScreen::draw_row(Context& context, Form& form, const Rect& area, const SweepRow& row,
                           TimeUs axis_us) {
  const ProtocolInfo& protocol = row.protocol->info();
  const std::string name = full_protocol_name(protocol), tick_label = "Export " + name,
                    watch_label = "Watch " + name;
  const float middle = std::round(area.middle().y), half = px(phone() ? 22 : 16);
  hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line);
  draw_sweep_row(context, sweep_cells_of(area), row, axis_us);
  const Rect box{{area.min.x, middle - half}, {area.min.x + px(kSweepTickColumn), middle + half}};
  const bool is_ticked = std::count(unticked_.begin(), unticked_.end(), &protocol) == 0;
  if (checkbox(context, tick_label, box, "", is_ticked, tick_label) && std::erase(unticked_, &protocol) == 0)
    unticked_.push_back(&protocol);
  const Rect watch{{area.max.x - px(kSweepWatchColumn - 8), middle - half}, {area.max.x, middle + half}};
  if (button(context, watch_label, watch, ButtonStyle::outline, watch_label, "Watch", icon::play))
    ask(context, cmd::WatchSweepRun{protocol.id, row.example().seed, row.example().last_event});
  form.follow_focus(tick_label, area);
  form.follow_focus(watch_label, area);
}

}  // namespace paxoscope::ui
