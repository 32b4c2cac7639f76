#include "analysis/story/told_story.h"

#include "analysis/availability/progress_check.h"
#include "analysis/availability/repair_search.h"
#include "base/text.h"
#include "engine/run/run.h"
#include "protocols.h"
#include "view/spoken.h"

namespace paxoscope {

ToldStep tell_step_of(const Run& run, const Story& story, const StoryStep& step,
                      std::optional<Subject> view) {
  const Observation seen = run.observe({1, 0});
  // The script's remarks are about the left side of a comparison.
  const std::vector<LessonStep> narration =
      run.options().plays == Side::right ? std::vector<LessonStep>() : run.lesson();
  ToldStep told = tell_step(story, step, {seen, narration, view});
  std::optional<ProgressReport> report;
  if (told.wants_progress)
    told = tell_step(story, step, {seen, narration, view, &report.emplace(check_progress(run.world()))});
  // A comparison has no room for a repair on each side.
  if (!told.wants_repair || run.beside() != nullptr || run.options().plays == Side::right) return told;
  const Repair repair = find_repair(run.world());
  return tell_step(story, step, {seen, narration, view, report ? &*report : nullptr, &repair});
}

Result<std::unique_ptr<Run>> played_for_story(const Run& original, TimeUs until_us) {
  const ProtocolInfo& protocol = original.simulation().protocol().info();
  if (protocol.subjects == nullptr) {
    std::vector<std::string> names;
    for (const Protocol<Command>* other : protocols())
      if (const ProtocolInfo& info = other->info(); info.subjects != nullptr && info.family() == info.id)
        names.emplace_back(info.short_name != nullptr ? info.short_name : info.name);
    return fail(concat(protocol.name, " has no story; only ", list_in_words(names), " have one"));
  }
  RunOptions options = original.options();
  options.right = RightSide{kNobody};
  auto created = Run::create(original.scenario(), options);
  if (!created) return created;
  Run& run = **created;
  if (const Result<void> loaded = run.load_journal(original.journal()); !loaded)
    return tl::unexpected<Error>(loaded.error());

  // A story reaches at least as far as its run has been played.
  until_us = std::min(until_us, run.end_us());
  for (uint64_t before = UINT64_MAX; std::exchange(before, run.event()) != run.event();)
    run.run_until(until_us);
  return created;
}

Result<ToldStory> tell_story(const Run& original, TimeUs until_us, uint64_t until_event) {
  const auto played = played_for_story(original, until_us);
  if (!played) return tl::unexpected<Error>(played.error());
  Run& run = **played;
  const uint64_t last_event = std::min(run.event(), until_event);
  Story story(run.simulation(), *told_subjects(run.simulation()));
  story.advance();

  ToldStory told;
  for (const StoryStep& step : story.steps()) {
    if (step.event > last_event) break;
    run.seek(step.event);
    const Milestone* rest = step.find(Stage::rest);
    const bool is_at_rest = rest != nullptr && rest->rest() != Rest::run_ends;
    told.steps.push_back({tell_step_of(run, story, step), step.event, step.time_us, kind_of(step), is_at_rest,
                          is_at_rest && rest->rest() != Rest::settled});
  }
  return told;
}

}  // namespace paxoscope
