// The Setup panel's choice between a protocol as in its paper and its optimizations.
#pragma once

#include <span>

#include "engine/debug/listings.h"
#include "ui/views/common/fields.h"

namespace paxoscope::ui {

/// Draws "As in the paper" and, while `expanded`, a checkbox for each optimization of `protocols`. It draws
/// nothing if they have none. Returns true if the user has changed `world`.
bool edit_optimizations(Fields& fields, std::span<const ProtocolInfo* const> protocols, WorldConfig& world,
                        bool& expanded);

}  // namespace paxoscope::ui
