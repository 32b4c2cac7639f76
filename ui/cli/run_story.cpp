#include "ui/cli/run_story.h"

#include "engine/link/link.h"
#include "ui/cli/command.h"

namespace paxoscope::command {

void print_story(const ToldStory& story) {
  say("  story:");
  for (const ToldStory::Step& step : story.steps) {
    say("    ", time_label(step.time_us), "  ", step.headline);
    if (!step.reason.empty()) say("        ", step.reason);
    if (!step.remark.empty()) say("        Script: ", step.remark);
  }
  if (story.steps.empty() || !story.steps.back().is_at_rest)
    say("    The run stops before it has come to rest.");
}

Json story_json(const ToldStory& story) {
  Json steps = Json::array();
  for (const ToldStory::Step& step : story.steps)
    steps.push_back(Json{{"event", step.event},
                         {"time_us", step.time_us},
                         {"kind", step_kind_name(step.kind)},
                         {"subject", step.subject ? Json(view_name(*step.subject)) : Json()},
                         {"headline", step.headline},
                         {"reason", step.reason},
                         {"remark", step.remark.empty() ? Json() : Json(step.remark)},
                         {"at_rest", step.is_at_rest},
                         {"repeats", step.repeats}});
  return steps;
}

}  // namespace paxoscope::command
