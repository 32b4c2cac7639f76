// How a new server becomes one of a cluster that runs.
#pragma once

#include <string>

#include "base/result.h"
#include "node/io/peers.h"

namespace paxoscope::native {

/// Asks the server at this address to take up who says hello; blocks for some seconds at most. The value is what the servers have
/// agreed on for it (Identity, in loop.h), as bytes; an error is a sentence.
Result<std::string> ask_to_join(const ServerAddress& at, Hello hello, const Tls& tls);

}  // namespace paxoscope::native
