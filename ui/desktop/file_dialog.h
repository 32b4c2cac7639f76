// Asks the user for files, in the desktop's own dialog.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.h"

namespace paxoscope::ui {

struct FileQuestion {
  std::string directory;   ///< Where the dialog begins. It is absolute.
  std::string saved_name;  ///< The name to suggest for a new file. If it is empty, existing files are opened.
};

/// The chosen paths: none if the user cancels, and nothing at all if the desktop has no dialog.
using FileAnswer = std::optional<std::vector<std::string>>;

/// The desktop portal, and then the programs zenity, kdialog and osascript.
inline constexpr size_t kDialogKinds = 4;

/// Shows one kind of dialog, and blocks until the user has chosen. Fails with a sentence if the desktop has
/// that kind, but it does not work.
Result<FileAnswer> ask_for_files(const FileQuestion& question, size_t kind);

}  // namespace paxoscope::ui
