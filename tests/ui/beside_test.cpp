// Two runs under one clock in the lab.
#include "protocols.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui {
namespace {

TEST_CASE("another protocol is put beside the run, at the same moment, and taken away again") {
  Shown shown("quorum-loss", 0, 1440);
  shown.to(1'000'000);
  shown.press("Compare side by side");
  shown.press("Raft + PreVote");
  const Run* right = shown.app.run()->beside();
  REQUIRE(right != nullptr);
  CHECK(right->options().protocol == "raft-prevote");
  CHECK(std::abs(right->now_us() - 1'000'000) < 20'000);
  CHECK(shown.find("Left: Server A") != nullptr);
  CHECK(shown.find("Right: Server A") != nullptr);
  CHECK(shown.value("Protocol on the left") == "OmniPaxos");
  CHECK(shown.value("Protocol on the right") == "Raft + PreVote");
  shown.press("Close the comparison");
  CHECK(shown.app.run()->beside() == nullptr);
  CHECK(shown.find("Server A") != nullptr);
}

TEST_CASE("one side goes on where the other one is stuck, and the numbers say so") {
  Shown shown("quorum-loss", 0, 1440);
  shown.press("Compare side by side");
  shown.press("Raft + PreVote");
  shown.press("View: Everything");
  shown.to(shown.app.run()->end_us());
  const std::string left = shown.value("Downtime, OmniPaxos"), right = shown.value("Downtime, Raft + PreVote");
  CAPTURE(left);
  CAPTURE(right);
  CHECK(std::stod(left) < 0.5);
  CHECK(right == "still down");
  shown.open_tool("Timeline");
  REQUIRE(shown.find("Right: Clients were kept waiting") != nullptr);
  CHECK(shown.value("Right: Clients were kept waiting") != "0 times");
}

TEST_CASE("the same protocol stands beside itself without a rule") {
  Shown shown("quorum-loss", 0, 1440);
  shown.press("Compare side by side");
  shown.press("Same protocol, one rule disabled\u2026");
  const std::string first = find_protocol("omnipaxos")->info().switches.front().text;
  shown.press(first);
  REQUIRE(shown.app.run()->beside() != nullptr);
  CHECK(shown.app.run()->beside()->options().switches_off.size() == 1);
  CHECK(shown.app.run()->options().switches_off.empty());
}

TEST_CASE("what is done on the right is done on both sides") {
  Shown shown("quorum-loss", 0, 1440);
  shown.press("Compare side by side");
  shown.press("Raft");
  shown.press("View: Everything");
  shown.to(200'000);
  shown.press("Right: Server B");
  CHECK(shown.count("Right: Crash") == 0);
  CHECK(shown.find("Left: Inspect B")->state == 1);
  CHECK(shown.find("Right: Inspect B")->state == 1);
  const SemanticItem* server = shown.find("Right: Server B");
  REQUIRE(server != nullptr);
  ImGuiIO& io = ImGui::GetIO();
  io.MousePos = {static_cast<float>(server->x + server->width / 2), static_cast<float>(server->y + server->height / 2)};
  io.MouseDown[1] = true;
  shown.app.frame(shown.now += 0.02);
  io.MouseDown[1] = false;
  shown.settle();
  shown.press(shown.beginning("Right: Crash"));
  for (const Run* side : {static_cast<const Run*>(shown.app.run()), shown.app.run()->beside()})
    CHECK(side->observe({1, 1}).servers[1].status == ServerStatus::down);
}

TEST_CASE("what stands beside the run is in the file that is saved") {
  Shown shown("quorum-loss", 0, 1440);
  std::string saved;
  shown.app.platform().share = [&](const ShareRequest& request) { saved = request.text; };
  shown.press("Compare side by side");
  shown.press("Raft + PreVote");
  shown.to(1'000'000);
  shown.press("Share");
  shown.press("Save this scenario");
  const auto scenario = load_scenario(saved, "saved");
  REQUIRE(scenario.has_value());
  REQUIRE(scenario->right.has_value());
  CHECK(scenario->right->protocol == "raft-prevote");
}

}  // namespace
}  // namespace paxoscope::ui
