// Shows files that the user has dropped, chosen or named on the command line.
#pragma once

#include "engine/recording/recording.h"

namespace paxoscope::ui {

class App;

/// Shows one history, or the traces of one cluster. Returns the recording, which the App owns, or null for a
/// history. A tested run opens at its verdict. After an error the App shows what it showed before.
Result<Recording*> open_recorded_files(App& app, std::span<const NamedText> files);

}  // namespace paxoscope::ui
