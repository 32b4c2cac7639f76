// What the lab shows at a violation.
#include "tests/ui/input.h"

namespace paxoscope::ui::violation_test {

// B's x=7 is decided at index 2 in an event that changes D's futures and the end of its log.
constexpr char kCancelledTooEarly[] = R"(
title = "cancelled-never without F5.sync"
duration = "676ms"
without = ["F5.sync"]
[cluster]
servers = 4
election_timeout = "65041us"
resend = "305692us"
priorities = [1, 2, 2, 0]
delta_after = 1
read_quorum = 2
write_quorum = 3
[network]
latency = ["4859us", "7476us"]
loss = "14.5%"
[disk]
latency = ["626us", "6965us"]
[[client]]
server = "D"
start = "73397us"
think = "483448us"
timeout = "105894us"
operations = 8
keys = 1
[[client]]
server = "D"
start = "37770us"
think = "12843us"
timeout = "446439us"
stay = true
operations = 1
keys = 1
[[step]]
at = "204ms"
do = ["isolate D"]
[[step]]
at = "210ms"
do = ["latency B>C 231.756ms"]
[[step]]
at = "248ms"
do = ["latency B>C 7.476ms"]
[[step]]
at = "293ms"
do = ["heal all"]
[[step]]
at = "312ms"
do = ["only D"]
[[step]]
at = "463ms"
do = ["heal all"]
)";

TEST_CASE("violation: Logs and Futures show the entry and the future that it is about") {
  Shown shown(kCancelledTooEarly);
  shown.app.set_size(280, 844, 1);
  press_key(shown, ImGuiKey_End);
  REQUIRE(shown.app.run()->violations().at(0).text.starts_with("x=7 at index 2 is decided"));
  const std::string indexes = shown.value("Indexes in view");
  CHECK_MESSAGE((indexes.starts_with("1 to ") || indexes.starts_with("2 to ")), indexes);
  CHECK_MESSAGE(!indexes.starts_with("1 to 7"), "this window must be too narrow for all entries");
  shown.app.set_size(1440, 900, 1);
  shown.app.show_lab_view(Subject::futures);
  shown.settle();
  CHECK(shown.value("Comparison").find("was wrong: x=7 at index 2 is decided") != std::string::npos);
  shown.press("View: Everything");
  shown.open_tool("Futures");
  CHECK(shown.value("Selected future").find("x=7") != std::string::npos);
}

}  // namespace paxoscope::ui::violation_test
