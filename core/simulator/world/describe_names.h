// Server names (view/server_names.h) in a simulation: where they come from, and how actions and other text
// get them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "view/observation.h"
#include "world/action.h"
#include "world/world.h"

namespace paxoscope {

/// Returns the names that were typed in the initial logs, continued as a series for the servers without a
/// log. It returns none if any of them is a bare number or is not valid as a name, such as "Alice".
std::vector<std::string> names_in_logs(const WorldConfig& config);
/// Returns the server's name. If `config` has no names, it is the one in the server's initial log, or its
/// letter.
std::string display_name(const WorldConfig& config, ServerId id);

/// These return what describe() and describe_futures() do, with `names` for A, B, C… in all text.
Observation describe_with_names(const World& world, const LogWindow& window,
                                const std::vector<std::string>& names);
MessageView describe_with_names(const Protocol<Command>& protocol, const FlightInfo& flight,
                                const Envelope& message, const std::vector<std::string>& names);
std::vector<FutureView> describe_named_futures(const FutureTable& futures, const ProtocolInfo& protocol,
                                               TimeUs now_us, const std::vector<std::string>& names);
/// Returns the same without the messages in flight and the futures' lives, which can both be very many.
Observation describe_without_flights(const World& world, const LogWindow& window,
                                     const std::vector<std::string>& names);
/// Returns "S3 crashes".
std::string describe_action(const Action& action, const std::vector<std::string>& names);
/// Returns the same as a sentence. A name keeps its case: "Cut n1–n2." and "n3 crashes."
std::string action_sentence(const Action& action, const std::vector<std::string>& names);

/// Replaces the names in an action, a condition or a claim with letters, from the left, and only until
/// `is_valid` accepts the text. So the value in "propose S1 S2" stays S2. If that is not enough, it corrects
/// the case of the servers and keywords in the same way.
std::string with_server_letters(std::string_view text, const std::vector<std::string>& names,
                                bool (*is_valid)(std::string_view));
/// Reads a server's letter, number or name.
Result<ServerId> parse_server(std::string_view text, const std::vector<std::string>& names);

}  // namespace paxoscope
