// Opens traces and histories from the desktop's file system.
#pragma once

#include "ui/app/open_files.h"
#include "ui/desktop/following.h"
#include "ui/desktop/options.h"

namespace paxoscope::ui {

/// Returns whether `paths` are several files, or one that holds a trace or a history.
bool are_recorded_files(const std::vector<std::string>& paths);
/// Returns whether `path` is a file that My work has exported.
bool holds_exported_work(const std::string& path);
Result<void> import_work_path(App& app, const std::string& path);
/// Reads the files, passes them to open_recorded_files(), and follows them if they are traces.
Result<Recording*> open_recorded_paths(App& app, Following& following, const std::vector<std::string>& paths);

bool names_recorded_files(const DesktopOptions& options);
/// Shows the command line's files at the moment that its options name. Reports an error on the screen and on
/// standard error.
bool open_recorded_arguments(App& app, Following& following, const DesktopOptions& options);
/// Begins to connect to the command line's URL, and reports an error in the same way.
bool open_live_argument(App& app, Following& following, const DesktopOptions& options);
/// Shows an error on the screen and on standard error.
void report_error(App& app, const std::string& message);

/// Shows the failure to which the home screen leads. The build embeds its trace.
Result<void> open_sample_failure(App& app);
/// Carries out --break. Returns false with a line on stderr.
bool add_breakpoints(App& app, const DesktopOptions& options);

}  // namespace paxoscope::ui
