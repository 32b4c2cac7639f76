// The lab's stage: the cluster view under a title that says what just happened, and above its legend.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// The menu of clients, reconfiguration and log compaction.
inline constexpr Item kManageMenu{Item::Kind::server, 0, 0, 1};

void draw_stage(Context& context, const Rect& area);

// With the eyes of one server.

/// A row that says whose eyes these are, what it believes and where that is not so; its button shows everything again.
void draw_eyes(Context& context, const Rect& row);
/// What colours need of a timeline, without the messages of others.
Timeline colours_only(const Timeline& timeline);

}  // namespace paxoscope::ui
