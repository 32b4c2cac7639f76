// The Metrics panel: what it shows, when it measures again, and its layout.
#include <doctest/doctest.h>

#include "analysis/metrics/experiment.h"
#include "base/text.h"
#include "tests/ui/layout/layout_faults_of.h"

namespace paxoscope::ui::metrics_panel_test {

constexpr char kPartitionScenario[] = R"(title = "Partition"
protocols = ["omnipaxos", "raft"]
duration = "2s"
[cluster]
servers = 3
first_leader = "A"
[[client]]
server = "B"
timeout = "300ms"
[[step]]
at = "500ms"
do = "partition A|B,C"
[[step]]
at = "1500ms"
do = "heal all"
)";

/// Draws frames until `label` appears, however slow the machine is.
void wait_for(Shown& shown, const std::string& label) {
  for (int frame = 0; frame < 100'000 && shown.find(label) == nullptr; ++frame)
    shown.app.frame(shown.now += 0.02);
  REQUIRE(shown.find(label) != nullptr);
}

std::vector<MetricsSeries> measured(const Run& run) {
  Experiment experiment(run, {});
  experiment.finish();
  return experiment.series();
}

TEST_CASE("metrics panel: it shows the whole run, follows the user's actions, and seeks on a click") {
  Shown shown(kPartitionScenario);
  shown.open_tool("Metrics");
  wait_for(shown, "Whole run");
  CHECK(shown.app.run()->event() == 0);
  CHECK(shown.value("Faults") == "Partition, 0.5\u20131.5 s");
  const std::string operations = shown.value("Operations, OmniPaxos");
  CHECK(operations == concat(measured(*shown.app.run())[0].runs[0].total.completed));

  shown.point("Throughput plot");
  for (const bool down : {true, false}) {
    ImGui::GetIO().MouseDown[0] = down;
    shown.app.frame(shown.now += 0.02);
  }
  shown.settle();
  CHECK(std::abs(shown.app.shown_us() - 1'000'000) < 20'000);

  REQUIRE(shown.app.run()->perform(*parse_action("crash C")).has_value());
  shown.refresh();
  wait_for(shown, "Whole run");
  CHECK(shown.value("Faults").find("Partition, C down") != std::string::npos);
  CHECK(shown.value("Operations, OmniPaxos") != operations);
}

TEST_CASE("metrics panel: it shows the timeouts of a run in which nothing completes") {
  Shown shown(
      "title = 'Alone'\nduration = '1s'\n[[client]]\nserver = 'A'\ntimeout = '300ms'\n[[step]]\nat = "
      "'0s'\ndo = 'isolate A'\n"
      "[[step]]\nat = '0s'\ndo = 'isolate B'\n");
  shown.open_tool("Metrics");
  wait_for(shown, "Whole run");
  CHECK(shown.value("Operations, OmniPaxos") == "0");
  CHECK(shown.value("Client timeouts, OmniPaxos") == "3");
  CHECK(layout_faults_of(shown) == "");
}

TEST_CASE("metrics panel: a comparison has two columns, and the CSV has both") {
  for (const int width : {1440, 1280, 390}) {
    CAPTURE(width);
    const int height = width == 1440 ? 900 : width == 1280 ? 720 : 844;
    Shown shown(kPartitionScenario);
    shown.start(width, height);
    REQUIRE(shown.app.run()->stand_beside({"raft"}).has_value());
    shown.refresh();
    shown.open_tool("Metrics");
    wait_for(shown, "Commit latency plot");
    CHECK(layout_faults_of(shown) == "");
    if (width < 600) continue;

    ShareRequest shared;
    shown.app.platform().share = [&](const ShareRequest& request) { shared = request; };
    shown.press("Export CSV");
    CHECK(shared.kind == ShareKind::metrics_csv);
    CHECK(shared.text == metrics_csv(measured(*shown.app.run())));
    CHECK(shown.count("Left: Server A") + shown.count("Right: Server A") == 2);
    shown.open_tool("State");
    CHECK(shown.find("Commit latency plot") == nullptr);
  }
}

}  // namespace paxoscope::ui::metrics_panel_test
