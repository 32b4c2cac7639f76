#include "ui/screens/sweep/sweep_table.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "analysis/sweep/sweep_text.h"
#include "base/quantity.h"
#include "base/text.h"
#include "trace/text_pool.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/verdict_chip.h"

namespace paxoscope::ui {
namespace {

constexpr size_t kDowntimeBins = 16;
constexpr float kStuckBarRoom = 44;  ///< Stuck runs have a bar of their own, beyond the end of the axis.

/// The left edges of the columns after the protocol's name.
struct SweepColumns {
  explicit SweepColumns(const Rect& area)
      : outcome(std::round(area.min.x + area.width() * 0.25f)),
        downtime(outcome + std::max(px(190), std::round(area.width() * 0.27f))),
        changes(area.max.x - px(60)) {}

  [[nodiscard]] float downtime_end() const { return changes - px(20); }

  float outcome, downtime, changes;
};

void draw_sweep_outcome(ImVec2 at, const SweepRow& row) {
  const RunOutcome worst = row.worst().outcome;
  const ImU32 colour = worst == RunOutcome::recovers   ? ink.ok
                       : worst == RunOutcome::unstable ? ink.text
                                                       : ink.danger;
  constexpr ProgressVerdict kShapes[] = {ProgressVerdict::available, ProgressVerdict::unstable,
                                         ProgressVerdict::stuck};
  const ImVec2 mark{at.x + px(8), at.y - px(9)};
  if (worst == RunOutcome::unsafe)
    cross(canvas(), mark, px(5), colour, px(2));
  else
    draw_verdict_shape(kShapes[static_cast<size_t>(worst)], mark, 7, colour);
  text({at.x + px(22), mark.y}, Font::semibold, 14, colour, run_outcome_name(worst));
  text({at.x + px(22), at.y + px(10)}, Font::regular, 12, ink.text2, worst_share_text(row));
}

void draw_downtime_histogram(const Rect& area, const SweepRow& row, TimeUs axis_us) {
  std::array<size_t, kDowntimeBins> bins{};
  for (const SeedResult& run : row.runs)
    if (run.outcome < RunOutcome::stuck)
      ++bins[static_cast<size_t>(run.downtime_us * TimeUs{kDowntimeBins} / axis_us)];
  const float base = area.max.y - px(19), axis_end = area.max.x - px(kStuckBarRoom),
              pitch = (axis_end - area.min.x) / kDowntimeBins;
  const auto bar = [&](float left, size_t count, ImU32 colour) {
    const float height =
        (base - area.min.y - px(5)) * static_cast<float>(count) / static_cast<float>(row.runs.size());
    if (count > 0)
      canvas().AddRectFilled({left, base - std::max(height, px(2))}, {left + pitch - px(1), base}, colour);
  };
  hairline(canvas(), {area.min.x, base}, {axis_end, base}, ink.line2);
  for (size_t bin = 0; bin < kDowntimeBins; ++bin)
    bar(area.min.x + pitch * static_cast<float>(bin), bins[bin], ink.body);
  const size_t stuck = row.count(RunOutcome::stuck);
  bar(area.max.x - pitch, stuck, ink.danger);
  if (row.median().outcome < RunOutcome::stuck)
    text({area.min.x, base + px(9)}, Font::regular, 12, ink.text2, "median " + downtime_text(row.median()));
  if (stuck > 0)
    text(canvas(), {area.max.x, base + px(9)}, Align::right, Font::regular, 12, ink.danger,
         concat(row.median().outcome < RunOutcome::stuck ? concat(stuck) : quantity(stuck, "seed"), " ",
                kStillDown));
}

}  // namespace

TimeUs downtime_axis_us(std::span<const SweepRow> rows) {
  TimeUs axis_us = 250'000;
  for (const SweepRow& row : rows)
    for (const SeedResult& run : row.runs)
      while (run.outcome < RunOutcome::stuck && run.downtime_us >= axis_us) axis_us *= 2;
  return axis_us;
}

void draw_sweep_heading(const Rect& area, TimeUs axis_us) {
  const SweepColumns columns(area);
  const float lower = area.max.y - px(11);
  const auto heading = [&](float x, const char* first, const char* second) {
    text({x, lower - px(17)}, Font::regular, 12, ink.text2, first);
    text({x, lower}, Font::regular, 12, ink.text2, second);
  };
  heading(area.min.x, "Protocol", "");
  heading(columns.outcome, "Worst outcome", "and its share of seeds");
  heading(columns.downtime, "Downtime for clients, all seeds", "0");
  heading(columns.changes, "Leader", "changes");
  text(canvas(), {columns.downtime_end() - px(kStuckBarRoom), lower}, Align::right, Font::regular, 12,
       ink.text2, format_metric(MetricDefinition::Unit::duration, axis_us));
}

void draw_sweep_row(Context& context, const Rect& area, const SweepRow& row, TimeUs axis_us) {
  const std::string name = full_protocol_name(row.protocol->info()), missed = incomplete_text(row);
  const std::string changes = row.is_ranked() ? leader_changes_text(row) : "";
  std::string spoken =
      !row.is_ranked()
          ? ""
          : concat(run_outcome_name(row.worst().outcome), ", ", worst_share_text(row),
                   ". Median downtime: ", downtime_text(row.median()),
                   ". Worst: ", downtime_text(row.runs.back()), ". Leader changes: ", changes, ".");
  if (!missed.empty()) append_item(spoken, " ", missed);
  context.semantics.add(concat("sweep row ", row.protocol->info().id), SemanticRole::text, name, spoken,
                        area);
  const bool stacks = area.width() < px(kMinSweepTableWidth);
  const SweepColumns columns(area);
  const float middle = stacks ? area.min.y + px(22) : std::round(area.middle().y);
  const float name_width = stacks ? area.width() : columns.outcome - area.min.x - px(16);
  const std::string bold = concat("**", name, "**");
  paragraph(&canvas(), {area.min.x, middle - paragraph(nullptr, {}, name_width, 14, 17, 0, bold) / 2},
            name_width, 14, 17, ink.text, bold);
  if (!row.is_ranked()) {
    const ImVec2 at =
        stacks ? ImVec2{area.min.x, area.min.y + px(46)} : ImVec2{columns.outcome, middle - px(17)};
    paragraph(&canvas(), at, area.max.x - at.x, 13, 17, ink.text2, traces::without_markup(missed));
    return;
  }
  if (!missed.empty() && hovered(area)) tooltip(missed);
  if (stacks) {
    draw_sweep_outcome({area.min.x, area.min.y + px(59)}, row);
    text({area.min.x + px(22), area.min.y + px(85)}, Font::regular, 12, ink.text2,
         "Leader changes: " + changes);
    return draw_downtime_histogram({{area.min.x, area.min.y + px(90)}, area.max}, row, axis_us);
  }
  draw_sweep_outcome({columns.outcome, middle}, row);
  draw_downtime_histogram({{columns.downtime, area.min.y}, {columns.downtime_end(), area.max.y}}, row,
                          axis_us);
  text({columns.changes, middle}, Font::mono, 13, ink.text, changes);
}

}  // namespace paxoscope::ui
