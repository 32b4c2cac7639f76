// Tells whether two runs are the same experiment.
#pragma once

#include <string>

#include "base/text.h"
#include "engine/run/journal_text.h"
#include "engine/run/run.h"

namespace paxoscope {

/// Returns a text that is equal for runs with the same inputs, wherever they stand.
inline std::string run_identity(const Run& run) {
  const RunOptions& options = run.options();
  std::string text = concat(run.scenario().id, "\n", options.protocol, " ", options.seed, " ",
                            options.servers, " ", run.scenario().steps.size());
  for (const std::string& rule : options.switches_off) text += " " + rule;
  return concat(text, "\n", format_journal(run.journal()), "\n", run.scenario().edited_source);
}

}  // namespace paxoscope
