// Servers that a scenario calls S1 to S5.
#include "base/ascii.h"
#include "base/text.h"
#include "scenarios/export/diagrams.h"
#include "scenarios/export/trace.h"
#include "scenarios/file/setup_edit.h"
#include "scenarios/file/writer.h"
#include "scenarios/solve/solution_runs.h"
#include "tests/scenarios/fixture.h"
#include "tests/scenarios/sentences/named_texts.h"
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

/// The article is the only letter that may stand alone.
bool has_server_letter(std::string_view text) {
  for (size_t i = 0; i < text.size(); ++i) {
    const std::string_view after = text.substr(i + 1);
    if (text[i] < 'A' || text[i] > 'F' || (i > 0 && is_ascii_alphanumeric(text[i - 1])) ||
        (!after.empty() && is_ascii_alphanumeric(after[0])))
      continue;
    const bool begins_sentence = i == 0 || text.substr(0, i).ends_with(". ");
    if (text[i] != 'A' || !begins_sentence || !after.starts_with(' ') || !is_article_before(after.substr(1)))
      return true;
  }
  return false;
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

TEST_CASE("server names: text keeps its articles and values") {
  const std::vector<std::string> names = {"S1", "S2", "S3"};
  for (const char* kept : {"A leader fails. A process waits.", "A committed entry stays", "x=B and A=1",
                           "`B`", "a B-tree", "B2, D and Bé", "A `PreVote` round", "A 3-node cluster",
                           "Q&A on the C++ lab", "C# or B.Sc.", "the U.S.A.", "I/O and N/A"})
    CHECK(with_server_names(kept, names) == kept);
  CHECK(with_server_names("A leads. A committed entry 3, and **B** has `2·C`. A (S1)", names) ==
        "S1 leads. S1 committed entry 3, and **S2** has `2·S3`. S1");
  CHECK(with_server_names("A/B, B+C, B#2 and B.3#2 at C.", names) == "S1/S2, S2+S3, S2#2 and S2.3#2 at S3.");
  CHECK(with_server_names("server B learned B from C in 1·B", names, server_bit(2)) ==
        "server S2 learned B from S3 in 1·S2");
}

TEST_CASE("server names: no protocol shows a letter, and the run stays the same") {
  const std::string faults = R"(
    [[client]]
    server = "B"
    think = "150ms"
    [[step]]
    at = "250ms"
    do = ["propose A x=1", "cut A-C", "crash E"]
    [[step]]
    at = "350ms"
    do = ["crash A", "pause D", "propose C x=2"]
    [[step]]
    at = "700ms"
    do = ["restart A", "restart E", "resume D", "partition A,B|C,D,E", "propose D x=3"])";
  for (const std::string& protocol : known_protocols()) {
    CAPTURE(protocol);
    const auto named = start(load(scenario_text(protocol, "servers = 5\nnames = 'S1'", faults)));
    const auto lettered = start(load(scenario_text(protocol, "servers = 5", faults)));
    DisplayTexts texts;
    const uint64_t stride = effort(1, 3, 7);
    for (uint64_t event = 0; named->now_us() < 1'100'000 && (event == 0 || named->seek(event));
         event += stride)
      texts.add_present_event(*named);
    texts.add_whole_run(*named);
    lettered->seek(named->event());
    CHECK(named->state_hash() == lettered->state_hash());
    const auto found = std::find_if(texts.all.begin(), texts.all.end(), has_server_letter);
    CHECK_MESSAGE(found == texts.all.end(), *found);
  }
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
  const ScenarioStep& step = scenario.steps[0];
  CHECK(format_condition(step.when) == "rule S1 at B");
  CHECK(step.actions == std::vector{action("propose A S2"), action("cut A-C"), action("crash B")});
  CHECK(step.title == "S1 proposes");
  CHECK(step.text == "A proposer needs **S3**.");
  CHECK(step.question.answers[0].words == "S2 does");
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
