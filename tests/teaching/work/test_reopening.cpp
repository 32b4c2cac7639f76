// Whatever is saved can be opened again, in the same state: a file, a link, an item of My work and a lesson.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "base/rng.h"
#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"
#include "engine/link/link.h"
#include "engine/run/experiment_file.h"
#include "engine/run/journal_text.h"
#include "lesson/play.h"
#include "lesson/what_if.h"
#include "scenarios/builtin.h"
#include "tests/effort.h"
#include "tests/required.h"
#include "view/describe_text.h"
#include "view/lookup.h"
#include "work/saved_run.h"

namespace paxoscope::reopening_test {

/// In these, % stands for a server, # for a message in flight and @ for the next spare server.
constexpr const char* kActionForms[] = {"cut %-%",
                                        "cut %>%",
                                        "heal %-%",
                                        "heal all",
                                        "isolate %",
                                        "partition A,B|C,D",
                                        "only %",
                                        "crash %",
                                        "restart %",
                                        "pause %",
                                        "resume %",
                                        "wipe %",
                                        "propose % x=1",
                                        "propose % get x",
                                        "fire % election",
                                        "reseed #",
                                        "reconnect %-%",
                                        "deliver #",
                                        "drop #",
                                        "duplicate #",
                                        "delay # by 20ms",
                                        "latency %-% 25ms",
                                        "loss %>% 30%%",
                                        "duplication all 10%%",
                                        "flap %-% 30ms",
                                        "clock % +120ms",
                                        "rate % 500ppm",
                                        "reconfigure A,B,%",
                                        "snapshot %",
                                        "trim all",
                                        "byzantine A",
                                        "lie every message A>all next-index",
                                        "disk % full",
                                        "disk % ok",
                                        "client add % closed 50ms put 1",
                                        "client remove k1",
                                        "retry on",
                                        "spare @",
                                        "byzantine %",
                                        "twin %",
                                        "play %",
                                        "send all",
                                        "withhold #",
                                        "lie # next-index",
                                        "honest %",
                                        "priority % 5"};

std::string random_action(const Run& run, Rng& rng) {
  const Observation seen = run.observe({1, 0});
  std::vector<uint64_t> messages = {1};
  for (const MessageView& message : seen.messages) messages.push_back(message.id);
  for (const TrayEntry& held : seen.byzantine.tray) messages.push_back(held.message_id);
  std::string action;
  for (std::string_view form = kActionForms[rng.below(std::size(kActionForms))]; !form.empty();
       form.remove_prefix(1)) {
    if (form.starts_with("%%")) {
      action += '%';
      form.remove_prefix(1);
    } else if (form[0] == '%') {
      action += server_label(seen.servers[rng.below(seen.servers.size())].id);
    } else if (form[0] == '#') {
      action += std::to_string(messages[rng.below(messages.size())]);
    } else {
      action += form[0] == '@' ? server_label(static_cast<ServerId>(seen.servers.size() + 1))
                               : std::string(1, form[0]);
    }
  }
  return action;
}

/// A lesson has extra events at which it only pauses, so it is compared by what the servers hold.
std::string cluster_state(const Run& run) {
  std::string state;
  const Observation seen = run.observe({1, 64});
  for (const ServerView& server : seen.servers) {
    state += concat("\n", server.id, " ", static_cast<int>(server.status), " ", static_cast<int>(server.role),
                    " ", server.epoch.number, " ", server.decided_index);
    for (const LogCell& cell : server.cells) state += " " + cell.label;
  }
  for (const MessageView& message : seen.messages) state += concat(" ", message.id);
  for (const LinkView& link : seen.links) state += link.up ? '+' : '-';
  return state;
}

void check_same_moment(Run& reopened, const Run& run) {
  reopened.seek(run.event());
  CHECK(reopened.state_hash() == run.state_hash());
  CHECK((reopened.beside() != nullptr) == (run.beside() != nullptr));
}

void check_file(const Run& run, const std::string& source) {
  const std::string text = required(experiment_file(run));
  CAPTURE(text);
  const std::unique_ptr<Run> reopened = required(start_run(text.empty() ? source : text, {}));
  if (!run.scenario().lesson) return check_same_moment(*reopened, run);
  while (reopened->seek_time(run.now_us())) continue;  // It pauses at each violation.
  CHECK(cluster_state(*reopened) == cluster_state(run));
  if (run.beside() != nullptr) CHECK(cluster_state(*reopened->beside()) == cluster_state(*run.beside()));
}

void check_sketch(const ClusterSketch& sketch, const Observation& seen) {
  for (const ClusterSketch::Server& server : sketch.servers) {
    CHECK(server.leads == (server_of(seen, server.id)->role == Role::leader));
    CHECK(server.is_down == (server_of(seen, server.id)->status == ServerStatus::down));
  }
  CHECK(std::ssize(sketch.servers) ==
        std::ranges::count_if(seen.servers, [](const ServerView& one) { return one.id <= kMaxServers; }));
  std::set<std::pair<ServerId, ServerId>> cut, sketched;
  for (const LinkView& link : seen.links)
    if (!link.up && std::max(link.from, link.to) <= kMaxServers) cut.emplace(std::minmax(link.from, link.to));
  for (const ClusterSketch::CutLink& link : sketch.cut_links) sketched.emplace(link.from, link.to);
  CHECK(sketched == cut);
}

void check_item(Run& run) {
  const WorkItem item = required(read_work_item(write_work_item(required(save_run(run, nullptr)))));
  const OpenedRun opened = required(open_saved_run(item));
  CHECK(opened.run->state_hash() == run.state_hash());
  CHECK(required(save_run(*opened.run, nullptr)).body == item.body);
  check_sketch(item.summary.sketch, run.observe({1, 0}));
  const size_t current = run.branches().current();
  if (!run.branches().switch_to(0)) return;
  REQUIRE(opened.run->branches().switch_to(0));
  CHECK(opened.run->state_hash() == run.state_hash());
  run.branches().switch_to(current);
}

void check_lesson_of(Run& run) {
  Draft draft = Draft::of(run);
  draft.title = "A lesson";
  draft.cards[draft.capture(run)].title = "The last step";
  const OpenedRun opened = required(open_saved_run(required(save_run(run, &draft))));
  const std::string text = required(saved_lesson_text(opened));
  CAPTURE(text);
  CHECK(text == required(write_scenario(required(draft.lesson(run)))));
  const std::unique_ptr<Run> lesson = required(start_run(text, {}));
  REQUIRE(play_to_step(*lesson, 0));
  lesson->seek(lesson->lesson()[0].event);
  CHECK(cluster_state(*lesson) == cluster_state(run));
}

TEST_CASE("reopening: random actions of every kind, with every protocol") {
  std::set<ActionKind> performed;
  for (const std::string& protocol : known_protocols())
    for (uint64_t seed = 1; seed <= effort(100, 10, 6); ++seed) {
      CAPTURE(protocol);
      CAPTURE(seed);
      Rng rng(hash_of(protocol, seed));
      const std::string source = concat(
          "title = \"Random\"\nduration = \"20s\"\nprotocols = [\"raft\"]\n[cluster]\nservers = "
          "4\nfirst_leader = \"A\"\n",
          seed % 3 == 0 ? "names = \"S1\"\n" : "", seed % 2 == 0 ? "[disk]\nlatency = \"1ms\"\n" : "");
      RunInputs inputs;
      inputs.protocol = protocol;
      inputs.seed = std::to_string(seed % 5 == 0 ? UINT64_MAX - seed : seed);
      const std::unique_ptr<Run> run = required(start_run(source, inputs));
      check_file(*run, source);
      if (seed % 3 == 1) {  // A log can be trimmed only after every server has decided something.
        for (const char* action : {"propose A x=1", "trim all"}) {
          run->seek_time(run->now_us() + 900'000);
          if (const Action parsed = required(parse_action(action)); run->perform(parsed))
            performed.insert(parsed.kind);
        }
      }
      for (int i = 0; i < 40; ++i) {
        const uint64_t back =
            std::min<uint64_t>(run->event(), i % 16 == 15 ? 30 : 0);  // This starts a branch.
        run->seek(run->event() + rng.below(12) - back);
        const auto action = parse_action(random_action(*run, rng));
        if (action && run->perform(*action, run->now_us() + static_cast<TimeUs>(rng.below(2)) * 700))
          performed.insert(action->kind);
      }
      run->seek(run->event() + rng.below(20));
      const std::string journal = format_journal(run->journal());
      CAPTURE(journal);
      check_file(*run, source);
      check_same_moment(*required(open_link(required(decode_link(encode_link(link_to(*run, source)))))),
                        *run);
      check_item(*run);
      check_lesson_of(*run);
    }
  for (int kind = 0; kind <= static_cast<int>(ActionKind::reseed); ++kind) {
    CAPTURE(kind);
    CHECK(performed.contains(static_cast<ActionKind>(kind)));
  }
}

TEST_CASE("reopening: every built-in scenario after a crash, as a file and as an item") {
  size_t number = 0;
  for (const BuiltinScenario& builtin : all_builtins()) {
    if (++number % effort(1, 2, 4) != 0) continue;
    const std::string id = builtin.id, source(builtin.toml, builtin.size);
    CAPTURE(id);
    const std::unique_ptr<Run> run = required(start_run(source, {}));
    run->seek(60);
    (void)run->perform({.kind = ActionKind::crash, .a = run->scenario().world.servers.back()});
    for (const TimeUs until_us = run->now_us() + 50'000; run->seek_time(until_us);) continue;
    check_file(*run, source);
    check_item(*run);
  }
}

TEST_CASE("reopening: a What if continues as an experiment, at any step of any lesson") {
  size_t number = 0;
  for (const BuiltinScenario& builtin : all_builtins()) {
    if (builtin.minutes == 0 || ++number % effort(1, 2, 4) != 0) continue;
    const std::string id = builtin.id;
    CAPTURE(id);
    const auto play =
        required(LessonPlay::create(required(load_scenario({builtin.toml, builtin.size}, id)), {}));
    for (size_t step = number % 3; step < play->steps(); step += effort(1, 3, 3)) {
      CAPTURE(step);
      REQUIRE(play->go_to(step));
      WhatIf what_if(play->run());
      (void)what_if.act({.kind = ActionKind::crash, .a = 2});
      what_if.step();
      const std::unique_ptr<Run> kept = required(what_if.as_experiment(builtin.title));
      CHECK(cluster_state(*kept) == cluster_state(what_if.run(0)));
      CHECK((kept->beside() != nullptr) == (what_if.sides() == 2));
    }
  }
}

TEST_CASE("reopening: an opening example that was saved with its lesson's task") {
  Scenario scenario = required(load_scenario(builtin_text("what-is-consensus"), "what-is-consensus"));
  scenario.steps = scenario.lesson->hook->steps;
  REQUIRE_FALSE(write_loadable_scenario(scenario));
  const std::unique_ptr<Run> run = required(Run::create(scenario, {}));
  run->seek(5);
  REQUIRE(run->perform({.kind = ActionKind::crash, .a = 2}));
  const WorkItem item = required(save_run(*run, nullptr));
  CHECK(required(open_saved_run(item)).run->state_hash() == run->state_hash());
  CHECK(required(open_saved_run(required(rename_saved_run(item, "Mine")))).run->state_hash() ==
        run->state_hash());
}

TEST_CASE("reopening: a run that a file cannot hold is refused, and My work still keeps it") {
  const std::string source(builtin_text("lab"));
  const std::unique_ptr<Run> run = required(start_run(source, {}));
  for (size_t i = 0; i <= kMaxScenarioSteps; ++i) {
    run->seek(run->event() + 2);
    REQUIRE(run->perform({.kind = ActionKind::heal_all}));
  }
  const Result<std::string> file = experiment_file(*run);
  REQUIRE_FALSE(file);
  CHECK(file.error().text.find("at most 200") != std::string::npos);
  check_item(*run);
}

TEST_CASE("work: the unreached steps of a saved file happen when they would have, and once") {
  const std::string source =
      "title = 'T'\nduration = '2s'\n[cluster]\nservers = 3\nfirst_leader = 'A'\n"
      "[[step]]\nat = '100ms'\ndo = 'cut B-C'\n"
      "[[step]]\nafter = '200ms'\ndo = ['propose A x=1', 'propose A x=2']\n"
      "[[step]]\nwhen = 'decided 1 more'\nthen = '30ms'\ndo = ['propose A x=3', 'propose A x=4']\n"
      "[[step]]\nwhen = 'decided 2 more'\ndo = 'propose A x=5'\n"
      "[[step]]\nwhen = 'message Accepted to A'\nafter = '100ms'\nsay = 'A wait'\n"
      "[[step]]\nafter = '50ms'\ndo = 'crash A'\n[[step]]\nafter = '1900ms'\ndo = 'restart A'";
  const std::unique_ptr<Run> plain = required(start_run(source, {}));
  plain->seek_time(800'000);
  REQUIRE(plain->world().host(1)->status == ServerStatus::down);
  for (uint64_t event = 1; event < plain->event(); ++event) {
    CAPTURE(event);
    const std::unique_ptr<Run> run = required(start_run(source, {}));
    run->seek(event);
    REQUIRE(run->perform({.kind = ActionKind::heal_all}));
    const std::unique_ptr<Run> saved = required(start_run(required(experiment_file(*run)), {}));
    for (Run* one : {run.get(), saved.get()}) one->seek_time(900'000);
    CHECK(saved->state_hash() == run->state_hash());
    CHECK(saved->scenario().steps.back().actions.at(0).kind == ActionKind::restart);  // Due after the end.
  }
}

TEST_CASE("work: the unreached steps of a saved comparison keep their times") {
  const std::string start =
      "title = 'T'\nduration = '2s'\nprotocols = ['omnipaxos', 'raft']\n[right]\nprotocol = 'raft'\n"
      "[cluster]\nservers = 3\nfirst_leader = 'A'\n[[step]]\nat = '100ms'\ndo = 'propose A x=1'\n"
      "[[step]]\ndo = 'crash A'\n";
  for (const std::string trigger : {"after = '503ms'", "when = 'decided 1'\nthen = '503ms'",
                                    "when = 'message Accepted to A'\nafter = '503ms'"})
    for (TimeUs saved_us = 200'000; saved_us < 600'000; saved_us += 37'000) {
      CAPTURE(trigger);
      CAPTURE(saved_us);
      const std::unique_ptr<Run> run = required(start_run(start + trigger, {}));
      run->seek_time(100'000);
      REQUIRE(run->perform({.kind = ActionKind::heal_all}));
      run->seek_time(saved_us);
      const std::unique_ptr<Run> saved = required(start_run(required(experiment_file(*run)), {}));
      for (Run* one : {run.get(), saved.get()}) one->seek_time(900'000);
      REQUIRE(run->world().host(1)->status == ServerStatus::down);
      CHECK(saved->state_hash() == run->state_hash());
      // A condition is met at another time on the right, and the file has only the left's.
      if (trigger.starts_with("after")) CHECK(saved->beside()->state_hash() == run->beside()->state_hash());
    }
  // The file is saved before the condition is met, at the event that meets it, and after the crash.
  for (uint64_t events = 0; events < 30; ++events) {
    CAPTURE(events);
    const std::unique_ptr<Run> run = required(start_run(start + "when = 'decided 1'", {}));
    run->seek_time(100'000);
    REQUIRE(run->perform({.kind = ActionKind::heal_all}));
    run->seek(run->event() + events);
    const std::unique_ptr<Run> saved = required(start_run(required(experiment_file(*run)), {}));
    for (Run* one : {run.get(), saved.get()}) one->seek_time(900'000);
    CHECK(saved->state_hash() == run->state_hash());
  }
}

TEST_CASE("work: a saved file does not look for a step's condition before the wait that precedes it") {
  const std::unique_ptr<Run> run =
      required(start_run("title = 'T'\nduration = '1s'\n[cluster]\nfirst_leader = 'A'\n[[step]]\nat = "
                         "'100ms'\ndo = 'propose A x=1'\n"
                         "[[step]]\nat = '500ms'\n[[step]]\nwhen = 'message Accepted to A'\ndo = 'crash A'",
                         {}));
  run->seek_time(100'000);
  REQUIRE(run->perform({.kind = ActionKind::heal_all}));
  run->seek_time(700'000);
  check_file(*run, {});
}

TEST_CASE("reopening: an experiment is named after its faults, and its file lists them as steps") {
  const std::unique_ptr<Run> run = required(start_run(builtin_text("lab"), {}));
  for (const char* action : {"propose A x=1", "crash C", "cut A-B", "cut D-E", "cut A-E", "cut B-D",
                             "cut B-E", "cut A-D", "crash B"}) {
    run->seek(run->event() + 30);
    REQUIRE(run->perform(required(parse_action(action))));
  }
  const std::unique_ptr<Run> reopened = required(start_run(required(experiment_file(*run)), {}));
  CHECK(reopened->scenario().title == "C crashes, cut A–B, cut D–E, cut A–E, cut B–D and 3 more");
  CHECK(reopened->scenario().steps.size() == 9);
  CHECK(user_actions(*reopened) == user_actions(*run));
  CHECK(file_stem(reopened->scenario().title).starts_with("c-crashes-cut-a-b"));
  CHECK(file_stem("../Übung 3: <b>") == "Übung-3-b");
}

TEST_CASE("work: a saved file keeps the steps that the run has not reached") {
  const std::unique_ptr<Run> run =
      required(start_run("title = 'T'\nduration = '2s'\n[[step]]\nat = '1s'\ndo = 'crash A'", {}));
  run->seek(5);
  REQUIRE(run->perform({.kind = ActionKind::crash, .a = 3}));
  const std::unique_ptr<Run> saved = required(start_run(required(experiment_file(*run)), {}));
  saved->run_to_end();
  for (const ServerId id : {1, 3}) CHECK(saved->world().host(id)->status == ServerStatus::down);
}

}  // namespace paxoscope::reopening_test
