// Long work, which another instance of this module does in a Worker (public/workers.js, public/worker.js).
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::web {

/// A ui::StartSearch.
ui::SearchApart search_in_worker(const Run& run, const std::string& claim);

}  // namespace paxoscope::web
