// Logs that conflict: the grid shows where, and the right entry is marked as overwritten.
#include "engine/run/properties/log_conflicts.h"

#include <algorithm>

#include "tests/files.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "ui/views/cluster/server_labels.h"
#include "view/difference.h"
#include "view/fields.h"

namespace paxoscope::ui::log_conflicts_test {

std::string scenario_with_logs(const std::string& logs) {
  return "title = 'Logs'\nprotocols = ['raft']\nduration = '1s'\n[cluster]\nservers = 3\nlogs = [" + logs +
         "]\n";
}

std::string repeated(const std::string& text, int times) {
  std::string all;
  for (int i = 0; i < times; ++i) all += text;
  return all;
}

/// Returns whether the grid has a column for this index.
bool shows_index(Shown& shown, int index) {
  const std::string range = shown.value("Indexes in view");
  return std::stoi(range) <= index && index <= std::stoi(range.substr(range.find("to ") + 3));
}

TEST_CASE("log grid: columns shrink so that conflicting entries are not folded") {
  const std::string toml = scenario_with_logs("'A: 1 1 3 3', 'B: 1 1 2 2 2 2 2 2 2', 'C: 1'");
  Shown shown(toml.c_str());
  for (const ImVec2 size : {ImVec2{1440, 900}, ImVec2{1366, 768}, ImVec2{1280, 720}}) {
    CAPTURE(size.x);
    shown.start(static_cast<int>(size.x), static_cast<int>(size.y));
    shown.settle();
    CHECK(shows_index(shown, 3));
    CHECK(shows_index(shown, 9));
    CHECK(layout_faults_of(shown, {0, 0}) == "");
  }
}

TEST_CASE("log grid: a conflict that cannot fit is named, and one click shows it") {
  const std::string toml =
      scenario_with_logs("'A: 1 1 1 3', 'B: 1 1 1" + repeated(" 2", 40) + "', 'C: 1 1 1'");
  Shown shown(toml.c_str());
  CHECK(shows_index(shown, 4));
  for (int page = 0; page < 8 && !shows_index(shown, 43); ++page) shown.press("Show later entries");
  shown.press("Inspect B");
  CHECK(shown.value("Log entries").ends_with(" to 43 of 43)"));
  shown.press("Show index 4, where the logs differ");
  CHECK(shows_index(shown, 4));
  CHECK(shown.value("Log entries").ends_with("(indexes 1 to 32 of 43)"));
}

TEST_CASE("log grid: logs that differ only in length scroll, and the difference is counted") {
  const std::string toml = scenario_with_logs("'A:" + repeated(" 1", 40) + "', 'B: 1 1', 'C: 1'");
  Shown shown(toml.c_str());
  CHECK(differing_log_indexes(shown.app.run()->world()).empty());
  CHECK_FALSE(shows_index(shown, 3));
  CHECK(shows_index(shown, 40));
  CHECK(shown.find("Show the folded entries") == nullptr);
  CHECK(shown.value("Show earlier entries").ends_with(" differ"));
}

std::unique_ptr<Run> run_to_violation(const std::string& rule) {
  const std::string toml = source_text("scenarios/broken/" + rule + ".toml");
  std::unique_ptr<Run> run = std::move(*Run::create(*load_scenario(toml, rule), {}));
  run->run_to_end();
  REQUIRE(run->violated());
  return run;
}

TEST_CASE("a leader that lacks a committed entry will overwrite it, not lose its own") {
  // The second run loses an ordinary entry: A and B commit x=1, and then C is elected without it.
  const auto scenario = load_scenario(R"(title = "Lost"
protocols = ["raft"]
duration = "400ms"
without = ["R2.uptodate"]
cluster = {servers = 3, first_leader = "A", election_timeout = "1s"}
step = [{at = "100ms", do = ["isolate C", "propose A x=1"]}, {at = "200ms", do = ["heal B-C", "fire C election"]}]
)",
                                      "lost");
  REQUIRE(scenario.has_value());
  const std::unique_ptr<Run> runs[] = {run_to_violation("R2.uptodate"),
                                       std::move(*Run::create(*scenario, {}))};
  runs[1]->run_to_end();
  for (const std::unique_ptr<Run>& run : runs) {
    REQUIRE(run->violated());
    const Observation seen = run->observe({1, 64});
    const ServerView* leader = nullptr;
    for (const ServerView& server : seen.servers)
      if (server.role == Role::leader && (leader == nullptr || server.epoch > leader->epoch))
        leader = &server;
    REQUIRE(leader != nullptr);
    int lost = 0;
    for (const ServerView& server : seen.servers) {
      for (const LogCell& cell : server.cells) {
        const LogCell* leaders = cell_at(*leader, cell.index);
        CHECK(cell.will_be_overwritten == (leaders == nullptr || leaders->attempt_id != cell.attempt_id));
        lost += cell.will_be_overwritten ? 1 : 0;
      }
    }
    CHECK(lost > 0);
  }
}

TEST_CASE("an entry that may yet replace a committed one is not marked as overwritten") {
  const std::unique_ptr<Run> run = run_to_violation("R5.term");
  const std::vector<LogIndex> conflicts = differing_log_indexes(run->world());
  REQUIRE_FALSE(conflicts.empty());
  for (const ServerView& server : run->observe({conflicts.front(), 1}).servers)
    for (const LogCell& cell : server.cells) CHECK_FALSE(cell.will_be_overwritten);
}

TEST_CASE("a server that has learned another value is not listed as having learned the chosen one") {
  Shown shown("what-is-consensus", 0, 1440);
  Scenario scenario = shown.app.run()->scenario();
  for (ScenarioStep& step : scenario.steps) step.picture = {};  // The shop's picture has no ballots.
  shown.app.open(std::move(*Run::create(scenario, {})));
  shown.settle();
  CHECK(shown.beginning("Chosen") == "Chosen, and learned by B, A. C learned cancel instead");
  CHECK(shown.value("B's state") == "promised 1\u00b7C, cancel, ballot 1\u00b7C");
}

TEST_CASE("a learned value is not labelled with the ballot of another accepted value") {
  ServerView server;
  server.fields.push_back(
      {.name = "Accepted value", .value = text_value("cancel"), .id = field_id::kAcceptedValue});
  LogCell cell;
  cell.epoch = {1, 1, 0, 3};
  cell.label = "cancel";
  CHECK(cell_for_label(server, cell).epoch == cell.epoch);
  cell.label = "ship";
  CHECK_FALSE(cell_for_label(server, cell).epoch);
}

TEST_CASE("an expected violation is not reported as a success") {
  Shown shown{App::Fixed()};
  shown.app.load(run_to_violation("R4.durable"));
  shown.settle();
  CHECK(shown.find("Durability is violated, as expected") != nullptr);
}

}  // namespace paxoscope::ui::log_conflicts_test
