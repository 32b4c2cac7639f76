// Initial logs as text ("A: 1 1 2"), and as the state that each server starts from.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "replica/command.h"
#include "replica/initial_state.h"
#include "replica/protocol_info.h"
#include "world/world_config.h"

namespace paxoscope {

inline constexpr size_t kMaxInitialEntries = 64;
inline constexpr uint32_t kMaxInitialTerm = 999;

/// What some lines of initial logs say.
struct ParsedLogs {
  std::vector<InitialLog> logs = {};  ///< After an error, those that were read before it.
  std::vector<size_t> lines = {};     ///< The position of each log's line.
  std::string error = {};             ///< Empty if there is none.
  size_t error_line = 0;
  std::string warning =
      {};  ///< Names the first text that could also mean something else. It has no full stop.
};

/// Returns "A: 1 1 2". A term of 0 is an empty slot, written "-". A vote names its candidate as the logs in
/// `all` do.
std::string format_initial_log(const InitialLog& log, std::span<const InitialLog> all);
std::string format_initial_log(const InitialLog& log);

/// Returns the server with this letter, number or typed name. If "S1" has a log, then "S3" needs none.
std::optional<ServerId> find_named_server(std::span<const InitialLog> logs, std::string_view name);
/// Returns the name that continues the series of `logs` for server `id`, such as "S3". Empty if they have
/// none.
std::string name_in_series(std::span<const InitialLog> logs, ServerId id);
/// Returns the name that the user gave the server, or else its letter.
std::string typed_name(std::span<const InitialLog> logs, ServerId id);
/// Returns "A (S1)", or just the letter of a server without a typed name.
std::string label_with_name(std::span<const InitialLog> logs, ServerId id);

/// Fails if the log's current term or accepted ballot is below that of one of its entries.
Result<void> check_initial_log(const InitialLog& log);
/// Fails if `protocol` cannot start from the initial logs of `config`.
Result<void> check_initial_state(const WorldConfig& config, const ProtocolInfo& protocol);
/// Says what was typed but has no effect on `protocol`, without a full stop. Empty if everything has.
std::string ignored_initial_state(const WorldConfig& config, const ProtocolInfo& protocol);

/// Returns whether any server starts with an entry.
bool has_initial_entries(const WorldConfig& config);
/// Returns whether any server starts with an entry, a term or a promise.
bool has_initial_state(const WorldConfig& config);
/// Returns the term or ballot number that server `id` starts in. Unless it was typed, it is the highest in
/// any log, or the highest in which the server received a vote.
uint32_t initial_term(const WorldConfig& config, ServerId id);
/// Returns the state that server `id` starts from. Entries with equal index and term are the same entry.
/// Their commands are named e1, e2, … and change no key, so that no client can read a value that nobody
/// wrote.
InitialState<Command> initial_state(const WorldConfig& config, ServerSet members, ServerId id);
/// Returns the state that acceptor `id` of a single value starts from. Equal texts are the same value.
InitialState<Command> initial_acceptor_state(const WorldConfig& config, ServerSet members, ServerId id);

}  // namespace paxoscope
