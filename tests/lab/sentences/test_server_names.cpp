// Servers that a scenario calls S1 to S5.
#include <set>

#include "base/rng.h"
#include "base/text.h"
#include "engine/export/diagrams.h"
#include "engine/export/trace.h"
#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"
#include "engine/recording/live_trace.h"
#include "protocols.h"
#include "solve/solution_runs.h"
#include "tests/lab/fixture.h"
#include "tests/lab/sentences/named_texts.h"
#include "tests/server_letters.h"
#include "view/server_names.h"

namespace paxoscope::test::server_names_test {

std::string scenario_text(const std::string& protocol, const std::string& cluster,
                          const std::string& steps = "") {
  return concat("title = 'x'\nduration = '2s'\nprotocols = '", protocol, "'\n[cluster]\n", cluster, "\n",
                steps);
}

std::string parsed(const char* typed, size_t servers) {
  const auto names = parse_server_names(typed, servers);
  return names ? format_server_names(*names) : names.error().text;
}

std::string names_of(const Scenario& scenario) {
  return format_server_names(scenario.world.names);
}

bool has(const std::string& text, const char* part) {
  return text.find(part) != std::string::npos;
}

std::string replaced(std::string text, std::string_view from, std::string_view to) {
  for (size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
  return text;
}

std::string last_trace_line(Run& run) {
  std::string text;
  write_trace_lines(run, run.event(), [&](const std::string& line) { text = line; });
  return text;
}

std::string with_letters(std::string text) {
  for (ServerId id = 1; id <= 9; ++id) text = replaced(std::move(text), concat("z", id), server_label(id));
  return text;
}

/// Returns a script of random faults and of proposals of `value`, which depends only on `seed`.
std::string random_script(uint64_t seed, const std::string& value, bool only_writes) {
  Rng rng(seed);
  const auto server = [&] { return server_label(static_cast<ServerId>(1 + rng.below(5))); };
  const std::string crashed = server();
  const std::string paused = server();
  const std::string client = server();
  std::string script = concat("[[client]]\nserver = '", client, "'\nthink = '150ms'\n");
  TimeUs at_ms = 200;
  for (const std::string& action :
       {concat("propose ", server(), " x=", value), std::string("cut A-C"), "crash " + crashed,
        concat("propose ", server(), only_writes ? " y=" : " ", value), "pause " + paused,
        "restart " + crashed, "resume " + paused, std::string("partition A,B|C,D,E"),
        concat("propose ", server(), " ", value, "=1")})
    script += concat("[[step]]\nat = '", at_ms += 10 + static_cast<TimeUs>(rng.below(90)), "ms'\ndo = '",
                     action, "'\n");
  return script;
}

struct Shown {
  std::vector<std::string> texts;
  uint64_t state_hash = 0;
};

Shown shown_in(const std::string& protocol, const std::string& names, const std::string& script) {
  const auto run = start(load(scenario_text(protocol, "servers = 5\n" + names, script)));
  DisplayTexts texts;
  const uint64_t stride = effort(1, 7, 19);
  for (uint64_t event = 0; run->now_us() < 1'100'000 && (event == 0 || run->seek(event)); event += stride)
    texts.add_present_event(*run);
  texts.add_whole_run(*run);
  return {std::move(texts.all), run->state_hash()};
}

TEST_CASE("server names: a series continues, and confusing names are refused") {
  CHECK(parsed(" ", 3) == "");
  CHECK(parsed("S1", 3) == "S1 S2 S3");
  CHECK(parsed("n0, n1", 4) == "n0 n1 n2 n3");
  CHECK(parsed("L,F1 F2", 3) == "L F1 F2");
  CHECK(has(parsed("X Y", 3), "give 3 names"));
  CHECK(has(parsed("S1 S2 S3 S4", 3), "give 3 names"));
  CHECK(has(parsed("Alice Bob", 2), "one to three"));
  CHECK(has(parsed("S99", 2), "'S100' must be"));
  CHECK(has(parsed("<b> X", 2), "one to three"));
  CHECK(has(parsed("X x", 2), "two servers"));
  CHECK(has(parsed("C P1 P2", 3), "stands for server C"));
  CHECK(has(parsed("0", 3), "stands for server A"));
  CHECK(has(parsed("k1", 3), "client"));
  CHECK(format_server_names(resize_server_names({"X", "Y"}, 3)) == "X Y C");
  CHECK(server_name(std::vector<std::string>{"n0", "n1"}, 4) == "n3");
}

// Three runs are each other's oracle. They differ only in the servers' names, or in a value that is a
// server's letter in one and not in the other.
TEST_CASE("server names: naming changes every server's letter, and nothing else") {
  uint64_t seed = 0;
  for (const std::string& protocol : known_protocols())
    for (uint64_t round = effort(4, 1, 1); round > 0; --round) {
      CAPTURE(protocol);
      ++seed;
      CAPTURE(seed);
      const bool only_writes = !find_protocol(protocol)->info().traits.has_log;
      const Shown lettered = shown_in(protocol, "", random_script(seed, "B", only_writes));
      const Shown named = shown_in(protocol, "names = 'z1'", random_script(seed, "B", only_writes));
      const Shown other_value = shown_in(protocol, "names = 'z1'", random_script(seed, "Z", only_writes));
      CHECK(named.state_hash == lettered.state_hash);
      REQUIRE(named.texts.size() == lettered.texts.size());
      REQUIRE(named.texts.size() == other_value.texts.size());
      std::string faults;
      for (size_t i = 0; i < named.texts.size() && faults.size() < 1000; ++i) {
        if (with_letters(named.texts[i]) != lettered.texts[i])
          faults += concat("more than names changed: ", named.texts[i], "\n");
        if (has(other_value.texts[i], "Z") && replaced(other_value.texts[i], "Z", "B") != named.texts[i])
          faults += concat("a value changed: ", named.texts[i], "\n");
        if (has_server_letter(other_value.texts[i], 'E'))
          faults += concat("a letter is left: ", other_value.texts[i], "\n");
      }
      CHECK_MESSAGE(faults.empty(), faults);
    }
}

TEST_CASE("server names: a violation has them on screen, and letters in a trace") {
  std::set<std::string> checks;
  for (const std::string& id : scenario_ids("broken/")) {
    CAPTURE(id);
    Scenario scenario = load_file(id);
    if (scenario.expectations.empty() || scenario.expectations[0].kind != Expectation::Kind::violated)
      continue;
    if (!checks.insert(scenario.expectations[0].name).second && effort(1, 0, 0) == 0) continue;
    const auto lettered = start(scenario);
    for (ServerId server = 1; server <= scenario.world.servers.back(); ++server)
      scenario.world.names.push_back(concat("z", server));
    const auto named = start(scenario);
    for (Run* run : {named.get(), lettered.get()}) run->run_to_end();
    REQUIRE(named->violated());
    const std::string text = named->violations()[0].text;
    CHECK_MESSAGE(!has_server_letter(text, 'G'), text);
    CHECK(with_letters(text) == lettered->violations()[0].text);
    CHECK(last_trace_line(*named) == last_trace_line(*lettered));
    CHECK(LiveTraceWriter().lines(*named) == LiveTraceWriter().lines(*lettered));
  }
  CHECK(checks.size() > 10);
}

TEST_CASE("server names: a traitor's tray and a failed step have them") {
  const auto run =
      start(load(scenario_text("pbft", "servers = 4\nnames = 'z1'",
                               "[[step]]\nat = '1ms'\ndo = ['restart z2', 'play z1', 'propose z1 x=1']")));
  run->run_until(50'000);
  REQUIRE_FALSE(run->observe({1, 1}).byzantine.tray.empty());
  DisplayTexts texts;
  texts.add_present_event(*run);
  texts.add({run->expectations().at(0).text});
  for (const std::string& text : texts.all) CHECK_MESSAGE(!has_server_letter(text, 'D'), text);
}

TEST_CASE("server names: a value that looks like a server is not renamed") {
  const auto run =
      start(load(scenario_text("paxos", "names = 'n1'", "[[step]]\nat = '1ms'\ndo = 'propose n2 B'")));
  DisplayTexts texts;
  while (run->now_us() < 60'000 && run->step(StepUnit::event)) texts.add_present_event(*run);
  texts.add_whole_run(*run);
  const auto says = [&](const char* part) {
    return std::any_of(texts.all.begin(), texts.all.end(),
                       [&](const std::string& text) { return has(text, part); });
  };
  CHECK(says("a client sends B to n2"));
  CHECK(says("B is chosen: n"));
  CHECK(says("The value B is now chosen"));
  for (const char* wrong : {"value n2", "·B", "N2"}) CHECK_MESSAGE(!says(wrong), std::string(wrong));
}

TEST_CASE("server names: a scenario may use them, and its text gets them") {
  const Scenario scenario = load(scenario_text("paxos", "names = ['S1', 'S2', 'S3']\nproposers = ['S1']", R"(
    [[step]]
    when = "rule S1 at S2"
    do = ["propose S1 S2", "cut S1-S3", "crash B"]
    say = "A proposes"
    text = "A proposer needs **C**."
    shows = "ballot S1,S2 1·S1"
    ask = "Does B return?"
    answers = ["B does | role S2 down | because of C", "No"])"));
  const auto run = start(scenario);
  const ScenarioStep& step = scenario.steps[0];
  CHECK(format_condition(step.when) == "rule S1 at B");
  CHECK(step.actions == std::vector{action("propose A S2"), action("cut A-C"), action("crash B")});
  const std::vector<LessonStep> shown = run->lesson();
  CHECK(shown[0].title == "S1 proposes");
  CHECK(shown[0].text == "A proposer needs **S3**.");
  CHECK(shown[0].question->answers[0].words == "S2 does");
  CHECK(has(*write_scenario(scenario), "say = \"**A** proposes\""));
  CHECK(step.question.answers[0].when->text == "role B down");
  CHECK(*write_scenario(load(*write_scenario(scenario))) == *write_scenario(scenario));
  CHECK(has(load_scenario(scenario_text("raft", "names = 'X Y'"), "x").error().text, "x:5:9: give 3 names"));
}

TEST_CASE("server names: they come from typed logs, and survive changes of the setup") {
  const auto with_logs = [](const std::string& logs) { return load(scenario_text("raft", logs)); };
  const Scenario typed = with_logs("logs = 'S1: 1 1, S2: 1'");
  CHECK(names_of(typed) == "S1 S2 S3");
  CHECK(names_of(with_logs("logs = 'Alice: 1, Bob: 1'")) == "");
  CHECK(with_logs("names = 'L F1 F2'\nlogs = 'F1: 1'").world.initial_logs[0].server == 2);

  WorldConfig world = typed.world;
  world.initial_logs.clear();
  set_cluster_size(world, 4, 0);
  CHECK(names_of(load(*rewrite_setup(typed, world, "omnipaxos"))) == "S1 S2 S3 S4");
  world.initial_logs = with_logs("logs = 'n0: 1'").world.initial_logs;  // The given names take precedence.
  CHECK(names_of(load(*rewrite_setup(typed, world, "raft"))) == "S1 S2 S3 S4");

  const auto proof =
      solve::find_run({.kind = solve::QuestionKind::logs, .text = "S1: 1 2, S2: 1, S3: 1"}, "A can win");
  REQUIRE(proof);
  CHECK(names_of(proof->scenario) == "S1 S2 S3");
}

TEST_CASE("server names: refusals, branches and diagrams have them, and traces do not") {
  const auto run = start(load(scenario_text("raft", "names = 'S1'")));
  const auto lettered = start(load(scenario_text("raft", "")));
  for (Run* one : {run.get(), lettered.get()}) {
    one->seek(12);
    one->seek(10);
    for (const char* text : {"crash B", "spare D", "crash D"}) REQUIRE(one->perform(action(text)));
  }
  CHECK(run->branches()[1].name == "S2 crashes");
  CHECK(has(run->perform(action("crash D")).error().text, "server S4"));
  CHECK(has(mermaid_diagram(*run, 0, run->now_us()), "participant D as S4"));
  CHECK(latest_trace(*run) == latest_trace(*lettered));
}

TEST_CASE("paxos roles: two proposers and three acceptors need no learner") {
  const Scenario scenario = load(scenario_text(
      "paxos", "servers = 5\nproposers = ['A', 'B']\nacceptors = ['C', 'D', 'E']\nlearners = []",
      "[[step]]\nat = '1ms'\ndo = ['propose A tea', 'propose B milk']"));
  CHECK(load(*write_scenario(scenario)).world.roles == scenario.world.roles);
  const auto run = start(scenario);
  run->run_to_end();
  CHECK_FALSE(run->violated());
  for (const ServerView& server : run->observe({1, 1}).servers)
    CHECK(server.decided_index == (server.id <= 2 ? 1 : 0));
}

}  // namespace paxoscope::test::server_names_test
