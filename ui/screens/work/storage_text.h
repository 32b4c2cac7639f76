// What My work says about where its items are stored.
#pragma once

#include <string>

#include "ui/screens/common/platform.h"

namespace paxoscope::ui {

/// Returns the line above the list. `error` is WorkLibrary::error().
std::string storage_status(const std::string& error, const Platform& platform);
/// Returns the text that stands in for the list while nothing is saved.
std::string empty_work_advice(const Platform& platform);

}  // namespace paxoscope::ui
