// The Setup panel's row of network presets.
#pragma once

#include <optional>

#include "scenarios/file/setup_edit.h"
#include "ui/views/setup/fields.h"

namespace paxoscope::ui {

/// Draws a card with a small picture for each preset. Returns the one that the user has pressed.
std::optional<NetworkPreset> choose_preset(Fields& fields, NetworkPreset current);

}  // namespace paxoscope::ui
