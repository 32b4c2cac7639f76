// Explains one server's last heartbeat round in words, for the election view and for screen readers.
#pragma once

#include <string>

#include "view/observation.h"

namespace paxoscope::ui {

/// Lists what `server` sends, each reply that it received, and what it elected.
std::string election_summary(const ServerView& server);

/// Says why `server` elected what it did. The result uses the markup of paragraph().
std::string election_explanation(const ServerView& server);

}  // namespace paxoscope::ui
