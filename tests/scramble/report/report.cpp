#include "tests/scramble/report/report.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <vector>

#include "base/assert.h"
#include "base/text.h"
#include "engine/recording/live_trace.h"
#include "engine/recording/recording.h"
#include "engine/run/run.h"
#include "exam/exam.h"
#include "tests/lab/busy_scenario.h"
#include "tests/scramble/report/facts.h"
#include "tests/ui/screen.h"
#include "ui/screens/lesson/screen.h"
#include "ui/views/figures/figure.h"

namespace paxoscope::scramble {
namespace {

constexpr LogWindow kWindow{1, 12};
/// Longer runs are traced only this far, because writing a trace is slow.
constexpr uint64_t kMaxTracedEvents = 400;

void reword_question(Question& question, Rewording reword) {
  question.words = reword(question.words);
  for (Answer& answer : question.answers) {
    answer.words = reword(answer.words);
    answer.because = reword(answer.because);
  }
}

void reword_narration(Scenario& scenario, Rewording reword) {
  std::vector<std::string*> texts = {&scenario.title, &scenario.summary};
  for (ScenarioStep& step : scenario.steps) {
    texts.insert(texts.end(), {&step.title, &step.text});
    reword_question(step.question, reword);
  }
  if (scenario.lesson) {
    Lesson& lesson = *scenario.lesson;
    texts.insert(texts.end(), {&lesson.learnt, &lesson.answer, &lesson.consequence});
    if (lesson.hook) texts.insert(texts.end(), {&lesson.hook->text, &lesson.hook->answer});
    if (lesson.task) texts.insert(texts.end(), {&lesson.task->words, &lesson.task->solved});
    if (lesson.concept_question) reword_question(*lesson.concept_question, reword);
  }
  for (std::string* text : texts) *text = reword(*text);
}

/// Loads the scenario files in a directory of the sources, in the order of their names.
std::vector<Scenario> scenarios_in(const char* directory, const ReportInputs& inputs) {
  std::vector<std::filesystem::path> paths;
  for (const auto& entry : std::filesystem::directory_iterator(concat(inputs.source_directory, directory)))
    if (entry.path().extension() == ".toml") paths.push_back(entry.path());
  std::sort(paths.begin(), paths.end());
  std::vector<Scenario> scenarios;
  for (const std::filesystem::path& path : paths) {
    std::ifstream file(path);
    const std::string toml(std::istreambuf_iterator<char>(file), {});
    Scenario& scenario = scenarios.emplace_back(load_scenario(toml, path.filename().string()).value());
    reword_narration(scenario, inputs.reword);
  }
  return scenarios;
}

std::vector<Scenario> busy_scenarios() {
  std::vector<Scenario> scenarios;
  for (const Protocol<Command>* protocol : protocols())
    scenarios.push_back(busy_scenario(protocol->info()).value());
  return scenarios;
}

std::unique_ptr<Run> run_of(const Scenario& scenario) {
  return Run::create(scenario, {}).value();
}

/// Plays to the end, past any violation.
void finish(Run& run) {
  for (uint64_t before = UINT64_MAX; run.event() != before; run.run_to_end()) before = run.event();
}

std::string outcome_of(const Scenario& scenario, uint64_t observed_events) {
  const std::unique_ptr<Run> run = run_of(scenario);
  std::string text = concat("== ", scenario.id, "\n");
  for (uint64_t event = 1; event <= observed_events && run->seek(event); ++event)
    text += facts_of(run->observe(kWindow));
  finish(*run);
  text += concat("end ", run->event(), " ", run->state_hash(), "\n", facts_of(run->violations()),
                 facts_of(run->observe(kWindow)), facts_of(run->timeline()));
  for (const ExpectationResult& result : run->expectations())
    text += concat("expect ", result.text,
                   !result.known ? " unknown\n"
                   : result.held ? " holds\n"
                                 : " fails\n");
  const std::vector<LessonStep> steps = run->lesson();
  size_t narrated = 0;
  for (const ScenarioStep& step : scenario.steps) {
    if (step.title.empty() || !steps[narrated++].reached) continue;
    run->seek(steps[narrated - 1].event);
    text += concat("step ", narrated, "\n", facts_of(run->observe(kWindow)));
    for (const Expectation& claim : step.shows)
      text += concat("claim ", claim.text, claim_holds(*run, claim) ? " holds\n" : " fails\n");
  }
  return text;
}

std::string report_runs(const ReportInputs& inputs) {
  std::string text;
  for (const Scenario& scenario : busy_scenarios()) text += outcome_of(scenario, 150);
  for (const char* directory : {"scenarios", "scenarios/broken"})
    for (const Scenario& scenario : scenarios_in(directory, inputs)) text += outcome_of(scenario, 0);
  return text;
}

std::string report_exams() {
  std::string text;
  for (const exam::Kind& kind : exam::kinds())
    for (uint64_t seed = 1; seed <= 3; ++seed) {
      const exam::Question question = exam::make_question(kind.number, seed);
      text += concat("question ", kind.number, ".", seed, " after ", question.draws, " draws, at event ",
                     question.at.event, ", state ", exam::open(question.at)->state_hash(), ":");
      for (const exam::Option& option : question.options) text += option.right ? " right" : " wrong";
      text += concat(" ", question.order, "\n");
    }
  return text;
}

/// Returns how often a key appears in a trace.
size_t key_count(const std::string& trace, std::string_view key) {
  size_t count = 0;
  for (size_t at = trace.find(key); at != std::string::npos; at = trace.find(key, at + 1)) ++count;
  return count;
}

std::string trace_checks_of(const Scenario& scenario) {
  const std::unique_ptr<Run> run = run_of(scenario);
  LiveTraceWriter writer(/*explain=*/false);
  NamedText trace{scenario.id, writer.lines(*run)};
  while (run->event() < kMaxTracedEvents && run->seek(run->event() + 1)) trace.text += writer.lines(*run);
  const std::unique_ptr<Recording> recording = Recording::open({&trace, 1}).value();
  std::string text = concat("== ", scenario.id, ": ", key_count(trace.text, "\"promises\":"), " promises, ",
                            key_count(trace.text, "\"acks\":"), " acks\n");
  for (const TraceVerdict& verdict : recording->verdicts())
    text += concat("verdict ", verdict.id, " ", static_cast<int>(verdict.outcome), "\n");
  return text + facts_of(recording->all_violations()) + facts_of(recording->timeline());
}

std::string report_traces(const ReportInputs& inputs) {
  std::string text;
  for (const Scenario& scenario : busy_scenarios()) text += trace_checks_of(scenario);
  // Rules about persistence are the ones whose violation a trace can show only through its messages.
  for (const Scenario& scenario : scenarios_in("scenarios/broken", inputs))
    if (scenario.world.disk.max_us > 0) text += trace_checks_of(scenario);
  return text;
}

std::string report_pictures() {
  const ui::Screen screen;
  std::string text;
  for (const Scenario& scenario : busy_scenarios()) {
    const std::unique_ptr<Run> run = run_of(scenario);
    for (const uint64_t event : {8, 25, 60, 140, 250}) {
      run->seek(event);
      const Observation seen = run->observe(kWindow);
      const std::vector<LessonStep> steps;
      const ui::Frame frame{{scenario, steps, run->now_us()}, seen, run->timeline()};
      text += concat("== ", scenario.id, " at event ", event, "\n");
      ui::TimelineView so_far;
      so_far.to_us = run->now_us() + 1;
      so_far.event_order = event < 100;
      so_far.anchor_event = event;
      for (const ui::Figure& figure :
           {ui::cluster_figure(frame), ui::logs_figure(frame), ui::timeline_figure(frame, so_far)})
        text += shapes_of(ui::figure_svg(frame, figure, {.title = false}));
    }
  }
  return text;
}

std::string lesson_facts(const Scenario& scenario) {
  std::string text;
  std::unique_ptr<LessonPlay> owned = LessonPlay::create(scenario, {}).value();
  LessonPlay& play = *owned;
  ui::LessonScreen lesson;
  lesson.start(std::move(owned));
  const auto add_place = [&] {
    lesson.return_to_lesson();
    const std::vector<LessonStep> steps;
    const ui::Frame frame{{scenario, steps, lesson.shown_us()}, lesson.seen(), play.run().timeline()};
    text += concat("== ", scenario.id, " ", play.memo(), "\n",
                   shapes_of(ui::figure_svg(frame, lesson.figure(), {.title = false})));
  };
  do {
    add_place();
    if (play.question() == nullptr) continue;
    play.skip();
    text += concat("answer ", play.right().value_or(kMaxAnswers), "\n");
  } while (play.next());
  if (play.without_rule()) add_place();
  if (play.begin_task()) add_place();
  return text;
}

std::string report_lessons(const ReportInputs& inputs) {
  const ui::Screen screen;
  std::string text;
  for (const Scenario& scenario : scenarios_in("scenarios", inputs))
    if (scenario.lesson) text += lesson_facts(scenario);
  return text;
}

std::string report_text() {
  std::string text;
  for (const Scenario& scenario : busy_scenarios()) {
    const std::unique_ptr<Run> run = run_of(scenario);
    while (run->observe(kWindow).messages.empty() && run->step(StepUnit::event)) continue;
    const Observation seen = run->observe(kWindow);
    const ServerView& server = seen.servers.front();
    PAXO_ASSERT(!seen.messages.empty() && !server.fields.empty());
    text += concat(seen.words.epoch, "\n", server.role_text, "\n", server.activity, "\n",
                   server.fields[0].name, "\n", seen.messages[0].name, "\n");
  }
  return text;
}

}  // namespace

std::string report(std::string_view name, const ReportInputs& inputs) {
  if (name == "runs") return report_runs(inputs);
  if (name == "exams") return report_exams();
  if (name == "traces") return report_traces(inputs);
  if (name == "pictures") return report_pictures();
  if (name == "lessons") return report_lessons(inputs);
  return name == "text" ? report_text() : std::string();
}

}  // namespace paxoscope::scramble
