// The commands that clients may send: how they are written, and what those that read or write the replicated state do to it.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "base/result.h"
#include "base/types.h"
#include "node/store/resp.h"
#include "node/store/rows.h"
#include "node/store/session_rows.h"
#include "node/store/watch_table.h"

namespace paxoscope::native {

inline constexpr size_t kMostKeyBytes = 1u << 10;
inline constexpr size_t kMostValueBytes = 1u << 20;

/// A client's requests that must act once, however often they are sent.
struct ClientSession {
  uint64_t number = 0;   ///< of the newest request that has acted…
  std::string answer;    ///< …and what it was told
  uint64_t time_ms = 0;  ///< when that was, as StoreState::time_ms

  size_t size() const { return answer.size(); }
};

/// What all servers agree on.
struct StoreState {
  Rows<std::string, std::string> values;
  SessionRows<ClientSession, &ClientSession::number> sessions;
  LogIndex position = 0;  ///< of the entry that acts now, or has acted last
  uint64_t time_ms = 0;   ///< the latest at which any server took an entry, since 1970
  /// The version of the entry being applied (command_entry.h). Version 1 accepts integers such as "007" and "-0", and knows
  /// neither SETNX nor repeated SET options. Snapshots do not store this field.
  uint8_t entry_version = 2;
  WatchTable watches;
};

struct ClientCommand {
  std::string_view name;       ///< in capitals
  std::string_view arguments;  ///< for a person: "key value"
  uint16_t least_words;        ///< its name included
  uint16_t most_words;
  /// Words that are keys: the first one, how many there are (−1: up to the end), and every how many-th word is one.
  uint8_t first_key;
  int8_t last_key;
  uint8_t key_step;
  /// At most one of the two. Neither: the server that was asked knows the answer, or who does.
  void (*read)(const StoreState&, resp::Words, resp::Replies&) = nullptr;
  void (*write)(StoreState&, resp::Words, resp::Replies&) = nullptr;
  std::string_view summary = {};  ///< What the command does, for COMMAND DOCS.
};

std::span<const ClientCommand> client_commands();
/// The command that these words are, of which there is one at least; fails with an error line for the client.
Result<const ClientCommand*> find_client_command(resp::Words words);
/// Like find_client_command(), but accepts only what a log entry of this version could contain.
Result<const ClientCommand*> find_logged_command(resp::Words words, uint8_t entry_version);
/// Looks up a command by name, ignoring case. Returns null if there is none.
const ClientCommand* client_command_named(std::string_view name);

/// Fails with an error line if `words` use a Redis feature that this store lacks, such as key expiry.
Result<void> check_supported(resp::Words words);
/// Returns whether the command acts on the cluster or the disk: LEAD, SNAPSHOT, and MEMBERS with arguments.
bool is_cluster_command(const ClientCommand& command, resp::Words words);
/// Returns an upper bound on the bytes of stored keys and values that the reply can contain.
size_t reply_bound(const ClientCommand& command, resp::Words words);
/// Returns the bytes of stored keys and values that the reply would contain in this state. For KEYS and SCAN it is an upper
/// estimate, because finding the keys is as much work as the command.
size_t expected_reply_bytes(const StoreState& state, const ClientCommand& command, resp::Words words);
/// Returns an upper bound on the rest of the reply, unless it is an error: its framing, or what the server says about itself.
size_t reply_overhead_bound(const ClientCommand& command, resp::Words words);

/// Runs `commands`, consecutive RESP arrays that read or write keys, and writes an array of their replies. As in Redis, a
/// command that fails does not stop the others. If any command is malformed, none runs and the reply is an error.
void run_transaction(StoreState& state, std::string_view commands, resp::Replies& out);
/// Like run_transaction(), for commands that only read.
void run_read_only_transaction(const StoreState& state, std::string_view commands, resp::Replies& out);

}  // namespace paxoscope::native
