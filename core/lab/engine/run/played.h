// A run as a scenario of its own: all that was done in it, by its script and by a person, each thing at its
// event. It has the run's seed, so the new scenario plays the same run, event by event. It is how a run that
// was changed by hand is saved, and how a lesson comes of one. Two runs side by side give both sides; a rule
// that is off on the left is then off on the right, too.
#pragma once

#include <vector>

#include "engine/run/run.h"

namespace paxoscope {

/// What is said at an event of the run.
struct ToldMoment {
  uint64_t event = 0;
  ScenarioStep words;  ///< title, text, question, claims and view; the rest is not looked at
  TimeUs later_us =
      -1;  ///< If it is not negative, the lesson stands still at this time, before the next event.
};

/// The steps of its script that the run has reached and that say something.
std::vector<ToldMoment> told_moments(const Run& run);

/// Gives `scenario` the protocols, seeds and disabled rules of `run` and of `beside`, which may be null.
void use_protocols_of(const Run& run, const Run* beside, Scenario& scenario);

/// `told`: by event, ascending; only one with `later_us` may repeat an event. What the run's script would
/// have done later is left out.
Scenario scenario_as_played(const Run& run, const Run* beside, const std::vector<ToldMoment>& told);

/// Returns the number that `run`'s current event has in a script that does not pause for narration.
uint64_t event_without_pauses(const Run& run);

}  // namespace paxoscope
