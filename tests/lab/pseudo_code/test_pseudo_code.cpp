// The pseudo-code of every protocol agrees with what its replicas do.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/text.h"
#include "protocols.h"
#include "tests/lab/fixture.h"
#include "tests/text.h"

namespace paxoscope::pseudo_code_test {

/// Variants of one protocol share their rules, and their IDs start alike: "raft", "raft-prevote".
std::string family_of(const std::string& protocol) {
  return protocol.substr(0, protocol.find('-'));
}

template <class Visit>
void for_each_line(const PseudoCode& code, const Visit& visit) {
  for (const CodeHandler& handler : code.handlers)
    for (const CodeLine& line : handler.lines) visit(line);
}

/// Returns the last execution of a line in the present event, or null.
const ExecutedLine* executed(const Run& run, const std::string& id) {
  const ExecutedLine* found = nullptr;
  for (const ExecutedLine& line : run.code().executed_lines())
    if (line.id == id) found = &line;
  return found;
}

/// Returns whether two runs are in different states. The state hash omits timers and some storage.
bool differ(const Run& one, const Run& other) {
  if (one.state_hash() != other.state_hash() || one.violated() != other.violated()) return true;
  const World &first = one.world(), &second = other.world();
  for (size_t position = 0; position < first.hosts().size(); ++position)
    if (first.server_situation(position) != second.server_situation(position) ||
        first.hosts()[position].facts.timer_ticks != second.hosts()[position].facts.timer_ticks)
      return true;
  return false;
}

TEST_CASE("pseudo-code: the text format") {
  const char* text = R"(
== Vote handler
on Vote(term,      @ on
    id):
# Compare terms
if term < mine:    @ stale R1.check "would have refused"
  log it           @ log ?verbose
      at length
  refuse           @ then
  return           @ then
else: grant        @ else
== Quiet handler ?!verbose
do nothing         @ nothing R2
)";
  const auto code = parse_pseudo_code(text);
  REQUIRE(code.has_value());
  std::string summary;
  for_each_line(*code, [&](const CodeLine& line) {
    summary += concat(line.number, " ", line.id, " ", line.rule, " ", line.switch_id,
                      line.checkbox ? " [x] " : "", line.effect, "|", line.indent, "|", line.text, "\n");
  });
  CHECK(summary ==
        "1 on  |0|on Vote(term,\n"
        "2 on  |4|id):\n"
        "0   |0|Compare terms\n"
        "3 stale R1 R1.check [x] would have refused|0|if term < mine:\n"
        "4 stale.then  R1.check|2|refuse\n"
        "5 stale.then  R1.check|2|return\n"
        "6 stale.else  |0|else: grant\n"
        "1 nothing R2 |0|do nothing\n");
  const auto verbose = parse_pseudo_code(text, "other verbose");
  REQUIRE(verbose.has_value());
  CHECK(verbose->handlers.size() == 1);
  CHECK(verbose->handlers[0].lines.size() == 9);

  for (const char* wrong :
       {"x @ a", "== H\nx", "== H\nx @ a\ny @ a", "== H\nx @ then", "== H\nx @ a\ny @ else"})
    CHECK_MESSAGE(!parse_pseudo_code(wrong).has_value(), wrong);
}

TEST_CASE("pseudo-code: every protocol has some, it fits the panel, and every switch has a line") {
  std::map<std::string, std::set<std::string>> switches, with_line;
  for (const auto* protocol : protocols()) {
    const ProtocolInfo& info = protocol->info();
    const std::string id = info.id;
    CAPTURE(id);
    const auto parsed = parse_pseudo_code(info.pseudo_code, info.code_features);
    REQUIRE_MESSAGE(parsed.has_value(), parsed.error().text);
    const PseudoCode code = pseudo_code_of(info);
    CHECK_FALSE(code.handlers.empty());
    for (const SwitchInfo& one : info.switches) switches[family_of(id)].insert(one.id);
    for_each_line(code, [&](const CodeLine& line) {
      CAPTURE(line.text);
      if (line.kind != CodeLineKind::comment)
        CHECK(line.indent + character_count(line.text) <= kMaxCodeColumns);
      if (!line.rule.empty()) CHECK(info.has_rule(line.rule));
      if (!line.checkbox) return;
      CHECK(info.has_switch(line.switch_id));
      CHECK(line.effect.starts_with("would "));
      with_line[family_of(id)].insert(line.switch_id);
    });
  }
  for (const auto& family : switches)
    for (const std::string& id : family.second) CHECK_MESSAGE(with_line[family.first].count(id) == 1, id);
}

TEST_CASE("pseudo-code: every line is executed by some scenario") {
  std::map<std::string, std::set<std::string>> unseen;  // Line IDs by family.
  for (const auto* protocol : protocols())
    for_each_line(pseudo_code_of(protocol->info()), [&](const CodeLine& line) {
      if (line.kind == CodeLineKind::statement) unseen[family_of(protocol->info().id)].insert(line.id);
    });
  std::vector<std::string> scenarios;
  for (const char* directory : {"lines/", "broken/", ""})
    for (const std::string& id : test::scenario_ids(directory)) scenarios.push_back(id);
  // Tracing replays each event, so the beginnings of all runs are searched before the rest of the long ones.
  constexpr uint64_t kPassStarts[] = {1, 200, 600, 2000, 6000, UINT64_MAX};
  for (size_t pass = 0; pass + 1 < std::size(kPassStarts); ++pass) {
    for (const std::string& id : scenarios) {
      Scenario scenario = test::load_file(id);
      scenario.switches_off.clear();
      scenario.right.reset();
      scenario.world.textbook = false;  // tests/textbook/test_listings.cpp covers textbook mode.
      for (const std::string& protocol : scenario.protocols) {
        std::set<std::string>& lines = unseen[family_of(protocol)];
        if (lines.empty()) continue;
        const auto run = test::start(scenario, 1, {}, protocol);
        for (uint64_t event = kPassStarts[pass];
             event < kPassStarts[pass + 1] && !lines.empty() && run->seek(event); ++event)
          for (const ExecutedLine& line : run->code().executed_lines())
            lines.erase(run->code().pseudo_code().at(line.position).id);
      }
    }
  }
  for (const auto& family : unseen) {
    std::string ids;
    for (const std::string& id : family.second) ids += " " + id;
    CHECK_MESSAGE(ids.empty(), concat("no scenario executes these lines of ", family.first, ":", ids));
  }
}

TEST_CASE("pseudo-code: in each broken scenario the disabled line would have changed the outcome") {
  for (const std::string& id : test::scenario_ids("broken/")) {
    CAPTURE(id);
    Scenario scenario = test::load_file(id);
    const std::string switch_id = scenario.switches_off.at(0);
    const auto without = test::start(scenario);
    const auto blames_switch = [&](const ExecutedLine& line) {
      return line.would_change && without->code().pseudo_code().at(line.position).switch_id == switch_id;
    };
    bool blamed = false;
    while (!blamed && without->seek(without->event() + 1)) {
      blamed = std::any_of(without->code().executed_lines().begin(), without->code().executed_lines().end(),
                           blames_switch);
    }
    CHECK(blamed);
    if (!blamed) continue;

    // The claim is true only if the run with the rule enabled has taken another course by then.
    scenario.switches_off.clear();
    const auto with = test::start(scenario);
    with->seek(without->event());
    for (const ExecutedLine& line : with->code().executed_lines()) CHECK_FALSE(line.disabled);
    CHECK(differ(*with, *without));
  }
}

TEST_CASE("pseudo-code: a disabled line that has no effect does not claim one") {
  struct Case {
    const char* scenario;
    const char* switch_id;
  };
  for (const Case& one : {Case{"raft-one-entry", "R2.uptodate"}, Case{"raft-one-entry", "R1.durable"},
                          Case{"raft-one-entry", "R5.term"}, Case{"paxos-one-value", "S4.lower"},
                          Case{"paxos-one-value", "S2.durable"}, Case{"paxos-one-value", "S3.own"}}) {
    const std::string switch_id = one.switch_id;
    CAPTURE(switch_id);
    const auto run = test::start(test::load_file(one.scenario), 1, {switch_id});
    size_t reached = 0;
    while (run->step(StepUnit::event))
      for (const ExecutedLine& line : run->code().executed_lines()) {
        reached += line.disabled ? 1 : 0;
        CHECK_FALSE(line.would_change);
      }
    CHECK(reached > 0);
  }
}

TEST_CASE("pseudo-code: tracing changes no state hash") {
  constexpr int kEvents = 60;
  std::set<std::string> traced_families;
  for (const std::string& id : test::scenario_ids("broken/")) {
    CAPTURE(id);
    const auto run = test::start(test::load_file(id));
    run->run_until(run->end_us() / 2);
    World plain = run->world();
    World traced = plain;
    LineRecorder recorder;
    traced.trace_lines(&recorder);
    for (int event = 0; event < kEvents && plain.step(); ++event) traced.step();
    CHECK(traced.state_hash() == plain.state_hash());
    if (!recorder.take().empty()) traced_families.insert(family_of(run->options().protocol));

    // No copy of the tracer may outlive the recorder.
    traced.trace_lines(nullptr);
    for (int event = 0; event < kEvents; ++event) traced.step();
    CHECK(recorder.take().empty());
  }
  for (const auto* protocol : protocols()) CHECK(traced_families.count(family_of(protocol->info().id)) == 1);
}

TEST_CASE("pseudo-code: a vote's lines carry the values that the server saw") {
  const auto run = test::start(test::load_file("raft-leader-gone"));
  REQUIRE(run->step(*parse_stop("line vote.grant")));
  const ExecutedLine* newer = executed(*run, "vote.newer");
  REQUIRE(newer != nullptr);
  CHECK(newer->values == "1 > 0");
  CHECK(newer->condition == true);
  CHECK(newer->server == run->timeline().origins.at(run->event()).server);
  CHECK(executed(*run, "vote.grant")->values == "null → A");
  CHECK(executed(*run, "vote.log-term")->condition == false);
  CHECK(executed(*run, "vote.log-term.then") == nullptr);
  CHECK(run->code().executed_lines().back().id == "vote.reply");
  CHECK(run->code().pseudo_code().handlers.at(main_handler(run->code().executed_lines()).value_or(0)).title ==
        "RequestVote handler");
}

TEST_CASE("pseudo-code: a run pauses at a line, in both directions and on a new branch") {
  const auto run = test::start(test::load_file("raft-leader-gone"));
  const Stop elected(StepUnit::line, "lead.become");
  run->pause_at({elected});
  run->run_to_end();
  REQUIRE(run->at_pause());
  const uint64_t first = run->event();
  run->run_to_end();
  REQUIRE(run->at_pause());
  CHECK(run->event() > first);
  CHECK(run->step_back(elected));
  CHECK(run->event() == first);

  // The lines of an event that an action has replaced must not be remembered.
  CHECK_FALSE(run->code().executed_lines(first + 1).empty());
  REQUIRE(run->perform(test::action("propose A x=7")).has_value());
  REQUIRE(run->event() == first + 1);
  REQUIRE(executed(*run, "request.on") != nullptr);
  CHECK(executed(*run, "request.on")->values == "x=7");
}

}  // namespace paxoscope::pseudo_code_test
