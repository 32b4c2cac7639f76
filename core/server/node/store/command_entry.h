// The format of Request::command, the payload of the key-value store's log entries.
//
//   version 1   COMMAND
//   version 2   COMMAND "#2\r\n"
//               EXEC    "#2\r\n" COMMAND...     a transaction
//   version 3   WATCH   "#3\r\n"
//               EXEC    "#3\r\n" BODY           a transaction that depends on watched keys
//
// Version 3 is used only for these two. BODY is a list of WatchedKey and then the commands as one string,
// both in the encoding of replica/codec.h.
// Each COMMAND is a RESP array. An entry is always applied by the rules of its own version (see
// StoreState::entry_version), so replaying a log gives the state that clients saw. Version 1 is only read.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "node/store/resp.h"
#include "node/store/watch_table.h"

namespace paxoscope::native {

/// A decoded entry. Its views point into the encoded bytes.
struct CommandEntry {
  uint8_t version = 1;
  std::vector<std::string_view> words;   ///< The command; empty if the entry contains none.
  std::string_view transaction;          ///< The commands of a transaction; empty for a single command.
  std::vector<WatchedKey> watched = {};  ///< The transaction runs only if these keys are unchanged.
};

/// Encodes a single command that writes.
std::string encode_command_entry(resp::Words words);

/// Encodes a transaction. `commands` is a non-empty sequence of RESP arrays.
std::string encode_transaction_entry(std::string_view commands);

/// Encodes a transaction that runs only if the `watched` keys, of which there may be none, are unchanged.
std::string encode_watched_transaction_entry(std::string_view commands,
                                             const std::vector<WatchedKey>& watched);

/// Encodes a WATCH command. Applying it returns the entry's position as a RESP integer.
std::string encode_watch_entry(resp::Words words);

/// Decodes an entry. Fails if its version is newer than this program knows, or its watched keys are
/// malformed.
Result<CommandEntry> decode_command_entry(std::string_view bytes);
/// The same, but reuses the memory of `entry`.
Result<void> decode_command_entry(std::string_view bytes, CommandEntry& entry);

/// Replaces `out` with an encoded Request for a single command that writes. It copies the words once, and
/// allocates nothing if `out` has the capacity.
void encode_command_request(resp::Words words, uint64_t time_ms, std::string& out);

}  // namespace paxoscope::native
