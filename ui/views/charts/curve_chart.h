// A measure against the values of one setting: a line through the medians of each protocol, in a band.
#pragma once

#include <optional>
#include <span>

#include "analysis/sweep/curve.h"
#include "ui/views/charts/odds_chart.h"

namespace paxoscope::ui {

struct CurveSpot {
  size_t point = 0;
  const Protocol<paxoscope::Command>* protocol = nullptr;

  bool operator==(const CurveSpot&) const = default;
};

struct CurveChart {
  std::span<const CurvePoint> points;  ///< There is at least one. They stand at equal distances.
  CurveMeasure measure;
  std::optional<CurveSpot> own = {};  ///< The user's protocol and value.
  std::optional<CurveSpot> selected = {};
  float zoom = 1;
};

/// Returns the spot that has been pressed.
std::optional<CurveSpot> draw_curve_chart(const Rect& area, const CurveChart& chart,
                                          const ChartButton& button);

}  // namespace paxoscope::ui
