// A sweep's rows as JSON, for the command line and JavaScript. `Json` is one of nlohmann-json's types.
#pragma once

#include <cstddef>

#include "analysis/sweep/curve_text.h"
#include "analysis/sweep/sweep_text.h"

namespace paxoscope {

template <class Json>
Json sweep_row_json(const SweepRow& row) {
  const ProtocolInfo& protocol = row.protocol->info();
  const SeedResult& worst = row.example();
  Json json;
  json["protocol"] = protocol.id;
  json["name"] = protocol.name;
  json["seeds"] = row.seeds();
  json["worst_outcome"] = row.is_ranked() ? run_outcome_id(worst.outcome) : kIncompleteOutcomeId;
  json["worst_seed"] = worst.seed;
  for (size_t i = 0; i < kRunOutcomeCount; ++i) {
    const auto outcome = static_cast<RunOutcome>(i);
    json["outcomes"][run_outcome_id(outcome)] = row.count(outcome);
  }
  json["incomplete_seeds"] = row.incomplete.size();
  if (!row.incomplete.empty()) json["not_performed"] = row.incomplete.front().first_refusal;
  const MetricSpread changes = row.is_ranked() ? row.leader_changes() : MetricSpread();
  const auto add = [&](const char* key, size_t position, int64_t leader_changes) {
    const bool has_downtime = row.is_ranked() && row.runs[position].outcome < RunOutcome::stuck;
    json["downtime_us"][key] = has_downtime ? Json(row.runs[position].downtime_us) : Json();
    json["leader_changes"][key] = row.is_ranked() ? Json(leader_changes) : Json();
  };
  add("min", 0, changes.min);
  add("median", (row.runs.size() - 1) / 2, changes.median);
  add("max", row.runs.size() - 1, changes.max);
  return json;
}

template <class Json>
Json curve_row_json(const CurvePoint& point, const SweepRow& row, const CurveQuestions& asked) {
  Json json = sweep_row_json<Json>(row);
  json["setting"] = variation_name(point.variation);
  json["value"] = point.variation.value;
  json["omitted_actions"] = point.plan.omitted_actions;
  for (const auto kind : {CurveMeasure::Kind::leaderless, CurveMeasure::Kind::latency}) {
    const CurveValue value = curve_value(row, {kind});
    json[kind == CurveMeasure::Kind::latency ? "latency_us" : "leaderless_us"] =
        value.exists ? Json(value.median) : Json();
  }
  json["questions"] = Json::array();
  for (const StoryOutcome& question : asked.questions) {
    Json& one = json["questions"].emplace_back();
    one["question"] = question_text(question, asked.phrases);
    one["runs"] = row.runs.size();
    one["yes"] = count_affirming(row, question);
  }
  return json;
}

}  // namespace paxoscope
