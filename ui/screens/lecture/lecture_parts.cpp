#include "ui/screens/lecture/lecture_parts.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "analysis/story/demonstrations.h"
#include "analysis/story/phrases.h"
#include "analysis/story/prediction.h"
#include "analysis/story/story_slides.h"
#include "base/plain_line.h"
#include "base/text.h"
#include "engine/file/lesson_text.h"
#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"
#include "engine/run/experiment_file.h"
#include "engine/run/journal_text.h"
#include "lesson/story_lesson.h"
#include "ui/kit/view.h"
#include "ui/screens/author/story_votes.h"
#include "ui/screens/player/lesson_story.h"
#include "ui/screens/player/side_names.h"
#include "work/saved_run.h"

namespace paxoscope::ui {
namespace {

using PartKind = LecturePart::Kind;

std::string part_title(const std::string& name) {
  std::string title = plain_line(name);
  return title.size() <= kMaxLectureTitleBytes ? title : "Experiment";
}

SideNames side_names_of(const Run& run) {
  return run.beside() != nullptr ? names_of_sides(run) : SideNames();
}

/// Returns what the story says at each step of a lesson that was made from one. It is empty for a step that
/// the story lacks, and for any other lesson.
std::vector<std::optional<ScenarioStep>> story_words(const Scenario& lesson) {
  const auto run = Run::create(lesson, {"", lesson.seed, {}});
  const std::optional<UnnarratedRun> plain = run ? without_narration(**run) : std::nullopt;
  if (!plain) return {};
  std::vector<std::optional<ScenarioStep>> words(plain->steps.size());
  const Observation seen = plain->run->observe({1, 0});
  const auto slides = story_slides(*plain->run, plain->choice, side_names_of(*plain->run));
  if (!slides) return words;
  auto next = slides->begin();
  for (size_t step = 0; step < words.size(); ++step) {
    const auto slide = std::find_if(next, slides->end(), [&](const ToldMoment& one) {
      return one.event == plain->steps[step].events[0];
    });
    if (slide == slides->end()) continue;
    ScenarioStep& told = words[step].emplace();
    told.title = with_marks(slide->words.title, seen);
    told.text = with_marks(slide->words.text, seen);
    next = slide + 1;
  }
  return words;
}

/// Calls `visit(step, words)` for each narrated step of `lesson`, with story_words(). Those may be null.
template <class Visit>
void visit_story_words(Scenario& lesson, const Visit& visit) {
  const std::vector<std::optional<ScenarioStep>> words = story_words(lesson);
  size_t told = 0;
  for (ScenarioStep& step : lesson.steps) {
    if (step.title.empty()) continue;
    visit(step, told < words.size() && words[told] ? &*words[told] : nullptr);
    ++told;
  }
}

void restore_story_words(Scenario& lesson) {
  std::vector<Question*> questions;  // Of the narrated steps that stay.
  visit_story_words(lesson, [&](ScenarioStep& step, const ScenarioStep* words) {
    if (step.text == kDerivedWords) step.text = words != nullptr ? words->text : "";
    // The step goes if the story no longer has it, unless the lecturer has added something.
    const bool has_own_words = !step.text.empty() || !step.question.words.empty();
    if (step.title == kDerivedWords)
      step.title = words != nullptr ? words->title : has_own_words ? "Next step" : "";
    if (!step.title.empty()) return questions.push_back(&step.question);
    step.view.reset();
    // A vote that is revealed after this step is now revealed one step sooner.
    for (size_t asked = 0; asked < questions.size(); ++asked)
      if (asked + questions[asked]->judged > questions.size()) --questions[asked]->judged;
  });
}

Result<LecturePart> lesson_part(const std::string& text) {
  Result<Scenario> lesson = load_edited_scenario(text, "lesson");
  if (!lesson) return fail(lesson.error().text);
  LecturePart part{.kind = PartKind::lesson, .title = part_title(lesson->title), .source = text};
  bool is_ambiguous = false;
  visit_story_words(*lesson, [&](ScenarioStep& step, const ScenarioStep* words) {
    is_ambiguous |= step.title == kDerivedWords || step.text == kDerivedWords;
    if (words != nullptr && step.title == words->title) step.title = kDerivedWords;
    if (words != nullptr && step.text == words->text && !step.text.empty()) step.text = kDerivedWords;
  });
  if (Result<std::string> packed = write_loadable_scenario(*lesson);
      packed && !is_ambiguous && tells_story(*lesson)) {
    part.source = std::move(*packed);
    part.is_derived = true;
  }
  return part;
}

/// Asks at the first step since the last action at which the story has a question.
void add_vote(Run& run, std::vector<ToldMoment>& slides) {
  const PlacedActions actions = place_actions(run.simulation());
  const uint64_t acted = actions.empty() ? 0 : actions.back().after_event + 1;
  for (const uint64_t first_event : {acted, uint64_t{0}})
    for (size_t i = 0; i + 1 < slides.size(); ++i) {
      ToldMoment& slide = slides[i];
      if (slide.event < first_event) continue;
      seek_moment(run, run.beside() != nullptr ? ComparedMoment{slide.later_us - 1}
                                               : ComparedMoment{0, {slide.event}});
      const std::optional<Prediction> prediction = predict_afresh(run, side_names_of(run));
      if (!prediction || prediction->options.size() > kMaxAnswers) continue;
      Question& question = slide.words.question = {};
      question.words = prediction->question;
      question.judged = 1;
      for (const Prediction::Option& option : prediction->options) {
        auto& answer = question.answers.emplace_back();
        answer.words = option.words;
        answer.right = question.answers.size() == prediction->right + 1;
      }
      return;
    }
}

Result<Scenario> lesson_of_run(const Scenario& scenario, const LecturePart& part) {
  const auto started = start_run(scenario, part.inputs);
  if (!started) return fail(started.error().text);
  Run& run = **started;
  if (subjects_of(&run) == nullptr) return fail("its protocol has no story");
  const Demonstration* demonstration = find_demonstration(scenario);
  StepChoice choice{.first_us = story_start_us(scenario, demonstration),
                    .is_brief = is_ready_made_comparison(run)};
  // As in the lab, an untouched demonstration keeps to its own subject.
  if (demonstration != nullptr && run.journal().empty() && run.beside() == nullptr &&
      find_subject(*subjects_of(&run), demonstration->subject) != nullptr)
    choice.subject = demonstration->subject;
  Result<std::vector<ToldMoment>> slides = story_slides(run, choice, side_names_of(run));
  if (!slides) return fail(slides.error().text);
  if (const TimeUs told_us = run.now_us(); part.has_vote) {
    add_vote(run, *slides);
    seek_moment(run, {told_us});
  }
  Result<Scenario> lesson = story_lesson(run, std::move(*slides));
  if (lesson && part.has_vote) postpone_answers(*lesson, {"", lesson->seed, {}});
  return lesson;
}

Result<Scenario> load_part(const LecturePart& part, std::span<const BuiltinScenario> builtins) {
  if (part.kind != PartKind::builtin) return load_edited_scenario(part.source, "experiment");
  const auto builtin = std::find_if(builtins.begin(), builtins.end(),
                                    [&](const BuiltinScenario& one) { return part.inputs.name == one.id; });
  if (builtin == builtins.end())
    return fail(concat("there is no built-in lesson named ", quote(part.inputs.name)));
  if (builtin->size == 0) return fail("the built-in lessons have not arrived yet. Try again in a moment");
  return load_scenario({builtin->toml, builtin->size}, builtin->id);
}

}  // namespace

LecturePart builtin_part(const BuiltinScenario& builtin) {
  LecturePart part{.kind = PartKind::builtin, .title = builtin.title};
  part.inputs.name = builtin.id;
  return part;
}

Result<LecturePart> run_part(const Run& run) {
  if (subjects_of(&run) == nullptr)
    return fail("its protocol has no story. Open it, choose Make a lesson, and add that lesson instead");
  return write_scenario(run.scenario()).map([&](const std::string& source) {
    const RightInputs right = right_inputs(run);
    return LecturePart{
        .kind = PartKind::run,
        .title = part_title(
            concat(protocol_name(run.options().protocol),
                   run.beside() != nullptr ? " and " + protocol_name(run.beside()->options().protocol) : "",
                   ": ", experiment_title(run))),
        .source = source,
        .inputs = {.name = "",
                   .protocol = run.options().protocol,
                   .seed = concat(run.options().seed),
                   .off = switches_text(run.options().switches_off),
                   .right = right.protocol,
                   .right_seed = right.seed,
                   .right_off = right.off,
                   .journal = format_journal(run.journal())}};
  });
}

Result<LecturePart> item_part(const WorkItem& item) {
  return open_saved_run(item).and_then([](const OpenedRun& opened) {
    return opened.draft ? saved_lesson_text(opened).and_then(lesson_part) : run_part(*opened.run);
  });
}

Result<LecturePart> draft_part(const Draft& draft, const Run& run) {
  return draft.lesson(run).and_then(write_loadable_scenario).map([&](const std::string& text) {
    return LecturePart{.kind = PartKind::lesson, .title = part_title(draft.title), .source = text};
  });
}

Result<WorkItem> part_item(const LecturePart& part) {
  Result<Scenario> scenario = load_part(part, {});
  if (scenario && part.is_derived) restore_story_words(*scenario);
  const auto run = scenario.and_then([&](const Scenario& loaded) { return start_run(loaded, part.inputs); });
  if (!run) return fail(run.error().text);
  if (!(*run)->journal().empty())
    (*run)->seek((*run)->journal().back().after_event + 1);
  else if (const Demonstration* demonstration = find_demonstration(*scenario))
    (*run)->seek_time(demonstration->opens_us);
  if (part.kind != PartKind::lesson) return save_run(**run, nullptr);
  const Draft draft = Draft::of(**run);
  return save_run(**run, &draft);
}

Result<Scenario> part_lesson(const LecturePart& part, bool shows_futures,
                             std::span<const BuiltinScenario> builtins) {
  Result<Scenario> scenario = load_part(part, builtins);
  if (!scenario) return scenario;
  // A lecturer who has chosen a lesson about futures wants to see them.
  const auto is_about_futures = [](const ScenarioStep& step) { return step.view == StepView::shadow_log; };
  const bool is_builtin_lesson = part.kind == PartKind::builtin && scenario->lesson;
  scenario->shows_futures &=
      shows_futures ||
      (is_builtin_lesson && std::any_of(scenario->steps.begin(), scenario->steps.end(), is_about_futures));
  const bool has_summary = part.remark.empty() && part.kind == PartKind::builtin;
  const std::string remark = has_summary ? first_sentence_of(scenario->summary) : part.remark;
  if (part.is_derived) restore_story_words(*scenario);
  if (part.kind == PartKind::run || !scenario->lesson) scenario = lesson_of_run(*scenario, part);
  if (!scenario || is_builtin_lesson) return scenario;
  scenario->title = part.title;
  std::vector<ScenarioStep>& steps = scenario->steps;
  const auto first =
      std::find_if(steps.begin(), steps.end(), [](const ScenarioStep& step) { return !step.title.empty(); });
  if (!remark.empty() && first != steps.end())
    first->text = concat(without_marks(remark),
                         std::string_view(".!?:").find(remark.back()) == std::string_view::npos ? ". " : " ",
                         first->text);
  // Links and exports take the lesson's text, so that must have the changes too.
  return write_loadable_scenario(*scenario).and_then(
      [](const std::string& source) { return load_edited_scenario(source, "lesson"); });
}

std::string part_caption(const LecturePart& part) {
  const BuiltinScenario* builtin = find_builtin(part.inputs.name);
  if (builtin != nullptr && builtin->minutes != 0) return concat("Lesson · ", builtin->minutes, " min");
  if (part.kind == PartKind::slide) return "Title slide";
  if (part.kind == PartKind::lesson) return "Lesson";
  return concat(builtin != nullptr || !part.inputs.right.empty() ? "Comparison" : "Experiment",
                part.has_vote ? " with a vote" : "");
}

unsigned lecture_minutes(const Lecture& lecture) {
  constexpr unsigned kMinutesPerRun = 4;
  unsigned minutes = 0;
  for (const LecturePart& part : lecture.parts)
    if (const BuiltinScenario* builtin = find_builtin(part.inputs.name); part.kind != PartKind::slide)
      minutes += builtin != nullptr && builtin->minutes != 0 ? builtin->minutes : kMinutesPerRun;
  return minutes;
}

}  // namespace paxoscope::ui
