// The sections of a reference sheet that are generated from a protocol's TextbookInfo.
#pragma once

#include <string_view>

#include "reference/pages.h"

namespace paxoscope::reference {

// Each takes the ID of a protocol's default variant, and returns a section without rows if there is nothing
// to list.

/// Returns one row per handler of the textbook listing.
Section textbook_section(std::string_view protocol);
/// Returns one row per optimization. Its only alias is the optimization's ID.
Section optimization_section(std::string_view protocol);
/// Returns one row per difference that no option removes, in any variant. Its name says what the paper does.
Section difference_section(std::string_view protocol);

}  // namespace paxoscope::reference
