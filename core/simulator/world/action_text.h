// The small words that actions are written and described with.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/types.h"

namespace paxoscope {
struct Action;  // world/action.h
}

namespace paxoscope::action_text {

/// Returns `text` without spaces and tabs at either end.
std::string_view trimmed(std::string_view text);
/// Removes the first word from `rest` and returns it.
std::string_view take_word(std::string_view& rest);
/// Fails unless `text` can be the text of a Command.
Result<void> check_command(std::string_view text);

/// "A" for 1; "A'" for its twin and "k1" for a client.
std::string letter(ServerId id);
/// "A,B|C,D"
std::string groups_text(const std::vector<ServerSet>& groups);
/// Returns "A,B|A',C". `twins` holds the twins of each group, or is empty.
std::string groups_text(const std::vector<ServerSet>& groups, const std::vector<ServerSet>& twins);
/// `value` in units of `unit`, with up to `places` decimals: the shortest exact form.
std::string decimal(int64_t value, int64_t unit, int places);
/// The shortest of "2s", "1.5s", "20ms", "300us" that is exact.
std::string duration_text(TimeUs duration_us);
/// With a plus unless it has a minus.
std::string with_sign(std::string text);
/// Counts the links that an action names: "3 links", or "1 link and 2 one-way links".
std::string counted_links(const Action& action);

}  // namespace paxoscope::action_text
