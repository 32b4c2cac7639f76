// The state table: what the lab shows in place of the logs for a kind of protocol that has one.
#pragma once

#include <string>

#include "ui/kit/view.h"

namespace paxoscope::ui {

struct StateTableHeading {
  std::string title;
  std::string subtitle;
};

/// Returns whether the protocol's kind supplies a table. The other functions require that it does.
bool has_state_table(const Observation& seen);
StateTableHeading state_table_heading(const Observation& seen);
/// Returns a height, in device pixels, at which every row is readable without scrolling.
float state_table_height(const Observation& seen);
/// Draws the column headings, a row for each server, and the legend. Rows that do not fit scroll.
void draw_state_table(Context& context, const Rect& body);

}  // namespace paxoscope::ui
