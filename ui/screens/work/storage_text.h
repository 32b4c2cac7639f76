// What My work says about where its items are stored.
#pragma once

#include <string>

namespace paxoscope::ui {

/// Declares that the app runs in an iframe of another origin. Browsers partition storage by the top-level
/// site, so such a lab and the app in its own tab need not see each other's work.
void use_embedded_storage(bool on);

/// Returns the line above the list. `error` is WorkLibrary::error(), and `directory` is empty in a browser.
std::string storage_status(const std::string& error, const std::string& directory);
/// Returns the text that stands in for the list while nothing is saved.
std::string empty_work_advice(const std::string& directory);

}  // namespace paxoscope::ui
