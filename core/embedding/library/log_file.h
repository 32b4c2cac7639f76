// Opens the log file that a replica's configuration names.
#pragma once

#include <memory>

#include "omnipaxos/config/config.h"

namespace paxoscope::omnipaxos {

/// Opens `config.log_file_path` for appending, creating its directories, and points `config.logger` at the
/// result, which must outlive the replica. Returns null if there is no path or `config` already has a logger.
Result<std::unique_ptr<Logger>> open_log_file(Config& config);

}  // namespace paxoscope::omnipaxos
