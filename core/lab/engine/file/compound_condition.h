// Conditions that are joined by "and", "or" and "not", with parentheses.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/file/scenario.h"

namespace paxoscope {

/// Returns nothing unless `text` has "and" or "or" outside parentheses, or is in parentheses as a whole.
std::optional<Result<Condition>> parse_joined_condition(std::string_view text);
/// `text` is what follows "not".
Result<Condition> parse_negated_condition(std::string_view text);
/// `condition` must have operands.
std::string format_compound_condition(const Condition& condition);

/// Returns the conditions without operands of which `condition` consists, from left to right.
std::vector<const Condition*> simple_conditions(const Condition& condition);
/// Returns whether a simple condition holds only at the event in which something happens, as "leader A" does.
bool is_about_event(const Condition& condition);
/// Returns whether a simple condition can be evaluated from one event and the state after it.
bool is_about_one_moment(const Condition& condition);
/// Returns the servers that a simple condition names, but no client.
ServerSet named_servers(const Condition& condition);

}  // namespace paxoscope
