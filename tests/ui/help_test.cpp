// The cards over the views: whole at any size, and what does not fit scrolls.
#include "tests/ui/shown.h"
#include "ui/kit/draw.h"

namespace paxoscope::ui {
namespace {

struct Size {
  int width, height;
};
constexpr Size kSizes[] = {{1440, 900}, {1280, 720}, {1024, 768}, {768, 1024},
                           {390, 844},  {844, 390},  {568, 320}};

/// Turns the wheel over the card as far as it goes.
void to_end(Shown& shown, std::string_view close) {
  const SemanticItem* button = shown.find(close);
  REQUIRE(button != nullptr);
  CHECK(button->height >= 32);  // what is outside of the view is not registered
  shown.point({static_cast<float>(button->x), static_cast<float>(button->y + 80)}, -100);
}

/// Whole, and above the foot of the view.
bool seen_whole(Shown& shown, std::string_view label, int height, const Size& view) {
  const SemanticItem* item = shown.find(label);
  return item != nullptr && item->height >= height && item->y + item->height <= view.height - 8;
}

TEST_CASE("every line of the help has its room, and what does not fit can be scrolled to") {
  for (const Size& size : kSizes) {
    CAPTURE(size.width);
    Shown shown(main_fixture(), size.width, size.height);
    shown.choose("Help and shortcuts");
    const std::string_view longest = "show chosen values (global view)";
    const SemanticItem* line = shown.find(longest);
    REQUIRE(line != nullptr);
    CHECK(static_cast<float>(line->width) >= px(104) + text_width(Font::regular, 13, longest));
    const bool fingers_first = phone();  // a phone has no keys
    CHECK(seen_whole(shown, fingers_first ? "Mouse and touch" : "play or pause", 24, size));
    to_end(shown, "Close help");
    CHECK(seen_whole(shown, fingers_first ? "close or deselect" : "Mouse and touch", 24, size));
  }
}

TEST_CASE("a scroll bar that is dragged down moves the map up") {
  Shown shown("quorum-loss", 0, 1440);
  shown.open_course();
  const auto first_lesson = [&] { return shown.find(shown.beginning("Log replication")); };
  REQUIRE(first_lesson() != nullptr);
  const int before = first_lesson()->y;
  shown.point({1436, 200});
  ImGui::GetIO().MouseDown[0] = true;
  shown.point({1436, 200});
  shown.point({1400, 210});
  REQUIRE(first_lesson() != nullptr);
  CHECK(first_lesson()->y < before - 10);
}

TEST_CASE("every mark of the legend can be scrolled to") {
  for (const Size& size : kSizes) {
    CAPTURE(size.width);
    Shown shown(main_fixture(), size.width, size.height);
    phone() ? shown.choose("Legend") : shown.press("Full legend");
    CHECK(seen_whole(shown, "leader", 24, size));
    to_end(shown, "Close the legend");
    CHECK(seen_whole(shown, "decided up to here", 24, size));
  }
}

}  // namespace
}  // namespace paxoscope::ui
