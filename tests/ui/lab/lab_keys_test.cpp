// The keys that act on a run, and those that the two lecture modes share.
#include "engine/run/run_inputs.h"
#include "scenarios/builtin.h"
#include "tests/ui/lab/lab_user.h"
#include "tests/ui/shifted_keys.h"
#include "ui/kit/open_menu.h"

namespace paxoscope::ui::lab_keys_test {

using subjects_test::Lab;

std::vector<ActionKind> performed(Shown& shown) {
  std::vector<ActionKind> kinds;
  for (const auto& entry : shown.app.run()->journal()) kinds.push_back(entry.action.kind);
  return kinds;
}

void open_first_lesson(Shown& shown) {
  shown.app.use({});  // Otherwise a user of the lab gets the lesson there.
  shown.app.open(required(start_run(find_builtin("raft-one-entry")->toml, {})));
  REQUIRE(shown.app.lesson_screen().go_to(1));
  shown.settle();
  REQUIRE(shown.app.lesson_screen().in_front());
}

TEST_CASE("keys: an action takes one key, and then a server's letter or number") {
  Lab lab;
  SUBCASE("in a step-by-step view") {}
  SUBCASE("in a lecture") {
    lab.type('q');
  }
  std::vector<ActionKind> expected = performed(lab);
  const auto check = [&](const char* keys, ActionKind kind, ServerId server) {
    INFO(std::string(keys));
    type_text(lab, keys);
    expected.push_back(kind);
    REQUIRE(performed(lab) == expected);
    CHECK(lab.app.run()->journal().back().action.a == server);
    CHECK(lab.find("Back") != nullptr);  // Everything has not opened.
  };
  check("va", ActionKind::propose, 1);
  check("cc", ActionKind::crash, 3);
  check("r3", ActionKind::restart, 3);
  check("EB", ActionKind::fire, 2);  // Caps Lock changes nothing.
  type_text(lab, "xde");
  press_key(lab, ImGuiKey_Enter);
  expected.push_back(ActionKind::partition);
  REQUIRE(performed(lab) == expected);
  CHECK(lab.app.run()->journal().back().action.groups[0] == (server_bit(4) | server_bit(5)));
  check("h", ActionKind::heal_all, 0);
  check("xax", ActionKind::partition, 0);

  lab.type('c');
  REQUIRE(lab.find("Cancel") != nullptr);
  press_key(lab, ImGuiKey_Escape);
  lab.type('a');
  CHECK(performed(lab) == expected);
  CHECK(lab.find("Back") != nullptr);
}

TEST_CASE("keys: with Shift, an action's letter selects a server or opens a menu") {
  Lab lab;
  type_shifted(lab, 'C');
  CHECK(lab.find("Cancel") == nullptr);
  CHECK(lab.find("Server C")->state == 1);
  type_shifted(lab, 'X');
  CHECK(menu_is_open());
  lab.type('c');
  CHECK(lab.find("Cancel") == nullptr);
}

TEST_CASE("keys: the Enter that applies a partition delivers no message") {
  Lab lab(1440, 900);
  type_text(lab, "vb");
  lab.press("View: Everything");
  lab.type('6');
  press_key(lab, ImGuiKey_DownArrow);
  type_text(lab, "xe");
  press_key(lab, ImGuiKey_Enter);
  CHECK(performed(lab) == std::vector{ActionKind::propose, ActionKind::partition});
}

TEST_CASE("keys: the search ends the blanking") {
  Lab lab;
  for (const char key : {'q', '.', '/'}) lab.type(key);
  press_key(lab, ImGuiKey_Escape);
  CHECK(lab.find("Show the screen again") == nullptr);
}

TEST_CASE("keys: Enter applies a partition in What if too") {
  Lab lesson;
  open_first_lesson(lesson);
  type_text(lesson, "qwxb");
  press_key(lesson, ImGuiKey_Enter);
  CHECK(lesson.value("Your changes") == "Cut off B");
}

TEST_CASE("keys: both lecture modes step, blank the screen and show a QR code by the same keys") {
  Lab shown;
  SUBCASE("the lab's") {
    type_text(shown, "ca");
  }
  SUBCASE("a lesson's") {
    open_first_lesson(shown);
  }
  int codes = 0;
  shown.app.platform().share = [&](const ShareRequest& request) {
    codes += request.kind == ShareKind::qr_code;
  };
  shown.type('q');
  REQUIRE(shown.app.presenting());
  const std::string first = shown.headline();
  press_key(shown, ImGuiKey_PageDown);
  const std::string second = shown.headline();
  REQUIRE(first != second);
  for (const char forward : {' ', 'n'}) {
    shown.type('p');
    CHECK(shown.headline() == first);
    shown.type(forward);
    CHECK(shown.headline() == second);
    CHECK_FALSE(shown.app.playing());
  }
  for (const char blanks : {'.', 'b'}) {
    shown.type(blanks);
    CHECK(shown.app.semantics().items().size() == 1);
    press_key(shown, ImGuiKey_PageDown);
    CHECK(shown.headline() == second);
  }
  shown.type('k');
  CHECK(codes == 0);
  shown.type('i');
  CHECK(codes == 1);
}

TEST_CASE("keys: a tool that is chosen in the search opens") {
  Lab lab;
  lab.app.platform().use_source_line = [](const cmd::UseSourceLine&) {};
  type_text(lab, "ca");
  press_key(lab, ImGuiKey_PageDown);
  type_text(lab, "/source tool");
  press_key(lab, ImGuiKey_Enter);
  CHECK((lab.find("Debug this event") != nullptr || lab.says("No handler ran")));
}

}  // namespace paxoscope::ui::lab_keys_test
