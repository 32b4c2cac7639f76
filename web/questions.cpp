// Engine::odds and Engine::vary: the questions about an experiment, with the JSON of the command line.
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/experiment/odds_report.h"
#include "analysis/sweep/sweep_json.h"
#include "base/json_writer.h"
#include "base/text.h"
#include "base/words.h"
#include "protocols.h"
#include "web/engine.h"
#include "web/values.h"

namespace paxoscope::web {
namespace {

emscripten::val json_value(const nlohmann::json& json) {
  return emscripten::val::global("JSON").call<emscripten::val>("parse", json_line(json));
}

}  // namespace

emscripten::val Engine::odds() {
  if (run() == nullptr) return emscripten::val::undefined();
  const auto reports = report_odds(*run());
  return reports ? json_value(odds_json<nlohmann::json>(*reports)) : error_value(reports.error().text);
}

emscripten::val Engine::vary(const std::string& values, const std::string& protocols, double seeds) {
  if (run() == nullptr) return emscripten::val::undefined();
  Result<std::vector<Variation>> variations = parse_variations(values);
  if (!variations) return error_value(variations.error().text);
  if (!(seeds >= 1 && seeds <= kMaxSweepSeeds))
    return error_value(concat("seeds must be from 1 to ", kMaxSweepSeeds));
  std::vector<std::string> ids;
  for (std::string_view rest = protocols; !rest.empty();)
    if (find_protocol(ids.emplace_back(take_until(rest, ','))) == nullptr)
      return error_value(concat("unknown protocol ", quote(ids.back())));
  Curve curve(std::move(*variations), std::move(ids), static_cast<uint32_t>(seeds));
  while (!curve.is_planned()) curve.advance(run()->simulation(), 0);
  if (!curve.refusal().empty()) return error_value(curve.refusal());
  while (curve.advance(run()->simulation(), UINT64_MAX)) continue;
  const CurveQuestions asked = curve_questions(*run());
  nlohmann::json json;
  json["csv"] = curve_csv(curve.points(), asked);
  for (const Protocol<Command>* protocol : curve_protocols(curve.points()))
    for (const CurvePoint& point : curve.points())
      if (const SweepRow* row = point.row_of(protocol))
        json["rows"].push_back(curve_row_json<nlohmann::json>(point, *row, asked));
  return json_value(json);
}

}  // namespace paxoscope::web
