// Shortens the story of a protocol that chooses one value by ballots.
#pragma once

#include "analysis/story/story_editor.h"

namespace paxoscope {

/// Between two actions, it tells the same thing at several servers once, and puts one Stage::ballots_repeat
/// in place of a series of ballots that choose nothing. If such a series never ends, it moves `end.settled`
/// to the last milestone, and returns the series' proposers. Otherwise it returns none.
ServerSet fold_ballots(Milestones& milestones, StoryEnd& end);

}  // namespace paxoscope
