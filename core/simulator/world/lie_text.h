// The words for lies, as actions write them and as the screen describes them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "replica/lie.h"

namespace paxoscope {

/// Returns the word by which actions name the lie, such as "next-view". Empty for LieKind::none.
const char* lie_name(LieKind kind);
/// Reads a lie and its arguments, such as "request y=2" or "forge D".
Result<Lie> parse_lie(std::string_view text);
/// Returns the text that parse_lie() reads back to an equal value.
std::string format_lie(const Lie& lie);
/// Returns what an altered message does, as a predicate: "names y=2", "claims to come from D".
std::string describe_lie(const Lie& lie, const std::vector<std::string>& names = {});

}  // namespace paxoscope
