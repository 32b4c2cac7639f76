// Puts the answers about an experiment into words, for the screen, the command line and JavaScript. Counts
// are samples, so none of these says "always" or "never".
#pragma once

#include <string>

#include "analysis/experiment/change_search.h"
#include "analysis/experiment/odds.h"

namespace paxoscope {

/// Says whether the answer was luck, and until which step. At least one seed must have been played.
std::string odds_headline(const Odds& odds, size_t question);
/// Gives the counts on which that rests.
std::string odds_reason(const Odds& odds, size_t question);
/// Says what differs between the futures, and whether any has missed an action.
std::string odds_method(const Odds& odds, size_t question);

/// Returns "z=3 survives if “Server A crashes” comes 9 ms later."
std::string change_text(const ChangeSearch& search, const FoundChange& change);
/// Says with how many other seeds that holds.
std::string change_evidence(const ChangeSearch& search, const FoundChange& change);
/// Says what was tried, and which actions did not matter.
std::string search_summary(const ChangeSearch& search);

}  // namespace paxoscope
