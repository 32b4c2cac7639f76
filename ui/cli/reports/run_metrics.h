// The metrics of `paxoscope run --metrics`, as text and as JSON.
#pragma once

#include <span>

#include "analysis/metrics/metrics.h"
#include "base/json_writer.h"

namespace paxoscope::command {

/// Prints each protocol's figures for the whole run, or their median and range if there are several seeds.
void print_metrics(std::span<const MetricsSeries> series);
/// Returns the same as an array with one object per protocol.
Json metrics_json(std::span<const MetricsSeries> series);

}  // namespace paxoscope::command
