// Chooses the milestones that a story tells, and makes steps of them.
#pragma once

#include <optional>
#include <vector>

#include "analysis/account/records.h"
#include "analysis/story/story_step.h"

namespace paxoscope {

/// What the editor knows of the run after its last milestone.
struct StoryEnd {
  enum class Kind : uint8_t {
    open,      ///< The run has not been replayed far enough to say.
    calm,      ///< Nothing has happened for a long time.
    restless,  ///< Things keep happening, but nothing new has for a long time.
    run_ends,
  };

  Kind kind = Kind::open;
  RunMoment now;         ///< How far the run has been replayed.
  RunMoment settled;     ///< See MilestoneFinder.
  TimeUs period_us = 0;  ///< So are these two.
  TimeUs calm_us = 0;
};

/// Returns the steps in the order of their events. Unless the end is open, the last is Stage::rest, which is
/// the only step that may share its event with another.
///
/// An *episode* lasts from one action to the next; proposals do not count. Within an episode, the same thing
/// at several servers is told once, and of a series of elections only the first, and the last if that one
/// settles. With `shortens_script`, most of a script's proposals are told only by their endings.
std::vector<StoryStep> edit_story(const SubjectCatalogue& catalogue, Milestones milestones,
                                  const StoryEnd& end, bool shortens_script = true);

/// Returns whether `milestone` is the action with which an episode begins.
bool begins_episode(const Milestone& milestone);

}  // namespace paxoscope
