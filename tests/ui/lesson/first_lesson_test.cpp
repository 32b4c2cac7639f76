// The introductory lesson: its picture follows the run, and shows nothing that the text has not explained.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "base/text.h"
#include "scenarios/builtin.h"
#include "tests/lab/fixture.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shown.h"
#include "ui/screens/lesson/host/handout.h"

namespace paxoscope::ui::first_lesson_test {

struct Reader : Shown {
  Reader(int width, int height, const char* id = "what-is-consensus") : Shown(App::Fixed(), width, height) {
    app.open(required(Run::create(test::load_file(id), {})));
    settle();
  }
  std::string values() {
    return concat(value("A's value"), " | ", value("B's value"), " | ", value("C's value"));
  }
  std::string places() {
    std::string all;
    for (const char* name : {"Server A", "Server B", "Server C"}) {
      REQUIRE(find(name) != nullptr);
      all += concat(find(name)->x, ",", find(name)->y, " ");
    }
    return all;
  }
};

void check_no_jargon(const std::string& words) {
  for (const char* jargon : {"1\u00b7", "allot", "romise", "roposer", "Prepare", "ccept", "hosen"})
    CHECK_MESSAGE(words.find(jargon) == std::string::npos, std::string(jargon));
}

TEST_CASE("first lesson: the picture shows what each server stores and what each client was told") {
  Reader reader(1280, 720);
  CHECK(reader.values() == "ship | cancel | cancel");
  CHECK(reader.value("The warehouse") == "Server A told us: \u201cShip the order.\u201d");
  CHECK(reader.value("The customer") == "Server C told me: \u201cOrder cancelled.\u201d");
  CHECK(reader.beginning("The parcel goes out") != "nothing");
  reader.press("Rewind and do it right");
  CHECK(reader.values() == "no value | no value | no value");
  CHECK(reader.find("The warehouse") == nullptr);
  reader.press("Next");
  CHECK(reader.value("The warehouse").starts_with("We asked server A"));
  CHECK(reader.find("Message from A to B") != nullptr);
  reader.press("Next");
  CHECK(reader.values() == "ship, decided | ship, decided | no value");
  reader.press("Next");
  reader.press("Answer: ship");
  CHECK(reader.value("The customer") == "Server C told me: \u201cToo late to cancel.\u201d");
  CHECK(reader.beginning("The parcel goes out") == "nothing");
  reader.press("Next");
  CHECK(reader.values() == "ship, decided | ship, decided | ship, decided");
}

TEST_CASE("first lesson: the servers stay in place, and no screen shows a term of Paxos") {
  for (const ImVec2 size : {ImVec2{1440, 900}, ImVec2{1280, 720}, ImVec2{390, 844}}) {
    Reader reader(static_cast<int>(size.x), static_cast<int>(size.y));
    const std::string places = reader.places();
    for (int screen = 0; screen < 11; ++screen, reader.type(' ')) {
      INFO(size.x, ", screen ", screen);
      if (reader.find("One last question") == nullptr) CHECK(reader.places() == places);
      std::string words = reader.app.semantics().text();
      for (const LayoutBox& box : record_frame(reader)) words += box.name;
      check_no_jargon(words);
    }
  }
}

TEST_CASE("first lesson: its handout has the same picture") {
  const Reader reader(1280, 720);
  const std::string sheet = required(lesson_sheet(test::load_file("what-is-consensus"), {}));
  CHECK(sheet.find("Too late to cancel.") != std::string::npos);
  CHECK(sheet.find("ballot") == std::string::npos);
}

TEST_CASE("first lesson: the task is solved in the same picture") {
  Reader reader(1280, 720);
  for (int screen = 0; screen < 11; ++screen) reader.type(' ');
  for (const char* name : {"Your turn", "Crash a server", "Server A", "Crash a server", "Server B"})
    reader.press(name);
  CHECK(reader.value("C's value") == "no value");
  CHECK(reader.beginning("Solved in 2 moves.") != "nothing");
}

TEST_CASE("every lesson with an opening example says that its story restarts") {
  for (const BuiltinScenario& builtin : all_builtins()) {
    if (std::string_view(builtin.toml, builtin.size).find("[lesson.hook]") == std::string_view::npos)
      continue;
    Reader reader(1280, 720, builtin.id);
    const bool has_several_screens = std::string_view(builtin.id) == "cloudflare-outage";
    for (int screen = 0; has_several_screens && screen < 3; ++screen) reader.press("Next");
    CHECK_MESSAGE(reader.beginning("Rewind and ") != "nothing", std::string(builtin.id));
    reader.press(reader.beginning("Rewind and "));
    for (int screen = 0; screen < (has_several_screens ? 4 : 1); ++screen) reader.press("Back");
    CHECK(reader.value("Back") == "unavailable");
  }
}

}  // namespace paxoscope::ui::first_lesson_test
