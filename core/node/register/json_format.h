// The JSON in which release 0.0.1 stored its one register and exchanged messages (POST /messages).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "node/store/register_requests.h"
#include "quorum_register/messages.h"

namespace paxoscope::native {

using KeyedRegisterMessage = quorum_register::Message<std::string, std::string>;
using KeyedRegisterValues = quorum_register::RegisterValues<std::string, std::string>;

/// Parses the content of a paxoscope-register-ID.json file. The result has at most one cell.
Result<KeyedRegisterValues> parse_register_file(std::string_view text);

/// Returns nothing if the format cannot express the message: it has another key, or its value is not UTF-8.
std::optional<std::string> format_json_message(const KeyedRegisterMessage& message);
/// Builds a request body from formatted messages that are separated by commas.
std::string format_json_batch(ServerId from, std::string_view messages);
/// Parses a request body. It refuses those of format_json_batch(), whose senders have the peer protocol.
Result<std::vector<KeyedRegisterMessage>> parse_json_batch(std::string_view body, ServerId to);

}  // namespace paxoscope::native
