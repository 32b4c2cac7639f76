// The lab's arrangement, presenter mode, and the lab without a simulator.
#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/builtin.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shifted_keys.h"
#include "ui/kit/layout_recorder.h"

namespace paxoscope::ui::workspace_test {

/// A run that exists only as stored observations, like a recording.
class StoredRun final : public RunSource {
 public:
  explicit StoredRun(Run& run) : scenario_(run.scenario()) {
    do {
      times_.push_back(run.now_us());
      moments_.push_back(run.observe({1, 8}));
    } while (moments_.size() < 40 && run.step(StepUnit::event));
    timeline_ = run.timeline();
  }
  [[nodiscard]] const Scenario& scenario() const override { return scenario_; }
  [[nodiscard]] uint64_t event() const override { return event_; }
  [[nodiscard]] TimeUs now_us() const override { return times_[event_]; }
  [[nodiscard]] TimeUs end_us() const override { return times_.back(); }
  bool step(const Stop& /*to*/) override { return seek(event_ + 1); }
  bool step_back(const Stop& /*to*/) override { return event_ > 0 && seek(event_ - 1); }
  bool seek(uint64_t event) override {
    return event < moments_.size() && std::exchange(event_, event) != event;
  }
  bool seek_time(TimeUs time_us) override {
    return seek(
        static_cast<uint64_t>(std::upper_bound(times_.begin(), times_.end(), time_us) - times_.begin() - 1));
  }
  [[nodiscard]] Observation observe(const LogWindow& /*window*/) const override { return moments_[event_]; }
  [[nodiscard]] const Timeline& timeline() const override { return timeline_; }
  [[nodiscard]] std::vector<Violation> violations() const override { return {}; }

 private:
  Scenario scenario_;
  Timeline timeline_;
  std::vector<TimeUs> times_;
  std::vector<Observation> moments_;
  uint64_t event_ = 0;
};

TEST_CASE("workspace: the lab plays a run without a simulator, and leaves out the controls that need one") {
  Shown shown("quorum-loss", 0, 1440);
  const auto check_controls = [&](bool offered) {
    for (const std::string label : {"Protocol", "More faults", "Compare side by side"})
      CHECK_MESSAGE((shown.find(label) != nullptr) == offered, label);
    for (const std::string tool : {"Pending", "Setup", "Model checker", "Breakpoints"})
      CHECK_MESSAGE(shown.offers_tool(tool) == offered, tool);
    shown.press("Menu");
    CHECK((shown.find("Create a lesson from this run") != nullptr) == offered);
    press_key(shown, ImGuiKey_Escape);
  };
  check_controls(true);
  shown.app.load_source(std::make_unique<StoredRun>(*shown.app.run()));
  shown.settle();
  CHECK(shown.app.run() == nullptr);
  check_controls(false);

  CHECK(shown.find("Link A–B")->role == static_cast<uint32_t>(SemanticRole::text));

  shown.press("Step forward");
  CHECK(shown.value("Event") == "1 / 39");
  type_shifted(shown, 'V');
  press_key(shown, ImGuiKey_End);
  CHECK(shown.value("Event") == "39 / 39");
  CHECK(shown.find("Differences") != nullptr);
  for (const char key : std::string("1234567xlrr")) shown.type(key);
  shown.press("Jump to start");
  shown.press("Play");
  CHECK(shown.app.shown_us() > 0);

  std::string figure;
  shown.app.platform().share = [&](const ShareRequest& request) { figure = request.text; };
  shown.press("Share");
  CHECK(shown.find("Copy a link to this moment") == nullptr);
  shown.press("Save a picture…");
  shown.press("Export the cluster view");
  CHECK(figure.find("<svg") != std::string::npos);
}

TEST_CASE("workspace: at 1366 x 768 State shows all of a server's variables, and details are a click away") {
  Shown shown("quorum-loss", 2, 1440);
  shown.start(1366, 768);
  shown.settle();
  shown.press("Server A");
  const std::vector<Field> fields = shown.app.run()->observe({}).servers.front().fields;
  REQUIRE(fields.size() >= 16);
  for (const Field& field : fields)
    CHECK_MESSAGE(in_view(shown, field.name) == !field.variable.empty(), field.name);
  shown.press("Implementation details");
  CHECK(in_view(shown, "Incarnation"));
  shown.point({1200, 500}, -20);
  CHECK(in_view(shown, "Low-water marks"));
  const std::string invariant = shown.app.run()->observe({}).checks.at(5).name;
  CHECK_FALSE(in_view(shown, invariant));
  shown.press("Safe");
  CHECK(in_view(shown, invariant));
}

TEST_CASE("workspace: a control in a tool scrolls into view when it gets the keyboard focus") {
  Shown shown("quorum-loss", 2, 1440);
  shown.start(1280, 480);
  shown.settle();
  shown.press("Server C");
  REQUIRE(shown.find("Implementation details") != nullptr);
  REQUIRE_FALSE(in_view(shown, "Implementation details"));
  shown.app.semantics().focus(shown.find("Implementation details")->id);
  shown.settle();
  CHECK(in_view(shown, "Implementation details"));
}

bool is_open(Shown& shown, std::string_view tool) {
  return shown.find_control(tool) != nullptr && shown.find_control(tool)->state == 1;
}

TEST_CASE("workspace: a script opens first, and the last tool from More keeps a tab") {
  Shown shown("quorum-loss", 0, 1440);
  CHECK(is_open(shown, "Script"));
  shown.open_tool("Key-value");
  shown.press("Server B");
  CHECK(is_open(shown, "State"));
  CHECK(shown.find_control("Key-value") != nullptr);
  CHECK(shown.find_control("Script") == nullptr);
  shown.press("Why?");
  CHECK(is_open(shown, "Why"));

  REQUIRE(shown.app.load_scenario_by_id("lab"));
  shown.settle();
  CHECK(is_open(shown, "State"));
  CHECK_FALSE(shown.offers_tool("Script"));
  shown.open_tool("Pending");
  shown.press("Protocol");
  shown.press("7 servers");
  CHECK(shown.find("Server G") != nullptr);
  CHECK(is_open(shown, "Pending"));
}

TEST_CASE("workspace: the plots of History take the timeline's place, or the tool's if it is folded") {
  Shown shown("steady-replication", 0, 1440);
  shown.to(500'000);
  shown.open_tool("History");
  CHECK(shown.find("Client k1")->y > shown.find("Play")->y);
  CHECK(shown.find("Operations")->y < shown.find("Play")->y);
  shown.start(1280, 720);
  shown.settle();
  CHECK(shown.find("Client k1")->y < shown.find("Play")->y);
}

TEST_CASE("workspace: a breakpoint that is ticked in its tool pauses the run") {
  Shown shown("quorum-loss", 0, 1440);
  shown.open_tool("Breakpoints");
  shown.press("Pause when: Promise is sent");
  CHECK(shown.find("Pause when: Promise is sent")->state == 1);
  press_key(shown, ImGuiKey_End);
  CHECK(shown.app.run()->at_pause());
  CHECK(shown.value("Notice").find("Promise") != std::string::npos);
}

TEST_CASE("workspace: the cluster's heading describes the links") {
  Shown shown("lab", 0, 1440);
  const auto after = [&](const char* action) {
    shown.to(shown.app.run()->now_us() + 500'000);
    REQUIRE(shown.app.run()->perform(*parse_action(action)).has_value());
    shown.refresh();
    return shown.value("Links");
  };
  CHECK(shown.value("Links") == "All links are up");
  CHECK(after("cut A-B") == "1 link is cut");
  CHECK(after("heal all") == "The network has healed: all links are up");
  CHECK(after("partition A,B|C,D,E") == "Partition A, B | C, D, E");
  CHECK(after("cut C-D") == "7 links are cut");
}

TEST_CASE(
    "workspace: on a phone a tap on a server shows its state, in a sheet that leaves the cluster free") {
  Shown shown("quorum-loss", 2, 390);
  CHECK(shown.find("More tools") == nullptr);
  click_item(shown, "Server D");
  REQUIRE(is_open(shown, "State"));
  CHECK(shown.find("Inspect D")->state == 1);
  CHECK(shown.find_control("State")->y >= shown.find("Server D")->y + shown.find("Server D")->height);
  shown.press("Act");
  CHECK(shown.find("More tools") == nullptr);
  CHECK(in_view(shown, "Crash"));
  shown.press("Act");
  CHECK(shown.beginning("A's log") != "nothing");
}

TEST_CASE("workspace: settings with the positions of dividers still open, and move nothing") {
  Shown shown("quorum-loss", 0, 1440);
  const uint32_t before = shown.app.semantics().hash();
  const Settings settings = read_settings(
      "side-width=300\ntabs-height=200\ntimeline-height=90\nside-panel=collapsed\ninspector=collapsed\n"
      "timeline=collapsed\nletter-keys=off\n");
  CHECK_FALSE(settings.letter_keys);
  shown.app.use(settings);
  shown.settle();
  CHECK(shown.app.semantics().hash() == before);
}

TEST_CASE("workspace: presenter mode enlarges the type and has a visible exit") {
  Shown shown("quorum-loss", 2, 1440);
  shown.start(1280, 720);
  shown.type('q');
  CHECK(shown.app.presenting());
  CHECK(shown.app.drawn_scale() == 1.125f);
  CHECK(shown.find("Show: Course") == nullptr);
  CHECK(in_view(shown, "Exit lecture mode"));
  CHECK(shown.find("More tools") == nullptr);
  CHECK(shown.beginning("A's log") != "nothing");
  shown.type('1');
  CHECK(is_open(shown, "State"));
  CHECK(shown.app.drawn_scale() == 1.125f);
  press_key(shown, ImGuiKey_Escape);
  CHECK_FALSE(shown.app.presenting());
  shown.press("Lecture mode");
  shown.press("Exit lecture mode");
  CHECK(shown.app.drawn_scale() == 1);
}

TEST_CASE("workspace: the header never cuts the longest built-in title") {
  const auto all = all_builtins();
  const auto longest =
      std::max_element(all.begin(), all.end(), [](const BuiltinScenario& a, const BuiltinScenario& b) {
        return std::string(a.title).size() < std::string(b.title).size();
      });
  Shown shown("quorum-loss", 0, 1440);
  shown.open_course();
  shown.press("Log replication");  // "Back to the lesson" takes room as well.
  REQUIRE(shown.app.load_scenario_by_id(longest->id));
  for (const int width : {1440, 1280, 1200, 1024, 768, 390}) {
    CAPTURE(width);
    shown.start(width, 844);
    shown.settle();
    const SemanticItem* picker = shown.find("Scenario");
    const Rect box{{static_cast<float>(picker->x), 0}, {static_cast<float>(picker->x + picker->width), 56}};
    const std::vector<LayoutBox> boxes = record_frame(shown);
    std::string drawn;
    for (const LayoutBox& text : boxes)
      if (text.kind == LayoutBox::Kind::text && box.contains(text.rect.middle())) drawn += text.name + " ";
    CHECK_MESSAGE(drawn.find(longest->title) != std::string::npos, drawn);
  }
}

}  // namespace paxoscope::ui::workspace_test
