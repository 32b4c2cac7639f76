// Starts the user's web browser.
#pragma once

#include <string>

namespace paxoscope::command {

/// Passes `url` to the program named by $BROWSER, or else to the system's opener. Does not wait, and the
/// browser outlives this process. Returns false if no program could be started.
bool launch_browser(const std::string& url);

}  // namespace paxoscope::command
