// Forwards a header path of release 0.0.1.
#pragma once

#include "quorum_register/messages.h"
#include "storage/outbox.h"

namespace paxoscope::quorum_register {
using paxoscope::Write;
}
