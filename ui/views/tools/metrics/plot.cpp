#include "ui/views/tools/metrics/plot.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "base/text.h"
#include "ui/kit/values.h"
#include "ui/kit/widgets.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {
namespace {

constexpr float kPlotTitleHeight = 34, kValueAxisWidth = 52;

std::string in_seconds(TimeUs time_us) {
  return format_decimal((time_us + 500) / 1000, 1000);
}

/// A low rate keeps two decimals, so that it is never rounded to an outage.
std::string format_rate(double per_second) {
  return per_second < 10 ? format_decimal(std::llround(per_second * 100), 100)
                         : concat(std::llround(per_second));
}

std::string describe_fault(const FaultInterval& fault) {
  return concat(fault.label, ", ", in_seconds(fault.from_us), "\u2013", in_seconds(fault.to_us), " s");
}

/// A vertical scale. Its values are thousandths of the plot's unit: microseconds, or 1/1000 operation per
/// second.
struct ValueScale {
  bool logarithmic = false;
  std::vector<int64_t> ticks;  ///< Ascending; the first and the last are the plot's edges.

  [[nodiscard]] float share(double value) const {
    const auto low = static_cast<double>(ticks.front()), high = static_cast<double>(ticks.back());
    value = std::clamp(value, low, high);
    return static_cast<float>(logarithmic ? std::log(value / low) / std::log(high / low)
                                          : (value - low) / (high - low));
  }
};

ValueScale latency_scale(std::span<const MetricsSeries> series) {
  TimeUs low = INT64_MAX, high = 0;
  for (const MetricsSeries& side : series) {
    for (const MetricsWindow& window : side.runs.front().plot_windows) {
      if (window.stats.completed == 0) continue;
      // A latency of 0, as of a single server, has no place on a log scale and is drawn at the lower edge.
      if (window.stats.p50_us > 0) low = std::min(low, window.stats.p50_us);
      high = std::max(high, window.stats.p99_us);
    }
  }
  low = std::min<TimeUs>(low, high > 0 ? high : 1'000);
  high = std::max(high, low);
  ValueScale scale{true, {1}};
  while (scale.ticks.back() <= high) {
    const int64_t next = tick_distance(scale.ticks.back() + 1);
    if (next < low) scale.ticks.clear();
    scale.ticks.push_back(next);
  }
  return scale;
}

ValueScale throughput_scale(std::span<const MetricsSeries> series) {
  double high = 1;
  for (const MetricsSeries& side : series)
    for (const MetricsWindow& window : side.runs.front().plot_windows)
      high = std::max(high, window.operations_per_second());
  const int64_t step = 1000 * tick_distance(static_cast<int64_t>(std::ceil(high / 4)));
  ValueScale scale{false, {0}};
  while (static_cast<double>(scale.ticks.back()) <= high * 1000)
    scale.ticks.push_back(scale.ticks.back() + step);
  return scale;
}

class MetricsPlot {
 public:
  MetricsPlot(Context& context, const Rect& area, std::span<const MetricsSeries> series,
              const PlotOptions& options)
      : context_(context),
        series_(series),
        options_(options),
        area_(area),
        field_{{area.min.x + px(kValueAxisWidth), area.min.y + px(kPlotTitleHeight)},
               {area.max.x - px(12), area.max.y - px(options.has_time_axis ? kTimeAxisHeight : 6)}},
        scale_(is_latency() ? latency_scale(series) : throughput_scale(series)) {
    for (const MetricsSeries& side : series) end_us_ = std::max(end_us_, side.runs.front().end_us);
  }

  void draw() {
    const float middle = area_.min.y + px(16);
    const float used = text({area_.min.x, middle}, Font::semibold, 13, ink.text, title());
    text({area_.min.x + used + px(8), middle}, Font::regular, 13, ink.text2,
         is_latency() ? "ms, log scale" : "completed operations per second");
    draw_faults();
    draw_value_axis();
    for (size_t side = 0; side < series_.size(); ++side) {
      if (is_latency()) draw_line(side, true);
      draw_line(side, false);
    }
    draw_playhead_and_time_axis();
    handle_pointer();
  }

 private:
  [[nodiscard]] bool is_latency() const { return options_.kind == PlotKind::latency; }
  [[nodiscard]] const char* title() const { return is_latency() ? "Commit latency" : "Throughput"; }
  [[nodiscard]] float x_of(TimeUs time_us) const {
    return field_.min.x +
           field_.width() * static_cast<float>(static_cast<double>(time_us) / static_cast<double>(end_us_));
  }
  [[nodiscard]] float y_of(double value) const {
    return field_.max.y - field_.height() * scale_.share(value);
  }
  [[nodiscard]] const std::vector<FaultInterval>& faults() const {
    return series_.front().runs.front().faults;
  }

  void draw_faults() {
    constexpr size_t kMaxSpokenFaults = 20;
    std::string spoken;
    for (size_t i = 0; i < faults().size(); ++i) {
      const FaultInterval& fault = faults()[i];
      const float left = std::round(x_of(fault.from_us)),
                  right = std::max(std::round(x_of(fault.to_us)), left + px(1));
      canvas().AddRectFilled({left, field_.min.y}, {right, field_.max.y}, with_alpha(ink.danger, 0.11f));
      if (right - left >= px(6))
        for (const float x : {left, right})
          dashed_line(canvas(), {x, field_.min.y}, {x, field_.max.y}, with_alpha(ink.danger, 0.7f), px(1),
                      px(3), px(3));
      if (!options_.names_faults || i >= kMaxSpokenFaults) continue;
      const std::string description = describe_fault(fault);
      spoken += concat(i == 0 ? "" : "; ", description);
      for (const std::string& label : {description, fault.label}) {
        if (text_width(Font::regular, 12, label) + px(16) > right - left) continue;
        text(canvas(), {right - px(8), field_.min.y + px(12)}, Align::right, Font::regular, 12, ink.danger,
             label);
        break;
      }
    }
    if (!spoken.empty())
      context_.semantics.add("metrics faults", SemanticRole::text, "Faults", spoken, field_);
  }

  void draw_value_axis() const {
    float last_y = field_.max.y + px(100);
    for (const int64_t tick : scale_.ticks) {
      const float y = std::round(y_of(static_cast<double>(tick)));
      if (last_y - y < px(16)) continue;
      last_y = y;
      hairline(canvas(), {field_.min.x, y}, {field_.max.x, y},
               tick == scale_.ticks.front() ? ink.line2 : ink.line);
      text(canvas(), {field_.min.x - px(8), y}, Align::right, Font::mono, 11, ink.text2,
           format_decimal(tick, 1000));
    }
  }

  /// Draws one series' throughput, median latency or, if `tail` is set, p99 latency.
  void draw_line(size_t side, bool tail) const {
    const ImU32 colour = series_colour(side);
    std::vector<ImVec2> points;
    // The markers of two series alternate, so that neither hides the other's.
    float next_marker = field_.min.x + px(20 + 32 * static_cast<float>(side));
    const auto flush = [&] {
      const int count = static_cast<int>(points.size());
      if (tail && count == 1) canvas().AddCircle(points[0], px(2), colour, 0, px(1));
      if (tail && count > 1)
        canvas().AddDashedPolyline(points.data(), count, colour, line_width(1), px(4), px(3));
      if (!tail && count > 1)
        canvas().AddPolyline(points.data(), count, colour, 0, line_width(side == 0 ? 2.5f : 1.5f));
      for (const ImVec2 point : points) {
        if (tail || (count > 1 && point.x < next_marker)) continue;
        draw_series_marker(point, side);
        while (next_marker <= point.x) next_marker += px(64);
      }
      points.clear();
    };
    for (const MetricsWindow& window : series_[side].runs.front().plot_windows) {
      if (is_latency() && window.stats.completed == 0) {
        flush();
        continue;
      }
      const double value = is_latency()
                               ? static_cast<double>(tail ? window.stats.p99_us : window.stats.p50_us)
                               : window.operations_per_second() * 1000;
      points.emplace_back(x_of((window.from_us + window.to_us) / 2), y_of(value));
    }
    flush();
  }

  void draw_playhead_and_time_axis() const {
    const TimeUs shown_us = std::min(context_.frame.shown_us, end_us_);
    const float x = std::round(x_of(shown_us));
    const float top = field_.min.y + px(options_.names_faults && !faults().empty() ? 24 : 0);
    const bool playhead = drawing_on_screen();
    if (playhead) canvas().AddRectFilled({x - px(1), top}, {x + px(1), field_.max.y}, ink.accent);
    if (!options_.has_time_axis) return;

    const float middle = field_.max.y + px(13);
    const std::string now = format_decimal(shown_us / 100'000, 10) + " s";
    const float half = text_width(Font::mono, 11, now) / 2 + px(6);
    const float centre =
        std::clamp(x, field_.min.x + half, std::max(field_.min.x + half, area_.max.x - half));
    const Rect chip = around({centre, middle}, half, px(9));
    const TimeUs step_us = tick_distance(
        std::max<TimeUs>(1'000, end_us_ * 80 / std::max<TimeUs>(std::lround(field_.width() / scale()), 1)));
    for (TimeUs time_us = 0; time_us <= end_us_; time_us += step_us) {
      const float at = std::round(x_of(time_us));
      hairline(canvas(), {at, field_.max.y}, {at, field_.max.y + px(4)}, ink.line2);
      const std::string label = in_seconds(time_us);
      const Rect box = around({at, middle}, text_width(Font::mono, 11, label) / 2 + px(2), px(8));
      if (!(playhead && overlap(box, chip)) && box.max.x <= area_.max.x)
        text(canvas(), {at, middle}, Align::centre, Font::mono, 11, ink.text2, label);
    }
    if (playhead) {
      canvas().AddRectFilled(chip.min, chip.max, ink.accent, px(4));
      text(canvas(), chip.middle(), Align::centre, Font::mono, 11, ink.on_accent, now);
    }
    text(canvas(), {field_.middle().x, field_.max.y + px(30)}, Align::centre, Font::regular, 12, ink.text2,
         "Simulated time (s)");
  }

  /// Returns the values of each side's window that contains `time_us`. The sides' windows have different
  /// edges.
  [[nodiscard]] std::string read_out(TimeUs time_us) const {
    std::string words;
    for (const MetricsSeries& side : series_) {
      const std::vector<MetricsWindow>& windows = side.runs.front().plot_windows;
      if (time_us > side.runs.front().end_us) continue;
      const MetricsWindow& window =
          *std::partition_point(windows.begin(), windows.end() - 1,
                                [&](const MetricsWindow& each) { return each.to_us <= time_us; });
      words +=
          concat(words.empty() ? "" : " ", series_name(side), ", ", in_seconds(window.from_us), "\u2013",
                 in_seconds(window.to_us), " s: ", format_rate(window.operations_per_second()), " ops/s");
      if (window.stats.completed > 0)
        words += concat(", p50 ", format_metric(MetricDefinition::Unit::latency, window.stats.p50_us),
                        ", p99 ", format_metric(MetricDefinition::Unit::latency, window.stats.p99_us));
      words += ".";
    }
    for (const FaultInterval& fault : faults())
      if (fault.from_us <= time_us && time_us < fault.to_us) words += concat(" ", fault.label, ".");
    return words;
  }

  void handle_pointer() {
    const std::string name = concat(title(), " plot");
    context_.semantics.add(name, SemanticRole::text, name,
                           read_out(std::min(context_.frame.shown_us, end_us_)), field_);
    if (!hovered(field_)) return;
    const float x = ImGui::GetIO().MousePos.x;
    const auto time_us = static_cast<TimeUs>(static_cast<double>((x - field_.min.x) / field_.width()) *
                                             static_cast<double>(end_us_));
    hairline(canvas(), {x, field_.min.y}, {x, field_.max.y}, ink.text3);
    hand_cursor();
    tooltip(read_out(time_us));
    if (clicked(field_)) ask_time(context_, time_us);
  }

  Context& context_;
  std::span<const MetricsSeries> series_;
  PlotOptions options_;
  Rect area_;
  Rect field_;  ///< The part inside the axes.
  ValueScale scale_;
  TimeUs end_us_ = 1;
};

}  // namespace

void draw_metrics_plot(Context& context, const Rect& area, std::span<const MetricsSeries> series,
                       const PlotOptions& options) {
  MetricsPlot(context, area, series, options).draw();
}

void draw_metrics_legend(float left, float right, float middle, std::span<const MetricsSeries> series,
                         bool percentiles) {
  // Writes a name with room for a sample of its line before it. Returns false if they do not fit.
  const auto place = [&](const std::string& name) {
    const float start = right - text_width(Font::regular, 12, name) - px(30);
    if (start < left) return false;
    text({start + px(30), middle}, Font::regular, 12, ink.text2, name);
    right = start - px(14);
    return true;
  };
  const auto sample = [&](float css_offset) { return ImVec2{right + px(14 + css_offset), middle}; };
  if (percentiles && place("p99"))
    dashed_line(canvas(), sample(0), sample(22), ink.text2, line_width(1), px(4), px(3));
  if (percentiles && place("p50")) canvas().AddLine(sample(0), sample(22), ink.text2, line_width(1.5f));
  float names_width = -px(14);
  for (const MetricsSeries& side : series)
    names_width += text_width(Font::regular, 12, series_name(side)) + px(44);
  if (right - names_width < left) return;  // A single name would seem to label both lines.
  for (size_t side = series.size(); side-- > 0 && place(series_name(series[side]));) {
    canvas().AddLine(sample(0), sample(22), series_colour(side), line_width(side == 0 ? 2.5f : 1.5f));
    draw_series_marker(sample(11), side);
  }
}

std::string series_name(const MetricsSeries& series) {
  return concat(short_protocol_name(series.protocol), series.variant.empty() ? "" : " ", series.variant);
}

ImU32 series_colour(size_t series) {
  return series == 0 ? ink.accent : ink.epochs[1].stroke;
}

void draw_series_marker(ImVec2 centre, size_t series) {
  const Rect square = around(centre, px(3), px(3));
  if (series == 0)
    canvas().AddCircleFilled(centre, 3.5f * scale(), series_colour(series));
  else
    canvas().AddRectFilled(square.min, square.max, series_colour(series));
}

}  // namespace paxoscope::ui
