// Watchpoints, the other stops that the debugger adds, and what a stop reports.
#include <map>

#include "engine/debug/breakpoints.h"
#include "engine/run/variable_conditions.h"
#include "tests/lab/availability/faulty_runs.h"
#include "tests/required.h"

namespace paxoscope::watchpoint_test {

using Events = std::vector<uint64_t>;

/// Returns the events up to `last` that Run::find() reaches, in ascending order.
Events hits(Run& run, const std::string& stop, uint64_t last, bool backwards) {
  Events events;
  run.seek(backwards ? last + 1 : 0);
  // Run::find() would compute the rest of the run to look for one more.
  if (!backwards) {
    const Stop parsed = required(parse_stop(stop));
    for (uint64_t event = 1; event <= last; ++event)
      if (run.stepper().meets(parsed, event)) events.push_back(event);
    for (const uint64_t event : events) {
      CHECK(run.find(parsed, false) == event);
      run.seek(event);
    }
    return events;
  }
  while (const auto event = run.find(required(parse_stop(stop)), true)) {
    events.insert(events.begin(), *event);
    run.seek(*event);
  }
  return events;
}

RunOptions options_for(const char* protocol) {
  RunOptions options;
  options.protocol = protocol;
  return options;
}

/// Returns what the screen shows of server B, by the stop that watches it.
std::map<std::string, std::string> shown_values(const Run& run) {
  const Observation seen = run.observe({1, 3});
  const ServerView& server = seen.servers.at(1);
  std::map<std::string, std::string> values;
  for (const auto* fields : {&server.fields, &server.details})
    for (const Field& field : *fields)
      if (watch_name(field) != "log") values.emplace("watch B " + watch_name(field), field.value.text);
  for (const LogCell& cell : server.cells)
    values[concat("watch B entry ", cell.index)] =
        concat(cell.label, " ", cell.attempt_id, " ", epoch_label(cell.epoch), " ", cell.shadow.counter, " ",
               cell.state == CellState::decided || cell.index <= server.decided_index ? 1 : 0,
               cell.cleaned_up ? 1 : 0, cell.pre_committed ? 1 : 0, static_cast<int>(cell.phase),
               static_cast<int>(cell.vote), static_cast<int>(cell.outcome));
  for (const char* future : {"future op#1", "future op#2"})
    for (const ServerId id : run.world().config().servers)
      values[concat("watch ", server_label(id), " ", future)] =
          watched_value(run.world(), id, parse_watch_target(future).value_or(WatchTarget()));
  return values;
}

TEST_SUITE("watchpoints") {
  TEST_CASE("the previous and the next change agree with a scan of all states, in randomized runs") {
    size_t compared = 0;
    for (const Protocol<Command>* protocol : protocols())
      for (uint64_t seed = 1; seed <= effort(8, 2, 2); ++seed) {
        const auto run = faulty_runs::random_run(protocol->info(), seed);
        const uint64_t last = std::min(run->event() - 1, effort(3000, 1200, 600));
        std::map<std::string, Events> changes;
        run->seek(0);
        auto before = shown_values(*run);
        for (uint64_t event = 1; event <= last; ++event) {
          run->seek(event);
          auto after = shown_values(*run);
          for (const auto& [stop, value] : before) after.try_emplace(stop);
          for (const auto& [stop, value] : after)
            if (value != before[stop]) changes[stop].push_back(event);
          before = std::move(after);
        }
        for (const auto& [stop, expected] : changes) {
          const std::string where = concat(protocol->info().id, ", seed ", seed, ": ", stop);
          CAPTURE(where);
          CHECK(hits(*run, stop, last, true) == expected);
          CHECK(hits(*run, stop, last, false) == expected);
          compared += expected.size();
        }
      }
    CHECK(compared > 100);
  }

  TEST_CASE("a search goes far back, and gives the old value, the new one and the rule") {
    const auto run = faulty_runs::after("raft", {});
    REQUIRE(run->seek(5000));
    const Stop term = required(parse_breakpoint("watch B currentTerm", *run));
    run->seek(run->find(term, true).value_or(0));
    const std::string reason = breakpoint_reason(term, *run);
    CAPTURE(reason);
    CHECK(reason.starts_with("B's currentTerm changes from `0` to `1`. It is set by line"));
    CHECK(reason.find("R1") != std::string::npos);
    CHECK(!run->find(term, true));
  }

  TEST_CASE("a breakpoint names a server, an event or a condition, in both directions") {
    const auto run = faulty_runs::after("omnipaxos", {"propose A x=2", "+100ms"});
    const uint64_t last = run->event() - 1;
    CHECK(hits(*run, "event 42", last, true) == Events{42});
    CHECK(hits(*run, "when leader A", last, true) == hits(*run, "leader at A", last, false));
    CHECK(hits(*run, "leader at A", last, true).size() == 1);
    CHECK(hits(*run, "leader at B", last, false).empty());
    CHECK(hits(*run, "watch B log", last, true).size() == 2);
    const Events decided = hits(*run, "when decided B 2", last, true);
    REQUIRE(decided.size() == 1);
    CHECK(run->observe({}).servers[1].decided_index == 2);
    run->seek(decided[0] - 1);
    CHECK(run->observe({}).servers[1].decided_index == 1);
    REQUIRE(run->step_back(required(parse_stop("server C"))));
    CHECK(run->observe({}).event.server == 3);
  }

  TEST_CASE("a search finds the same changes in both directions, across the stretches that it replays") {
    const auto run = faulty_runs::after("raft", {});
    size_t entries = 2;
    for (; run->event() < 9000; ++entries) faulty_runs::play(*run, {"propose A x=1", "+1s"});
    const uint64_t last = run->event() - 1;
    const Events found = hits(*run, "watch B log", last, true);
    CHECK(found.size() == entries);
    CHECK(found == hits(*run, "watch B log", last, false));
  }

  TEST_CASE("a message that is delivered by hand is an event at its receiver, and has its cause") {
    const auto run = faulty_runs::after("raft", {"propose A x=2"});
    const MessageView message = run->observe({}).messages.back();
    faulty_runs::play(*run, {concat("deliver ", message.id)});
    for (const ServerId server : {message.from, message.to})
      CHECK(run->stepper().meets(required(parse_stop("server " + server_label(server))), run->event()) ==
            (server == message.to));
    const uint64_t sent = run->timeline().arrow(message.id)->sent_event;
    CHECK(run->observe({}).event.cause_event == sent);
    const std::vector<CauseStep> causes = causes_of(run->timeline(), run->event());
    REQUIRE(!causes.empty());
    CHECK(causes[0].event == sent);
    CHECK(causes[0].message == run->timeline().arrow(message.id));
  }

  TEST_CASE("a breakpoint that could never be met is refused") {
    const auto run = faulty_runs::after("raft", {});
    for (const std::string text :
         {"watch A nextIndex[B]", "watch B entry 3", "watch A future op#1", "server E", "event 7",
          "line vote.grant at B", "when decided A 3",
          "line vote.grant at B if currentTerm > 1 and votedFor != none", "leader if A nextIndex[B] >= 2"})
      CHECK(format_stop(required(parse_breakpoint(text, *run))) == text);
    for (const std::string text : {"watch A nextIndex",
                                   "watch A currentTerm[B]",
                                   "watch A nextIndex[Z]",
                                   "watch A promisedRnd",
                                   "watch A entry 0",
                                   "watch A",
                                   "watch Z log",
                                   "server",
                                   "server k1",
                                   "event -1",
                                   "when",
                                   "when sunny",
                                   "leader at Z",
                                   "when A sunny > 1",
                                   "when A role > 1",
                                   "when A role == leeder",
                                   "when in flight AppendEntries and not leader A",
                                   "when A currentTerm > 1.5",
                                   "when A votedFor == 1x",
                                   "when Z log > 1",
                                   "when A log > 1 > 0",
                                   "when A log > 1 and",
                                   "when A log > B role",
                                   "when not leader A",
                                   "when leader and decided 1 more",
                                   "when leader or message Sunny",
                                   "line vote.grant if sunny",
                                   "when (A log > 1"}) {
      CAPTURE(text);
      CHECK(!parse_breakpoint(text, *run));
    }
  }

  TEST_CASE("comparisons, and, or, not and a guard agree with a scan of all states") {
    const auto run =
        faulty_runs::after("omnipaxos", {"isolate A", "+1s", "propose B x=2", "heal all", "+500ms"});
    const uint64_t last = run->event() - 1;
    std::vector<Observation> states;
    for (uint64_t event = 0; event <= last; ++event) {
      run->seek(event);
      states.push_back(run->observe({1, 1}));
    }
    using Test = std::function<bool(const std::vector<ServerView>&)>;
    const auto leads = [](const ServerView& server) {
      return server.role == Role::leader || server.role == Role::preparing || server.role == Role::old_leader;
    };
    const std::pair<const char*, Test> conditions[] = {
        {"A decidedIdx > 1", [](auto& s) { return s[0].decided_index > 1; }},
        {"A decidedIdx<B decidedIdx", [](auto& s) { return s[0].decided_index < s[1].decided_index; }},
        {"B log > decidedIdx", [](auto& s) { return s[1].log_length > s[1].decided_index; }},
        {"A promisedRnd < B promisedRnd", [](auto& s) { return s[0].epoch < s[1].epoch; }},
        {"B promisedRnd == 1.A", [](auto& s) { return s[1].epoch.number == 1; }},
        {"not (A decidedIdx = 0 or decided B 2) and C promisedRnd >= 1 or A log == 2",
         [](auto& s) { return (s[0].decided_index != 0 && s[1].decided_index < 2) || s[0].log_length == 2; }},
        {"role == leader and decidedIdx == 2", [&](auto& s) {
           return std::any_of(s.begin(), s.end(),
                              [&](auto& one) { return leads(one) && one.decided_index == 2; });
         }}};
    for (const auto& [text, test] : conditions) {
      const std::string typed = text;  // Clang 14 cannot capture `text`.
      CAPTURE(typed);
      Events expected;
      for (uint64_t event = 1; event <= last; ++event)
        if (test(states[event].servers) && !test(states[event - 1].servers)) expected.push_back(event);
      REQUIRE(!expected.empty());
      REQUIRE(parse_breakpoint(concat("when ", text), *run));
      CHECK(hits(*run, concat("when ", text), last, true) == expected);
      CHECK(hits(*run, "when " + format_condition(required(parse_condition(text))), last, false) == expected);
    }

    Events late = hits(*run, "message Accepted", last, false);
    const size_t all = late.size();
    std::erase_if(late, [&](uint64_t event) {
      return states[event].servers.at(states[event].event.server - 1).log_length < 2;
    });
    REQUIRE((!late.empty() && late.size() < all));
    CHECK(hits(*run, "message Accepted if log >= 2", last, true) == late);
    CHECK(hits(*run, "when message Accepted and B promisedRnd > 1", last, true) ==
          hits(*run, "message Accepted if B promisedRnd > 1", last, true));
  }

  TEST_CASE("a scenario's step waits for a compound condition, and refuses an unknown variable") {
    const auto scenario_with = [](const char* condition) {
      return test::load(concat(faulty_runs::kFiveServers,
                               "[[step]]\nat = '500ms'\ndo = ['propose A x=1']\n[[step]]\nwhen = '",
                               condition, "'\ndo = ['crash A']\n"));
    };
    const auto run =
        test::start(scenario_with("message Decide from A and not B log == 0"), 1, {}, "omnipaxos");
    run->seek_time(600'000);
    const Observation seen = run->observe({1, 1});
    CHECK(seen.servers[0].status == ServerStatus::down);
    CHECK(seen.servers[1].log_length == 1);
    CHECK(!Run::create(scenario_with("A decidedIdx > 0"), options_for("raft")));
    CHECK(Run::create(scenario_with("A accepted[B] >= 2 and A qc == true"), options_for("omnipaxos")));
    CHECK(!Run::create(scenario_with("A qc == banana"), options_for("omnipaxos")));
    Scenario leaderless = scenario_with("A nextIndex[B] > 3");
    leaderless.world.loss_permille = 1000;
    leaderless.world.first_leader = 0;
    CHECK(Run::create(leaderless, options_for("raft")));
  }

  TEST_CASE("a role is compared in every protocol, and a variable without a value in none") {
    for (const char* protocol : {"omnipaxos", "raft", "multipaxos"}) {
      const auto run = faulty_runs::after(protocol, {"crash A", "+2s"});
      CHECK_MESSAGE(!hits(*run, "when role == leader and A role == down", run->event() - 1, true).empty(),
                    protocol);
    }
    const auto run = test::start(test::load(faulty_runs::kFiveServers), 1, {}, "omnipaxos");
    for (const char* text : {"B qc != true", "B qc != false"})
      CHECK(!holds(required(parse_condition(text)).comparison, run->world(), 0));
  }

  TEST_CASE("Run until sees a cancellation that is retried") {
    const auto run =
        faulty_runs::after("omnipaxos", {"isolate A", "propose A x=2", "+1s", "heal all", "+1s"});
    const FutureLife life = run->observe({}).lives.back();
    REQUIRE(life.attempts.size() == 2);
    const uint64_t cancelled = life.attempts.front().stages.back().event, last = run->event() - 1;
    CHECK(hits(*run, "settled", last, false).at(1) == cancelled);
    CHECK(hits(*run, "when future op#2 cancelled", last, true) == Events{cancelled});
    CHECK(hits(*run, "when future op#2 settled", last, true) == Events{life.last_stage().event});
    CHECK(hits(*run, "watch A future op#2", last, true).at(1) == cancelled);
  }

  TEST_CASE("a violation's headline is the violation") {
    const auto run = test::start(test::load_file("broken/F5.sync"));
    run->run_to_end();
    CHECK(run->observe({}).event.title ==
          concat("Safe Cancellation is violated: ", run->violations().at(0).text, "."));
  }
}

}  // namespace paxoscope::watchpoint_test
