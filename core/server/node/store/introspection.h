// The commands with which a client asks a server about itself: INFO, MEMBERS, COMMAND and CONFIG.
// Each function requires words that find_client_command() has accepted.
#pragma once

#include <string_view>

#include "node/store/requests.h"

namespace paxoscope::native {

/// The Redis version that HELLO and INFO report. Client libraries use it to choose which commands to send.
inline constexpr std::string_view kRedisVersion = "7.0.0";

/// Answers `INFO [section ...]`. Unknown sections are ignored.
void reply_to_info(const Client& client, resp::Words words, const Here& here, resp::Replies& out);

/// Answers `MEMBERS` with one line per member.
void reply_to_members(const NodeStatus& status, resp::Replies& out);

/// Answers `COMMAND` and its subcommands COUNT, LIST, INFO and DOCS.
void reply_to_command(resp::Words words, resp::Replies& out);

/// Answers `CONFIG GET pattern ...`.
void reply_to_config(const Client& client, resp::Words words, resp::Replies& out);

}  // namespace paxoscope::native
