// Edits to Go's runtime and standard library under which a seed determines the whole run.
#pragma once

#include "base/result.h"
#include "go/overlay.h"
#include "go/toolchain.h"

namespace paxoscope::testing {

/// Returns edited copies of the toolchain's own files, together with runtime/paxoscope.go, which the edits
/// call. An error says why this toolchain cannot replay exactly, and what would help.
Result<GoOverlay> edited_go_runtime(const GoToolchain& go);

/// The same sentence for a toolchain whose source differs from what the edits expect.
std::string unknown_go_runtime(const GoToolchain& go);

}  // namespace paxoscope::testing
