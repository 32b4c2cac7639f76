// The votes that a PBFT server has collected, as the user sees them, including those that do not count.
#pragma once

#include <vector>

#include "pbft/server.h"
#include "view/observation.h"

namespace paxoscope::pbft {

/// Returns the certificates for a view change and for the indexes in the window, as in ServerView.
std::vector<CertificateView> describe_certificates(const Server& server, const LogWindow& window);

}  // namespace paxoscope::pbft
