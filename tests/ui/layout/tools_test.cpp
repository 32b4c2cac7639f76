// The lab's layout test: every tool, at every size of window and of cluster, in states from randomized runs.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "base/rng.h"
#include "base/text.h"
#include "tests/required.h"
#include "tests/ui/layout/lab_check.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shifted_keys.h"
#include "tests/ui/shown.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lab/step_text.h"
#include "ui/views/tools/panels.h"

namespace paxoscope::ui::tools_test {

const ImVec2 kViews[] = {{1440, 900}, {1366, 768}, {1280, 720}, {390, 844}};
constexpr uint32_t kClusterSizes[] = {3, 5, 7, 16};
constexpr ClusterMinimum kClusterMinimum{240, 12};

std::string random_action(Rng& rng, uint32_t servers) {
  const auto server = [&] { return server_label(static_cast<ServerId>(1 + rng.below(servers))); };
  switch (rng.below(8)) {
    case 0:
      return "crash " + server();
    case 1:
      return "restart " + server();
    case 2:
      return "isolate " + server();
    case 3:
      return "heal all";
    case 4:
      return concat("fire ", server(), " election");
    default:
      return concat("propose ", server(), " x=", rng.below(100));
  }
}

/// Returns a run with a client, stopped just after the last of some random faults and proposals.
std::unique_ptr<Run> random_run(const std::string& protocol, uint32_t servers, uint64_t seed) {
  const auto scenario =
      load_scenario(concat("title = \"Random faults\"\nduration = \"1s\"\n[cluster]\nservers = ", servers, R"(
first_leader = "A"
[[client]]
server = "B"
think = "80ms"
[[step]]
at = "0s"
say = "The cluster starts"
)"),
                    "random");
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().text);
  auto run = Run::create(*scenario, {.protocol = protocol, .seed = seed, .switches_off = {}});
  REQUIRE_MESSAGE(run.has_value(), run.error().text);
  Rng rng(seed);
  for (int i = 0; i < 8; ++i) {
    (*run)->seek_time((*run)->now_us() + 20'000 + static_cast<TimeUs>(rng.below(80'000)));
    const Action action = required(parse_action(random_action(rng, servers)));
    (void)(*run)->perform(action);  // Some do not apply, such as restarting a server that is up.
  }
  for (uint64_t steps = 1 + rng.below(6); steps > 0; --steps) (*run)->step(StepUnit::change);
  return std::move(*run);
}

/// A lab that draws as few frames as each check needs.
struct CheckedLab : Shown {
  Layout layout;  ///< It follows the loaded run, because only some protocols have the row of views.
  std::vector<LayoutBox> boxes;

  explicit CheckedLab(ImVec2 view)
      : Shown(App::Fixed(), static_cast<int>(view.x), static_cast<int>(view.y)),
        layout(lay_out(view.x, view.y)) {}

  void load(std::unique_ptr<Run> run) {
    layout = lay_out(layout.view.width(), layout.view.height(), LayoutMode::one_run,
                     subjects_of(run.get()) != nullptr);
    app.load(std::move(run));
    app.frame(now += 0.02);
    if (find("Dismiss the notice") != nullptr) activate("Dismiss the notice");
    record();
  }
  void record() { boxes = record_frame(*this); }
  void activate(std::string_view label) {
    const SemanticItem* item = find_control(label);
    REQUIRE_MESSAGE(item != nullptr, std::string(label));
    activate(*item);
  }
  void activate(const SemanticItem& item) {
    app.semantics().activate(item.id);
    app.frame(now += 0.02);
  }
  const SemanticItem* tab(std::string_view name) {
    for (const SemanticItem& item : app.semantics().items())
      if (static_cast<SemanticRole>(item.role) == SemanticRole::tab &&
          label_of(app.semantics(), item) == name)
        return &item;
    return nullptr;
  }
  /// Opens a tool as the user would, and records the frame that shows it. Returns false if it is not offered.
  bool open(const Panel& panel, const Observation& seen) {
    const std::string name = name_of(panel, seen);
    if (panel.id == PanelId::why) {
      activate("Why?");
    } else if (panel.id == PanelId::invariants) {
      activate(find("Safe") != nullptr ? "Safe" : "Unsafe");
    } else if (panel.id == PanelId::progress) {
      activate("Verdict on progress");
      settle();  // It plays its trials in the background.
    } else if (tab(name) != nullptr) {
      activate(*tab(name));
    } else {
      const std::vector<SemanticItem> closed = app.semantics().items();
      activate("More tools");
      const std::vector<SemanticItem>& items = app.semantics().items();
      const auto entry = std::find_if(items.begin(), items.end(), [&](const SemanticItem& item) {
        return label_of(app.semantics(), item) == name &&
               std::none_of(closed.begin(), closed.end(),
                            [&](const SemanticItem& old) { return old.id == item.id; });
      });
      if (entry == items.end()) return activate("More tools"), record(), false;
      activate(*entry);
    }
    if (panel.id == PanelId::pending) record();  // The cluster numbers its messages in the next frame.
    if (panel.id == PanelId::metrics) settle();  // It simulates the run in the background.
    record();
    REQUIRE(tab(name) != nullptr);
    CHECK(tab(name)->state == 1);
    return true;
  }
  [[nodiscard]] StagePlaces places(bool logs_covered = false) {
    return {boxes, app.semantics(), logs_covered ? Rect{} : layout.run.logs};
  }
  [[nodiscard]] std::string faults() {
    return layout_faults(boxes, app.semantics(), kClusterMinimum) +
           sentence_faults(boxes, app.semantics(), layout.run.step, app.run()->observe({1, 1}).event);
  }
};

TEST_CASE("layout: no tool moves the cluster or the logs, cuts off a sentence or overlaps anything") {
  uint64_t seed = 0;
  for (const ImVec2 view : kViews) {
    CheckedLab lab(view);
    for (const uint32_t servers : kClusterSizes) {
      lab.load(random_run("omnipaxos", servers, ++seed));
      // A marked moment gives the Differences tool something to list.
      type_shifted(lab, 'V');
      lab.record();
      for (int step = 0; step < 3; ++step) lab.app.run()->step(StepUnit::change);
      lab.refresh();
      lab.record();
      const std::string where = concat(servers, " servers at ", static_cast<int>(view.x), ", seed ", seed);
      const StagePlaces before = lab.places();
      CHECK(before.log_items() >= 3);
      if (lab.layout.phone) {
        const std::string faults = lab.faults();
        CHECK_MESSAGE(faults.empty(), concat(where, "\n", faults));
        lab.activate("Tools");
        lab.record();
      }
      std::set<PanelId> missing;
      const Observation seen = lab.app.run()->observe({1, 1});
      for (const Panel& panel : panels()) {
        if (!lab.open(panel, seen)) {
          missing.insert(panel.id);
          continue;
        }
        const std::string faults = lab.faults() + lab.places(lab.layout.phone).moves_since(before);
        CHECK_MESSAGE(faults.empty(), concat(name_of(panel, seen), ", ", where, "\n", faults));
      }
      // These belong to recordings, assignments and the desktop, whose tests check them.
      std::set<PanelId> expected = {PanelId::servers, PanelId::recording, PanelId::prints,
                                    PanelId::failure, PanelId::task,      PanelId::source};
      if (!lab.layout.timeline_folded()) expected.insert(PanelId::timeline);
      CHECK(missing == expected);
    }
  }
}

TEST_CASE("layout: states from randomized runs of every protocol") {
  const std::vector<std::string> protocols = known_protocols();
  uint64_t seed = 100;
  size_t turn = 0;
  for (const ImVec2 view : kViews) {
    CheckedLab lab(view);
    ++turn;
    for (const std::string& protocol : protocols) {
      // Over the four views, each protocol gets each cluster size once, and different tools.
      const uint32_t servers = kClusterSizes[(turn + ++seed % protocols.size()) % std::size(kClusterSizes)];
      lab.load(random_run(protocol, servers, seed));
      const Observation seen = lab.app.run()->observe({1, 1});
      for (int state = 0; state < 3; ++state) {
        if (state == 1 && lab.layout.phone) lab.activate("Tools"), lab.record();
        if (state > 0) lab.open(state == 1 ? panel_of(PanelId::why) : panels()[seed % panels().size()], seen);
        const std::string faults = lab.faults();
        CHECK_MESSAGE(faults.empty(),
                      concat(protocol, ", ", servers, " servers at ", static_cast<int>(view.x), ", seed ",
                             seed, ", event ", lab.app.run()->event(), "\n", faults));
        lab.app.run()->step(StepUnit::change);
        lab.app.run_changed();
      }
    }
  }
}

TEST_CASE("layout: the lab's checks report a moved stage, an elided sentence and a covered server") {
  CheckedLab lab({1280, 720});
  lab.load(random_run("raft", 5, 1));
  REQUIRE(lab.faults() == "");
  const std::vector<LayoutBox> sound = lab.boxes;
  const auto first = [&](auto matches) {
    const auto found = std::find_if(lab.boxes.begin(), lab.boxes.end(), matches);
    REQUIRE(found != lab.boxes.end());
    return found;
  };
  const auto in_step_bar = [&](const LayoutBox& box) {
    return box.kind == LayoutBox::Kind::text && lab.layout.run.step.contains(box.rect.middle());
  };

  LayoutBox& headline = *first(in_step_bar);
  headline.name = headline.name.substr(0, headline.name.rfind(' '));
  CHECK(lab.faults().starts_with("the step's sentence is cut off"));
  headline.name = "A decides up to index 5 and sends…";
  CHECK(lab.faults().starts_with("elided"));

  lab.boxes = sound;
  const Rect server = first([](const LayoutBox& box) { return box.kind == LayoutBox::Kind::server; })->rect;
  lab.boxes.push_back({LayoutBox::Kind::label, around(server.middle(), 50, 20), "Accept"});
  const std::string covered = lab.faults();
  CHECK(covered.find("\"Accept\"") != std::string::npos);
  CHECK(covered.find("\"a server\"") != std::string::npos);

  lab.boxes = sound;
  const StagePlaces before = lab.places();
  lab.record();
  CHECK(lab.places().moves_since(before) == "");
  lab.start(1320, 720);
  lab.record();
  CHECK(lab.places().moves_since(before).starts_with("the cluster moved\nthe logs moved"));
}

TEST_CASE("layout: a step's text gives way by whole sentences") {
  const Screen screen;
  const StepTextBox box{690, 848, 75, 30};
  const std::string headline = "B refused, so C lowers nextIndex[B] from 4 to 3 and tries again.";
  const std::string sentence =
      "C expected term 2 at index 3 after 0.5 s, but B's entry at that index has term 3.";
  const std::string two = sentence + " " + sentence, five = concat(two, " ", two, " ", sentence);

  const StepText usual = fit_step_text(headline, two, box, 20);
  CHECK(usual.complete);
  CHECK(usual.headline_style.size == 20);
  CHECK(usual.reasons_style.size == 15);

  const StepText long_reasons = fit_step_text(headline, five, box, 20);
  CHECK_FALSE(long_reasons.complete);
  CHECK(long_reasons.reasons == concat(two, " ", sentence));

  // A longer headline takes the first line of the reasons.
  const std::string doubled = headline + " " + headline;
  const StepText long_headline = fit_step_text(doubled, two, box, 20);
  CHECK(long_headline.headline == doubled);
  CHECK(long_headline.reasons == sentence);

  const std::string endless(3000, 'x');
  const StepText hopeless = fit_step_text(endless, two, box, 20);
  CHECK(hopeless.headline.empty());
  CHECK_FALSE(hopeless.complete);
}

}  // namespace paxoscope::ui::tools_test
