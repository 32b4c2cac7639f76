// The few words that stand beside a clock event in a large diagram.
#pragma once

#include <string>

#include "engine/run/properties/logical_clocks.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns "sends RequestVote", "gets C's vote", "wins term 1" or the like.
std::string clock_event_caption(const Frame& frame, const LogicalClocks& clocks, size_t event);

}  // namespace paxoscope::ui
