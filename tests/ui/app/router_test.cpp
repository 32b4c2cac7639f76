// The router: moving between screens without losing a run, and the home screen.
#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/builtin.h"
#include "tests/ui/input.h"
#include "ui/kit/layout_recorder.h"

namespace paxoscope::ui::router_test {

/// An App as it is on a first visit.
struct Visit : Shown {
  explicit Visit(int width = 1440, int height = 900) : Shown(App::Fixed(), width, height) {
    app.load(nullptr);
    settle();
  }
  /// Draws frames for `seconds` and returns whether the last one asked for another.
  bool wait(double seconds) {
    bool more = false;
    for (int frame = 0; frame < static_cast<int>(seconds * 10); ++frame) more = app.frame(now += 0.1);
    return more;
  }
  void crash_a() {
    REQUIRE(app.run()->perform({.kind = ActionKind::crash, .a = 1}).has_value());
    refresh();
  }
};

TEST_CASE("router: the main button starts the introductory lesson, and later continues where the user left") {
  CHECK(App().at_home());
  Visit visit;
  const BuiltinScenario* introduction = find_builtin("what-is-consensus");
  const BuiltinScenario& first = introduction != nullptr ? *introduction : all_builtins().front();
  visit.press(std::string("Start: ") + first.title);
  REQUIRE(visit.app.lesson_screen().in_front());
  CHECK(visit.app.lesson_screen().scenario().id == first.id);

  REQUIRE(visit.app.lesson_screen().go_to(3));
  visit.settle();
  const Run* run = visit.app.run();
  int opened = 0;
  visit.app.platform().open_scenario = [&](const std::string& /*id*/) { return ++opened > 0; };
  visit.press("Home");
  CHECK(visit.app.at_home());
  visit.press(std::string("Continue: ") + first.title);
  CHECK(opened == 0);
  CHECK(visit.app.run() == run);
  CHECK(visit.find("Open the lab") != nullptr);
}

TEST_CASE("router: every topic card opens a lesson") {
  Visit visit;
  for (const char* topic : {"Raft", "Paxos", "PBFT", "OmniPaxos", "Reconfiguration"}) {
    std::string id;
    visit.app.platform().open_scenario = [&](const std::string& chosen) { return !(id = chosen).empty(); };
    visit.press(std::string("Topic: ") + topic);
    CAPTURE(id);
    REQUIRE(find_builtin(id) != nullptr);
    CHECK(find_builtin(id)->minutes > 0);
  }
}

TEST_CASE("router: a lesson with a protocol that it was not written for opens in the lab") {
  Visit visit;
  const auto opens_as_lesson = [&](const char* id, const RunOptions& options) {
    visit.app.open(required(Run::create(required(load_scenario(find_builtin(id)->toml, id)), options)));
    visit.settle();
    return visit.app.lesson_screen().in_front();
  };
  CHECK_FALSE(opens_as_lesson("vector-clocks", {"raft", 1, {}}));
  CHECK(visit.app.semantics().text().find("This scenario was written for Paxos.") != std::string::npos);
  CHECK(opens_as_lesson("two-phase-commit", {"2pc", 1, {}}));
  CHECK_FALSE(opens_as_lesson("two-phase-commit", {"raft", 1, {}}));
  CHECK_FALSE(opens_as_lesson("two-phase-commit",
                              {.protocol = "2pc", .switches_off = {}, .right = RightSide{"3pc"}}));
  CHECK(visit.app.semantics().text().find("written for another comparison") != std::string::npos);
  CHECK(opens_as_lesson("raft-timing", {"raft", 1, {}}));
  for (const char* right : {"omnipaxos", kNobody})
    CHECK_FALSE(
        opens_as_lesson("raft-timing", {.protocol = "raft", .switches_off = {}, .right = RightSide{right}}));
}

TEST_CASE("router: the one side that a comparison's opening example shows is not off script in the lab") {
  Visit visit;
  visit.app.open(required(Run::create(
      required(load_scenario(find_builtin("byzantine-quorums")->toml, "byzantine-quorums")), {})));
  visit.settle();
  visit.press("Open the lab");
  REQUIRE(visit.app.run()->beside() == nullptr);
  REQUIRE(visit.find("Next step") != nullptr);  // The Script panel is open.
  CHECK(visit.app.semantics().text().find("Off script") == std::string::npos);
}

TEST_CASE("router: the lab, a lesson and practice all keep their state while other sections are shown") {
  Visit visit;
  visit.press("Show: Lab");
  REQUIRE(visit.app.run() != nullptr);
  CHECK(visit.app.run()->scenario().id == "lab");
  CHECK(visit.app.run()->options().protocol == "omnipaxos");
  visit.crash_a();
  const Run* lab_run = visit.app.run();

  visit.press("Show: Course");
  visit.press("Log replication");
  REQUIRE(visit.app.lesson_screen().go_to(2));
  visit.settle();
  REQUIRE(visit.app.open_exam("practice-9-1-3").has_value());
  visit.settle();
  visit.press("Answer: These quorums are unsafe");
  visit.press("Check");

  visit.press("Show: Reference");
  visit.press("Show: Lab");
  CHECK(visit.app.run() == lab_run);
  CHECK(lab_run->journal().size() == 1);
  CHECK_FALSE(visit.app.standing().has_value());
  visit.press("Show: Practice");
  CHECK(visit.find("Next question") != nullptr);
  visit.press("Show: Course");
  visit.press("Continue: Log replication");
  CHECK(visit.app.standing()->id == "raft-one-entry");
  CHECK(visit.app.lesson_screen().step() == 1);
}

TEST_CASE("router: what was done to a lesson's run in the lab outlives the lesson") {
  Visit visit;
  visit.press("Show: Course");
  visit.press("Log replication");
  visit.press("Open the lab");
  visit.crash_a();
  visit.press("Show: Course");
  visit.press("Leader election");
  visit.press("Show: Lab");
  CHECK(visit.app.run()->scenario().id == "raft-one-entry");
  CHECK(visit.app.run()->journal().size() == 1);
}

TEST_CASE(
    "router: lecture mode and exams have no navigation, and a phone has a Menu button everywhere else") {
  Visit visit(390, 844);
  for (const char* section : {"Course", "Reference", "Practice", "Lab"}) {
    visit.press("Menu");
    visit.press(section);
  }
  CHECK(visit.find("Play") != nullptr);
  visit.open_course();
  visit.press("What is consensus?");
  CHECK(visit.find("Menu") != nullptr);
  visit.start();
  visit.type('q');
  CHECK(visit.find("Home") == nullptr);
  REQUIRE(visit.app.open_exam("exam-9-1-2").has_value());
  visit.settle();
  CHECK(visit.find("Home") == nullptr);
  CHECK(visit.count("Show: ") == 0);
}

TEST_CASE("router: the help card links to the manual") {
  Visit visit;
  ShareRequest asked;
  visit.app.platform().share = [&](const ShareRequest& request) { asked = request; };
  visit.press("Help and shortcuts");
  visit.press("Open the manual");
  CHECK(share_id(asked) == "manual");
  CHECK(asked.text == "index");
}

TEST_CASE("home: the simulation goes through its phases without a violation, and repeats") {
  Shell shell;
  HomeDemo demo;
  std::vector<size_t> phases;
  for (int frame = 0; frame < 215; ++frame) {
    shell.now_s += 0.1;
    CHECK(demo.advance(shell));
    const Run& run = *demo.run();
    REQUIRE_FALSE(run.violated());
    size_t reached = 0;
    for (const LessonStep& step : run.lesson()) reached += step.state != LessonState::to_come ? 1 : 0;
    if (phases.empty() || phases.back() != reached) phases.push_back(reached);
    if (frame != 195) continue;  // The last caption says that all servers agree again.
    for (const ServerId server : {2, 3, 4, 5})
      CHECK(log_text(run.world(), server) == log_text(run.world(), 1));
  }
  CHECK(phases == std::vector<size_t>{1, 2, 3, 4, 1});
}

TEST_CASE("home: the animation labels one message at a time") {
  Visit visit(1280, 720);
  visit.app.set_reduced_motion(false);
  size_t most = 0;
  for (int frame = 0; frame < 200; ++frame) {
    const LayoutRecorder recorder;
    visit.app.frame(visit.now += 0.1);
    size_t labels = 0;
    for (const LayoutBox& box : recorder.boxes)
      labels += box.kind == LayoutBox::Kind::label && box.name.find('=') == std::string::npos ? 1 : 0;
    most = std::max(most, labels);
  }
  CHECK(most == 1);
}

TEST_CASE("home: frames are drawn only while the animation plays and is visible") {
  Visit visit(1280, 400);
  CHECK_FALSE(visit.wait(1));  // Reduced motion.
  CHECK(visit.find("Leader election") != nullptr);
  visit.app.set_reduced_motion(false);
  CHECK(visit.wait(0.5));
  press_key(visit, ImGuiKey_End);
  CHECK_FALSE(visit.wait(0.5));
  visit.app.semantics().activate(visit.find("Pause the animation")->id);
  visit.wait(0.5);
  press_key(visit, ImGuiKey_Home);
  CHECK_FALSE(visit.wait(1));
}

TEST_CASE("home: cutting a link stops the script, and the run can be opened in the lab") {
  Visit visit;
  CHECK(visit.find("Open in the lab") == nullptr);
  visit.press(visit.beginning("Link A"));
  visit.press("Open in the lab");
  Run* run = visit.app.run();
  REQUIRE(run != nullptr);
  CHECK(run->journal().size() == 1);
  run->run_to_end();
  CHECK_FALSE(run->violated());
  CHECK(log_text(run->world(), 1) !=
        log_text(run->world(), 5));  // The script would have healed the partition.
}

}  // namespace paxoscope::ui::router_test
