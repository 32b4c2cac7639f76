// Test on all protocols: the screen, its exports, and the way to the lab and back.
#include <doctest/doctest.h>

#include "tests/required.h"
#include "tests/ui/layout/layout_faults_of.h"

namespace paxoscope::ui::sweep_test {

constexpr char kHub[] =
    "title = 'Hub'\nprotocols = ['raft']\nduration = '5s'\n[cluster]\nservers = 5\nfirst_leader = "
    "'A'\n[[step]]\nat = '1s'\ndo = 'only E'\n";

void finish(Shown& shown) {
  while (shown.app.frame(shown.now += 0.02)) continue;
}

void open_hub(Shown& shown, uint32_t seeds) {
  SweepPlan plan = required(plan_sweep(shown.app.run()->simulation()));
  plan.seeds = seeds;
  REQUIRE(shown.app.open_sweep(sweep_link(plan)));
}

TEST_CASE("sweep screen: it fits every size, and exports the ticked rows") {
  Shown shown(kHub);
  open_hub(shown, 2);
  finish(shown);
  for (const auto& size : {std::pair(390, 844), {800, 600}, {1440, 900}, {1280, 720}}) {
    CAPTURE(size.first);
    shown.start(size.first, size.second);
    CHECK(layout_faults_of(shown) == "");
  }
  CHECK(shown.count("Watch ") == 9);
  ShareRequest shared;
  shown.app.platform().share = [&](const ShareRequest& request) { shared = request; };
  shown.press("Export OmniPaxos");
  shown.press("Export OmniPaxos + calm takeover");
  shown.press("Export slide (SVG)");
  CHECK(shared.text.find("of 7 protocols") != std::string::npos);
  CHECK(shared.text.find("OmniPaxos") == std::string::npos);
  shown.press("Export CSV");
  CHECK(shared.text.find("\nvr,stuck,") != std::string::npos);
  CHECK(shared.text.find("omnipaxos") == std::string::npos);
}

TEST_CASE("sweep screen: Cancel keeps the finished seeds, and Watch explains a row") {
  Shown shown(kHub);
  open_hub(shown, kMaxSweepSeeds);
  while (shown.find("Watch Multi-Paxos") == nullptr) REQUIRE(shown.app.frame(shown.now += 0.02));
  shown.press("Cancel");
  finish(shown);
  CHECK(shown.app.shown_sweep_screen()->plan().seeds < kMaxSweepSeeds);
  const std::string row = shown.value("Multi-Paxos");
  CHECK(row.starts_with("Stuck"));
  shown.press("Watch Multi-Paxos");
  finish(shown);
  CHECK(shown.value("Verdict on progress").starts_with("Stuck"));
  CHECK(shown.find("Rule M5") != nullptr);
  shown.press("Back to the results");
  CHECK(shown.value("Multi-Paxos") == row);
  shown.press("Watch OmniPaxos");
  shown.app.lab_screen().apply(cmd::Undo{});
  CHECK(shown.app.run()->scenario().title == "Hub");
}

}  // namespace paxoscope::ui::sweep_test
