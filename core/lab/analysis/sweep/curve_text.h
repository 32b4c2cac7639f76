// Puts a curve into words and into CSV, for the screen, the command line and JavaScript.
#pragma once

#include <array>
#include <span>
#include <string>

#include "analysis/sweep/curve.h"

namespace paxoscope {

/// The questions about the experiment that a curve was made from, and its words.
struct CurveQuestions {
  Outcomes questions;
  Phrases phrases;
};
/// There are none if the run's protocol has no story.
CurveQuestions curve_questions(const Run& run);

/// Returns "Downtime" or "Does z=3 survive?"
std::string measure_name(const CurveMeasure& measure, const Phrases& phrases);
/// Returns "240 ms", "2" or "60%".
std::string measure_text(const CurveMeasure& measure, int64_t value);
/// Says where the measure is lowest for one protocol, and then where it is highest. An answer has the other
/// order.
std::array<std::string, 2> curve_findings(std::span<const CurvePoint> points,
                                          const Protocol<Command>* protocol, const CurveMeasure& measure,
                                          const Phrases& phrases);
/// Says what a point is, for curves of this many seeds.
std::string curve_method(const CurveMeasure& measure, uint32_t seeds);
/// Returns the figures of one protocol at one point, and what its other runs did.
std::string curve_value_text(const SweepRow& row, const CurveMeasure& measure);
/// Says where the protocol has no figure in some runs. It is empty if it has one in all.
std::string curve_gaps_text(std::span<const CurvePoint> points, const Protocol<Command>* protocol,
                            const CurveMeasure& measure);
/// Says how many of the user's actions the runs lack. It is empty if they have all.
std::string curve_omissions_text(std::span<const CurvePoint> points);
/// Returns a line for each protocol and point, under a header. There must be a point.
std::string curve_csv(std::span<const CurvePoint> points, const CurveQuestions& asked);

}  // namespace paxoscope
