// A recorded message's fields in the program's own spelling, with a test's remarks on them.
#pragma once

#include <span>

#include "engine/recording/tested_run.h"
#include "ui/kit/scroll.h"

namespace paxoscope::ui {

/// Draws a table from `top_left` on, inside `scroll`, and returns its height.
float draw_message_fields(Context& context, const Scroll& scroll, ImVec2 top_left, float width,
                          std::span<const Field> fields, std::span<const MessageRemark> remarks);

}  // namespace paxoscope::ui
