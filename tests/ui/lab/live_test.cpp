// The lab on a recording that grows: following, pausing, detaching, saving and the limit.
#include <doctest/doctest.h>

#include <string>

#include "base/text.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui::live_test {

using Need = LiveSession::Need;

constexpr const char* kHeader = R"({"trace":1,"protocol":"raft-both","servers":[1,2,3],"t":0})"
                                "\n";

std::string elected(ServerId server, int term) {
  return concat(R"({"s":)", server, R"(,"t":)", term * 400'000, R"(,"k":"state","role":"leader","promised":)",
                term, R"(,"first":1,"entries":[{"label":"x=1","epoch":1}],"decided":1})", "\n");
}

struct Live : Shown {
  explicit Live(int width = 1440, int height = 900) : Shown(App::Fixed(), width, height) {
    REQUIRE(app.open_live(kHeader).has_value());
    session().set_servers("14:32:21", {{1, "127.0.0.1:7101", "leader", 12'000, 3'800},
                                       {2, "127.0.0.1:7102", "candidate", 2'500'000, 400},
                                       {3, "server-three.example:7103", "", 0, 0, "it is not running"}});
    append(elected(1, 1));
  }
  LiveSession& session() { return *app.live_session(); }
  void append(const std::string& lines) {
    session().append(lines);
    app.wake();
    settle();
  }
};

TEST_CASE("live: the playhead follows until it is moved, and the recording goes on") {
  Live live;
  CHECK(live.value("Event") == "1 / 1");
  CHECK(live.value("Connection") == "Live");
  CHECK(live.find("1 of 3 servers is responding") != nullptr);
  CHECK(live.value("Server B now") == "Silent");
  CHECK(live.find("Back to live") == nullptr);
  for (const char* control : {"Pause", "Step back", "Jump to start"}) {
    live.press(control);
    const std::string before = live.value("Event");
    live.append(elected(1, 2));
    CHECK(live.value("Event") != before);
    CHECK(live.value("Event").front() == before.front());
    live.press("Back to live");
    CHECK(live.value("Event").front() == live.value("Event").back());
  }

  std::string saved;
  live.app.platform().share = [&](const ShareRequest& request) { saved = request.text; };
  live.press("Save the trace");
  CHECK(saved == kHeader + elected(1, 1) + elected(1, 2) + elected(1, 2) + elected(1, 2));
}

TEST_CASE("live: a lost connection keeps the recording, and Detach stops it") {
  Live live;
  live.session().set_reconnecting("No server can be reached.");
  live.append("");
  CHECK(live.value("Connection") == "Reconnecting");
  CHECK(live.value("Connection lost").starts_with("No server can be reached."));
  live.press("Detach");
  CHECK(live.session().need() == Need::nothing);
  live.append(elected(2, 2));
  CHECK(live.value("Connection") == "Recorded");
  CHECK(live.value("Event") == "1 / 1");
  live.press("Attach");
  CHECK(live.session().need() == Need::events);
  live.append(elected(2, 2));
  CHECK(live.value("Event") == "2 / 2");
  REQUIRE(live.app.load_scenario_by_id("quorum-loss"));
  CHECK(live.app.live_session() == nullptr);
}

TEST_CASE("live: a recording that has ended is replaced only when the user is not looking back") {
  Live live;
  SUBCASE("it is full") {
    live.press("Pause");
    // Blank lines reach the limit in bytes far more quickly than events reach theirs.
    const std::string padding = std::string((size_t{1} << 20) - 1, ' ') + "\n";
    for (size_t bytes = 0; bytes < LiveSession::kMaxBytes; bytes += padding.size())
      live.session().append(padding);
    live.append("");
    CHECK(live.value("Not recording").starts_with("The recording is full."));
  }
  SUBCASE("a line is malformed") {
    live.append("{\"s\":\n");
    CHECK(live.value("Not recording").starts_with("The trace cannot be read"));
  }
  CHECK(live.session().need() == Need::nothing);
  live.press("Back to live");
  CHECK(live.session().need() == Need::new_recording);
}

TEST_CASE("layout: the live view") {
  for (const auto& [width, height] : {std::pair(1440, 900), {1280, 720}, {800, 700}, {390, 844}}) {
    Live live(width, height);
    const auto check = [&live, width = width](const char* moment) {
      const std::string faults = layout_faults_of(live, {});
      CHECK_MESSAGE(faults.empty(), concat(moment, " at ", width, "\n", faults));
    };
    live.press("Pause");
    check("paused");
    live.open_tool("Servers");
    check("servers");
    live.append(elected(2, 1));
    live.session().set_reconnecting("No server can be reached.");
    live.press("Detach");
    live.press("Attach");
    check("violated and reconnecting");
    CHECK(live.find("Invariant violated") != nullptr);
  }
}

}  // namespace paxoscope::ui::live_test
