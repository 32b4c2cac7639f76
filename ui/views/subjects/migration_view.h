// Draws the pieces in which a joining server fetches the log, and who sends each.
#pragma once

#include "analysis/subjects/subject_picture.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the height in device pixels, with text of `size` CSS pixels.
float migration_height(float size);
/// A piece that had not arrived in `before`, which may be null, has filled up by `share`.
void draw_migration(Context& context, const Rect& area, const LogMigration& migration, float size,
                    const LogMigration* before, float share);

}  // namespace paxoscope::ui
