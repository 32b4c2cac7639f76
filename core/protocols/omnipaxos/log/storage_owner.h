// The server that a storage belongs to.
#pragma once

#include "base/result.h"
#include "base/text.h"
#include "base/types.h"

namespace paxoscope::omnipaxos {

/// Keeps one server from starting with another's promises and log.
struct StorageOwner {
  ServerId server = 0;    ///< The server that last started with this storage, or 0 if it is not known.
  bool recorded = false;  ///< `server` was read from disk. A copy in memory may seed any server.

  /// Makes `pid` the owner. Fails if the disk names another one.
  Result<void> claim(ServerId pid) {
    if (recorded && server != 0 && server != pid)
      return fail(concat("this storage belongs to server ", server, ", so server ", pid,
                         " cannot start from it; give each server a storage of its own"));
    server = pid;
    return {};
  }
};

}  // namespace paxoscope::omnipaxos
