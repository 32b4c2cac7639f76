// What the pictures of a story's steps keep when room is short, and how they use the room that they have.
#include <doctest/doctest.h>

#include <algorithm>
#include <cfloat>
#include <string>
#include <vector>

#include "scenarios/builtin.h"
#include "tests/ui/lab/lab_user.h"

namespace paxoscope::ui::subjects_test {

std::vector<LayoutBox> drawn_boxes(Shown& shown, LayoutBox::Kind kind) {
  const LayoutRecorder recorder;
  shown.app.frame(shown.now += 0.02);
  std::vector<LayoutBox> boxes = recorder.boxes;
  std::erase_if(boxes, [&](const LayoutBox& box) { return box.kind != kind; });
  return boxes;
}

/// Returns the places at which exactly these words are drawn.
std::vector<LayoutBox> drawn_words(Shown& shown, std::string_view words) {
  std::vector<LayoutBox> boxes = drawn_boxes(shown, LayoutBox::Kind::text);
  std::erase_if(boxes, [&](const LayoutBox& box) { return box.name != words; });
  return boxes;
}

void act_in(Lab& lab, const std::string& action) {
  lab.change(cmd::Perform{required(parse_action(action))});
}

TEST_CASE("step pictures: a low-water mark beyond the columns is pointed to, with its index") {
  for (const int width : {1280, 390}) {
    Lab lab(width, 844);
    act_in(lab, "isolate A");
    for (int value = 3; value <= 8; ++value) act_in(lab, concat("propose A z=", value));
    lab.app.show_lab_view(Subject::futures);
    lab.settle();
    const std::string mark = lab.beginning("A's low-water mark");
    CHECK(lab.value(mark).ends_with(", outside the entries shown"));
    CHECK(drawn_words(lab, mark).empty());
    CHECK(drawn_words(lab, mark + ", before index 2").size() == 1);
    lab.check_layout();
  }
}

TEST_CASE("step pictures: both sides of a comparison show more than their last entry") {
  for (const int width : {1440, 1280, 390}) {
    Lab lab(width, 900);
    lab.change(cmd::CompareWith{RightSide{"raft"}});
    act_in(lab, "crash A");
    for (int press = 0; press < 20; ++press) press_key(lab, ImGuiKey_PageDown);
    CAPTURE(width);
    CHECK(drawn_words(lab, "x=1").size() == 10);
  }
}

TEST_CASE("step pictures: on a phone, every step of a Raft election has the Term column") {
  Lab lab(390, 844);
  lab.change(cmd::SetProtocol{"raft"});
  act_in(lab, "crash A");
  for (int press = 0; press < 6; ++press) {
    INFO(lab.headline());
    CHECK(drawn_words(lab, "Term").size() == 1);
    press_key(lab, ImGuiKey_PageDown);
  }
}

TEST_CASE("step pictures: a lesson's stacked sides are called left and right") {
  for (const int width : {390, 768}) {
    Lab lab(width, 1024);
    lab.app.open(
        required(Run::create(required(load_scenario(find_builtin("omni-behind")->toml, "test")), {})));
    lab.settle();
    CHECK(drawn_words(lab, "Left: OmniPaxos").size() == 1);
  }
}

TEST_CASE("step pictures: a lecture's reconfiguration fills its room, and keeps its places") {
  Lab lab;
  for (const char* label : {"Members", "Add a server", "Lecture mode"}) lab.press(label);
  std::vector<Rect> first;
  for (int press = 0; press < 5; ++press) {
    INFO(lab.headline());
    std::vector<Rect> places;
    float left = FLT_MAX, right = 0;
    for (const LayoutBox& server : drawn_boxes(lab, LayoutBox::Kind::server)) {
      places.push_back(server.rect);
      left = std::min(left, server.rect.min.x);
      right = std::max(right, server.rect.max.x);
    }
    CHECK(right - left > 0.6f * drawn_boxes(lab, LayoutBox::Kind::cluster).at(0).rect.width());
    const LayoutBox title = drawn_words(lab, "Configuration 2").at(0);
    places.push_back(title.rect);
    CHECK(title.size >= 14);
    if (press == 0) CHECK_FALSE(drawn_words(lab, "x=1").empty());  // A migration takes the logs' place.
    for (const LayoutBox& entry : drawn_words(lab, "x=1")) CHECK(entry.size >= 14);
    if (press == 0) first = places;
    CHECK(places == first);
    lab.check_layout();
    press_key(lab, ImGuiKey_PageDown);
  }
}

}  // namespace paxoscope::ui::subjects_test
