// Runs for the tests of this folder.
#pragma once

#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <string>

#include "engine/run/run.h"
#include "tests/effort.h"
#include "tests/places.h"

namespace paxoscope::test {

/// With how many seeds each scenario is played.
inline const uint64_t kSeeds = effort(200, 50, 4);

inline Scenario load(const std::string& text, const std::string& name = "test.toml") {
  const auto scenario = load_scenario(text, name);
  REQUIRE_MESSAGE(scenario, scenario.error().text);
  return *scenario;
}

/// One of the scenario files, by id.
inline Scenario load_file(const std::string& id) {
  std::ifstream file(source_path("scenarios/" + id + ".toml"), std::ios::binary);
  REQUIRE_MESSAGE(file, id);
  return load({std::istreambuf_iterator<char>(file), {}}, id + ".toml");
}

/// Returns the sorted IDs of the scenario files in `directory`, which is empty or ends with a slash.
inline std::vector<std::string> scenario_ids(const std::string& directory) {
  std::vector<std::string> ids;
  for (const auto& entry : std::filesystem::directory_iterator(source_path("scenarios/" + directory)))
    if (entry.path().extension() == ".toml") ids.push_back(directory + entry.path().stem().string());
  std::sort(ids.begin(), ids.end());
  return ids;
}

inline std::unique_ptr<Run> start(const Scenario& scenario, uint64_t seed = 1,
                                  std::vector<std::string> switches_off = {}, const std::string& protocol = "") {
  RunOptions options;
  options.protocol = protocol;
  options.seed = seed;
  options.switches_off = std::move(switches_off);
  auto run = Run::create(scenario, options);
  REQUIRE_MESSAGE(run, run.error().text);
  return std::move(*run);
}

inline Action action(const std::string& text) {
  const auto action = parse_action(text);
  REQUIRE_MESSAGE(action, action.error().text);
  return *action;
}

}  // namespace paxoscope::test
