// The page's definitions of known_counterexamples.h. They read counterexamples.json, which the page fetches
// on demand, so the linker leaves out the tables that other programs embed.
#include <emscripten/val.h>

#include <forward_list>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "engine/debug/known_counterexamples.h"

namespace paxoscope {
namespace {

/// Returns the parsed file. Until it has arrived this returns null, and makes the page fetch it.
emscripten::val counterexample_file() {
  return emscripten::val::module_property("counterexamples")();
}

}  // namespace

std::span<const CounterexampleScript> counterexample_scripts() {
  static std::forward_list<std::string> texts;  // The scripts refer to these.
  static std::vector<CounterexampleScript> scripts;
  if (!scripts.empty()) return scripts;
  const emscripten::val file = counterexample_file();
  if (file.isNull()) return {};
  const emscripten::val rows = file["scripts"];
  for (unsigned row = 0; row < rows["length"].as<unsigned>(); ++row) {
    const auto column = [&](unsigned index) -> std::string_view {
      return texts.emplace_front(rows[row][index].as<std::string>());
    };
    scripts.push_back({column(0), column(1), column(2), column(3)});
  }
  return scripts;
}

std::string_view known_counterexample(std::string_view switch_id) {
  static std::map<std::string, std::string, std::less<>> texts;
  if (const auto known = texts.find(switch_id); known != texts.end()) return known->second;
  const emscripten::val file = counterexample_file();
  if (file.isNull()) return {};
  const std::string id(switch_id);
  const emscripten::val text = file["scenarios"][id];
  return texts[id] = text.isString() ? text.as<std::string>() : "";
}

}  // namespace paxoscope
