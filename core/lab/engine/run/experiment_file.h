// The name of an experiment that the user has made in the lab, and the scenario file that replays it.
#pragma once

#include <string>
#include <string_view>

#include "engine/run/experiment_script.h"
#include "engine/run/run.h"

namespace paxoscope {

/// The topic of a scenario whose title is the user's, even if a built-in scenario has the same one.
inline constexpr char kOwnTopic[] = "My work";
/// The scenario that the lab opens with.
inline constexpr char kEmptyLab[] = "lab";

/// Returns the actions of the user: those that have become steps of the script, and those of the journal.
std::vector<Action> user_actions(const Run& run);

/// Returns the scenario's title. A built-in title follows the user's first actions, or is replaced by
/// them if the scenario has no script: "C crashes, cut A–B".
std::string experiment_title(const Run& run);

/// Returns a scenario that replays `run`, and `right` beside it unless that is null, up to their last
/// actions. Without `narrated`, or if the narration does not fit these runs, it is a plain experiment.
Result<Scenario> experiment_scenario(const Run& run, const Run* right, bool narrated);

/// Returns the text of a file that load_scenario() accepts and that replays `run`. It is empty if the
/// scenario's own text does so. The steps of a single run without narration have their places as conditions.
Result<std::string> experiment_file(const Run& run);

/// Returns a file name without an extension, such as "hub-at-e". It is empty if `title` has no letters.
std::string file_stem(std::string_view title);

}  // namespace paxoscope
