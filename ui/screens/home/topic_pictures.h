// The illustrations on the home screen's topic cards.
#pragma once

#include "ui/kit/geometry.h"

namespace paxoscope::ui {

/// The size that a picture needs, in CSS pixels.
inline constexpr float kTopicPictureWidth = 208, kTopicPictureHeight = 120;

/// Draws a picture around `centre`. `progress` runs from 0 to 1 during its animation, and is 1 at rest.
using TopicPicture = void(ImVec2 centre, float progress);
TopicPicture draw_ballots_picture, draw_leader_change_picture, draw_logs_picture, draw_traitor_picture,
    draw_futures_picture, draw_reconfiguration_picture;

}  // namespace paxoscope::ui
