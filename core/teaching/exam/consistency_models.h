// Questions on whether a history is linearizable, only sequentially consistent, or neither.
#pragma once

#include <string>

#include "exam/exam.h"

namespace paxoscope::exam {

/// Returns "write x=1", "read y=1", or "read y=nil" if the read found no value.
std::string keyed_caption(const OperationView& operation);
/// Returns "writes 2" or "reads 1", for a history of one key.
std::string effect_caption(const OperationView& operation);

}  // namespace paxoscope::exam
