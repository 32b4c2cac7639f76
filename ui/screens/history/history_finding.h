// Says in plain words which result makes a history not linearizable.
#pragma once

#include <string>

#include "engine/history_picture/checked_history.h"

namespace paxoscope::ui {

/// Returns a sentence or two about the first result that no order explains, or an empty string if the verdict
/// is not "Not linearizable". The result contains text from the file, so it must not be drawn as markup.
std::string history_finding(const histories::CheckedHistory& checked);

}  // namespace paxoscope::ui
