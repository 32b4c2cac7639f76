#include "model/failure.h"

#include "base/text.h"

namespace paxoscope::testing {

std::string Failure::diagnosis() const {
  constexpr const char* kLayerSentences[] = {
      "", "The events do not show whether the Clerk, the service or Raft is at fault.",
      "The Clerk is at fault.", "The service is at fault.",
      "Raft is at fault. Test its directory first, which explains more."};
  return concat(bug.empty() ? "" : concat("The bug: ", bug_name, " (", bug, "). "),
                kLayerSentences[static_cast<size_t>(layer)]);
}

}  // namespace paxoscope::testing
