// What the two sides of a comparison are called.
#pragma once

#include <array>
#include <optional>

#include "analysis/story/comparison_outcome.h"

namespace paxoscope::ui {

inline constexpr const char* kSidePlaces[] = {"Left", "Right"};

/// Returns each side's protocol, and what tells it from the other: "Raft, without Election restriction".
/// `run` must have a right side. A lesson says which protocols it has `introduced`. It spells out their
/// extensions, but not before then, and until then it calls two sides with one protocol by their places.
SideNames names_of_sides(const Run& run, std::optional<std::array<bool, 2>> introduced = {});

}  // namespace paxoscope::ui
