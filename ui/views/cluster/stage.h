// The stage: servers with their facts, links, messages in flight, and what just happened in words.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

void draw_stage(Context& context, const Rect& area);

// With the eyes of one server.

/// A row that says whose eyes these are, what it believes and where that is not so; its button shows everything again.
void draw_eyes(Context& context, const Rect& row);
/// What colours need of a timeline, without the messages of others.
Timeline colours_only(const Timeline& timeline);

}  // namespace paxoscope::ui
