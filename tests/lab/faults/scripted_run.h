// Plays a scenario that a test puts together from pieces of TOML.
#pragma once

#include <doctest/doctest.h>

#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "engine/file/scenario.h"
#include "engine/run/run.h"
#include "tests/lab/fixture.h"

namespace scripted_run {

/// One [[step]] that performs `actions` at the time `at`.
inline std::string step_at(std::string_view at, std::initializer_list<std::string> actions) {
  std::string list;
  for (const std::string& action : actions) list += "\"" + action + "\", ";
  return paxoscope::concat("[[step]]\nat = \"", at, "\"\ndo = [", list, "]\n");
}

/// Loads `toml`, which needs no title, and fails the test if it is invalid.
inline paxoscope::Scenario load(const std::string& toml) {
  return paxoscope::test::load("title = \"test\"\n" + toml);
}

/// Plays `toml` to its end.
inline std::unique_ptr<paxoscope::Run> play(const std::string& toml, std::string_view protocol,
                                            uint64_t seed = 1) {
  auto run = paxoscope::test::start(load(toml), seed, {}, std::string(protocol));
  run->run_to_end();
  return run;
}

/// The expectations that do not hold at the end of the run, each followed by a semicolon.
inline std::string unmet(const std::string& toml, std::string_view protocol, uint64_t seed = 1) {
  std::string text;
  for (const auto& result : play(toml, protocol, seed)->expectations())
    if (!result.held) text += result.text + ";";
  return text;
}

}  // namespace scripted_run
