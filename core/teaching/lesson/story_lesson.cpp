#include "lesson/story_lesson.h"

#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"
#include "engine/run/experiment_file.h"
#include "lesson/draft.h"

namespace paxoscope {

Result<Scenario> story_lesson(const Run& run, std::vector<ToldMoment> slides) {
  const Observation seen = run.observe({1, 0});
  for (ToldMoment& slide : slides)
    for (std::string* text : {&slide.words.title, &slide.words.text}) *text = with_marks(*text, seen);
  Scenario scenario = scenario_as_played(run, run.beside(), slides);
  scenario.title = experiment_title(run);
  scenario.summary.clear();
  scenario.topic.clear();
  scenario.marks_servers = true;
  scenario.lesson = custom_lesson(scenario.title, slides.size());
  scenario.lesson->tells_story = true;
  return write_loadable_scenario(scenario).and_then(
      [](const std::string& source) { return load_edited_scenario(source, "lesson"); });
}

}  // namespace paxoscope
