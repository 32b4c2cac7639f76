// The Traitor tool's "Other lies" menu, as pages of rows. It draws nothing.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "ui/kit/widgets.h"

namespace paxoscope::ui {

/// A page of the menu, with what the user has chosen on the way to it.
struct LiePage {
  enum class Kind : uint8_t {
    main,
    lies,       ///< How to alter the message `group`.
    receivers,  ///< Who gets `lie` in place of that message.
    standing,   ///< What `server` does from now on.
  };
  Kind kind = Kind::main;
  uint64_t group = 0;  ///< A TrayGroup's ID.
  Lie lie = {};
  ServerId server = 0;
};

/// A row either leads to another page or performs its actions.
struct LieRow {
  MenuEntry entry;
  std::optional<LiePage> next = {};
  std::vector<Action> actions = {};
};

struct LieMenu {
  std::string title;
  std::vector<LieRow> rows;  ///< Empty if the page's message is no longer in the tray.
};

/// `twins` adds the rows that start a twin, and `roles` those that play another server.
LieMenu lie_menu(const Observation& seen, const LiePage& page, bool twins, bool roles);

}  // namespace paxoscope::ui
