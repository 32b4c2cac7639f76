// The desktop app on a live cluster and on a growing trace, without a window, a thread or a socket.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "base/text.h"
#include "tests/files.h"
#include "tests/ui/shown.h"
#include "ui/app/open_files.h"
#include "ui/desktop/cluster_follower.h"
#include "ui/desktop/file_tail.h"
#include "ui/desktop/live_url.h"
#include "ui/desktop/trace_follower.h"

namespace paxoscope::ui::following_test {

constexpr const char* kHeader = R"({"trace":1,"protocol":"raft-both","servers":[1,2],"t":0})"
                                "\n";

std::string elected(ServerId server, int term) {
  return concat(R"({"s":)", server, R"(,"t":)", term * 400'000, R"(,"k":"state","role":"leader","promised":)",
                term, "}\n");
}

std::string status(const std::string& first_directory = "a") {
  return concat(
      R"({"status":{"utc_us":0,"servers":[{"id":1,"at":"127.0.0.1:7101","problem":"","page":9101,"directory":")",
      first_directory,
      R"(","role":"leader"},{"id":2,"at":"127.0.0.1:7102","problem":"","page":9102,"directory":"b","role":"follower"}]}})",
      "\n");
}

struct Watching : Shown {
  Watching() : Shown(App::Fixed()) { REQUIRE_FALSE(follower.next_request()->continues); }
  void receive(const std::string& lines) {
    follower.take_lines(lines);
    app.wake();
    settle();
  }
  ClusterFollower follower{app, {{.port = 9101}}};
};

struct Tailing : Shown {
  explicit Tailing(const std::string& obstacle = "")
      : Shown(App::Fixed()),
        follower(app, *required(open_recorded_files(app, {&file, 1})), file.text, obstacle) {
    settle();
  }
  void receive(const std::string& lines) {
    follower.take_lines(lines, "14:32:21");
    app.wake();
    settle();
  }
  NamedText file{"one.jsonl", kHeader + elected(1, 1) + elected(1, 2)};
  TraceFollower follower;
};

TEST_CASE("desktop: a live view's URL is understood or refused") {
  for (const char* url : {"http://127.0.0.1:9101/", " http://127.0.0.1:9101 ", "127.0.0.1:9101/live"})
    CHECK(live_url(required(parse_live_url(url)).address) == "http://127.0.0.1:9101/");
  CHECK(live_url(required(parse_live_url("http://[::1]:9101/")).address) == "http://[::1]:9101/");
  for (const char* url : {"", "9101", "http://127.0.0.1/", "http://127.0.0.1:70000/",
                          "https://127.0.0.1:9101/", "http://127.0.0.1:9101/keys/NAME"})
    CHECK(parse_live_url(url).error().text.find("is not the URL of a live view") != std::string::npos);
  CHECK(parse_live_url("http://one.example:9101/").error().text.find("paxoscope watch") != std::string::npos);
  CHECK(names_live_view("http://127.0.0.1:9101/"));
  CHECK_FALSE(names_live_view("http://127.0.0.1:8080/#v1/empty-lab/raft"));
}

TEST_CASE("desktop: a URL's token goes to its own port, and to no other") {
  CHECK_FALSE(parse_live_url("http://127.0.0.1:9099/?token=0f HTTP/1.1"));
  Shown shown{App::Fixed()};
  ClusterFollower follower(shown.app, required(parse_live_url("http://127.0.0.1:9099/?token=0f")));
  CHECK(follower.next_request().value_or(LiveRequest()).token == "0f");
  follower.take_lines(status() + kHeader + status());
  follower.take_end("Closed.");
  CHECK(follower.next_request().value_or(LiveRequest()).servers ==
        std::vector<ServerAddress>{{.port = 9099}});
}

TEST_CASE("desktop: the recording continues from another server when its own stops") {
  Watching live;
  live.receive(status() + kHeader + elected(1, 1) + status());
  CHECK(live.value("Server A now") == "leader");
  live.follower.take_end("Closed.");
  const LiveRequest second = *live.follower.next_request();
  CHECK(second.servers.front().port == 9102);
  CHECK(second.continues);
  CHECK_FALSE(second.keeps_trying);

  live.follower.take_end("Refused.");
  live.receive("");
  CHECK(live.value("Connection lost").starts_with("Refused."));
  CHECK(live.follower.next_request()->keeps_trying);
  live.receive(status() + elected(2, 2));
  CHECK(live.value("Connection") == "Live");
  CHECK(live.value("Event") == "2 / 2");

  live.press("Detach");
  CHECK_FALSE(live.follower.wants_connection());
  CHECK_FALSE(live.follower.next_request().has_value());
  live.press("Attach");
  CHECK(live.follower.next_request()->continues);
  live.app.load(nullptr);
  CHECK(live.follower.is_finished());
  CHECK(live.follower.error().empty());
}

TEST_CASE("desktop: another cluster on the same ports gets a new recording") {
  Watching live;
  live.receive(status() + kHeader + elected(1, 5) + status("new") + elected(2, 1));
  CHECK(live.value("Event") == "1 / 1");
  CHECK_FALSE(live.follower.wants_connection());
  CHECK_FALSE(live.follower.next_request()->continues);
  live.receive(status("new") + kHeader + elected(2, 1) + status("new") + elected(2, 2));
  CHECK(live.value("Event") == "2 / 2");
}

TEST_CASE("desktop: a cluster that cannot be opened is an error") {
  Watching live;
  std::string expected;
  SUBCASE("unreachable") {
    live.follower.take_end(expected = "Refused.");
  }
  SUBCASE("no trace") {
    live.receive("<html>\n");
    expected = "The cluster's trace cannot be read";
  }
  SUBCASE("a damaged status") {
    live.receive("{\"status\":{\"servers\":7}}\n");
    expected = "The server's status cannot be read";
  }
  SUBCASE("no server to watch") {
    for (int i = 0; i < 20; ++i)
      live.follower.take_lines(
          R"({"status":{"utc_us":0,"servers":[{"id":0,"at":"127.0.0.1:7101","problem":"it is down"}]}})"
          "\n");
    expected = "No server can be watched. 127.0.0.1:7101: it is down.";
  }
  CHECK(live.follower.is_finished());
  CHECK(live.follower.error().starts_with(expected));
  CHECK(live.app.live_session() == nullptr);
}

TEST_CASE("desktop: a recording becomes live when its file grows") {
  Tailing trace;
  trace.receive("");
  CHECK(trace.app.live_session() == nullptr);
  SUBCASE("the playhead follows") {
    trace.receive(elected(2, 3));
    CHECK(trace.value("Event") == "3 / 3");
    trace.open_tool("Recording");
    CHECK(trace.app.semantics().text().find("the recording has grown") != std::string::npos);
    trace.open_tool("Servers");
    CHECK(trace.find("Following the file") != nullptr);
    trace.press("Detach");
    CHECK_FALSE(trace.follower.wants_lines());
  }
  SUBCASE("unless the user has moved it") {
    trace.app.lab_screen().apply(cmd::SeekEvent{1});
    trace.receive(elected(2, 3));
    CHECK(trace.value("Event") == "1 / 3");
  }
  SUBCASE("a damaged line leaves an ordinary recording") {
    trace.receive(elected(2, 3) + "{\n");
    CHECK(trace.follower.is_finished());
    CHECK(trace.app.live_session() == nullptr);
    CHECK(trace.value("Event") == "0 / 3");
    CHECK(trace.app.semantics().text().find("one.jsonl:5") != std::string::npos);
  }
}

TEST_CASE("desktop: a growing trace that cannot be followed says why") {
  Tailing trace("It is too long.");
  trace.receive(elected(2, 3));
  CHECK(trace.follower.is_finished());
  CHECK(trace.value("Event") == "0 / 2");
  CHECK(trace.app.semantics().text().find("It is too long.") != std::string::npos);
}

TEST_CASE("desktop: a trace that is replaced before it has grown says so") {
  Tailing trace;
  trace.follower.take_end("It has been replaced.");
  trace.receive("");
  CHECK(trace.follower.is_finished());
  CHECK(trace.app.semantics().text().find("It has been replaced.") != std::string::npos);
}

TEST_CASE("desktop: a file's tail has whole lines, and notices another file") {
  const test::Scratch scratch;
  const std::string path = scratch.file("trace.jsonl");
  std::ofstream(path) << "one\ntw";
  FileTail tail(path, "one\n");
  CHECK(required(tail.read()).empty());
  std::ofstream(path, std::ios::app) << "o\nunfinished";
  CHECK(required(tail.read()) == "two\n");
  std::ofstream(path) << "one\ntwo\nthree\n";  // A restarted server removes its unfinished line.
  CHECK(required(tail.read()) == "three\n");
  std::ofstream(path) << "a longer trace\nof another cluster\n";
  CHECK_FALSE(tail.read().has_value());
  std::filesystem::remove(path);
  CHECK_FALSE(tail.read().has_value());
}

}  // namespace paxoscope::ui::following_test
