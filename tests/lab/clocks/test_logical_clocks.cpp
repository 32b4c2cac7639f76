// Logical clocks, measured failure detectors, and the claims and questions about them.
#include "engine/file/writer.h"
#include "engine/run/journal_text.h"
#include "engine/run/properties/logical_clocks.h"
#include "exam/kind_numbers.h"
#include "exam/timeline_questions.h"
#include "tests/lab/byzantine/played_run.h"
#include "tests/lab/clocks/second_answers.h"
#include "tests/lab/recording/traces.h"

namespace paxoscope::clock_tests {
namespace {

using byzantine_tests::PlayedRun;

Action random_fault(Rng& rng, const World& world) {
  const World::Host& host = world.hosts()[rng.below(world.hosts().size())];
  const std::string name = server_label(host.id);
  if (host.status != ServerStatus::up)
    return test::action((host.status == ServerStatus::down ? "restart " : "resume ") + name);
  const auto flights = world.flights();
  const uint64_t choice = rng.below(flights.empty() ? 4 : 8);
  if (choice < 2) return test::action((choice == 0 ? "crash " : "pause ") + name);
  if (choice < 4) return test::action(concat("propose ", name, " x=", world.event()));
  return test::action(concat(choice == 4   ? "drop "
                             : choice == 5 ? "deliver "
                                           : "duplicate ",
                             flights[rng.below(flights.size())]->info.id));
}

/// Compares every pair of events, and returns how many pairs are concurrent.
size_t compare_with_graph(const LogicalClocks& clocks, const EventGraph& graph) {
  REQUIRE(clocks.size() == graph.nodes.size());
  std::vector<size_t> events;
  std::vector<std::vector<bool>> pasts;
  std::map<ServerId, uint32_t> counts;
  std::vector<uint32_t> depths;
  for (const EventGraph::Node& node : graph.nodes) {
    events.push_back(clocks.find(EventName{node.process, ++counts[node.process]}).value_or(SIZE_MAX));
    REQUIRE(events.back() != SIZE_MAX);
    REQUIRE(clocks[events.back()].run_event == node.event);
    pasts.push_back(graph.past_of(pasts.size()));
    depths.push_back(1);
    for (const size_t before : node.predecessors) depths.back() = std::max(depths.back(), depths[before] + 1);
  }
  size_t wrong_vectors = 0, wrong_orders = 0, wrong_lamport = 0, concurrent = 0;
  for (size_t a = 0; a < events.size(); ++a) {
    // A Lamport timestamp is the length of the longest path to an event, and a vector counts the event's
    // past.
    wrong_lamport += clocks[events[a]].lamport != depths[a];
    std::map<ServerId, uint32_t> known;
    for (size_t b = 0; b < events.size(); ++b) known[graph.nodes[b].process] += pasts[a][b] ? 1 : 0;
    for (const auto& [process, count] : known) wrong_vectors += clocks.counter(events[a], process) != count;
    for (size_t b = 0; b < events.size(); ++b) {
      if (a == b) continue;
      const bool nowhere_larger = std::all_of(
          clocks.processes().begin(), clocks.processes().end(),
          [&](ServerId id) { return clocks.counter(events[a], id) <= clocks.counter(events[b], id); });
      const CausalOrder order = pasts[b][a]   ? CausalOrder::before
                                : pasts[a][b] ? CausalOrder::after
                                              : CausalOrder::concurrent;
      wrong_vectors += nowhere_larger != pasts[b][a];
      wrong_orders += clocks.order(events[a], events[b]) != order;
      wrong_lamport += pasts[b][a] && clocks[events[a]].lamport >= clocks[events[b]].lamport;
      concurrent += a < b && order == CausalOrder::concurrent;
    }
  }
  CHECK(wrong_vectors == 0);
  CHECK(wrong_orders == 0);
  CHECK(wrong_lamport == 0);
  return concurrent;
}

TEST_SUITE("logical clocks") {
  TEST_CASE("vector clocks agree with reachability, and Lamport clocks respect it, under random faults") {
    size_t runs = 0, events = 0;
    for (const std::string& protocol : known_protocols()) {
      CAPTURE(protocol);
      const Scenario scenario =
          test::load(byzantine_tests::cluster_toml(protocol, 4,
                                                   "[network]\nloss = '10%'\nduplication = '10%'\ndatagram = "
                                                   "true\n[[client]]\nserver = 'A'\ntimeout = '100ms'\n"));
      size_t concurrent = 0, losses = 0, copies = 0, outages = 0;
      for (uint64_t seed = 1; seed <= effort(200, 20, 8); ++seed, ++runs) {
        CAPTURE(seed);
        const auto run = test::start(scenario, seed);
        World world = run->world();
        const ClockOptions options{.separate_events = seed % 4 != 0};
        EventGraph graph(world, options.separate_events);
        LogicalClocks stepwise(run->timeline(), run->event(), options);
        Rng rng(seed);
        while (run->event() < 200) {
          if (rng.below(8) == 0) {
            const Action action = random_fault(rng, world);
            (void)run->perform(action);
            if (run->event() != world.event()) (void)world.perform(action, EventKind::action, &graph);
          } else if (!run->seek(run->event() + 1) || !world.step(&graph)) {
            break;
          }
          stepwise.extend(run->timeline(), run->event());
        }
        REQUIRE(world.state_hash() == run->state_hash());
        concurrent += compare_with_graph(LogicalClocks(run->timeline(), run->event(), options), graph);
        compare_with_graph(stepwise, graph);
        events += graph.nodes.size();
        losses += graph.losses;
        copies += graph.copies;
        outages += run->timeline().downs.size();
      }
      CHECK(std::min({concurrent, losses, copies, outages}) > 0);
    }
    MESSAGE(runs, " runs with ", events, " clock events");
  }

  TEST_CASE("in a recording, a duplicate carries its original timestamp, and a missing send carries none") {
    const auto recording = trace_tests::open_traces({trace_tests::jsonl(
        {"{'trace':1,'servers':[1,2]}", "{'s':1,'t':10,'k':'send','to':2,'m':1}",
         "{'s':2,'t':20,'k':'receive','m':1}", "{'s':1,'t':30,'k':'send','to':2,'m':2}",
         "{'s':2,'t':40,'k':'receive','from':1,'m':1}", "{'s':2,'t':50,'k':'receive','from':1,'m':9}",
         "{'s':2,'t':60,'k':'receive','m':2}"})});
    const LogicalClocks clocks(recording->timeline(), recording->event());
    std::string all;
    for (size_t i = 0; i < clocks.size(); ++i)
      all += event_label(clocks[i].name) + vector_label(clocks, i, {1, 2});
    CHECK(all == "A1[1,0]B1[1,1]A2[2,0]B2[1,2]B3[1,3]B4[2,4]");
  }

  TEST_CASE("claims about clocks hold only for events that have happened") {
    const PlayedRun run("register", 3);
    run.act({"propose A x=1", "propose C x=2", "deliver 1"});
    for (const char* claim : {"happened A1 before B1", "concurrent B1 C1", "lamport B1 2", "vector B1 1,1,0",
                              "vector B2 1,2,0"}) {
      CHECK(run.holds(claim));
      CHECK(!run.holds(concat("not ", claim)));
    }
    for (const char* claim : {"happened B1 before A1", "concurrent A1 A1", "lamport B1 1", "vector B1 1",
                              "concurrent A1 B3", "not concurrent A1 B3"})
      CHECK_MESSAGE(!run.holds(claim), std::string(claim));
    run->seek(2);
    CHECK(!run.holds("lamport B1 2"));
  }

  TEST_CASE("a scenario that names events counts a receipt and its reply as one, unless it says otherwise") {
    const auto scenario = [](const char* head, const char* rest = "") {
      return test::load(concat("title = 't'\nprotocols = ['register']\nduration = '1s'\n", head,
                               "\n[[step]]\nat = '1ms'\nsay = 's'\ndo = 'propose A x=1'\n", rest));
    };
    const std::pair<Scenario, bool> cases[] = {
        {scenario(""), true},
        {scenario("separate_events = false"), false},
        {scenario("expect = 'lamport B1 2'"), false},
        {scenario("", "view = 'events'"), false},
        {scenario("", "shows = 'lamport A1 1'"), false},
        {scenario("", "ask = 'q'\nanswers = ['a | concurrent B1 C1', 'b']"), false},
        {scenario("separate_events = true", "view = 'events'"), true}};
    for (const auto& [loaded, separate] : cases) {
      CHECK(loaded.separate_events == separate);
      CHECK(test::load(write_scenario(loaded).value()).separate_events == separate);
      const auto run = test::start(loaded);
      run->run_until(500'000);
      CHECK(claim_holds(*run, *parse_expectation(separate ? "lamport A2 4" : "lamport A2 3", 1)));
    }
  }

  TEST_CASE("a prediction is judged before the run has reached its answer") {
    const auto run = test::start(test::load_file("vector-clocks"));
    run->run_until(37'000);
    const uint64_t last = run->timeline().last_event;
    CHECK(right_answers(*run, 2) == std::vector<size_t>{1});
    CHECK(run->timeline().last_event == last);
  }

  TEST_CASE("malformed claims and views are refused") {
    const std::pair<const char*, const char*> cases[] = {
        {"shows = 'lamport B0 1'", "is not an event"},
        {"shows = 'lamport'", "is not an event"},
        {"shows = 'lamport B1'", "expected a number"},
        {"shows = 'happened A1 B1'", "expected 'before'"},
        {"shows = 'vector B1 1,,2'", "is not a vector"},
        {"shows = 'concurrent A1 D1'", "no server D"},
        {"shows = 'suspects A B'", "only to OmniPaxos"},
        {"view = 'suspicions'", "only to OmniPaxos"},
        {"when = 'lamport A1 1'", "cannot wait"},
        {"event = 'A1'", "requires 'view'"},
        {"view = 'logs'\nevent = 'A1'", "requires the view"}};
    for (const auto& one : cases) {
      const auto loaded = load_scenario(
          byzantine_tests::cluster_toml("raft", 3, concat("[[step]]\nat = '1ms'\nsay = 's'\n", one.first)),
          "t");
      REQUIRE(!loaded);
      CHECK_MESSAGE(loaded.error().text.find(one.second) != std::string::npos, loaded.error().text);
    }
  }

  TEST_CASE("failure detectors are measured through a pause, a crash, a restart and a branch") {
    const PlayedRun run("omnipaxos", 3, {}, "first_leader = 'C'\n");
    const auto check = [&](std::initializer_list<std::string> claims) {
      for (const std::string& claim : claims) CHECK_MESSAGE(run.holds(claim), claim);
    };
    run.wait_ms(350);
    const uint64_t healthy = run->event();
    run.act({"pause A"});
    run.wait_ms(300);
    check({"suspects B,C A", "false suspicions 2", "not detected A"});
    run.act({"crash A"});
    check({"detected A within 0ms", "not suspects A none"});
    run.act({"restart A"});
    run.wait_ms(400);
    check({"suspects A,B,C none", "not detected A", "trusts A,B,C C"});
    run->seek(healthy);
    run.act({"crash B"});
    run.wait_ms(600);
    check({"false suspicions 0", "detected B within 200ms", "not detected B within 80ms"});
  }

  TEST_CASE("questions with separate events have the answers that the run's messages give") {
    for (const exam::Level level : exam::kLevels) {
      std::set<std::string> asked;
      for (uint64_t seed = 1; seed <= 100; ++seed) {
        CAPTURE(seed);
        Rng rng(seed);
        exam::Question question;
        do {
          question = {};
          question.seed = seed;
        } while (!exam::draw_separate_clock_events(rng, level, question));
        const auto run = exam::open(question.at);
        REQUIRE(run->scenario().separate_events);
        const auto answer = clock_answer(question, *run);
        CHECK(std::count_if(question.options.begin(), question.options.end(),
                            [](const exam::Option& one) { return one.right; }) == 1);
        for (const exam::Option& option : question.options)
          CHECK(option.right == answer.contains(option.words));
        asked.insert(question.text + format_journal(question.at.journal));
      }
      CHECK(asked.size() > exam::kMostQuestions);
    }
  }

  TEST_CASE("an exam ID says how its clock questions count events") {
    for (const std::string id : {"exam-17-3-1", "exam-textbook-17-3-1", "exam-textbook-17b.1-3-1"}) {
      const exam::Plan plan = exam::read_plan(id).value();
      CHECK(exam::plan_id(plan) == id);
      CHECK(exam::open(exam::next_question(plan, {}).at)->scenario().separate_events ==
            (id.find("17b") != std::string::npos));
    }
    CHECK(exam::plan_id({.kinds = {17}, .textbook = true}) == "exam-textbook-17b-1-10");
    CHECK(!exam::read_plan("exam-textbook-17b.9.17-1-3").value().joined_clock_events);
    for (const char* id : {"exam-17b-1-1", "exam-textbook-16b-1-1"}) CHECK(!exam::read_plan(id));
  }

  TEST_CASE("the practice questions have distinct options, each of which is sometimes right") {
    for (const uint32_t kind : {exam::kLogicalClocksKind, exam::kFailureDetectorsKind}) {
      for (const exam::Level level : exam::kLevels) {
        std::set<size_t> positions;
        uint32_t draws = 0;
        for (uint64_t seed = 1; seed <= 40; ++seed) {
          const exam::Question question = exam::make_question(kind, seed, level, seed % 2 == 0);
          const auto answer = (kind == exam::kLogicalClocksKind ? clock_answer : detector_answer)(
              question, *exam::open(question.at));
          std::set<std::string> options;
          for (const exam::Option& option : question.options) {
            CHECK(option.right == answer.contains(option.words));
            if (option.right) positions.insert(options.size());
            CHECK(options.insert(option.words).second);
          }
          draws += question.draws;
        }
        CHECK(positions.size() == 4);
        MESSAGE("kind ", kind, ": 40 questions of ", draws, " draws");
      }
    }
  }
}

}  // namespace
}  // namespace paxoscope::clock_tests
