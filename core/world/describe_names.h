// Server names (view/server_names.h) in a simulation: where they come from, and how actions and other text
// get them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "world/action.h"
#include "world/world_config.h"

namespace paxoscope {

class World;  // world/world.h

/// Returns the names that were typed in the initial logs, continued as a series for the servers without a
/// log. It returns none if any of them is a bare number or is not valid as a name, such as "Alice".
std::vector<std::string> names_in_logs(const WorldConfig& config);
/// Returns the server's name. If `config` has no names, it is the one in the server's initial log, or its
/// letter.
std::string display_name(const WorldConfig& config, ServerId id);

/// Returns the servers whose letters are words of a user's `text`, as B is in "x=B".
ServerSet letters_in(std::string_view text);
/// Returns the servers whose letters the run has used as keys or values.
ServerSet letters_used_as_values(const World& world);
/// Renames the servers in generated `text`, but none of the run's keys and values.
std::string with_server_names(std::string_view text, const World& world);
/// Returns "S3 crashes".
std::string describe_action(const Action& action, const std::vector<std::string>& names);

/// Replaces the names in an action, a condition or a claim with letters, from the left, and only until
/// `is_valid` accepts the text. So the value in "propose S1 S2" stays S2.
std::string with_server_letters(std::string_view text, const std::vector<std::string>& names,
                                bool (*is_valid)(std::string_view));
/// Reads a server's letter, number or name.
Result<ServerId> parse_server(std::string_view text, const std::vector<std::string>& names);

}  // namespace paxoscope
