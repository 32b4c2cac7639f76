// Decides where a server's trace goes when its file exists, so that a restart keeps the trace of a crash.
#pragma once

#include <cstdint>
#include <string>

#include "base/result.h"

namespace paxoscope::native {

/// Renames the file at `path` to the first of PATH.1, PATH.2 and so on that is free, and returns that name.
/// Returns "" and does nothing unless it is a regular file with contents. Fails if it is not a trace.
Result<std::string> set_trace_aside(const std::string& path);

/// Prepares `path` for the lines of a server's start number `incarnation`, and returns how many bytes it
/// holds. The file is continued if an earlier start with the same data `directory` wrote it, it has fewer
/// than `max_bytes` and it has room for another header; a last line that a crash left unfinished is removed.
/// Any other trace is set aside, because the events of another cluster would contradict the new ones.
Result<uint64_t> prepare_trace_file(const std::string& path, uint64_t directory, uint32_t incarnation,
                                    uint64_t max_bytes);

/// Returns the header's member that names the data directory, after a comma.
std::string trace_directory_member(uint64_t directory);

}  // namespace paxoscope::native
