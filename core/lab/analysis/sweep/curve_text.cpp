#include "analysis/sweep/curve_text.h"

#include <algorithm>

#include "analysis/experiment/scripted_experiment.h"
#include "analysis/sweep/sweep_text.h"
#include "base/csv.h"
#include "base/quantity.h"
#include "base/text.h"
#include "world/action_text.h"

namespace paxoscope {
namespace {

using MeasureKind = CurveMeasure::Kind;

std::string unmeasured_text(const SweepRow& row, const CurveMeasure& measure) {
  std::string text;
  const auto add = [&](size_t count, const char* what) {
    if (count > 0) append_item(text, ", ", count, " of ", row.seeds(), " ", what);
  };
  add(row.count(RunOutcome::unsafe), "unsafe");
  if (measure.kind != MeasureKind::answer) add(row.count(RunOutcome::stuck), "stuck");
  if (measure.kind == MeasureKind::leaderless) add(row.count(RunOutcome::unstable), "unstable");
  add(row.incomplete.size(), "missed an action");
  return text;
}

}  // namespace

CurveQuestions curve_questions(const Run& run) {
  if (run.simulation().protocol().info().subjects == nullptr) return {};
  const ScriptedExperiment experiment(run.simulation(), 0);
  return {questions_among(experiment.outcomes), experiment.phrases};
}

std::string measure_name(const CurveMeasure& measure, const Phrases& phrases) {
  constexpr const char* kNames[] = {"Downtime", "Time without a leader", "Leader changes", "Request latency"};
  return measure.kind == MeasureKind::answer ? question_text(measure.question, phrases)
                                             : kNames[static_cast<size_t>(measure.kind)];
}

std::string measure_text(const CurveMeasure& measure, int64_t value) {
  if (measure.kind == MeasureKind::answer) return concat(value, "%");
  return measure.kind == MeasureKind::leader_changes ? concat(value)
                                                     : format_metric(MetricDefinition::Unit::duration, value);
}

std::array<std::string, 2> curve_findings(std::span<const CurvePoint> points,
                                          const Protocol<Command>* protocol, const CurveMeasure& measure,
                                          const Phrases& phrases) {
  const CurvePoint* ends[2] = {};  // The first with the lowest median, and with the highest.
  int64_t medians[2] = {};
  for (const CurvePoint& point : points) {
    const SweepRow* row = point.row_of(protocol);
    const CurveValue value = row != nullptr ? curve_value(*row, measure) : CurveValue();
    for (const size_t end : {0U, 1U}) {
      if (!value.exists ||
          (ends[end] != nullptr && (end == 0 ? value.median >= medians[0] : value.median <= medians[1])))
        continue;
      ends[end] = &point;
      medians[end] = value.median;
    }
  }
  const std::string name = full_protocol_name(protocol->info());
  if (ends[0] == nullptr) return {name + " has no curve here.", ""};
  const std::string setting = variation_title(ends[0]->variation);
  const auto figure = [&](size_t end) { return measure_text(measure, medians[end]); };
  const auto value = [&](size_t end) { return variation_label(ends[end]->variation); };
  const bool is_flat = medians[0] == medians[1];
  if (measure.kind == MeasureKind::answer) {
    const std::string answer = answer_sentence(measure.question, true, phrases);
    if (is_flat)
      return {concat(answer, " in ", figure(0), " of the runs at every point."),
              concat("That is with ", name, ".")};
    const auto is_highest = [&](const CurvePoint& point) {
      const SweepRow* row = point.row_of(protocol);
      return row != nullptr && curve_value(*row, measure).median == medians[1];
    };
    // If most points share the highest figure, the finding is the dip.
    const size_t end =
        2 * std::count_if(points.begin(), points.end(), is_highest) > std::ssize(points) ? 0 : 1;
    return {
        concat(answer, end == 0 ? " least" : " most", " often when the ", setting, " is ", value(end), "."),
        concat("With ", name, ", that is ", figure(end), " of the runs, against ", figure(1 - end), " at ",
               value(1 - end), ".")};
  }
  const std::string subject = measure.kind == MeasureKind::leader_changes ? "The number of leader changes"
                                                                          : measure_name(measure, phrases);
  if (is_flat)
    return {concat(subject, " is ", figure(0), " at every point."), concat("That is with ", name, ".")};
  return {concat(subject, " is lowest when the ", setting, " is ", value(0), "."),
          concat("With ", name, ", it is ", figure(0), " there, and ", figure(1), " at ", value(1), ".")};
}

std::string curve_method(const CurveMeasure& measure, uint32_t seeds) {
  if (measure.kind == MeasureKind::answer)
    return concat("Each point is the share of ", quantity(seeds, "run"),
                  ". Unlike your run's futures, they start afresh with clients, and the faults fall anywhere "
                  "in a heartbeat round.");
  return concat(
      "Each point is the median of ", quantity(seeds, "run"),
      " with clients, and the band holds all of them.",
      measure.kind == MeasureKind::latency
          ? " A follower answers once it learns of the commit, which can take until the next heartbeat."
          : "");
}

std::string curve_value_text(const SweepRow& row, const CurveMeasure& measure) {
  const CurveValue value = curve_value(row, measure);
  std::string text;
  if (value.exists && measure.kind == MeasureKind::answer)
    text =
        concat("yes in ", count_affirming(row, measure.question), " of ", quantity(row.runs.size(), "run"));
  else if (value.exists)
    text = concat("median ", measure_text(measure, value.median), ", from ", measure_text(measure, value.min),
                  " to ", measure_text(measure, value.max));
  if (const std::string others = unmeasured_text(row, measure); !others.empty())
    append_item(text, "; ", others);
  return text.empty() ? "most runs have no figure" : text;
}

std::string curve_gaps_text(std::span<const CurvePoint> points, const Protocol<Command>* protocol,
                            const CurveMeasure& measure) {
  std::string text, first;
  bool is_uniform = true;
  for (const CurvePoint& point : points) {
    const SweepRow* row = point.row_of(protocol);
    const std::string others = row != nullptr ? unmeasured_text(*row, measure) : "";
    if (&point == &points.front()) first = others;
    is_uniform &= others == first;
    if (!others.empty()) append_item(text, "; ", others, " at ", variation_label(point.variation));
  }
  if (text.empty()) return text;
  return concat(full_protocol_name(protocol->info()), ": ", is_uniform ? first + " at every point" : text,
                ".");
}

std::string curve_omissions_text(std::span<const CurvePoint> points) {
  if (points.empty()) return "";
  const SweepPlan& plan = points.front().plan;
  std::string text;
  if (plan.omitted_actions > 0)
    text = concat("These runs differ from yours: they leave out ", omitted_actions_text(plan), ".");
  const auto cuts_links = [](const ScenarioStep& step) {
    return step.actions.front().kind == ActionKind::cut;
  };
  if (points.front().variation.setting == Variation::Setting::servers &&
      std::any_of(plan.scenario.steps.begin(), plan.scenario.steps.end(), cuts_links))
    append_item(text, " ", "A cut names the same links at every size, so added servers keep all of theirs.");
  return text;
}

std::string curve_csv(std::span<const CurvePoint> points, const CurveQuestions& asked) {
  const auto without_break = [](std::string line) { return line.erase(line.size() - 1); };
  std::string csv = concat(variation_column(points.front().variation), ",", without_break(sweep_csv_header()),
                           ",median_leaderless_ms,median_latency_ms,omitted_actions,ranked_runs");
  for (const StoryOutcome& question : asked.questions)
    csv += concat(",", csv_cell(question_text(question, asked.phrases)));
  csv += '\n';
  for (const Protocol<Command>* protocol : curve_protocols(points))
    for (const CurvePoint& point : points) {
      const SweepRow* row = point.row_of(protocol);
      if (row == nullptr) continue;
      csv += concat(variation_cell(point.variation), ",", without_break(sweep_csv_line(*row)), ",");
      for (const MeasureKind kind : {MeasureKind::leaderless, MeasureKind::latency}) {
        const CurveValue value = curve_value(*row, {kind});
        csv += concat(value.exists ? action_text::decimal(value.median, 1000, 3) : "", ",");
      }
      csv += concat(point.plan.omitted_actions, ",", row->runs.size());
      for (const StoryOutcome& question : asked.questions)
        csv += concat(",", count_affirming(*row, question));
      csv += '\n';
    }
  return csv;
}

}  // namespace paxoscope
