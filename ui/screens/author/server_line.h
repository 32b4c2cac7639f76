// The line below a step's text that says which of its words the editor has read as servers.
#pragma once

#include <string>

#include "lesson/draft.h"

namespace paxoscope::ui {

/// Returns "Servers: B, C. Not servers: “Plan B”. …" for the card's title, text, question and answers, or ""
/// if they have no server's letter or name.
std::string server_line(const DraftCard& card);

}  // namespace paxoscope::ui
