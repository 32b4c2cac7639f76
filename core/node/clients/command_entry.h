// The format of Request::command, the payload of the key-value store's log entries.
//
//   version 1   COMMAND
//   version 2   COMMAND "#2\r\n"
//               EXEC    "#2\r\n" COMMAND...     a transaction
//
// Each COMMAND is a RESP array. An entry is always applied by the rules of its own version (see
// StoreState::entry_version), so replaying a log gives the state that clients saw. The marker follows the
// command because a server that knows only version 1 ignores trailing bytes, and so still applies the
// commands that it knows. While such a server is known to be a member, only version 1 is written.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "node/clients/resp.h"

namespace paxoscope::native {

/// A decoded entry. Its views point into the encoded bytes.
struct CommandEntry {
  uint8_t version = 1;
  std::vector<std::string_view> words;  ///< The command; empty if the entry contains none.
  std::string_view transaction;         ///< The commands of a transaction; empty for a single command.
};

/// Encodes a single command in the current version.
std::string encode_command_entry(resp::Words words);

/// Encodes a transaction. `commands` is a non-empty sequence of RESP arrays.
std::string encode_transaction_entry(std::string_view commands);

/// Decodes an entry. Fails only if its version is newer than this program knows.
Result<CommandEntry> decode_command_entry(std::string_view bytes);

}  // namespace paxoscope::native
