// The schedules that only Maelstrom nodes get. schedules.cpp lists them with the others.
#pragma once

#include "play/schedule_steps.h"

namespace paxoscope::testing::steps {

Steps deposed_read(Strike& strike);
Steps reelected_leader(Strike& strike);
Steps old_entry(Strike& strike);
Steps repeated_refusal(Strike& strike);
Steps minority_down(Strike& strike);
Steps stale_heartbeat(Strike& strike);

}  // namespace paxoscope::testing::steps
