// The layout of the steps of random stories, on small and magnified screens.
#include <doctest/doctest.h>

#include <map>
#include <string>
#include <vector>

#include "tests/effort.h"
#include "tests/lab/story/random_user.h"
#include "tests/ui/lab/lab_user.h"

namespace paxoscope::ui::subjects_test {

/// Returns the labels of the servers' rows.
std::vector<std::string> server_rows(Lab& lab) {
  std::vector<std::string> rows;
  for (const SemanticItem& item : lab.app.semantics().items())
    if (std::string label = label_of(lab.app.semantics(), item); label.starts_with("Row "))
      rows.push_back(label);
  return rows;
}

void check_random_story(uint64_t seed) {
  // The last is 1280×720 at 200% zoom.
  constexpr ImVec2 kSizes[] = {{1440, 900}, {1280, 720}, {390, 844}, {640, 360}};
  Rng rng(seed);
  const char* protocol =
      story_test::kVariants[seed % 3 != 0 ? 0 : seed / 3 % std::size(story_test::kVariants)];
  const ImVec2 size = kSizes[seed % std::size(kSizes)];
  Lab lab(static_cast<int>(size.x), static_cast<int>(size.y));
  const Scenario scenario = required(load_scenario(story_test::random_scenario(protocol, rng), "test"));
  lab.app.load(required(Run::create(scenario, {protocol, seed, {}})));
  lab.to(1'000'000);
  lab.app.show_lab_view(Subject::logs);
  std::string done;
  INFO("seed ", seed, ", ", std::string(protocol), " with ", scenario.world.servers.size(), " at ", size.x,
       ":", done);
  for (int number = 1; number <= 3; ++number) {
    for (const std::string& action : story_test::random_actions(*lab.app.run(), rng, number))
      if (lab.app.run()->perform(required(parse_action(action)))) done += concat(" ", action, ";");
    lab.refresh();
    for (uint64_t presses = number == 3 ? 10 : rng.below(6); presses > 0; --presses) {
      lab.check_layout();
      press_key(lab, ImGuiKey_PageDown);
    }
  }
}

TEST_CASE("story layout: no step of a random story clips or overlaps, with 3 to 9 servers") {
  for (uint64_t seed = 1; seed <= effort(400, 36, 12); ++seed) check_random_story(seed);
}

TEST_CASE("story layout: in a partition, a leader's card covers no other server's ballot") {
  check_random_story(14);
}

TEST_CASE("story layout: a link's tag stays inside a low cluster view") {
  check_random_story(151);
}

TEST_CASE("story layout: a server keeps its row, and rows merge only if they would not fit") {
  for (const uint32_t servers : {5U, 9U}) {
    Lab lab(390, 844);
    lab.change(cmd::SetServers{servers});
    lab.press("Crash the leader");
    const std::vector<std::string> first = server_rows(lab);
    CHECK((first.size() == servers) == (servers == 5));
    for (int press = 0; press < 5; ++press) {
      press_key(lab, ImGuiKey_PageDown);
      // In the election's table, every server has a ballot of its own.
      if (!lab.says("Own ballot")) CHECK(server_rows(lab) == first);
    }
  }
}

}  // namespace paxoscope::ui::subjects_test
