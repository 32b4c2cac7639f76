// Draws a table of a subject's picture. Its column of logs is the log view.
#pragma once

#include <string_view>

#include "analysis/subjects/subject_picture.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// What a table showed at the previous step. Whatever differs is marked, and has changed by `share`.
struct TableChange {
  const PictureTable* table = nullptr;
  const Observation* logs = nullptr;
  float share = 1;
};

/// Returns the table's height in device pixels, with text of `size` CSS pixels. It is 0 for an empty table.
float picture_table_height(const PictureTable& table, float size);
/// Returns the width that the table needs for the columns that it cannot leave out, and those of rank 1.
float min_picture_table_width(const PictureTable& table, float size);
/// Draws the table at the top of `area`. If that is too narrow, optional columns go and then the text
/// shrinks. `logs` has the rows' servers.
void draw_picture_table(Context& context, const Rect& area, const PictureTable& table,
                        const Observation& logs, float size, const TableChange& change = {});
/// Tells a screen reader each row of that table, including the columns that had no room, and what has
/// changed.
void describe_picture_table(Context& context, std::string_view key, const Rect& area,
                            const PictureTable& table, float size, const TableChange& change = {});
Rect picture_table_row(const Rect& area, const PictureTable& table, size_t row, float size);

}  // namespace paxoscope::ui
