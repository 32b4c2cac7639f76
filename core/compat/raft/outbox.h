// Forwards a header path of release 0.0.1.
#pragma once

#include "raft/log/flush_log.h"
#include "raft/messages.h"
#include "storage/outbox.h"

namespace paxoscope::raft {
using paxoscope::Write;
}
