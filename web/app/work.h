// Long work, which another instance of this module does in a Worker (public/workers.js, public/worker.js).
#pragma once

#include "ui/screens/common/platform.h"

namespace paxoscope::web {

/// A ui::StartSearch.
ui::SearchApart search_in_worker(const Run& run, const std::string& claim);
/// A ui::Platform::find_counterexample.
ui::CounterexamplePoll find_counterexample_in_worker(const CounterexampleQuery& query);

}  // namespace paxoscope::web
