// Writes the fixtures of My work, a run memo, lessons made from stories, a saved comparison, edited
// experiments, a lecture, experiment links and links that name a view, and lists what they and the traces
// contain. record_release.py builds and runs it: record_app OUTPUT_DIRECTORY
#define DOCTEST_CONFIG_IMPLEMENT
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "analysis/experiment/action_track.h"
#include "analysis/story/demonstrations.h"
#include "analysis/story/prediction.h"
#include "analysis/story/story_slides.h"
#include "analysis/sweep/sweep_plan.h"
#include "contents.h"
#include "engine/file/writer.h"
#include "engine/link/link.h"
#include "engine/run/comparable_scenario.h"
#include "engine/run/experiment_file.h"
#include "engine/run/run_inputs.h"
#include "lesson/story_lesson.h"
#include "tests/files.h"
#include "tests/required.h"
#include "ui/screens/lecture/lecture_parts.h"
#include "work/work_directory.h"
#include "work/work_file.h"

namespace {

using namespace paxoscope;
using compat::contents_of;

std::filesystem::path output_directory;

/// Has every character that the work formats escape.
const std::string kAwkwardText = std::string("Två\r\nlines, a \\n and a NUL: ") + '\0';

constexpr char kNamedCluster[] = R"(title = "Named servers"
protocols = ["omnipaxos"]
duration = "3s"
seed = 5
[cluster]
servers = 4
names = "S1"
first_leader = "B"
election_timeout = "100ms"
[network]
latency = ["4ms", "8ms"]
)";

void write_file(const std::string& name, const std::string& bytes) {
  std::ofstream(output_directory / name, std::ios::binary) << bytes;
}

/// Performs each action after 20 more events.
void act(Run& run, std::initializer_list<const char*> actions) {
  for (const char* action : actions) {
    CAPTURE(action);
    run.seek(run.event() + 20);
    REQUIRE(run.perform(required(parse_action(action)), run.now_us() + 7));
  }
}

/// Returns a comparison with three branches, of which the last has a disabled rule and is not at its end.
std::unique_ptr<Run> sample_experiment() {
  auto run = required(start_run(kNamedCluster, {.protocol = "raft",
                                                .seed = "18446744073709551615",
                                                .right = "raft-prevote",
                                                .right_seed = "9",
                                                .right_off = "R1.once"}));
  act(*run, {"propose B x=1", "flap A-B 30ms", "propose B x=2"});
  run->seek(30);
  act(*run, {"cut A>C", "crash D"});
  run->branches().rename(1, "Utan D");
  REQUIRE(run->branch_with_rules({"R5.term"}, "Without a rule"));
  run->seek(run->event() + 30);
  run->seek(run->event() - 10);
  return run;
}

/// Returns a built-in lesson with its summary and task, and one more step whose answer the author has marked.
Draft sample_draft(Run& run) {
  Draft draft = Draft::of(run);
  draft.title = "Min lektion";
  run.seek(draft.cards.back().event);
  act(run, {"crash C"});
  DraftCard& card = draft.cards[draft.capture(run)];
  card.title = "C crashes";
  card.text = "A and B\nremain.";
  card.question = "Can they commit?";
  card.answers = {{"No", "They are a majority.", {}, false}, {"Yes", "Two of three suffice.", {}, true}};
  card.marks_answer = true;
  return draft;
}

AssignmentForm sample_form() {
  return {.choices = {.title = "Lose {A}'s entry",
                      .description = kAwkwardText,
                      .protocol = "raft",
                      .servers = 5,
                      .textbook = false,
                      .disabled_rules = {"R5.term", "R1.once"},
                      .permissions = 0b1010110,
                      .max_crashes = 3,
                      .has_variants = true},
          .logs = "A: 1 1\nB: 1",
          .opening = "fire A election\ncrash B",
          .goal = "role C leader\nnot a claim yet",
          .max_moves = "17"};
}

TEST_CASE("an exported file with an item of each kind, and a work directory") {
  WorkLibrary library;
  std::string contents;
  uint64_t changed_ms = 1'798'761'600'000;
  const auto add = [&](WorkItem item, const std::string& body_contents) {
    item.summary.changed_ms = --changed_ms;  // The library lists the newest item first.
    item.summary.namesakes = static_cast<uint32_t>(library.list().size()) + 2;
    item.summary.is_handed_out = item.summary.kind == WorkKind::assignment;
    contents += contents_of(item.summary) + body_contents;
    library.put(std::move(item));
  };
  add(save_assignment(sample_form()), contents_of(sample_form()));
  WorkDirectory(output_directory / "work").store_changes(library);

  const auto experiment = sample_experiment();
  const WorkItem saved_experiment = required(save_run(*experiment, nullptr));
  add(saved_experiment, contents_of(*experiment, nullptr));

  const auto lesson = required(start_run(builtin_text("raft-one-entry"), {}));
  const Draft draft = sample_draft(*lesson);
  const WorkItem saved_lesson = required(save_run(*lesson, &draft));
  add(saved_lesson, contents_of(*lesson, &draft));

  write_file("work.paxoscope", required(export_work(library.list())));
  write_file("work-contents.txt", contents);
}

// No two numbers are equal, so a reader that swaps any of them is noticed.
TEST_CASE("a run memo") {
  const auto journal = required(parse_journal("3 priority C 5\n4@900 reconfigure A,B,C,D read 3 write 2\n"));
  RunMemo memo{
      21, {{"main"}, {kAwkwardText, 2, 3, 4, journal, 5, 6, 7, {"P5.session", "F9.fetch"}}}, 1, Draft{}};
  Draft& draft = *memo.draft;
  draft.title = "Title";
  draft.summary = {"First point", "Second point"};
  draft.task.emplace().solved = "Solved";
  draft.task_event = 8;
  draft.cards.push_back({.event = 9, .title = "No question"});
  draft.cards.push_back(
      {.event = 10,
       .past = journal,
       .title = "Step",
       .text = "Text",
       .question = "Question",
       .answers = {{"Yes", "Reason", {"A leads", "role A leader"}, false}, {"No", "", {}, true}},
       .marks_answer = true});
  write_file("run-memo.txt", write_run_memo(memo));
  write_file("run-memo-contents.txt", contents_of(memo));
}

const SideNames kSampleSideNames = {"OmniPaxos", "Raft"};

/// Returns what Compare makes of a script that has clients and was written only for OmniPaxos. The user has
/// acted before the script's end, so a scenario file needs the sides "only left" and "only right".
std::unique_ptr<Run> sample_comparison() {
  const auto original = required(start_run(builtin_text("leader-crash"), {}));
  const std::optional<Scenario> scenario = required(comparable_scenario(*original, "raft"));
  REQUIRE(scenario);
  auto run = required(start_run(*scenario, {.right = "raft"}));
  run->run_until(1'100'000);
  REQUIRE(run->perform(required(parse_action("latency all 13ms"))));
  run->run_until(1'500'000);
  return run;
}

/// Returns the editor's run after the user has chosen "Make a lesson" in the story of `run`.
std::unique_ptr<Run> edit_story(Run& run, const StepChoice& choice) {
  const Scenario lesson = required(story_lesson(run, required(story_slides(run, choice, kSampleSideNames))));
  return required(Run::create(lesson, {.protocol = {}, .seed = lesson.seed, .switches_off = {}}));
}

/// Returns the draft of a story's lesson, with a remark and with "Ask the class" on the first slide that
/// offers it.
Draft story_draft(Run& run) {
  Draft draft = Draft::of(run);
  draft.cards.back().text += " Fråga gärna!";
  for (DraftCard& card : draft.cards) {
    run.seek(card.event);
    const std::optional<Prediction> prediction = predict_afresh(run, kSampleSideNames);
    if (!prediction) continue;
    card.question = prediction->question;
    card.marks_answer = true;
    for (const Prediction::Option& option : prediction->options)
      card.answers.push_back({option.words, "", {}, card.answers.size() == prediction->right});
    return draft;
  }
  FAIL("no slide offers a question");
  return draft;
}

TEST_CASE("lessons made from stories and a saved comparison, each as a work item, a file and a link") {
  WorkLibrary library;
  std::string item_contents, links;
  uint64_t changed_ms = 1'799'107'200'000;
  const auto add = [&](Run& run, const Draft* draft, const std::string& file, const Link& link, Run& played) {
    const std::string name = compat::kStorySamples[library.list().size()];
    WorkItem item = required(save_run(run, draft));
    item.summary.changed_ms = --changed_ms;  // The library lists the newest item first.
    item_contents += contents_of(item.summary) + contents_of(run, draft);
    library.put(std::move(item));
    links += encode_link(link) + "\n";
    write_file(name + ".toml", file);
    write_file(name + "-contents.txt", compat::playback_of(played));
  };
  const auto add_lesson = [&](Run& told, const StepChoice& choice) {
    const auto run = edit_story(told, choice);
    const Draft draft = story_draft(*run);
    const std::string file = required(write_loadable_scenario(required(draft.lesson(*run))));
    const auto played = required(start_run(file, {}));
    Link link;  // "Copy a link for students" sets only these.
    link.source = file;
    link.seed = std::to_string(run->options().seed);
    add(*run, &draft, file, link, *played);
  };

  const auto experiment = required(start_run(kNamedCluster, {}));
  experiment->run_until(300'000);
  act(*experiment, {"propose B x=1", "isolate B", "propose B x=2"});
  add_lesson(*experiment, {});
  add_lesson(*required(start_run(builtin_text("compare-quorum-loss"), {})), {.is_brief = true});

  const auto comparison = sample_comparison();
  Link link = link_to(*comparison, {});
  link.view = Subject::leader_change;
  add(*comparison, nullptr, required(experiment_file(*comparison)), link, *comparison);

  write_file("story-work.paxoscope", required(export_work(library.list())));
  write_file("story-work-contents.txt", item_contents);
  write_file("story-links.txt", links);
}

/// Returns the lab's run after the user has edited `actions`, which are those of `run`.
std::unique_ptr<Run> edited_run(const Run& run, const PlacedActions& actions) {
  return required(run_like(run, required(with_script(run.scenario(), actions)), false));
}

/// Returns an experiment with each kind of place, one action that is switched off and one that was moved.
/// The user has acted once more after the edit.
std::unique_ptr<Run> sample_edited_experiment() {
  const auto run = required(start_run(kNamedCluster, {}));
  run->run_until(300'000);
  act(*run, {"propose B x=1", "cut A-C", "crash B"});
  run->run_until(1'500'000);
  act(*run, {"restart B", "propose A y=2", "pause D"});
  run->run_until(run->now_us() + 150'000);
  REQUIRE(run->perform(required(parse_action("resume D"))));
  PlacedActions actions = place_actions(run->simulation());
  actions.at(1).step.is_off = true;
  ActionTrack track = required(ActionTrack::create(*run, actions, 3));
  copy_place(track.place_at(track.stops()[track.stops().size() / 2]), actions.at(3).step);
  auto edited = edited_run(*run, actions);
  edited->run_until(2'500'000);
  act(*edited, {"propose C z=3"});
  return edited;
}

/// Returns a demonstration, whose script sets the stage, with an action of the user's and a longer timeout.
std::unique_ptr<Run> sample_edited_demonstration() {
  const auto run = start_demonstration(demonstrations().front(), {});
  run->run_until(run->now_us() + 1'000'000);
  act(*run, {"propose C w=4"});
  PlacedActions actions = place_actions(run->simulation());
  Scenario scenario = run->scenario();
  set_election_timeout(scenario.world, 2 * scenario.world.election_timeout_us);
  adapt_actions(actions, run->scenario().world, scenario.world);
  return required(run_like(*run, required(with_script(scenario, actions)), false));
}

TEST_CASE("edited experiments, each as a work item, a file and a link") {
  WorkLibrary library;
  std::string item_contents, links;
  uint64_t changed_ms = 1'799'452'800'000;
  for (const auto sample : {sample_edited_experiment, sample_edited_demonstration}) {
    const std::string name = compat::kEditedSamples[library.list().size()];
    const auto run = sample();
    WorkItem item = required(save_run(*run, nullptr));
    item.summary.changed_ms = --changed_ms;  // The library lists the newest item first.
    item_contents += contents_of(item.summary) + contents_of(*run, nullptr);
    library.put(std::move(item));
    links += encode_link(link_to(*run, run->scenario().edited_source)) + "\n";
    std::string file = required(experiment_file(*run));
    if (file.empty()) file = run->scenario().edited_source;
    write_file(name + ".toml", file);
    write_file(name + "-file-contents.txt", compat::playback_of(*required(start_run(file, {}))));
    write_file(name + "-contents.txt", compat::playback_of(*run));
  }
  write_file("edited-work.paxoscope", required(export_work(library.list())));
  write_file("edited-work-contents.txt", item_contents);
  write_file("edited-links.txt", links);
}

TEST_CASE("a lecture with each kind of part, as a work item, a file and a link") {
  Lecture lecture{.title = "Föreläsning 3", .shows_futures = false};
  lecture.parts.push_back({.title = "Today", .remark = "A \"quoted\" text"});
  lecture.parts.push_back(ui::builtin_part(*find_builtin("raft-one-entry")));
  lecture.parts.push_back(required(ui::run_part(*sample_edited_experiment())));
  lecture.parts.back().has_vote = true;
  lecture.parts.back().remark = "Watch S2.";
  lecture.parts.push_back(required(ui::run_part(*sample_comparison())));
  const auto lesson =
      edit_story(*required(start_run(builtin_text("compare-quorum-loss"), {})), {.is_brief = true});
  const Draft draft = story_draft(*lesson);
  lecture.parts.push_back(required(ui::item_part(required(save_run(*lesson, &draft)))));
  REQUIRE(lecture.parts.back().is_derived);

  WorkItem item = required(save_lecture(lecture));
  item.summary.changed_ms = 1'799'452'800'000;
  write_file("lecture-work-contents.txt", contents_of(item.summary) + contents_of(lecture));
  WorkLibrary library;
  library.put(std::move(item));
  write_file("lecture-work.paxoscope", required(export_work(library.list())));
  Link link;
  link.source = required(write_lecture(lecture));
  link.step = 3;  // The part.
  link.at = 2;    // Its step.
  write_file("lecture.txt", *link.source);
  write_file("lecture-link.txt", encode_link(link) + "\n");
}

TEST_CASE("experiment links") {
  std::string links;
  const auto add = [&](const Run& run, uint32_t seeds) {
    SweepPlan plan = required(plan_sweep(run.simulation()));
    plan.seeds = seeds;
    links += sweep_link(plan) + "\n";
  };
  add(*required(start_run(builtin_text("chained"), {})), 2);  // It has clients and a script.
  const auto run = required(start_run(kNamedCluster, {.off = "P9.one-way"}));
  act(*run, {"priority C 5", "cut B>A", "flap B-C 150ms", "crash D"});
  add(*run, 3);
  write_file("experiment-links.txt", links);
}

TEST_CASE("links that name a view") {
  std::string links, contents;
  const auto add = [&](Run& run, std::string_view source, Subject view) {
    run.seek(run.event() + 60);
    Link link = link_to(run, source);
    link.view = view;
    links += encode_link(link) + "\n";
    contents += compat::row("view", view) + compat::contents_of_side(run);
  };
  for (const Demonstration& demonstration : demonstrations()) {
    const auto run = start_demonstration(demonstration, {});
    add(*run, run->scenario().edited_source, demonstration.subject);
  }
  const auto run =
      required(start_run(builtin_text("quorum-loss"), {.name = "quorum-loss", .protocol = "raft"}));
  run->seek(400);
  act(*run, {"crash E"});
  add(*run, builtin_text("quorum-loss"), Subject::election);
  write_file("view-links.txt", links);
  write_file("view-links-contents.txt", contents);
}

TEST_CASE("the contents of the traces") {
  for (const std::string name : {"trace-omnipaxos", "trace-raft"}) {
    const NamedText file{name, read_file(output_directory / (name + ".jsonl"))};
    const auto recording = required(Recording::open({&file, 1}));
    write_file(name + "-contents.txt", contents_of(*recording));
    write_file(name + "-accepted.txt", compat::accepted_ballots_of(*recording));
  }
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 2) return 2;
  output_directory = argv[1];
  return doctest::Context().run();
}
