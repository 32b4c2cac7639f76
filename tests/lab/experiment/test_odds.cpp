// "Was it luck?" and "What would have changed it?", against what is known without them.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "analysis/experiment/odds_report.h"
#include "analysis/experiment/odds_text.h"
#include "analysis/facts/simulated_facts.h"
#include "analysis/story/cluster_standing.h"
#include "engine/answers/answers.h"
#include "engine/run/run_inputs.h"
#include "tests/lab/experiment/experiments.h"

namespace paxoscope::test_places {

/// One question about a run, with everything played.
struct Asked {
  Asked(const Run& run, const char* wanted, uint32_t runs = kDefaultFutures)
      : story(story_of(run)),
        experiment(story),
        odds(experiment, odds_steps(story, experiment), {question(wanted)}) {
    odds.set_runs(runs);
    while (odds.advance(1000)) continue;
  }
  [[nodiscard]] StoryOutcome question(const std::string& wanted) const {
    for (const StoryOutcome& one : questions_among(experiment.outcomes))
      if (question_text(one, experiment.phrases) == wanted) return one;
    FAIL("no such question: ", wanted);
    return {};
  }

  Story story;
  ScriptedExperiment experiment;
  Odds odds;
};

/// Only B gets z=3, and then the leader crashes.
std::unique_ptr<Run> write_at_one_follower(const char* protocol = "omnipaxos", uint64_t seed = 1) {
  auto run = lab_start(protocol, seed);
  act(*run, "cut A-C,A-D,A-E");
  act(*run, "propose A z=3");
  act(*run, "crash A", 15'000);
  return run;
}

/// Reads the answer from the account and the logs of a watched run, without OutcomeWatch.
bool survives_in_story(const Run& run, const std::string& command) {
  const Story story = story_of(run);
  const Milestones& all = story.account().milestones();
  const auto decides = [&](const Milestone& one) {
    return one.stage == Stage::decided && one.entry().label == command;
  };
  if (std::any_of(all.begin(), all.end(), decides)) return true;
  const World& world = *story.account().finder().replay().facts().world();
  LogIndex decided = 0;  // Up to this index, other commands are decided.
  for (const World::Host& host : world.hosts()) decided = std::max(decided, host.storage().facts().decided);
  ServerSet holders = 0;
  for (const World::Host& host : world.hosts())
    for (LogIndex index = decided + 1; index <= host.storage().facts().length; ++index)
      if (const Command* entry = host.storage().at(index); entry != nullptr && entry->label() == command)
        holders |= server_bit(host.id);
  const ServerId leader = story.account().availability().spans_until(INT64_MAX).back().leader;
  if (leader != 0) return contains(holders, leader);
  const SimulatedFacts facts(world);
  for (const ServerId candidate : servers_in(ClusterStanding(facts).members & ~holders)) {
    ServerSet voters = 0;
    for (const ServerId id : servers_in(facts.servers() & ~holders))
      if (facts.server(id).disk.length <= facts.server(candidate).disk.length) voters |= server_bit(id);
    if (facts.quorum_among(candidate, QuorumUse::electing, voters) != 0) return false;
  }
  return true;
}

TEST_CASE("reseed: it changes times only, keeps each link's order, and redraws Raft's running timeouts") {
  const auto run = lab_start("raft");
  for (const char* action : {"propose A a=1", "propose A b=1", "propose A c=1", "crash A"})
    act(*run, action, 500);
  std::set<ServerId> first_candidates;
  for (uint32_t seed = 1; seed <= 30; ++seed) {
    World world = run->world();
    REQUIRE(world.perform({.kind = ActionKind::reseed, .amount = seed}));
    for (size_t i = 0; i < world.hosts().size(); ++i)
      CHECK(world.server_situation(i) == run->world().server_situation(i));
    REQUIRE(world.flight_count() == run->world().flight_count());
    std::map<std::pair<ServerId, ServerId>, TimeUs> latest_us;
    for (const World::Flight* flight : world.flights()) {
      const FlightInfo& info = flight->info;
      CHECK(info.deliver_us > std::exchange(latest_us[{info.from, info.to}], info.deliver_us));
      CHECK((info.deliver_us - info.sent_us >= 8'000 && info.deliver_us - info.sent_us <= 12'010));
    }
    const Epoch term = world.host(2)->facts.promised;
    while (world.step() &&
           (world.touched() == 0 || world.host(world.touched())->facts.promised.number == term.number))
      continue;
    first_candidates.insert(world.touched());
  }
  CHECK(first_candidates == std::set<ServerId>{2, 3, 4, 5});
}

TEST_CASE("reseed: a latency that a later action sets has jitter too") {
  World world = lab_start()->world();
  REQUIRE(world.perform({.kind = ActionKind::reseed, .amount = 1}));
  REQUIRE(world.perform(test::action("latency A-B 50ms")));
  CHECK((world.link(1, 2).latency.min_us == 40'000 && world.link(1, 2).latency.max_us == 60'000));
}

TEST_CASE("odds: a lost write is asked about before a later one that survives") {
  const auto run = lab_start();
  for (const char* action : {"isolate A", "propose A z=3", "crash A"}) act(*run, action);
  go_to(*run, Stage::rest);
  act(*run, "propose E w=4");
  const ScriptedExperiment experiment(story_of(*run));
  const Outcomes questions = questions_among(experiment.outcomes);
  CHECK(question_text(questions[first_question(questions)], experiment.phrases) == "Does z=3 survive?");
}

TEST_CASE("odds: without a leader, a write survives if the servers that lack it cannot elect one") {
  struct Case {
    const char* protocol;
    const char* settings;
    const char* actions;
    bool survives;
  };
  constexpr Case kCases[] = {
      {"raft", "", "'partition A,B|C,D'", true},
      {"multipaxos", "read_quorum = 2\nwrite_quorum = 3", "'partition A,B|C,D'", false},
      // C and D have not heard of the change, so they still need three votes.
      {"raft", "", "'partition A,B|C,D', 'reconfigure B,C,D'", true},
      // C has missed the configuration that adds D, so B does not vote for it.
      {"raft", "members = ['A', 'B', 'C']\n[[step]]\nat = '250ms'\ndo = ['isolate C', 'reconfigure A,B,C,D']",
       "'isolate B'", true},
      // B and C are a majority of the old voters, and have not heard of the joint configuration.
      {"raft", "[[server]]\nname = 'D'\nlearner = true", "'partition A,D|B|C', 'reconfigure B,C,D'", false}};
  for (const Case& one : kCases) {
    const std::string toml = concat("title = 't'\nprotocols = ['", one.protocol,
                                    "']\nduration = '4s'\n[cluster]\nservers = 4\nfirst_leader = 'A'\n",
                                    one.settings, "\n[[step]]\nat = '500ms'\ndo = [", one.actions,
                                    "]\n[[step]]\nat = '600ms'\ndo = 'propose A z=3'\n");
    CAPTURE(toml);
    const auto run = test::start(test::load(toml));
    run->run_to_end();
    CHECK(is_affirmed(Asked(*run, "Does z=3 survive?", 1).question("Does z=3 survive?")) == one.survives);
  }
}

TEST_CASE("odds: the first election counts if chance decides it") {
  const auto run =
      required(start_run("title = 'T'\nduration = '4s'\nprotocols = ['raft']\n[cluster]\nservers = 5\n"
                         "[[step]]\nat = '2s'\ndo = 'cut A-B'\n",
                         {}));
  const OddsReport report = required(report_odds(*run)).front();
  CHECK(report.steps.front().same < report.steps.front().runs);
}

TEST_CASE(
    "odds: OmniPaxos keeps a write that one follower has in two futures of three, until the promises are "
    "in") {
  const auto run = write_at_one_follower();
  const uint64_t hash = run->state_hash(), computed = run->simulation().last_event();
  const Asked asked(*run, "Does z=3 survive?", 300);
  // The new leader adopts the best log among its own and the first two promises, of B, C and D.
  const StepOdds first = asked.odds.counts(0).front();
  const uint32_t kept = is_affirmed(asked.odds.questions()[0]) ? first.same : first.runs - first.same;
  CHECK((kept >= 175 && kept <= 225));
  const OddsStep& settling = asked.odds.steps().at(asked.odds.settling_step(0));
  const auto takeover =
      std::find_if(asked.story.steps().rbegin(), asked.story.steps().rend(),
                   [](const StoryStep& step) { return step.find(Stage::leader_established) != nullptr; });
  CHECK(settling.event <= takeover->event);
  CHECK(settling.event > run->event());
  CHECK(odds_method(asked.odds, 0).ends_with("Fixed latencies were varied by up to 20%."));
  CHECK((run->state_hash() == hash && run->simulation().last_event() == computed));
}

TEST_CASE("odds: an entry that Answers calls safe survives in every future") {
  size_t safe_steps = 0, open_steps = 0;
  for (const char* protocol : {"omnipaxos", "raft", "vr"})
    for (const TimeUs delay_us : {5'000, 10'500, 15'000, 25'000})
      for (const char* cut : {"cut A-E", "cut A-C,A-D,A-E"}) {
        const auto run = lab_start(protocol);
        act(*run, cut);
        act(*run, "propose A z=3");
        act(*run, "crash A", delay_us);
        const Story story = story_of(*run);
        const ScriptedExperiment experiment(story);
        const StoryOutcome question = questions_among(experiment.outcomes).front();
        Odds odds(experiment, odds_steps(story, experiment), {question});
        odds.set_runs(static_cast<uint32_t>(effort(100, 20, 5)));
        while (odds.advance(INT64_MAX)) continue;
        for (size_t step = 0; step < odds.steps().size(); ++step) {
          run->seek(odds.steps()[step].event);
          const auto answers = exam_answers(run->world(), run->simulation().state().chosen);
          if (!answers) continue;
          const bool is_safe =
              std::any_of(answers->entries.begin(), answers->entries.end(),
                          [](const EntryFate& fate) { return fate.entry.label == "z=3" && fate.is_safe(); });
          const bool always_survives = is_affirmed(question) && odds.counts(0)[step].same == odds.runs();
          CAPTURE(concat(protocol, ", ", cut, ", ", delay_us, ": ", odds.steps()[step].label));
          CHECK((!is_safe || always_survives));
          safe_steps += is_safe ? 1 : 0;
          open_steps += always_survives ? 0 : 1;
        }
      }
  CHECK((safe_steps > 20 && open_steps > 20));
}

TEST_CASE("changes: a later partition saves the write, and an action that plays no part is named") {
  auto run = lab_start();
  act(*run, "propose A z=3");
  act(*run, "partition A,B|C,D,E");
  go_to(*run, Stage::rest);
  act(*run, "heal all");
  go_to(*run, Stage::rest);
  act(*run, "crash B");
  const OddsReport report = required(report_odds(*run)).front();
  CHECK(report.headline == "z=3 does not survive, and that was not luck.");
  REQUIRE(report.changes.size() >= 2);
  CHECK(report.changes[0].text == "z=3 survives if “Partition A,B|C,D,E” comes 11 ms later.");
  CHECK(std::any_of(report.changes.begin(), report.changes.end(), [](const OddsReport::Change& change) {
    return change.text.starts_with("z=3 survives if “Partition A,B|C,D,E” spares the link A–");
  }));
  CHECK(report.search.find("“B crashes”") != std::string::npos);
  CHECK(report.search.find("Partition") == std::string::npos);
}

TEST_CASE("changes: it says what it has tried if it finds none") {
  auto run = lab_start();
  act(*run, "crash E");
  const OddsReport report = required(report_odds(*run)).front();
  CHECK(report.question == "Does A lead in the end?");
  REQUIRE(report.changes.size() == 1);
  CHECK(report.changes[0].text == "A does not lead in the end if server A crashes right after “E crashes”.");
  act(*run, "crash D");
  for (const char* crash : {"crash C", "crash B", "crash A"}) act(*run, crash);
  const OddsReport hopeless = required(report_odds(*run)).front();
  CHECK(hopeless.changes.empty());
  CHECK(hopeless.search.find("changed the answer reliably: an action left out") != std::string::npos);
}

TEST_CASE("odds: for a failure, the question is the violation, and the edits are the faults that it needs") {
  const auto run = test::start(test::load_file("broken/F5.sync"));
  const OddsReport report = required(report_odds(*run)).front();
  CHECK(report.question == "Is safety violated?");
  CHECK(report.steps.back().same == report.steps.back().runs);
  CHECK(std::any_of(report.changes.begin(), report.changes.end(),
                    [](const OddsReport::Change& change) { return change.text.ends_with("is left out."); }));
  for (const OddsReport::Change& change : report.changes) {
    const auto edited = required(start_run(change.scenario, {}));
    edited->run_to_end();
    CHECK_FALSE(edited->violated());
  }
}

TEST_CASE("odds: over random experiments, each offered future and edit does what it says") {
  size_t futures = 0, edits = 0;
  for (uint64_t seed = 1; seed <= effort(600, 40, 6); ++seed) {
    const auto run = random_experiment(seed);
    const Story story = story_of(*run);
    const ScriptedExperiment experiment(story);
    CAPTURE(seed);
    for (const StoryOutcome& question : questions_among(experiment.outcomes)) {
      CAPTURE(question_text(question, experiment.phrases));
      const auto answers_yes = [&](const Run& watched) {
        return question.topic == StoryOutcome::Topic::entry && question.ordinal == 0
                   ? survives_in_story(watched, question.command)
                   : affirms(ScriptedExperiment(story_of(watched)).outcomes, question);
      };
      CHECK(answers_yes(*run) == is_affirmed(question));
      Odds odds(experiment, odds_steps(story, experiment), {question});
      odds.set_runs(3);
      while (odds.advance(INT64_MAX)) continue;
      for (size_t step = 0; step < odds.steps().size(); step += 3) {
        const uint32_t other = odds.counts(0)[step].other_seed;
        if (other == 0) continue;
        const auto both = required(odds.beside_future(step, other));
        INFO(both->scenario().edited_source);
        CHECK(answers_yes(*both) == is_affirmed(question));
        CHECK(answers_yes(*both->beside()) != is_affirmed(question));
        ++futures;
      }
      ChangeSearch search(experiment, question);
      while (search.advance(INT64_MAX)) continue;
      for (const FoundChange& change : search.changes()) {
        CAPTURE(change_text(search, change));
        CHECK(2 * change.changed > kChangeSeeds);
        CHECK(answers_yes(*played(*run, run->scenario(), edited_actions(experiment.actions, change.edit))) !=
              is_affirmed(question));
        ++edits;
      }
    }
  }
  CHECK((futures > 0 && edits > 0));
}

}  // namespace paxoscope::test_places
