// What the desktop program writes: pictures, and what a person chose, which is kept in paxoscope/settings in $XDG_CONFIG_HOME, else
// in ~/.config.
#pragma once

#include "base/result.h"
#include "ui/app/settings.h"

namespace paxoscope::ui {

/// In place of what the file held. Returns whether it worked.
bool write_file(const std::string& path, const std::string& content);
/// Returns the directory of My work: paxoscope/work in $XDG_DATA_HOME, else in ~/.local/share. It is empty if neither is known.
std::string work_directory_path();
/// Returns the file that --resume reads: paxoscope/last-run in $XDG_STATE_HOME, else in ~/.local/state. It may be empty too.
std::string last_run_path();
/// Replaces a file in one step, and creates its directory. Says so on stderr and returns false if it cannot.
bool replace_user_file(const std::string& file, const std::string& content);
/// Uses a teacher's own copies of the reference's data files, from paxoscope/reference beside My work. Returns what is wrong
/// with one, whose built-in copy is then used.
Result<void> use_own_reference_files();
/// Without a file: nothing was chosen.
std::optional<Settings> read_settings_file();
/// Says so on stderr and returns false if it cannot.
bool write_settings_file(const Settings& settings);

}  // namespace paxoscope::ui
