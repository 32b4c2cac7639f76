// Records the kinds of condition that several of PBFT's handlers share. Each function that records one
// returns whether it has stopped the handler.
#pragma once

#include <cstdint>

#include "pbft/explain/explainer.h"

namespace paxoscope::pbft {

/// Returns the cluster with `rule` enabled.
Cluster with_rule(const Cluster& cluster, Switch rule);

/// Records a check that belongs to `rule`. `would_reject` is its result with that rule enabled. Some checks
/// reject the worst messages even while their rule is disabled.
bool write_rejection(const LineWriter& lines, const char* id, Switch rule, bool rejects, bool would_reject,
                     const char* format = "", LineWriter::Values values = {});

bool write_signature_check(const LineWriter& lines, const Signature& signature, uint64_t digest);

/// Records the comparison of a tally with its threshold, which is `full` unless `rule` or Z1.size has lowered
/// it. `subject` is for the step's sentences.
bool write_shortfall(const LineWriter& lines, const char* id, Switch rule, Tally tally, uint32_t full,
                     const LineValue& subject);

}  // namespace paxoscope::pbft
