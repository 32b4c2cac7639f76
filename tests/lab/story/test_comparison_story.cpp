// Random users compare two protocols, make lessons of their stories, and let a class vote.
#include <doctest/doctest.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "analysis/metrics/experiment.h"
#include "analysis/metrics/log_transfer.h"
#include "analysis/story/prediction.h"
#include "analysis/story/story_slides.h"
#include "analysis/story/told_story.h"
#include "analysis/sweep/seed_run.h"
#include "analysis/sweep/sweep_plan.h"
#include "engine/file/lesson_text.h"
#include "engine/file/warnings.h"
#include "engine/file/writer.h"
#include "engine/run/comparable_scenario.h"
#include "engine/run/experiment_file.h"
#include "lesson/check.h"
#include "lesson/draft.h"
#include "lesson/play.h"
#include "lesson/story_lesson.h"
#include "scenarios/builtin.h"
#include "tests/effort.h"
#include "tests/lab/story/comparison_checks.h"
#include "tests/lab/story/random_user.h"
#include "tests/required.h"
#include "view/lookup.h"

namespace paxoscope::comparison_story_test {

using story_test::kVariants;

const SideNames kNames = {"Left", "Right"};

std::unique_ptr<Run> builtin_run(const char* id) {
  return required(Run::create(required(load_scenario(find_builtin(id)->toml, id)), {}));
}

void play_until(Run& run, TimeUs time_us) {
  while (time_us > run.end_us()) REQUIRE(run.extend());
  run.run_until(time_us);
}

/// Returns a run in which a random user has acted. It stands at the last action.
std::unique_ptr<Run> random_run(uint64_t seed, bool has_two_sides) {
  Rng rng(seed);
  const char* protocol = kVariants[seed % std::size(kVariants)];
  Scenario scenario = required(load_scenario(story_test::random_scenario(protocol, rng), "test"));
  scenario.world.same_commands = true;
  RunOptions options{protocol, seed, {}};
  if (has_two_sides) {
    scenario.world.write_quorum = 0;
    options.right = RightSide{kVariants[rng.below(std::size(kVariants))]};
  }
  std::unique_ptr<Run> run = required(Run::create(scenario, options));
  play_until(*run, 1'000'000);
  for (int number = 1 + static_cast<int>(rng.below(4)); number > 0; --number) {
    play_until(*run, run->now_us() + rng.between(0, 900'000));
    for (const std::string& action : story_test::random_actions(*run, rng, number))
      (void)run->perform(required(parse_action(action)));
  }
  return run;
}

std::vector<std::pair<uint64_t, Stage>> outline(const Story& story) {
  std::vector<std::pair<uint64_t, Stage>> steps;
  for (const StoryStep& step : story.steps()) steps.emplace_back(step.event, step.milestones.front().stage);
  return steps;
}

std::unique_ptr<Run> alone(const Run& side) {
  RunOptions options = side.options();
  options.right = RightSide{kNobody};
  std::unique_ptr<Run> run = required(Run::create(side.scenario(), options));
  REQUIRE(run->load_journal(side.journal()));
  run->seek(side.event());
  return run;
}

/// Checks the spans that the strip draws against the timeline, which knows nothing of them.
void check_spans(const Run& side, std::span<const DecidingSpan> spans) {
  // Replies and entries that were in flight when a gap began may still be decided during it.
  constexpr TimeUs kInFlightUs = 80'000;
  const Timeline& timeline = side.timeline();
  TimeUs from_us = 0;
  for (const DecidingSpan& span : spans) {
    INFO("span from ", span.from_us, " to ", span.to_us, ", leader ", span.leader);
    CHECK(std::exchange(from_us, span.to_us) == span.from_us);
    CHECK(span.from_us < span.to_us);
    for (const DownSpan& down : timeline.downs)
      if (down.server == span.leader && down.from_us != down.to_us)
        CHECK((down.from_us >= span.to_us || (down.to_us >= 0 && down.to_us <= span.from_us)));
    if (span.leader != 0)
      CHECK(std::any_of(timeline.leaders.begin(), timeline.leaders.end(), [&](const LeaderSpan& one) {
        return one.server == span.leader && one.epoch == span.epoch && one.from_us <= span.from_us;
      }));
    if (!span.is_gap()) continue;
    // No request that was sent during the gap is answered during it.
    for (const OperationView& operation : side.observe({}).operations)
      if (operation.end == OperationEnd::ok && operation.invoked_us > span.from_us + kInFlightUs)
        CHECK(operation.returned_us >= span.to_us);
  }
}

/// Checks every claim of the closing sentence and of each side's headline, and that they leave out no figure
/// of the strip or of Metrics. Returns the metrics of both sides.
std::array<RunMetrics, 2> check_closing_sentence(Run& run) {
  using namespace story_test;
  StoryPlayer story(run);
  story.advance();
  ComparisonOutcome outcome(story);
  outcome.advance();
  const ProgressReport left = check_progress(run.world()), right = check_progress(run.beside()->world());
  const std::string sentence = compare_outcomes(run, outcome, kNames, {&left, &right});
  CAPTURE(sentence);
  Experiment experiment(run, {});
  experiment.finish();
  const std::array metrics = {experiment.series()[0].runs[0], experiment.series()[1].runs[0]};
  const GlobalRecord records[] = {{run.simulation(), run.end_us()},
                                  {run.beside()->simulation(), run.end_us()}};
  const Observation seen[] = {run.observe({}), run.beside()->observe({})};
  const std::array sides = {SideWitness{{run, records[0], seen[0]}, run.now_us(), metrics[0]},
                            SideWitness{{*run.beside(), records[1], seen[1]}, run.now_us(), metrics[1]}};
  for (const std::string& objection :
       objections(sides, kNames, closing_claims(run, outcome, kNames, {&left, &right}), sentence))
    FAIL_CHECK(objection);
  for (const size_t side : {0U, 1U}) {
    const std::string headline = outcome_headline(outcome, side, run.now_us()).value_or("");
    for (const std::string& objection :
         objections(sides, kNames, outcome_claims(outcome, side, run.now_us()), headline, 1U << side))
      FAIL_CHECK(objection);
    check_spans(side_of(run, side), outcome.account(side).availability().spans_until(run.now_us()));
    const size_t begin = sentence.starts_with("Both") ? 0 : sentence.find(kNames[side]);
    const std::string clause = sentence.substr(begin, sentence.find(';', begin) - begin);
    const auto says = [&](const std::string& words) { return clause.find(words) != std::string::npos; };
    const bool is_stuck = metrics[side].outcome == RunOutcome::stuck;
    CHECK(says(kStillDown) == is_stuck);
    CHECK((headline == "Still down.") == is_stuck);
    if (is_stuck) continue;
    CHECK((says("downtime for clients") || says("a request waits")) == (metrics[side].downtime_us > 0));
    if (metrics[side].outcome == RunOutcome::recovers && !sides[side].is_in_gap())
      CHECK(headline.starts_with("Recovered") == (says("cannot decide") && !says("changes configuration")));
  }
  return metrics;
}

/// The table of all protocols adds clients to the experiment. A comparison of that one must agree with it.
void check_table(const Run& run, uint64_t seed) {
  const Protocol<Command>* protocols[] = {&run.world().protocol(), &run.beside()->world().protocol()};
  const Scenario scenario = required(plan_sweep(run.simulation(), protocols[1]->info().id)).scenario;
  const std::unique_ptr<Run> opened =
      required(Run::create(scenario, {.protocol = protocols[0]->info().id,
                                      .seed = seed,
                                      .switches_off = {},
                                      .right = RightSide{protocols[1]->info().id}}));
  opened->run_to_end();
  const std::array<RunMetrics, 2> metrics = check_closing_sentence(*opened);
  for (const size_t side : {0U, 1U}) {
    const SeedResult row = play_seed(*protocols[side], scenario, seed);
    CHECK(row.outcome == metrics[side].outcome);
    CHECK(row.downtime_us == metrics[side].downtime_us);
    CHECK(row.leader_changes == metrics[side].leader_changes);
  }
}

/// Asks at the user's last action, and compares the key with what each side has done by rest.
void check_prediction(Run& run, const StoryPlayer& story) {
  if (run.journal().empty()) return;
  const ComparedMoment rest{0, {run.event(), run.beside()->event()}};
  run.seek(run.journal().back().after_event + 1);
  const std::array<uint64_t, 2> asked = {run.event(), run.beside()->event()};
  ComparisonOutcome outcome(story);
  outcome.advance();
  const std::optional<Prediction> prediction = predict(story, outcome, kNames);
  run.seek_sides(rest);
  if (!prediction) return;
  for (const size_t side : {0U, 1U}) {
    const std::vector<LeaderSpan>& leaders = side_of(run, side).timeline().leaders;
    const bool holds = prediction->topic == Prediction::Topic::answering_sides
                           ? outcome.metrics(side).outcome != RunOutcome::stuck
                           : std::any_of(leaders.begin(), leaders.end(), [&](const LeaderSpan& span) {
                               return span.has_followers && span.elected_event > asked[side];
                             });
    const std::string& key = prediction->options[prediction->right].words;
    CHECK((key == "Both" || key == "Only " + kNames[side]) == holds);
  }
}

TEST_CASE(
    "comparison story: Next visits each side's own steps in order of time, and ends as the metrics do") {
  const auto [first, last] = story_test::seed_range(effort(1000, 60, 12));
  for (uint64_t seed = first; seed <= last; ++seed) {
    const std::unique_ptr<Run> run = random_run(seed, true);
    std::string done;
    for (const JournalEntry& entry : run->journal()) done += concat(" ", format_action(entry.action), ";");
    INFO("seed ", seed, ", ", run->options().protocol, " and ", run->beside()->options().protocol, ":", done);
    StoryPlayer story(*run);
    story.advance();
    while (story.stops().back().moment.time_us > run->end_us()) REQUIRE(run->extend());
    story.advance();
    for (const size_t side : {0U, 1U}) {
      const std::unique_ptr<Run> own = alone(side_of(*run, side));
      Story single(own->simulation(), story.story(side).catalogue());
      single.advance();
      REQUIRE(outline(single) == outline(story.story(side)));
    }
    const std::span<const StoryPlayer::Stop> stops = story.stops();
    std::array<size_t, 2> visited = {};
    for (size_t i = 0; i < stops.size(); ++i) {
      story.go_forward(stops[i], Subject::logs, std::bind_front(seek_moment, std::ref(*run)));
      REQUIRE(story.passed().size() == i + 1);
      for (const size_t side : {0U, 1U}) {
        const Run& own = side_of(*run, side);
        CHECK(own.simulation().now_us() <= stops[i].moment.time_us);
        if (own.event() < own.timeline().last_event)
          CHECK(own.timeline().event_times_us[own.event() + 1] >= stops[i].moment.time_us);
        if (stops[i].steps[side] != nullptr)
          CHECK(stops[i].steps[side] == &story.story(side).steps()[visited[side]++]);
      }
    }
    check_closing_sentence(*run);
    check_prediction(*run, story);
    check_table(*run, seed);
  }
}

struct TimedAction {
  int time_ms;
  const char* action;
};

/// Returns the closing sentence for OmniPaxos and Raft with five servers, the first of which leads.
std::string closing_sentence_after(std::initializer_list<TimedAction> actions) {
  std::string text =
      "title = 't'\nprotocols = ['omnipaxos', 'raft']\nduration = '8s'\n[right]\nprotocol = "
      "'raft'\n[cluster]\n"
      "servers = 5\nfirst_leader = 'A'\nelection_timeout = '400ms'\n[network]\nlatency = '10ms'\n"
      "[options]\nresubmit = false\ntextbook = true\n";
  for (const auto& [time_ms, action] : actions)
    text += concat("[[step]]\nat = '", time_ms, "ms'\ndo = '", action, "'\n");
  const std::unique_ptr<Run> run = required(Run::create(required(load_scenario(text, "test")), {}));
  run->run_to_end();
  StoryPlayer story(*run);
  story.advance();
  ComparisonOutcome outcome(story);
  outcome.advance();
  return compare_outcomes(*run, outcome, kNames, {});
}

TEST_CASE("comparison story: the closing sentence counts a gap, whatever has ended it") {
  CHECK(closing_sentence_after({{1000, "crash E"}}) ==
        "Both end alike: each can decide throughout and keeps its leader.");
  CHECK(closing_sentence_after(
            {{1000, "crash C"}, {1000, "crash D"}, {1000, "crash E"}, {1200, "restart C"}}) ==
        "Both end alike: each cannot decide for 200 ms, but keeps its leader.");
  const std::string grown = closing_sentence_after({{1000, "spare F"}, {1000, "reconfigure A,B,C,D,E,F"}});
  CAPTURE(grown);
  CHECK(grown.starts_with("Left cannot decide for "));
  CHECK(grown.find(" while it changes configuration, but keeps its leader; Right can decide throughout") !=
        std::string::npos);
}

TEST_CASE("comparison story: the closing sentence does not deny the wait of a request whose server crashed") {
  const std::string sentence = closing_sentence_after({{1003, "propose A z=3"}, {1018, "crash A"}});
  CAPTURE(sentence);
  CHECK(sentence.starts_with("Left cannot decide for 1.00 s, and E takes over; Right cannot decide for "));
  CHECK(sentence.find("request") == std::string::npos);
}

TEST_CASE("comparison story: the closing sentence tells of a slow request that is no downtime") {
  const std::string sentence =
      closing_sentence_after({{1000, "latency A-D 250ms"}, {1000, "propose D z=3"}, {1200, "propose A w=4"}});
  CAPTURE(sentence);
  CHECK(sentence.find("Right can decide throughout (one request takes 525 ms)") != std::string::npos);
}

TEST_CASE("comparison story: a saved comparison plays both sides exactly, also the rest of its script") {
  for (const TimeUs acted_us : {400'000, 1'100'000, 1'230'000}) {
    const std::unique_ptr<Run> run = builtin_run("leader-crash");
    REQUIRE(run->stand_beside({"raft"}));
    run->run_until(acted_us);
    REQUIRE(run->perform(required(parse_action("latency all 13ms"))));
    const std::unique_ptr<Run> saved =
        required(Run::create(required(load_scenario(required(experiment_file(*run)), "saved")), {}));
    for (Run* one : {run.get(), saved.get()}) one->run_to_end();
    CHECK(saved->state_hash() == run->state_hash());
    CHECK(saved->beside()->state_hash() == run->beside()->state_hash());

    const std::unique_ptr<Run> third =
        required(Run::create(required(comparable_scenario(*saved, "vr-diskless")).value(),
                             {.protocol = {}, .switches_off = {}, .right = RightSide{"vr-diskless"}}));
    third->run_to_end();
    CHECK(third->beside()->timeline().downs.at(0).from_us == third->timeline().downs.at(0).from_us);
  }
}

TEST_CASE("comparison story: a new comparison gives both sides the script's faults and the same commands") {
  Scenario scenario = builtin_run("quorum-loss")->scenario();
  scenario.steps[3].actions = {required(parse_action("crash E"))};  // It waits for a rule of OmniPaxos.
  const std::unique_ptr<Run> original = required(Run::create(scenario, {}));
  Scenario comparable = required(comparable_scenario(*original, "raft")).value();
  comparable.right = RightSide{"raft"};
  CHECK(scenario_warnings(comparable, "omnipaxos", false).empty());
  const std::unique_ptr<Run> run = required(Run::create(comparable, {}));
  run->run_to_end();
  original->run_to_end();
  const TimeUs crash_us = original->timeline().downs.at(0).from_us;
  std::map<std::string, std::string> commands;
  size_t shared = 0;
  CHECK(run->timeline().downs.at(0).from_us == crash_us);
  CHECK(run->beside()->timeline().downs.size() == 1);
  run->seek_time(300'000);
  for (const size_t side : {0U, 1U}) {
    for (const OperationView& operation : side_of(*run, side).observe({}).operations) {
      const auto [known, is_new] = commands.emplace(operation.id, operation.command);
      shared += is_new ? 0 : 1;
      CHECK(known->second == operation.command);
    }
  }
  CHECK(shared >= 4);
  CHECK_FALSE(required(comparable_scenario(*run, "vr")));
}

TEST_CASE(
    "comparison story: several servers send OmniPaxos's new members the log, but only Raft's leader does") {
  const std::unique_ptr<Run> run = builtin_run("compare-three-to-five");
  run->seek_time(2'000'000);
  const std::array<LogIndex, 2> lengths = {run->world().host(1)->facts.length,
                                           run->beside()->world().host(1)->facts.length};
  run->run_to_end();
  const LogTransfer left = measure_log_transfer(run->simulation()),
                    right = measure_log_transfer(run->beside()->simulation());
  CHECK(left.entries[1] + left.entries[2] + left.entries[3] == 2 * lengths[0]);
  CHECK(left.entries[2] > 0);
  CHECK(right.entries[1] == 2 * lengths[1]);
  CHECK(right.entries[2] == 0);
}

/// Returns what the servers hold, which a lesson's pauses do not change.
std::string states_of(const Run& run) {
  std::string text;
  for (const Run* side : {&run, run.beside()})
    for (const World::Host& host : side != nullptr ? side->world().hosts() : std::vector<World::Host>())
      text += concat(static_cast<int>(host.status), " ", host.facts.promised.number, " ", host.facts.length,
                     " ", host.facts.decided, "|");
  return text;
}

TEST_CASE(
    "story lesson: it passes the check, and plays the story's steps, also after the editor has saved it") {
  for (uint64_t seed = 1; seed <= effort(600, 60, 16); ++seed) {
    CAPTURE(seed);
    const bool has_two_sides = seed % 3 == 0;
    const std::unique_ptr<Run> run = random_run(seed, has_two_sides);
    const Scenario made = required(story_lesson(*run, required(story_slides(*run, {}, kNames))));
    const std::unique_ptr<Run> edited = required(Run::create(made, {"", seed, {}}));
    const Scenario lesson = required(load_scenario(
        required(write_loadable_scenario(required(Draft::of(*edited).lesson(*edited)))), "lesson"));
    for (const std::string& fault : check_lesson(lesson, 20)) FAIL_CHECK(fault);

    std::vector<std::string> expected, titles;
    if (has_two_sides) {
      StoryPlayer story(*run);
      story.advance();
      TimeUs last_us = -1;
      for (const StoryPlayer::Stop& stop : story.stops()) {
        if (std::exchange(last_us, stop.moment.time_us) == stop.moment.time_us && !stop.is_rest) continue;
        run->seek_sides({stop.moment.time_us});
        expected.push_back(states_of(*run));
      }
    } else {
      // The run is at rest. Played any further, it could have a longer story.
      for (const ToldStory::Step& step : required(tell_story(*run, run->now_us())).steps) {
        run->seek(step.event);
        expected.push_back(states_of(*run));
        titles.push_back(step.is_at_rest ? step.reason : step.headline);
      }
    }
    const std::unique_ptr<LessonPlay> play = required(LessonPlay::create(lesson, {"", seed, {}}));
    REQUIRE(play->steps() == expected.size());
    for (size_t i = 0; i < expected.size(); ++i) {
      CAPTURE(i);
      REQUIRE(play->go_to(i));
      CHECK(states_of(play->run()) == expected[i]);
      if (!has_two_sides)
        CHECK(without_marks(concat(play->title(), ". ", play->text())).find(titles[i]) != std::string::npos);
    }
  }
}

/// Returns the right option, by playing on from `run`'s event without the story.
size_t observed_answer(const Prediction& prediction, Run& run, uint64_t last_event) {
  const uint64_t asked = run.event();
  run.seek(last_event);
  const Observation seen = run.observe({1, 256});
  if (prediction.topic == Prediction::Topic::leader) {
    const LeaderSpan* next = nullptr;
    for (const LeaderSpan& span : run.timeline().leaders)
      if (span.has_followers && span.elected_event > asked && span.elected_event <= last_event &&
          (next == nullptr || span.elected_event < next->elected_event))
        next = &span;
    return static_cast<size_t>(std::find_if(prediction.options.begin(), prediction.options.end(),
                                            [&](const Prediction::Option& option) {
                                              return next != nullptr ? contains(option.servers, next->server)
                                                                     : option.servers == 0;
                                            }) -
                               prediction.options.begin());
  }
  if (prediction.topic == Prediction::Topic::future) {
    for (const FutureLife& life : seen.lives)
      if (life.command == prediction.entry)
        return life.waiting() ? 2 : life.last_stage().kind == LifeStageKind::resolved ? 0 : 1;
    return SIZE_MAX;
  }
  const auto is_entry = [&](const ChosenView& one) { return one.cell.label == prediction.entry; };
  if (std::any_of(seen.chosen.begin(), seen.chosen.end(), is_entry)) return 0;
  run.seek(asked);
  for (const ServerView& server : run.observe({1, 256}).servers) {
    for (const LogCell& cell : server.cells) {
      if (cell.label != prediction.entry) continue;
      const std::vector<LogCell>& later = server_of(seen, server.id)->cells;
      if (std::none_of(later.begin(), later.end(),
                       [&](const LogCell& one) { return one.label == cell.label; }) ||
          std::any_of(seen.chosen.begin(), seen.chosen.end(),
                      [&](const ChosenView& one) { return one.cell.index == cell.index; }))
        return 1;
    }
  }
  return 2;
}

TEST_CASE("prediction: the key of each question is what the run then does") {
  std::map<std::pair<Prediction::Topic, bool>, int> asked;
  std::set<uint64_t> seeds = {346, 1039, 1760};  // Their stories leave out a series of elections.
  for (uint64_t seed = 1; seed <= effort(2000, 200, 100); ++seed) seeds.insert(seed);
  for (const uint64_t seed : seeds) {
    const std::unique_ptr<Run> run = random_run(seed, false);
    Story story(run->simulation(), *run->simulation().protocol().info().subjects);
    story.advance();
    while (story.steps().back().time_us > run->end_us()) REQUIRE(run->extend());
    for (const StoryStep& step : story.steps()) {
      for (const Subject view : {Subject::election, Subject::logs, Subject::futures}) {
        run->seek(step.event);
        const std::optional<Prediction> prediction = predict(story, run->observe({1, 256}), view);
        if (!prediction) continue;
        INFO("seed ", seed, ", event ", step.event, ": ", prediction->question);
        ServerSet offered = 0;
        for (const Prediction::Option& option : prediction->options) offered |= option.servers;
        if (prediction->topic == Prediction::Topic::leader)
          CHECK(offered == Connectivity(run->world()).running());
        CHECK(prediction->options.size() <= kMaxAnswers);
        const auto action =
            std::find_if(story.steps().begin(), story.steps().end(), [&](const StoryStep& later) {
              return later.event > step.event && later.find(Stage::action) != nullptr;
            });
        CHECK(prediction->right ==
              observed_answer(*prediction, *run,
                              action != story.steps().end() ? action[-1].event : story.steps().back().event));
        ++asked[{prediction->topic, prediction->answering_event.has_value()}];
      }
    }
  }
  CHECK(asked.size() >= 5);
}

}  // namespace paxoscope::comparison_story_test
