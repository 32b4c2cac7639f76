// Engine::story: the run's story as plain JavaScript values.
#include "analysis/story/told_story.h"
#include "engine/link/link.h"
#include "web/engine.h"
#include "web/values.h"

namespace paxoscope::web {

emscripten::val Engine::story() {
  using emscripten::val;
  if (run() == nullptr) return val::undefined();
  const Result<ToldStory> story = tell_story(*run(), run()->end_us());
  if (!story) return error_value(story.error().text);
  return list(story->steps, [](const ToldStory::Step& step) {
    val one = val::object();
    one.set("event", static_cast<double>(step.event));
    one.set("time_us", static_cast<double>(step.time_us));
    one.set("kind", std::string(step_kind_name(step.kind)));
    one.set("subject", step.subject ? val(view_name(*step.subject)) : val::null());
    one.set("headline", step.headline);
    one.set("reason", step.reason);
    one.set("remark", step.remark.empty() ? val::null() : val(step.remark));
    one.set("at_rest", step.is_at_rest);
    one.set("repeats", step.repeats);
    return one;
  });
}

}  // namespace paxoscope::web
