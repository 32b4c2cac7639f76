// Forwards a header path of release 9676fd3.
#pragma once

#include "quorum_register/messages.h"
#include "storage/outbox.h"

namespace paxoscope::quorum_register {
using paxoscope::Write;
}
