#include "analysis/experiment/odds_report.h"

#include <utility>

#include "analysis/experiment/odds_text.h"
#include "analysis/story/told_story.h"
#include "engine/run/experiment_script.h"

namespace paxoscope {
namespace {

void report_changes(const ScriptedExperiment& experiment, const StoryOutcome& question, OddsReport& report) {
  ChangeSearch search(experiment, question);
  while (search.advance(INT64_MAX)) continue;
  for (const FoundChange& change : search.changes())
    if (Result<Scenario> edited =
            with_script(experiment.scenario, edited_actions(experiment.actions, change.edit)))
      report.changes.push_back({change_text(search, change), change_evidence(search, change), kChangeSeeds,
                                change.changed, std::move(edited->edited_source)});
  report.search = search_summary(search);
}

}  // namespace

Result<std::vector<OddsReport>> report_odds(const Run& run) {
  const auto played = played_for_story(run, run.end_us());
  if (!played) return tl::unexpected<Error>(played.error());
  const Simulation& simulation = (*played)->simulation();
  Story story(simulation, *simulation.protocol().info().subjects);
  story.advance();
  const ScriptedExperiment experiment(story);
  std::vector<OddsReport> reports;
  const Outcomes questions = questions_among(experiment.outcomes);
  if (questions.empty()) return reports;
  Odds odds(experiment, odds_steps(story, experiment), questions);
  while (odds.advance(INT64_MAX)) continue;
  for (size_t i = 0; i < questions.size(); ++i) {
    OddsReport& report = reports.emplace_back(OddsReport{question_text(questions[i], experiment.phrases),
                                                         is_affirmed(questions[i]), odds_headline(odds, i),
                                                         odds_reason(odds, i), odds_method(odds, i)});
    for (size_t step = 0; step < odds.steps().size(); ++step) {
      const StepOdds& count = odds.counts(i)[step];
      report.steps.push_back({odds.steps()[step].event, odds.steps()[step].label, count.runs, count.same,
                              count.other_seed, step == odds.settling_step(i)});
    }
    report_changes(experiment, questions[i], report);
  }
  return reports;
}

}  // namespace paxoscope
