// What a picture shows of the servers' contents: the ends of their logs, or a single value.
#pragma once

#include "engine/run/run.h"
#include "lesson/highlighted_entry.h"
#include "view/observation.h"

namespace paxoscope::ui {

/// Returns whether two servers hold different entries at the same index.
bool logs_differ(const Observation& seen);
/// Returns whether servers hold one value instead of a log.
bool one_value(const Observation& seen);
/// Copies each server's registers into its log cells, so that views can show them like entries.
void show_registers(Observation& seen);
/// Observes the run with the newest entries of its longest log, and with registers shown like entries.
Observation observe_log_end(const Run& run);

}  // namespace paxoscope::ui
