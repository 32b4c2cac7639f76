// Maximized parts of the lab: their layout, the order of Escape, and what stays possible meanwhile.
#include <algorithm>
#include <string>
#include <vector>

#include "assignment/ready_made.h"
#include "base/text.h"
#include "tests/files.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shifted_keys.h"
#include "ui/app/open_files.h"
#include "ui/views/tools/panels.h"

namespace paxoscope::ui::maximized_test {

struct Lab : Shown {
  std::vector<PanelId> checked;

  explicit Lab(int width = 1280, int height = 720) : Shown(App::Fixed(), width, height) {}

  void load(const char* id, TimeUs time_us) {
    REQUIRE(app.load_scenario_by_id(id));
    to(time_us);
    dismiss_notice();
  }
  void dismiss_notice() {
    if (find("Dismiss the notice") != nullptr) press("Dismiss the notice");
  }
  void escape() { press_key(*this, ImGuiKey_Escape); }
  bool maximized() { return find("Restore") != nullptr; }
  bool shows_tab(std::string_view name) {
    return find_control(name) != nullptr && find_control(name)->state == 1;
  }
  /// Returns the height of the font of the first text that contains `words`, or 0.
  float text_size(std::string_view words) {
    for (const LayoutBox& box : record_frame(*this))
      if (box.kind == LayoutBox::Kind::text && box.name.find(words) != std::string::npos) return box.size;
    return 0;
  }

  void check_layout(std::string_view what) {
    const std::string faults = layout_faults_of(*this);
    CHECK_MESSAGE(faults.empty(),
                  concat(what, " at ", static_cast<int>(ImGui::GetIO().DisplaySize.x), "\n", faults));
    CHECK(maximized());
    CHECK(find("Step forward") != nullptr);
  }
  /// Checks the cluster, the logs and each tool that the run offers and that has not been checked yet.
  void check_parts() {
    settle();
    const std::string side = find("Right: Why?") != nullptr ? "Right: " : "";
    dismiss_notice();
    if (phone() && find("More tools") != nullptr) press("Tools");
    for (const std::string part : {"Maximize the cluster", "Maximize the logs"}) {
      if (phone() && !side.empty() && part.ends_with("logs")) continue;  // A phone compares only clusters.
      press(side + part);
      check_layout(side + part);
      press("Restore");
    }
    if (phone()) press("Tools");
    press("Maximize the tool");
    const Observation seen = app.lab_screen().player().observation();
    for (const Panel& panel : panels()) {
      if (std::find(checked.begin(), checked.end(), panel.id) != checked.end()) continue;
      app.lab_screen().apply(cmd::ShowPanel{panel.id});
      refresh();
      const std::string name = name_of(panel, seen);
      if (!shows_tab(name) && panel.id != PanelId::timeline) continue;
      checked.push_back(panel.id);
      check_layout(side + name);
    }
  }
};

TEST_CASE("layout: every panel, maximized") {
  const std::string failure = source_text("public/sample-failure.jsonl");
  for (const auto& [width, height] : {std::pair(1440, 900), {1280, 720}, {390, 844}}) {
    Lab lab(width, height);
    lab.load("steady-replication", 500'000);
    type_shifted(lab, 'V');  // A marked moment gives Differences something to list.
    lab.app.platform().use_source_line = [](const cmd::UseSourceLine&) {};
    lab.to(600'000);
    lab.check_parts();

    const NamedText file{"failure.jsonl", failure};
    REQUIRE(open_recorded_files(lab.app, {&file, 1}));
    lab.check_parts();
    REQUIRE(lab.app.open_live(R"({"trace":1,"protocol":"raft","terms":true,"servers":[1,2,3]})"
                              "\n"));
    lab.check_parts();

    const std::string task = assignment::format_assignment(assignment::ready_made_tasks().front().assignment);
    REQUIRE(lab.app.open_assignment(task, "", AssignmentMode::preview));
    lab.settle();
    lab.open_tool("Task");
    lab.press("Maximize the tool");
    lab.check_layout("Task");
    lab.escape();
    CHECK_FALSE(lab.maximized());
    CHECK(lab.checked.size() + 1 == panels().size());
  }
}

TEST_CASE("layout: maximized panels with other protocols, and with 16 servers") {
  Lab lab;
  for (const char* id : {"raft-snapshot", "paxos-roles", "byzantine-commit", "two-phase-commit",
                         "register-inversion", "figure-7", "lab"}) {
    INFO(std::string(id));
    lab.load(id, 0);
    if (std::string_view(id) == "lab") lab.app.lab_screen().apply(cmd::SetServers{16});
    lab.to(400'000);
    lab.checked.clear();
    lab.check_parts();
  }
}

TEST_CASE("layout: every panel of a comparison, maximized") {
  for (const auto& [width, height] : {std::pair(1440, 900), {1280, 720}, {390, 844}}) {
    Lab lab(width, height);
    lab.load("steady-replication", 0);
    lab.app.lab_screen().apply(cmd::CompareWith{{"raft"}});
    lab.app.lab_screen().apply(cmd::ShowSubject{});
    lab.to(500'000);
    lab.check_parts();
    CHECK(lab.checked.size() >= 18);
    if (phone()) continue;
    lab.app.lab_screen().apply(cmd::ShowPanel{PanelId::metrics});
    lab.settle();
    lab.check_layout("Metrics");
    CHECK(lab.text_size("Leader changes so far") > 16);
  }
}

TEST_CASE("maximize: a part fills the stage with larger text, and takes the wheel and the pinch") {
  Lab lab;
  lab.load("steady-replication", 500'000);
  const float usual = lab.text_size("with shadow entries");
  lab.point({600, 300});
  lab.type('z');
  CHECK(lab.text_size("with shadow entries") >= 1.5f * usual);
  CHECK(lab.find("More tools") == nullptr);
  CHECK(lab.app.lab_screen().wants_wheel({20, 300}));
  CHECK_FALSE(lab.app.lab_screen().wants_zoom({20, 300}));
  lab.type('6');
  CHECK(lab.maximized());
  CHECK(lab.shows_tab("Pending"));
  lab.type('z');
  lab.press("Maximize the timeline");
  CHECK(lab.find("Logical clocks") != nullptr);
  CHECK(lab.app.lab_screen().wants_zoom({1000, 300}));
  type_shifted(lab, 'V');
  CHECK(lab.shows_tab("Differences"));
}

TEST_CASE("maximize: playback, a crash and a partition work without the cluster") {
  for (const int width : {1280, 390}) {
    Lab lab(width, width == 390 ? 844 : 720);
    lab.load("lab", 500'000);
    lab.press("Maximize the logs");
    const uint64_t before = lab.app.run()->event();
    lab.press("Step forward");
    CHECK(lab.app.run()->event() > before);
    if (phone()) lab.press("Act");
    lab.press("Crash");
    lab.check_layout("Crash");
    click_item(lab, "Server B");
    CHECK(lab.app.run()->observe({}).servers[1].status == ServerStatus::down);
    CHECK(lab.find("Server B") == nullptr);
    for (const char* label : {"Partition", "Server A", "Server C", "Apply the partition"}) lab.press(label);
    lab.press("Restore");
    CHECK(lab.value("Links") == "Partition A, C | B, D, E");
  }
}

TEST_CASE("maximize: Escape closes a menu, a card, an armed action, the part and presenter mode in turn") {
  Lab lab;
  lab.load("lab", 500'000);
  for (const char* label : {"Lecture mode", "View: Everything", "Maximize the logs", "Crash"})
    lab.press(label);
  lab.type('?');
  lab.press("View");
  for (const char* label : {"Filter messages…", "Close help", "Cancel", "Restore", "Exit lecture mode"}) {
    REQUIRE_MESSAGE(lab.find(label) != nullptr, std::string(label));
    lab.escape();
    CHECK_MESSAGE(lab.find(label) == nullptr, std::string(label));
  }
}

TEST_CASE("presenter mode: Escape on a menu or a card does not leave it") {
  Lab lab;
  lab.load("lab", 500'000);
  lab.type('q');
  lab.press("Show the panel");
  lab.open_tool("Algorithm");
  for (const char* menu : {"View", "Handler", "More tools", "More faults", "Playback speed", "Full legend"}) {
    const size_t items = lab.app.semantics().items().size();
    lab.press(menu);
    lab.escape();
    REQUIRE_MESSAGE(lab.app.presenting(), std::string(menu));
    CHECK(lab.app.semantics().items().size() == items);
  }
}

TEST_CASE("presenter mode: opening a panel never shrinks the text") {
  Lab lab;
  lab.load("steady-replication", 500'000);
  lab.type('q');
  const float headline = lab.text_size("appends"), logs = lab.text_size("Logs");
  REQUIRE(headline > 20);
  lab.press("Show the timeline");
  CHECK(lab.text_size("appends") == headline);
  CHECK(lab.text_size("Logs") == logs);
  lab.press("Maximize the tool");
  CHECK(lab.text_size("Clocks") >= logs);
}

}  // namespace paxoscope::ui::maximized_test
