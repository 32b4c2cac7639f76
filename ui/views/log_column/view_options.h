// What the log column shows, and the View menu in which the user chooses that.
#pragma once

#include <cstdint>

#include "ui/kit/view.h"

namespace paxoscope::ui {

enum class CellContents : uint8_t {
  automatic,  ///< The term and the command, or only the term when the columns run out.
  both,
  epoch,
  command,
};

/// Kept between frames.
struct LogViewOptions {
  static LogViewOptions& of(Memory& memory) { return memory.of<LogViewOptions>("log view options"); }

  CellContents contents = CellContents::automatic;
  bool shadow_entries = true;  ///< Applies only to a protocol that has them.
  bool certificates = true;    ///< Applies only to a protocol that has them. Otherwise the grid is shown.
  bool drew_certificates = false;
  bool menu_open = false;
};

/// Draws the View button at the right end of `heading`, and its menu while that is open. `has_grid` adds the
/// choices about cells. Returns the button's left edge.
float draw_view_menu(Context& context, const Rect& heading, bool has_grid);

}  // namespace paxoscope::ui
