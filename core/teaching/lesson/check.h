// Does a lesson keep the rules that a program can check? Its words, and what they claim, in runs with many seeds.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "engine/file/scenario.h"

namespace paxoscope {

inline constexpr uint64_t kLessonSeeds = 20;

/// A sentence for each thing that is wrong, with the first seed that shows it; empty: nothing that a program can see. The
/// scenario has a lesson.
std::vector<std::string> check_lesson(const Scenario& scenario, uint64_t seeds = kLessonSeeds);

/// A task brings one new tool at most. `known`: those of the lessons before it, to which its own are added.
std::string check_new_tools(const Scenario& scenario, std::set<ToolKind>& known);

}  // namespace paxoscope
