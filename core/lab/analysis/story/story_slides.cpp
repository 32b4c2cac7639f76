#include "analysis/story/story_slides.h"

#include <algorithm>
#include <utility>

#include "analysis/story/demonstrations.h"
#include "analysis/story/told_story.h"
#include "base/text.h"
#include "engine/file/step_reader.h"

namespace paxoscope {
namespace {

StepView view_of(Subject subject) {
  switch (subject) {
    case Subject::election:
      return StepView::election;
    case Subject::leader_change:
      return StepView::leader_change;
    case Subject::futures:
      return StepView::shadow_log;
    case Subject::reconfiguration:
      return StepView::configurations;
    case Subject::logs:
    case Subject::count:
      break;
  }
  return StepView::logs;
}

/// Returns a slide for the run's present moment. `label` is its title if the headline is too long for one.
ToldMoment slide_of(const Run& run, ToldStep told, const std::string& label) {
  constexpr size_t kMaxTitle = 96;  // The marks around commands take some of kMaxTitleBytes.
  std::string text;
  if (told.headline.size() > kMaxTitle)
    text = std::exchange(told.headline, label.size() > kMaxTitle ? "Next step" : label);
  if (told.headline.ends_with('.')) told.headline.pop_back();
  append_sentences(text, told.reason);
  append_sentences(text, told.remark);
  if (text.size() > kMaxTextBytes / 2) text = first_sentence_of(text);
  ToldMoment moment{run.event(), {}};
  moment.words.title = std::move(told.headline);
  moment.words.text = std::move(text);
  return moment;
}

/// The step at which a demonstration opens. Its introduction sums up the earlier steps.
struct Opening {
  uint64_t event = 0;
  std::string introduction = {};  ///< Empty if the story has no such step.
};

Opening opening_of(const Run& run, const Demonstration* demonstration, const StoryPlayer& player) {
  const SubjectCatalogue& catalogue = player.story().catalogue();
  // The start's introduction only invites the user to act.
  if (demonstration == nullptr || demonstration == demonstrations(demonstration->storyline).data() ||
      demonstration->storyline != catalogue.storyline ||
      find_subject(catalogue, demonstration->subject) == nullptr)
    return {};
  const uint64_t untouched = run.journal().empty() ? UINT64_MAX : run.journal().front().after_event;
  uint64_t event = 0;
  for (const StoryStep& step : player.story().steps()) {
    if (step.time_us > demonstration->opens_us || kind_of(step) != StepKind::action ||
        !step.milestones.front().is_scripted())
      continue;
    if (step.event > untouched) return {};  // The user has changed what the introduction describes.
    event = step.event;
  }
  std::string introduction =
      demonstration->script(static_cast<uint32_t>(run.scenario().world.servers.size())).introduction;
  return introduction.empty() ? Opening() : Opening{event, std::move(introduction)};
}

std::vector<ToldMoment> slides_of_run(Run& run, const StoryPlayer& player, const Opening& opening) {
  const Story& story = player.story();
  const std::optional<Subject> chosen = player.choice().subject;
  std::vector<ToldMoment> slides;
  Subject view = chosen.value_or(Subject::logs);
  for (const StoryPlayer::Stop& stop : player.stops()) {
    const StoryStep& step = *stop.steps[0];
    if (step.event < opening.event && !stop.is_rest) continue;
    run.seek(step.event);
    ToldStep told = tell_step_of(run, story, step, chosen);
    if (step.event == opening.event && !stop.is_rest && !opening.introduction.empty())
      told.reason = opening.introduction;
    if (stop.is_rest && step.find(Stage::rest)->rest() == Rest::settled) {
      // The headline ends with an invitation to act, which a student cannot do. A result may precede that.
      if (std::string result = first_sentence_of(told.headline); result != told.headline) {
        append_sentences(result, told.reason);
        told.reason = std::move(result);
      }
      told.headline = "How it ends";
    }
    if (!chosen) view = view_at_step(story.catalogue(), step, told.subject, view);
    ToldMoment slide = slide_of(run, told, step_label(story, step, chosen));
    // Without ballot leader election, a file has one view for an election and the leader change after it.
    const bool has_own_view = view != Subject::election || run.observe({1, 0}).has_ballot_election;
    slide.words.view = view_of(has_own_view ? view : Subject::leader_change);
    // Rest may share its event with the step before.
    if (!slides.empty() && slides.back().event == slide.event) slide.later_us = step.time_us + 1;
    slides.push_back(std::move(slide));
  }
  return slides;
}

/// Returns the headline of the first side that has a step, and everything else as the reason.
ToldStep tell_stop(const StoryPlayer& player, const StoryPlayer::Stop& stop, const SideNames& names) {
  std::array<ToldStep, 2> told;
  for (const size_t side : {0U, 1U})
    if (stop.steps[side] != nullptr)
      told[side] = tell_step_of(side_of(*player.run(), side), player.story(side), *stop.steps[side],
                                player.choice().subject);
  if (told[0].headline == told[1].headline) return told[0];
  const size_t first = stop.steps[0] != nullptr ? 0 : 1;
  ToldStep both = told[first];
  both.headline = concat(names[first], ": ", both.headline);
  if (first == 0 && stop.steps[1] != nullptr)
    append_sentences(both.reason, concat(names[1], ": ", told[1].headline));
  return both;
}

std::vector<ToldMoment> slides_of_comparison(Run& run, const StoryPlayer& player, const SideNames& names) {
  const std::span<const StoryPlayer::Stop> stops = player.stops();
  std::vector<ToldMoment> slides;
  for (auto stop = stops.begin(); stop != stops.end(); ++stop) {
    run.seek_sides(stop->moment);
    ToldStep told;
    if (stop->is_rest) {
      // The side that came to rest first may have had more gaps since.
      StoryPlayer ended(run);
      ended.advance();
      ComparisonOutcome outcome(ended);
      outcome.advance();
      const ProgressReport left = check_progress(run.world()), right = check_progress(run.beside()->world());
      told = {"How the two sides end", compare_outcomes(run, outcome, names, {&left, &right})};
    } else {
      told = tell_stop(player, *stop, names);
    }
    // A lesson's sides meet only between two times, so the stops of one time share a slide.
    const TimeUs time_us = stop->moment.time_us;
    for (; !stop->is_rest && !stop[1].is_rest && stop[1].moment.time_us == time_us; ++stop) {
      run.seek_sides(stop[1].moment);
      append_sentences(told.reason, tell_stop(player, stop[1], names).headline);
    }
    run.seek_sides({time_us});
    ToldMoment slide = slide_of(run, told, "Next step");
    // Without a view, each side shows the one that tells its step best.
    if (const std::optional<Subject> chosen = player.choice().subject) slide.words.view = view_of(*chosen);
    slide.later_us = std::max(time_us, slides.empty() ? 0 : slides.back().later_us) + 1;
    slides.push_back(std::move(slide));
  }
  return slides;
}

}  // namespace

Result<std::vector<ToldMoment>> story_slides(Run& run, const StepChoice& choice, const SideNames& names) {
  const Demonstration* demonstration = find_demonstration(run.scenario());
  StoryPlayer player(run, choice);
  player.advance();
  // A lesson must be able to stand still just after rest.
  while (player.stops().back().moment.time_us >= run.end_us())
    if (const Result<void> extended = run.extend(); !extended) return fail(extended.error().text);
  player.advance();
  return player.sides() == 2 ? slides_of_comparison(run, player, names)
                             : slides_of_run(run, player, opening_of(run, demonstration, player));
}

}  // namespace paxoscope
