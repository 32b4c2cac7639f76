// The sentences for what happens to a cluster from outside: its start, faults and changes of settings.
#pragma once

#include <string>

#include "view/observation.h"
#include "world/action.h"
#include "world/narration.h"

namespace paxoscope {

/// Describes the initial state.
StepSentences initial_sentences(const Observation& seen);

/// Says what an action did and what follows from it. `message` is the one that it names, or null.
StepSentences action_sentences(const Action& action, const MessageView* message, const Observation& seen);

/// "Only A can reach every server: 4 links up, 6 cut"
std::string links_sentence(const Observation& seen);

}  // namespace paxoscope
