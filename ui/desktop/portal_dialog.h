// The file dialog of the XDG desktop portal, which GNOME, KDE and most other Linux desktops provide.
#pragma once

#include "ui/desktop/file_dialog.h"

namespace paxoscope::ui {

/// Blocks until the user has chosen. Returns nothing without a portal, or if the build lacks libportal.
/// Fails with a sentence if the portal reports an error.
Result<FileAnswer> ask_portal_for_files(const FileQuestion& question);

}  // namespace paxoscope::ui
