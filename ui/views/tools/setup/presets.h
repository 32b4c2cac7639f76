// The Setup panel's presets for the network and for roles.
#pragma once

#include <optional>

#include "engine/file/setup_edit.h"
#include "ui/views/common/fields.h"

namespace paxoscope::ui {

/// Draws a card with a small picture for each preset. Returns the one that the user has pressed.
std::optional<NetworkPreset> choose_preset(Fields& fields, NetworkPreset current);
/// Draws the button for two proposers and three acceptors. Returns true when the user presses it.
bool choose_role_preset(Fields& fields);

}  // namespace paxoscope::ui
