// Claims about the run so far rather than about one state: "happened A1 before B2", "false suspicions 0".
#pragma once

#include <string_view>

#include "engine/file/state_claim.h"

namespace paxoscope {

struct Scenario;

inline bool is_timeline_claim(StateKind kind) {
  return kind >= StateKind::happened_before && kind <= StateKind::false_suspicions;
}
inline bool is_detector_claim(StateKind kind) {
  return kind >= StateKind::suspects && kind <= StateKind::false_suspicions;
}

/// Reads a name such as "B2".
Result<EventName> parse_event_name(std::string_view text);
/// Reads what follows the verb of a claim whose kind is already set.
Result<void> read_timeline_claim(WordReader& words, StateClaim& claim);

/// Returns whether a step shows clock events or a claim names one. Such a scenario depends on how events are
/// counted, so it gets separate events only if it asks for them.
bool uses_clock_events(const Scenario& scenario);

}  // namespace paxoscope
