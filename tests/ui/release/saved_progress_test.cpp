// Settings and a progress link in the format of each release still open whole.
#include <doctest/doctest.h>

#include <string>

#include "tests/files.h"
#include "ui/app/settings.h"
#include "ui/screens/common/progress.h"

namespace saved_progress_test {

using namespace paxoscope::ui;

/// Makes the calling test case run once for each release.
std::string fixture(const std::string& name) {
  std::string release;
  SUBCASE("0.0.2") release = "94a3fe2";
  SUBCASE("0.1.0") release = "6f9e6d80";
  SUBCASE("0.2.0") release = "a6b796cd";
  SUBCASE("0.3.0") release = "4b5bd5d4";
  SUBCASE("0.4.0") release = "a58d9801";
  SUBCASE("0.5.0") release = "399863af";
  SUBCASE("0.6.0") release = "6a78ff73";
  SUBCASE("0.7.0") release = "b8a68595";
  return source_text("tests/compat/" + release + "/" + name);
}

const paxoscope::ui::Progress kSaved = {
    {"raft-one-entry", "omni-chain"}, "raft-five-logs", 3, 8, {{1, 0, 20811}, {9, 1, 20790}}};

TEST_CASE("settings that the release saved keep every value") {
  const Settings settings = read_settings(fixture("settings.txt"));
  CHECK(settings.progress == kSaved);
  CHECK(settings.theme == ThemeName::projector);
  CHECK_FALSE(settings.letter_keys);
  CHECK(settings.lab);
  CHECK(settings.speed == 2.0F);
  CHECK(settings.width == 1280);
  CHECK(settings.height == 720);
  CHECK(settings.hidden == std::vector<std::string>{"Heartbeat"});
}

TEST_CASE("a progress link that the release wrote keeps every lesson and review") {
  const std::string link = fixture("progress-link.txt");
  CHECK(read_progress_link(link) == kSaved);
}

}  // namespace saved_progress_test
