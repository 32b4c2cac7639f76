#include "ui/views/charts/curve_chart.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <vector>

#include "analysis/sweep/curve_text.h"
#include "analysis/sweep/sweep_text.h"
#include "base/text.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

/// Returns a round step of which at most five reach `max`.
int64_t curve_axis_step(int64_t max) {
  for (int64_t power = 1;; power *= 10)
    for (const int64_t digit : {1, 2, 5})
      if (5 * digit * power >= max) return digit * power;
}

class CurvePainter {
 public:
  CurvePainter(const Rect& area, const CurveChart& chart, const ChartButton& button)
      : area_(area),
        chart_(chart),
        button_(button),
        protocols_(curve_protocols(chart.points)),
        size_(std::round(12 * chart.zoom)) {}

  std::optional<CurveSpot> draw() {
    int64_t max = 1, max_median = 1;
    for (const auto* protocol : protocols_)
      for (size_t point = 0; point < chart_.points.size(); ++point) {
        const CurveValue value = value_at({point, protocol});
        has_crosses_ |= !value.exists && chart_.points[point].row_of(protocol) != nullptr;
        max = std::max(max, value.max);
        max_median = std::max(max_median, value.median);
      }
    // One slow run must not flatten the lines, so a band may leave the plot.
    max = chart_.measure.kind == CurveMeasure::Kind::answer ? 100 : std::min(max, 3 * max_median);
    const int64_t step = curve_axis_step(max);
    top_ = (max + step - 1) / step * step;
    const float zoom = chart_.zoom;
    plot_ = {{area_.min.x + px(54 * zoom), draw_legend() + px(12)},
             {area_.max.x - px(4), area_.max.y - px(40 * zoom)}};
    draw_axes(step);
    for (size_t i = protocols_.size(); i-- > 0;) draw_line(i);
    for (size_t point = 0; point < chart_.points.size(); ++point) draw_spots(point);
    return pressed_;
  }

 private:
  [[nodiscard]] CurveValue value_at(const CurveSpot& spot) const {
    const SweepRow* row = chart_.points[spot.point].row_of(spot.protocol);
    return row != nullptr ? curve_value(*row, chart_.measure) : CurveValue();
  }
  [[nodiscard]] float pitch() const { return plot_.width() / static_cast<float>(chart_.points.size()); }
  [[nodiscard]] ImVec2 place(size_t point, int64_t value) const {
    return {std::round(plot_.min.x + pitch() * (static_cast<float>(point) + 0.5f)),
            std::round(plot_.max.y - plot_.height() * static_cast<float>(std::min(value, top_)) /
                                         static_cast<float>(top_))};
  }
  static ImU32 colour_of(size_t position) {
    return position < std::size(ink.epochs) ? ink.epochs[position].stroke : ink.text;
  }

  /// Returns where it ends.
  float draw_legend() {
    const float height = px(18 * chart_.zoom);
    ImVec2 at{area_.min.x, area_.min.y + height / 2};
    for (size_t i = 0; i < protocols_.size(); ++i) {
      const std::string name = full_protocol_name(protocols_[i]->info());
      const float width = px(28) + text_width(Font::semibold, size_, name);
      if (i > 0 && at.x + width > area_.max.x) at = {area_.min.x, at.y + height};
      canvas().AddCircleFilled({at.x + px(5), at.y}, px(4), colour_of(i));
      text({at.x + px(14), at.y}, Font::semibold, size_, ink.text, name);
      at.x += width;
    }
    if (has_crosses_) {
      constexpr const char* kWords = "No figure";
      if (at.x + px(14) + text_width(Font::regular, size_, kWords) > area_.max.x)
        at = {area_.min.x, at.y + height};
      cross(canvas(), {at.x + px(5), at.y}, px(4), ink.text2, line_width(2));
      text({at.x + px(14), at.y}, Font::regular, size_, ink.text2, kWords);
    }
    return at.y + height / 2;
  }

  void draw_axes(int64_t step) {
    for (int64_t value = 0; value <= top_; value += step) {
      const float y = place(0, value).y;
      hairline(canvas(), {plot_.min.x, y}, {plot_.max.x, y}, ink.line);
      text(canvas(), {plot_.min.x - px(6), y}, Align::right, Font::regular, size_, ink.text2,
           measure_text(chart_.measure, value));
    }
    float free_x = area_.min.x;
    for (size_t point = 0; point < chart_.points.size(); ++point) {
      const std::string label = variation_label(chart_.points[point].variation);
      const float x = place(point, 0).x, half = text_width(Font::regular, size_, label) / 2;
      if (x - half < free_x) continue;
      free_x = x + half + px(3);
      text(canvas(), {x, plot_.max.y + px(13 * chart_.zoom)}, Align::centre, Font::regular, size_, ink.text2,
           label);
    }
    text(canvas(), {plot_.middle().x, plot_.max.y + px(31 * chart_.zoom)}, Align::centre, Font::regular,
         size_, ink.text2, capital(variation_title(chart_.points.front().variation)));
  }

  void draw_line(size_t position) {
    CurveValue before;
    for (size_t point = 0; point < chart_.points.size(); ++point) {
      const CurveValue value = value_at({point, protocols_[position]});
      if (before.exists && value.exists) {
        const ImVec2 band[] = {place(point - 1, before.max), place(point, value.max), place(point, value.min),
                               place(point - 1, before.min)};
        if (band[0].y != band[3].y || band[1].y != band[2].y)
          canvas().AddConvexPolyFilled(
              band, 4, with_alpha(colour_of(position), protocols_.size() > 3 ? 0.06f : 0.16f));
        canvas().AddLine(place(point - 1, before.median), place(point, value.median), colour_of(position),
                         line_width(2));
      }
      before = value;
    }
  }

  /// A protocol without a figure has a cross at the top. The pointer takes the nearest spot of its column.
  void draw_spots(size_t point) {
    std::vector<float> ys;
    ys.reserve(protocols_.size());
    for (const auto* protocol : protocols_) {
      const CurveValue value = value_at({point, protocol});
      // Equal figures are told apart by a fraction of a pixel.
      ys.push_back(place(point, value.exists ? value.median : top_).y + static_cast<float>(ys.size()) / 16);
    }
    float cross_x = place(point, 0).x;  // The crosses stand side by side.
    for (size_t i = 0; i < protocols_.size(); ++i) {
      const CurveSpot spot{point, protocols_[i]};
      const SweepRow* row = chart_.points[point].row_of(spot.protocol);
      if (row == nullptr) continue;
      const ImVec2 centre{place(point, 0).x, std::floor(ys[i])};
      Rect reach{{centre.x - pitch() / 2, plot_.min.y - px(10)},
                 {centre.x + pitch() / 2, plot_.max.y + px(20)}};
      for (const float y : ys) {
        if (y < ys[i]) reach.min.y = std::max(reach.min.y, (y + ys[i]) / 2);
        if (y > ys[i]) reach.max.y = std::min(reach.max.y, (y + ys[i]) / 2);
      }
      if (button_(reach,
                  concat(full_protocol_name(spot.protocol->info()), " at ",
                         variation_label(chart_.points[point].variation)),
                  curve_value_text(*row, chart_.measure), chart_.selected == spot))
        pressed_ = spot;
      const float radius = px((chart_.selected == spot || hovered(reach) ? 6 : 4) * chart_.zoom);
      if (value_at(spot).exists) {
        canvas().AddCircleFilled(centre, radius, colour_of(i));
      } else {
        cross(canvas(), {cross_x, centre.y}, radius, colour_of(i), line_width(2));
        cross_x += std::min(px(11), pitch() / static_cast<float>(protocols_.size()));
      }
      if (chart_.own != spot) continue;
      canvas().AddCircle(centre, px(10 * chart_.zoom), ink.text, 0, line_width(1.5f));
      const bool is_late = 2 * point >= chart_.points.size();
      text(canvas(), {centre.x + px(is_late ? -14 : 14), centre.y - px(12)},
           is_late ? Align::right : Align::left, Font::regular, size_, ink.text, "Your run's setting");
    }
  }

  const Rect& area_;
  const CurveChart& chart_;
  const ChartButton& button_;
  std::vector<const Protocol<paxoscope::Command>*> protocols_;
  float size_;
  Rect plot_;
  int64_t top_ = 1;  ///< The highest value of the axis.
  bool has_crosses_ = false;
  std::optional<CurveSpot> pressed_;
};

}  // namespace

std::optional<CurveSpot> draw_curve_chart(const Rect& area, const CurveChart& chart,
                                          const ChartButton& button) {
  return CurvePainter(area, chart, button).draw();
}

}  // namespace paxoscope::ui
