// Writes the picture of a recorded history as an HTML file.
#pragma once

#include <string>

#include "engine/history_picture/checked_history.h"

namespace paxoscope::histories {

inline constexpr size_t kMaxHtmlKeys = 50;
inline constexpr size_t kMaxHtmlEventsPerKey = 2'000;

/// Returns a document that has no scripts and loads nothing. It shows the conflict, if there is one, and then
/// each key. A history beyond the limits above is shown in part, and the document says so.
std::string history_html(const CheckedHistory& checked);

}  // namespace paxoscope::histories
