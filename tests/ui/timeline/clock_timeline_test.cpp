// The timeline's Clocks mode, and the same diagram in a lesson.
#include "base/text.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "ui/app/open_files.h"

namespace paxoscope::ui::clock_timeline_test {
namespace {

void act_in_lab(Shown& lab, std::initializer_list<const char*> actions) {
  for (const char* action : actions) REQUIRE(lab.app.run()->perform(*parse_action(action)));
  lab.refresh();
}

/// Returns the event that the question is about; null if it is not in view.
const SemanticItem* asked_event(Shown& lab) {
  const std::string question = lab.beginning("Which events are concurrent with ");
  const size_t begin = question.rfind(' ') + 1;
  return lab.find("Event " + question.substr(begin, question.size() - begin - 1));
}

TEST_CASE("clock timeline: selecting an event tells its past, its future and what is concurrent") {
  Shown lab("title = 't'\nprotocols = ['register']\nduration = '1s'\n");
  lab.press("Logical clocks");
  CHECK(lab.find("No message has been sent yet.") != nullptr);
  act_in_lab(lab, {"propose A x=1", "propose C x=2", "deliver 1", "deliver 5"});
  lab.press("Event B1");
  CHECK(lab.app.run()->event() == 3);
  CHECK(lab.value("Event C1").ends_with("timestamp 1"));
  CHECK(lab.value("Which events are concurrent with B1?").empty());
  lab.press("Reveal: Which events are concurrent with B1?");
  CHECK(lab.value("Which events are concurrent with B1?") == "Of the events shown: C1.");
  CHECK(lab.value("Event A1").ends_with("timestamp 1; past"));
  CHECK(lab.value("Event B1").starts_with("receives "));
  CHECK(lab.value("Event B1").ends_with("from A1; timestamp 2; selected"));
  CHECK(lab.value("Event B2").starts_with("sends "));
  CHECK(lab.value("Event B2").ends_with("timestamp 3; future"));
  CHECK(lab.value("Event A2").ends_with("timestamp 4; future"));
  CHECK(lab.value("Event C1").ends_with("timestamp 1; concurrent"));
  lab.press("Vector clocks");
  CHECK(lab.value("Event A2").ends_with("[2,2,0]; future"));

  // On a branch, A hears from C instead.
  act_in_lab(lab, {"deliver 3", "deliver 4"});
  lab.press(lab.beginning("Reveal: "));
  CHECK(lab.value("Event A2").ends_with("[2,0,1]; concurrent"));
  lab.press("Event order");
  CHECK(lab.find("Event A2") == nullptr);
}

TEST_CASE("clock timeline: the example asks about a first election, and another event hides the answer") {
  Shown lab("lab", 0, 1440);
  for (const char* name : {"Logical clocks", "Both clocks", "Show an example"}) lab.press(name);
  CHECK(lab.value("Event C2").ends_with("L=3 [1,0,2]; selected"));
  lab.press("Reveal: Which events are concurrent with C2?");
  CHECK(lab.value("Which events are concurrent with C2?") == "Of the events shown: A2, A3, B1–B4.");
  for (const char* name : {"Event B1", "Event C2", "Show timestamps"}) lab.press(name);
  CHECK(lab.value("Which events are concurrent with C2?").empty());
  CHECK(lab.value("Event C2").find("timestamp") == std::string::npos);
  lab.press("Undo: restore the previous run");
  CHECK(lab.app.run()->scenario().world.servers.size() == 5);
}

TEST_CASE(
    "clock timeline: the search opens the example, maximized, and an export hides what the screen does") {
  for (const int width : {1280, 390}) {
    Shown lab(App::Fixed(), width, width == 390 ? 844 : 720);
    lab.app.load(nullptr);
    lab.settle();
    for (const char character : std::string("/vector clocks")) lab.type(character);
    lab.press("Vector clocks in the lab");
    CHECK(lab.find("Restore") != nullptr);
    CHECK(lab.value("Event C2").ends_with("timestamp [1,0,2]; selected"));
    CHECK(layout_faults_of(lab) == "");

    std::string svg;
    lab.app.platform().share = [&](const ShareRequest& request) { svg = request.text; };
    const auto exports = [&](const char* words) {
      lab.app.lab_screen().apply(cmd::Share{ShareKind::timeline_svg});
      return svg.find(words) != std::string::npos;
    };
    lab.press("Event B1");
    CHECK(exports("concurrent with B1?"));
    CHECK_FALSE(exports("; past"));
    CHECK(exports("[1,1,0]"));
    for (const char* name : {"Reveal: Which events are concurrent with B1?", "Show timestamps"})
      lab.press(name);
    CHECK(exports("; past"));
    CHECK_FALSE(exports("[1,1,0]"));
  }
}

TEST_CASE("layout: the timeline's marks and the history's writes, where they are crowded") {
  for (const char* id : {"two-phase-commit", "figure-7"}) {
    Shown lab(App::Fixed(), 1280, 720);
    REQUIRE(lab.app.load_scenario_by_id(id));
    lab.to(400'000);
    lab.press("Maximize the tool");
    for (const PanelId panel : {PanelId::history, PanelId::timeline}) {
      lab.app.lab_screen().apply(cmd::ShowPanel{panel});
      lab.refresh();
      const std::string faults = layout_faults_of(lab);
      CHECK_MESSAGE(faults.empty(), concat(id, "\n", faults));
    }
  }
}

TEST_CASE("layout: the clocks' discs, where the timeline is large") {
  for (const int servers : {3, 5}) {
    Shown lab(
        concat("title = 't'\nduration = '1s'\nprotocols = ['raft']\n[cluster]\nservers = ", servers).c_str());
    lab.start(1280, 1280);
    lab.to(900'000);
    for (const char* name : {"Logical clocks", "Both clocks"}) lab.press(name);
    CHECK(layout_faults_of(lab) == "");
    lab.press(lab.beginning("Reveal: "));
    CHECK(layout_faults_of(lab) == "");
    REQUIRE(asked_event(lab) != nullptr);
    CHECK(asked_event(lab)->height >= 36);
  }
}

TEST_CASE("clock timeline: a recording has clocks too") {
  Shown lab("quorum-loss", 0, 1440);
  const NamedText file{"run.jsonl", R"({"trace":1,"servers":[1,40]}
{"s":1,"t":900,"k":"send","to":40,"m":1,"name":"Ping"}
{"s":40,"t":2000,"k":"receive","m":1}
)"};
  REQUIRE(open_recorded_files(lab.app, {&file, 1}));
  lab.settle();
  for (const char* name : {"Logical clocks", "Vector clocks", "Event A1"}) lab.press(name);
  lab.press(lab.beginning("Reveal: "));
  CHECK(lab.value("Event 40.1") == "receives Ping from A1; timestamp [1,1]; future");
}

TEST_CASE("clock timeline: a lesson's events can be selected, except while a question is open") {
  Shown shown{App::Fixed()};
  REQUIRE(shown.app.load_scenario_by_id("logical-clocks"));
  shown.app.open(std::move(*Run::create(shown.app.run()->scenario(), {})));
  shown.settle();
  shown.type(' ');
  CHECK(shown.value("Event B1").ends_with("selected"));
  shown.press("Event A1");
  CHECK(shown.value("Event B1").ends_with("future"));
  for (int i = 0; i < 2 && shown.find("Show what happens") == nullptr; ++i) {
    shown.type(' ');
    CHECK(shown.find("Event C1") != nullptr);
    CHECK(shown.find_control("Event C1") == nullptr);
    CHECK(shown.find("Selected event") == nullptr);
  }
}

TEST_CASE("layout: the timeline's clocks, which keep the selected event in view") {
  for (const auto& size : {std::pair{1440, 900}, {1280, 720}, {390, 844}}) {
    for (const auto& cluster : {std::pair{"omnipaxos", 5}, {"pbft", 4}, {"raft", 9}}) {
      Shown lab(concat("title = 't'\nduration = '1s'\nprotocols = ['", cluster.first,
                       "']\n[cluster]\nservers = ", cluster.second, "\n[[client]]\nserver = 'A'\n")
                    .c_str());
      lab.start(size.first, size.second);
      lab.settle();
      if (lab.find("Logical clocks") == nullptr) lab.open_tool("Timeline");
      lab.press("Logical clocks");
      for (const TimeUs time_us : {900'000, 300'000}) {
        lab.to(time_us);
        for (const char* clock : {"Lamport clocks", "Vector clocks", "Both clocks"}) {
          lab.press(clock);
          if (lab.count("Reveal: ") != 0) lab.press(lab.beginning("Reveal: "));
          const std::string faults = layout_faults_of(lab);
          CHECK_MESSAGE(faults.empty(), concat(cluster.first, " at ", size.first, "\n", faults));
          CHECK(asked_event(lab) != nullptr);
        }
      }
    }
  }
}

TEST_CASE("layout: the lessons on clocks show every event at every step") {
  for (const auto& size : {std::pair{1440, 900}, {1280, 720}, {390, 844}}) {
    for (const char* id : {"logical-clocks", "vector-clocks"}) {
      Shown shown(App::Fixed(), size.first, size.second);
      REQUIRE(shown.app.load_scenario_by_id(id));
      shown.app.open(std::move(*Run::create(shown.app.run()->scenario(), {})));
      shown.settle();
      int pictures = 0;
      for (int press = 0; press < 16 && shown.count("Event ") != 0; ++press, ++pictures) {
        CHECK_MESSAGE(shown.find("Event A1") != nullptr, concat(id, " at ", size.first, ", ", press));
        CHECK(layout_faults_of(shown) == "");
        if (shown.find_control("Show what happens") != nullptr)
          shown.press("Show what happens");
        else
          shown.type(' ');
      }
      CHECK(pictures >= 6);
    }
  }
}

TEST_CASE("layout: a phone shows a hard question with separate events from its first event on") {
  Shown shown(App::Fixed(), 390, 844);
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    REQUIRE(shown.app.open_exam(concat("practice-textbook-hard-17b-", seed, "-1")));
    shown.settle();
    const int events = shown.count("Event ");
    CHECK(events > static_cast<int>(shown.app.exam_screen().moment().event));
    for (const char* first : {"Event A1", "Event B1", "Event C1", "Event D1"})
      CHECK(shown.find(first) != nullptr);
    CHECK(layout_faults_of(shown) == "");
    shown.type('1');
    shown.press("Check");
    CHECK(layout_faults_of(shown) == "");
  }
}

TEST_CASE("layout: a phone shows every event of a hard question on clocks") {
  Shown shown(App::Fixed(), 390, 844);
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    REQUIRE(shown.app.open_exam(concat("practice-hard-17-", seed, "-1")));
    shown.settle();
    CHECK(shown.count("Event ") == static_cast<int>(shown.app.exam_screen().moment().event));
    CHECK(layout_faults_of(shown) == "");
    shown.type('1');
    shown.press("Check");
    CHECK(layout_faults_of(shown) == "");
  }
}

}  // namespace
}  // namespace paxoscope::ui::clock_timeline_test
