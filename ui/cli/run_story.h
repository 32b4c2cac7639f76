// What `paxoscope run --story` prints.
#pragma once

#include "analysis/story/told_story.h"
#include "base/json_writer.h"

namespace paxoscope::command {

void print_story(const ToldStory& story);
Json story_json(const ToldStory& story);

}  // namespace paxoscope::command
