// Everything that "Was it luck?" and "What would have changed it?" say of a run, for the command line and
// JavaScript.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"

namespace paxoscope {

class Run;  // engine/run/run.h

struct OddsReport {
  struct Step {
    uint64_t event = 0;
    std::string label;
    uint32_t runs = 0;
    uint32_t same = 0;
    uint32_t other_seed = 0;  ///< The action "reseed" with this seed gives the other answer. 0 if none did.
    bool settles = false;
  };
  struct Change {
    std::string text;
    std::string evidence;
    uint32_t runs = 0;
    uint32_t changed = 0;
    std::string scenario;  ///< The edited experiment, as a scenario file.
  };

  std::string question;
  bool is_yes = false;
  std::string headline;
  std::string reason;
  std::string method;
  std::vector<Step> steps = {};
  std::vector<Change> changes = {};
  std::string search = {};  ///< What was tried, and which actions did not matter.
};

/// Reports on each question about `run`'s current branch, or its left side. It plays copies, and fails if the
/// protocol has no story.
Result<std::vector<OddsReport>> report_odds(const Run& run);

/// `Json` is one of nlohmann-json's types.
template <class Json>
Json odds_json(const std::vector<OddsReport>& reports) {
  Json all = Json::array();
  for (const OddsReport& report : reports) {
    Json json;
    json["question"] = report.question;
    json["answer"] = report.is_yes ? "yes" : "no";
    json["headline"] = report.headline;
    json["reason"] = report.reason;
    json["method"] = report.method;
    json["search"] = report.search;
    json["steps"] = json["changes"] = Json::array();
    for (const OddsReport::Step& step : report.steps) {
      Json& one = json["steps"].emplace_back();
      one["event"] = step.event;
      one["label"] = step.label;
      one["runs"] = step.runs;
      one["same"] = step.same;
      one["other_seed"] = step.other_seed != 0 ? Json(step.other_seed) : Json();
      one["settles"] = step.settles;
    }
    for (const OddsReport::Change& change : report.changes) {
      Json& one = json["changes"].emplace_back();
      one["text"] = change.text;
      one["evidence"] = change.evidence;
      one["runs"] = change.runs;
      one["changed"] = change.changed;
      one["scenario"] = change.scenario;
    }
    all.push_back(std::move(json));
  }
  return all;
}

}  // namespace paxoscope
