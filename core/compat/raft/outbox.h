// Forwards a header path of release 9676fd3.
#pragma once

#include "raft/log/flush_log.h"
#include "raft/messages.h"
#include "storage/outbox.h"

namespace paxoscope::raft {
using paxoscope::Write;
}
