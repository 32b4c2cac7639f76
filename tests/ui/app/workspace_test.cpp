// The lab's arrangement, presenter mode, and the lab without a simulator.
#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "tests/ui/reference/typing.h"
#include "ui/kit/layout_recorder.h"
#include "ui/screens/common/builtins.h"

namespace paxoscope::ui::workspace_test {

using reference_test::in_view;
using reference_test::press_key;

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
  const char* const needs_simulator[] = {
      "Protocol",      "Inject fault",         "Next",
      "Model checker", "Compare side by side", "Create a lesson from this run"};
  for (const std::string label : needs_simulator) CHECK_MESSAGE(shown.find(label) != nullptr, label);
  shown.app.load_source(std::make_unique<StoredRun>(*shown.app.run()));
  shown.settle();
  CHECK(shown.app.run() == nullptr);
  for (const std::string label : needs_simulator) CHECK_MESSAGE(shown.find(label) == nullptr, label);

  CHECK(shown.find("Link A–B")->role == static_cast<uint32_t>(SemanticRole::text));

  shown.press("Step forward");
  CHECK(shown.value("Event") == "1 / 39");
  shown.type('v');
  shown.press("Jump to end");
  CHECK(shown.value("Event") == "39 / 39");
  CHECK(shown.find("Compare") != nullptr);
  for (const char key : std::string("1234567xlrr")) shown.type(key);
  shown.press("Jump to start");
  shown.press("Play");
  CHECK(shown.app.shown_us() > 0);

  std::string figure;
  shown.app.platform().share = [&](const ShareRequest& request) { figure = request.text; };
  shown.press("Share");
  CHECK(shown.find("Copy a link to this moment") == nullptr);
  shown.press("Export the cluster view");
  CHECK(figure.find("<svg") != std::string::npos);
}

TEST_CASE(
    "workspace: at 1366 x 768 the inspector shows all of a server's variables, and scrolls on to the "
    "invariants") {
  Shown shown("quorum-loss", 2, 1440);
  shown.start(1366, 768);
  shown.settle();
  shown.press("Inspect A");
  const std::vector<Field> fields = shown.app.run()->observe({}).servers.front().fields;
  REQUIRE(fields.size() >= 16);
  for (const Field& field : fields)
    CHECK_MESSAGE(in_view(shown, field.name) == !field.variable.empty(), field.name);
  shown.press("Implementation details");
  CHECK(in_view(shown, "Incarnation"));
  const std::string invariant = shown.app.run()->observe({}).checks.at(5).name;
  CHECK_FALSE(in_view(shown, invariant));
  shown.press("Scroll to: Invariants");
  CHECK(in_view(shown, invariant));
}

TEST_CASE("workspace: a control in the inspector scrolls into view when it gets the keyboard focus") {
  Shown shown("quorum-loss", 0, 1440);
  shown.start(1280, 600);
  for (int i = 0; i < 50 && shown.count("Rule ") == 0; ++i) press_key(shown, ImGuiKey_RightArrow);
  const std::string chip = shown.beginning("Rule ");
  REQUIRE(shown.find(chip) != nullptr);
  REQUIRE_FALSE(in_view(shown, chip));
  shown.app.semantics().focus(shown.find(chip)->id);
  shown.settle();
  CHECK(in_view(shown, chip));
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
  CHECK(shown.app.drawn_scale() == 1.5f);
  CHECK(shown.find("Show: Course") == nullptr);
  CHECK(in_view(shown, "Exit presenter mode"));
  shown.type('1');
  CHECK(shown.find("Logs") != nullptr);
  press_key(shown, ImGuiKey_Escape);
  CHECK_FALSE(shown.app.presenting());
  shown.press("Presenter mode");
  shown.press("Exit presenter mode");
  CHECK(shown.app.drawn_scale() == 1);
}

TEST_CASE("workspace: the header never cuts the longest built-in title") {
  const auto all = all_builtins();
  const auto longest =
      std::max_element(all.begin(), all.end(), [](const BuiltinScenario& a, const BuiltinScenario& b) {
        return std::string(a.title).size() < std::string(b.title).size();
      });
  Shown shown("quorum-loss", 0, 1440);
  shown.press("Scenario");
  shown.press("Log replication");  // "Back to the lesson" takes room as well.
  REQUIRE(shown.app.load_scenario_by_id(longest->id));
  for (const int width : {1440, 1280, 1200, 1024, 768, 390}) {
    CAPTURE(width);
    shown.start(width, 844);
    shown.settle();
    const SemanticItem* picker = shown.find("Scenario");
    const Rect box{{static_cast<float>(picker->x), 0}, {static_cast<float>(picker->x + picker->width), 56}};
    const LayoutRecorder recorder;
    shown.app.frame(shown.now += 0.02);
    std::string drawn;
    for (const LayoutBox& text : recorder.boxes)
      if (text.kind == LayoutBox::Kind::text && box.contains(text.rect.middle())) drawn += text.name + " ";
    CHECK_MESSAGE(drawn.find(longest->title) != std::string::npos, drawn);
  }
}

}  // namespace paxoscope::ui::workspace_test
