// Saves a case as TOML, and reads it back.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"
#include "node/node.h"
#include "node_simulation/workload/server_case.h"

namespace paxoscope::native::sim::workload {

inline constexpr size_t kMaxCaseFileBytes = size_t{1} << 20;

std::string write_server_case(const ServerCase& saved);
/// `protocols` are those that the file may name. An error begins with the line, if it has one.
Result<ServerCase> read_server_case(std::string_view text, NodeCore::Protocols protocols);

}  // namespace paxoscope::native::sim::workload
