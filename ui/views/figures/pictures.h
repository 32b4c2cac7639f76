// The lab's three figures as SVG, with title and legend. `figure.h` has the options.
#pragma once

#include <string>

#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

/// Servers with what is beside them, links, messages on their way and hulls of configurations, at the frame's moment.
std::string stage_svg(const Frame& frame);
/// A row for each server, its newest entries beside each other; registers with what they hold.
std::string logs_svg(const Frame& frame);
/// What lies in `sight`: lanes in the colour of their ballots, who leads, messages and cuts.
std::string timeline_svg(const Observation& observation, const Timeline& timeline, const std::string& title,
                         const TimelineView& sight);

}  // namespace paxoscope::ui
