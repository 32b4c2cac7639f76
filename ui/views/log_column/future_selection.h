// Which future the lab shows in the Futures tool and highlights in the logs.
#pragma once

#include <vector>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the life of the future whose entry the user has selected, or else of the one that a violation is
/// about, or else of the one that changed last. Null if there are no futures, or if the selected entry's life
/// is no longer kept.
const FutureLife* selected_life(const Observation& seen, const Selection& selection);

/// Returns `life` with the cancelled futures that it retries and the futures that retry it, oldest first. A
/// retry proposes a cancelled command again at the same server.
std::vector<const FutureLife*> retry_chain(const Frame& frame, const FutureLife& life);

/// Whether the Futures tool lists all futures instead of showing the selected one.
bool& lists_all_futures(Memory& memory);

/// Selects the future of an entry, and opens it in the Futures tool.
void show_future(Context& context, uint64_t attempt_id);

}  // namespace paxoscope::ui
