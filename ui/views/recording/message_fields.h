// A recorded message's fields in the program's own spelling, with a test's remarks on them.
#pragma once

#include <span>

#include "engine/recording/tested_run.h"
#include "ui/kit/scroll_column.h"

namespace paxoscope::ui {

/// Adds a table of the fields to `column`.
void draw_message_fields(ScrollColumn& column, std::span<const Field> fields,
                         std::span<const MessageRemark> remarks);

}  // namespace paxoscope::ui
