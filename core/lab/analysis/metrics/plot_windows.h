// The windows of the Metrics plots. A window in which nothing completes looks like an outage, but it may only
// be shorter than a commit, or than the clients' think time.
#pragma once

#include <span>
#include <vector>

#include "analysis/metrics/metrics.h"

namespace paxoscope {

struct CompletedOperation {
  TimeUs start_us = 0;
  TimeUs end_us = 0;
};

/// Returns `windows` with each run of empty ones joined to a neighbour, unless operations paused there for
/// clearly longer than they do just before and after it. `operations` are those that the windows count, in
/// order of completion.
std::vector<MetricsWindow> join_empty_windows(std::span<const MetricsWindow> windows,
                                              std::span<const CompletedOperation> operations);

/// Moves each edge between two windows that have operations back to the end of a burst of completions, and
/// updates their counts. Clients work in rounds, and equal windows would hold now two rounds and now three,
/// which plots a steady throughput as a sawtooth.
void align_with_bursts(std::span<MetricsWindow> windows, std::span<const CompletedOperation> operations);

/// Moves the start of each window that follows a gap back to one round before its first completion. Those
/// operations took a round like any others, so a shorter window would show a throughput that never was.
void include_first_rounds(std::vector<MetricsWindow>& windows,
                          std::span<const CompletedOperation> operations);

}  // namespace paxoscope
