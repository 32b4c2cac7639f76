// Maps the names in initial logs, such as "S1", to servers.
#pragma once

#include "world/initial_logs.h"

namespace paxoscope::log_syntax {

/// Gives each named log its server. A series such as S1, S2, … or s0, s1, … maps to A, B, … by number. Other
/// names take the free letters in the order in which they were typed.
void assign_letters(std::vector<InitialLog>& logs);

}  // namespace paxoscope::log_syntax
