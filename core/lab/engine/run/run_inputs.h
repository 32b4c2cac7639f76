// What makes a run, as links and JavaScript write it: text from outside, read in one place.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "engine/run/run.h"

namespace paxoscope {

/// The number in "#v1/". Whatever changes a run raises it, here and in web/link.js; tests/web/module/runs.txt notices such a change.
inline constexpr uint32_t kLinkVersion = 1;
/// What every link of a version begins with: "#v1/".
std::string link_start(uint32_t version = kLinkVersion);

struct RunInputs {
  std::string name;      ///< of the scenario, in errors and as its id; empty: "scenario"
  std::string protocol;  ///< empty: the scenario's first
  std::string seed;      ///< empty: the scenario's
  std::string off;       ///< switches, with commas between
  uint32_t servers = 0;  ///< as in RunOptions
  std::string right;     ///< the protocol that stands beside it, or kNobody; empty: as the scenario says
  std::string right_seed, right_off;  ///< of that side, as above; no seed: the same
  std::string journal;   ///< as `format_journal` writes it
  /// Of the link that they come from. Under an older one the journal ends before the first action that no longer applies.
  uint32_t version = kLinkVersion;
  bool operator==(const RunInputs&) const = default;
};

/// The run at event 0, or a sentence.
Result<std::unique_ptr<Run>> start_run(std::string_view toml, const RunInputs& inputs, bool uses_names = true);
/// The same for a scenario that has been loaded.
Result<std::unique_ptr<Run>> start_run(const Scenario& scenario, const RunInputs& inputs, bool uses_names = true);
/// Starts a file that the user has written, which load_scenario_file() must accept.
Result<std::unique_ptr<Run>> start_file_run(std::string_view toml, const RunInputs& inputs);
/// What brings back what stands beside a run; all empty where the scenario says it already.
struct RightInputs {
  std::string protocol, seed, off;
};
RightInputs right_inputs(const Run& run);
/// The switches of a run as `RunInputs::off`.
std::string switches_text(const std::vector<std::string>& switches);

}  // namespace paxoscope
