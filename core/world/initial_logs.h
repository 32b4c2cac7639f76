// Initial logs as text ("A: 1 1 2"), and as the state that each server starts from.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "replica/command.h"
#include "replica/initial_state.h"
#include "world/world_config.h"

namespace paxoscope {

inline constexpr size_t kMaxInitialEntries = 64;
inline constexpr uint32_t kMaxInitialTerm = 999;

/// Appends the logs in `line` to `logs`. A log is a server's letter, an optional colon, and one term for each
/// entry; commas and semicolons count as spaces. After an error, `logs` may hold a part of the line.
Result<void> parse_initial_logs(std::string_view line, std::vector<InitialLog>& logs);
/// Returns "A: 1 1 2".
std::string format_initial_log(const InitialLog& log);

/// Returns whether any server starts with an entry.
bool has_initial_entries(const WorldConfig& config);
/// Returns the state that server `id` starts from. Entries with equal index and term are the same entry.
/// Their commands are named e1, e2, … and change no key, so that no client can read a value that nobody
/// wrote.
InitialState<Command> initial_state(const WorldConfig& config, ServerSet members, ServerId id);

}  // namespace paxoscope
