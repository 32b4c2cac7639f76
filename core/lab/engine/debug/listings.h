// Chooses between a run's two pseudo-code listings, and says how closely the run follows its paper. The
// interface may not include world/, so this header also gives it the queries on a run's optimizations.
#pragma once

#include <string>
#include <string_view>

#include "engine/run/run_types.h"
#include "view/pseudo_code.h"
#include "world/optimizations.h"

namespace paxoscope {

bool has_textbook_listing(const Run& run);
/// Returns the listing to show until the user chooses: the textbook's for a run in textbook mode.
Listing default_listing(const Run& run);

/// Returns whether a handler only lists variables. No hook executes its lines.
inline bool declares_state(const CodeHandler& handler) {
  for (const CodeLine& line : handler.lines)
    if (line.kind == CodeLineKind::statement) return line.id.starts_with("state.");
  return false;
}

constexpr Listing other_listing(Listing listing) {
  return listing == Listing::textbook ? Listing::implementation : Listing::textbook;
}

/// Returns the line that `name` means: its id, its switch or its rule. It looks in `preferred` first, and
/// returns null if neither listing has such a line.
const CodeLine* find_code_line(const Run& run, Listing preferred, std::string_view name);
/// Returns where a line stands, as in "line 10 of “RequestVote”", in `preferred` if that has the line.
std::string line_location(const Run& run, Listing preferred, std::string_view line_id);

/// Returns a sentence that names the paper which the run follows, or the optimizations by which it goes
/// beyond it, of which it names at most `max_names`. It is empty if the protocol cites no paper.
std::string conformance_sentence(const Run& run, size_t max_names);

}  // namespace paxoscope
