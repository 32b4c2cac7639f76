// A run of `paxoscope test` in the lab: its verdict, its story, its prints, and their layout.
#include <doctest/doctest.h>

#include "base/text.h"
#include "tests/files.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shifted_keys.h"
#include "ui/app/open_files.h"
#include "ui/views/recording/verbatim_text.h"

namespace paxoscope::ui::failure_test {

constexpr const char* kLateAppend = "tests/fuzz/corpus/trace/tested-run.jsonl";
constexpr const char* kCrashedRun = "tests/fuzz/corpus/trace/tested-crash.jsonl";
constexpr const char* kSample = "public/sample-failure.jsonl";

std::string replaced(std::string text, std::string_view from, std::string_view to) {
  const size_t at = text.find(from);
  REQUIRE(at != std::string::npos);
  return text.replace(at, from.size(), to);
}

struct ShownTest : Shown {
  Recording* recording = nullptr;

  explicit ShownTest(const std::string& text, int width = 1440, int height = 900)
      : Shown("quorum-loss", 0, 1440) {
    start(width, height);
    open(text);
    settle();
  }
  void open(const std::string& text) {
    const NamedText file{"seed-17.jsonl", text};
    const auto opened = open_recorded_files(app, {&file, 1});
    REQUIRE(opened);
    recording = *opened;
  }
  [[nodiscard]] uint64_t story(size_t number) const {
    return recording->tested_run()->story[number - 1].event;
  }
  /// Returns whether a label or a value contains `words`.
  bool says(std::string_view words) { return app.semantics().text().find(words) != std::string::npos; }
};

TEST_CASE("failure: the lab opens at the violation, with the verdict, the removed entry and the message") {
  ShownTest shown(source_text(kLateAppend));
  CHECK(shown.recording->event() == shown.story(4));
  CHECK(shown.value("Failed: A late AppendEntries made S1 remove entry 9, which it had acknowledged.") ==
        "raft1, seed 17");
  CHECK(shown.find("Unsafe") != nullptr);
  CHECK(shown.value("Links") == "Partition S0, S1 | S2");
  CHECK(shown.value("Source of the logs") == "read from the program's memory");
  CHECK(shown.beginning("S1's log").find("9 1000009 removed") != std::string::npos);
  CHECK(shown.value("The late AppendEntries from S0 to S1") == "matches S1's log");
  CHECK(shown.value("The late message from S0 to S1") == "Raft.AppendEntries");
  CHECK(shown.value("Entries") == "[{2 1000007} {2 1000008}] (end at index 8)");
  CHECK(shown.value("AppendEntries entries 7–8 from S0 to S1") == "in flight, delayed");
  CHECK(shown.beginning("Arrow: AppendEntries (entries 7–8) from S0 to S1, held for 640 ms") != "nothing");
  CHECK(shown.find("Failed check: acknowledged entries stay") != nullptr);
}

TEST_CASE("failure: the lab opens with the verdict's two states side by side") {
  const std::string text = replaced(source_text(kLateAppend), R"("k":"violation",)",
                                    R"("k":"violation","states":[["","Original","Copy"],["tickets","256",0],)"
                                    R"(["seat 4","Ada","Ada","ignored"],["short"]],)");
  for (const int width : {1440, 390}) {
    ShownTest shown(text, width);
    CHECK(shown.value("tickets") == "Original: 256; Copy: 0");
    CHECK(shown.value("seat 4") == "Original: Ada; Copy: Ada");
  }
  CHECK(!ShownTest(source_text(kLateAppend)).says("The two states"));
}

TEST_CASE("failure: the story is followed by its cards, its numbers on the timeline, and N and P") {
  ShownTest shown(source_text(kLateAppend));
  click_item(shown, "Step 2: S1 acknowledges entries 7–9");
  CHECK(shown.recording->event() == shown.story(2));
  CHECK(shown.value("Success") == "true");
  CHECK(shown.find("Entries") == nullptr);
  CHECK(shown.value("AppendEntries from S0 to S1") == "matches S1's log");
  CHECK((shown.find("Safe") != nullptr && shown.beginning("Failed: A late") != "nothing"));
  click_item(shown, "Step 1 on the timeline");
  CHECK(shown.recording->event() == shown.story(1));
  CHECK(shown.value("The late AppendEntries from S0 to S1") == "S1's log ends at index 6");
  for (const auto& [key, step] : {std::pair('p', 1U), {'n', 2}, {'n', 3}, {'n', 4}, {'n', 4}, {'p', 3}}) {
    shown.type(key);
    CHECK(shown.recording->event() == shown.story(step));
  }
}

TEST_CASE("failure: no view calls a server by its letter") {
  ShownTest shown(source_text(kLateAppend));
  type_shifted(shown, 'V');
  const auto check_names = [&shown] {
    const std::vector<LayoutBox> boxes = record_frame(shown);
    std::string all = " ";
    for (const LayoutBox& box : boxes) all += box.name + " ";
    for (const SemanticItem& item : shown.app.semantics().items())
      all += concat(label_of(shown.app.semantics(), item), " ",
                    shown.app.semantics().text().substr(item.value_at, item.value_length), " ");
    for (const char* letter : {" B ", " B,", " B'", " B:", " C ", " C,", " C'", " C:", "–B", "–C"})
      CHECK_MESSAGE(all.find(letter) == std::string::npos,
                    all.substr(std::max<size_t>(std::min(all.find(letter), all.size()), 40) - 40, 80));
  };
  for (const size_t step : {2U, 4U}) {
    shown.recording->seek(shown.story(step));
    shown.app.run_changed();
    for (const char* tool : {"State", "Prints", "Failure", "Recording", "Terms", "History", "Differences"}) {
      shown.open_tool(tool);
      check_names();
    }
    for (const char* control : {"Why?", "Simulated time", "Event order"}) {
      shown.press(control);
      check_names();
    }
  }
  shown.type('y');
  check_names();
}

TEST_CASE("failure: prints are listed verbatim, filtered, and lead to their events") {
  ShownTest shown(source_text(kLateAppend));
  const std::string label = concat("Print at event ", shown.story(3));
  CHECK(shown.value(label) == "S0 commitIndex=9 +1");
  click_item(shown, "Show prints");
  CHECK(shown.find(label) == nullptr);
  shown.open_tool("Prints");
  CHECK(shown.value("Prints listed") == "7 lines");
  click_item(shown, "S0: S0 **applies** `9`\\x1b[0m");
  CHECK(shown.recording->event() == shown.story(3));
  click_item(shown, "Prints of S1");
  CHECK(shown.value("Prints listed") == "3 of 7 lines");
  click_item(shown, "Filter the prints");
  type_text(shown, "APPEND");
  CHECK(shown.value("Prints listed") == "2 of 7 lines");
  CHECK(shown.recording->event() == shown.story(3));
  CHECK(verbatim_lines("one two three", 9) == std::vector<std::string_view>{"one two ", "three"});
  CHECK(verbatim_lines("日志日志", 5) == std::vector<std::string_view>{"日志", "日志"});
}

TEST_CASE("failure: a run that passed has a tick, and its prints follow the playhead") {
  std::string text = R"({"trace":1,"protocol":"raft","servers":[1,2,3],"test":{"seed":3}})"
                     "\n";
  for (int i = 1; i <= 5000; ++i)
    text += concat(R"({"s":1,"k":"print","t":)", i, R"(,"text":"line )", i, "\"}\n");
  ShownTest shown(text + R"({"k":"passed","text":"All is well."})"
                         "\n");
  CHECK(shown.find("Passed: All is well.") != nullptr);
  CHECK((!shown.offers_tool("Failure") && shown.find("Replay command") == nullptr));
  CHECK((shown.find("A: line 5000") != nullptr && shown.count("A: line") < 40));
  shown.recording->seek(2500);
  shown.refresh();
  CHECK((shown.find("A: line 2500") != nullptr && shown.find("A: line 5000") == nullptr));
  CHECK(layout_faults_of(shown) == "");
}

TEST_CASE("failure: the buttons copy the command, and open the lesson and the same bug") {
  ShownTest shown(source_text(kLateAppend));
  std::string copied;
  shown.app.platform().share = [&](const ShareRequest& request) {
    copied = concat(share_id(request), ": ", request.text);
  };
  click_item(shown, "Replay command");
  CHECK(copied == "command: paxoscope test --replay seed-17.toml");
  CHECK(shown.value("Notice").find("paxoscope test --replay seed-17.toml") != std::string::npos);
  shown.press("Dismiss the notice");

  click_item(shown, "The same bug in our Raft");
  REQUIRE(shown.app.run() != nullptr);
  CHECK(shown.app.run()->options().switches_off == std::vector<std::string>{"R3.conflict"});
  shown.app.run()->run_to_end();
  CHECK(shown.app.run()->violated());
  click_item(shown, "Back to the test run");
  CHECK((shown.app.run() == nullptr && shown.recording->event() == shown.story(4)));

  click_item(shown, "See the lesson");
  CHECK(shown.app.lesson_screen().in_front());
  CHECK(shown.app.lesson_screen().scenario().id == "raft-log-repair");
  shown.press("Show: Lab");
  CHECK(shown.beginning("Failed: A late") != "nothing");
}

TEST_CASE(
    "failure: every switch that a check can name has a counterexample, and unknown names lead nowhere") {
  const std::string text = source_text(kLateAppend);
  ShownTest shown(replaced(replaced(text, "R3.conflict", "R99.none"), "raft-log-repair", "../lab.toml"));
  CHECK((shown.find("The same bug in our Raft") == nullptr && shown.find("See the lesson") == nullptr));
  for (const char* rule : {"R1.once", "R1.durable", "R2.uptodate", "R3.previous", "R4.durable", "R4.number",
                           "R5.term", "R6.last_new", "R13.commit"}) {
    shown.open(replaced(text, "R3.conflict", rule));
    shown.settle();
    shown.press("The same bug in our Raft");
    REQUIRE_MESSAGE(shown.app.run() != nullptr, rule);
    CHECK(shown.app.run()->options().switches_off == std::vector<std::string>{rule});
  }
}

TEST_CASE("failure: a crash shows its stack, and inferred logs say so") {
  ShownTest shown(source_text(kCrashedRun));
  CHECK(shown.find("Failed") != nullptr);
  CHECK(shown.says("(*Raft).InstallSnapshot;   raft.go:412"));
  CHECK(shown.find("Logs, as last heard") != nullptr);
  CHECK(!shown.says("removed"));
}

TEST_CASE("failure: on a phone the verdict and the story come first, and an event shows the cluster") {
  ShownTest shown(source_text(kLateAppend), 390, 844);
  CHECK(shown.find("Server S0") == nullptr);
  for (const char* label :
       {"See the lesson", "Replay command", "Step 4: S1 gets the old message and removes 9"}) {
    REQUIRE_MESSAGE(shown.find(label) != nullptr, label);
    CHECK(shown.find(label)->height >= 44);
  }
  click_item(shown, "Step 2: S1 acknowledges entries 7–9");
  CHECK(shown.recording->event() == shown.story(2));
  CHECK((shown.find("Server S0") != nullptr && shown.beginning("S1's log") != "nothing"));
  click_item(shown, "Show the failure");
  CHECK(shown.find("How it happened") != nullptr);
}

TEST_CASE("failure: the home screen leads to the sample, which is a late AppendEntries") {
  ShownTest shown(source_text(kCrashedRun));
  shown.app.show_home();
  shown.settle();
  shown.app.platform().open_scenario = [&shown](const std::string& id) {
    if (id == kSampleFailureLink) shown.open(source_text(kSample));
    return true;
  };
  click_item(shown, "Open: Debug your own Raft");
  REQUIRE(!shown.app.at_home());
  CHECK(shown.recording->warnings().empty());
  CHECK(shown.recording->all_violations().front().check == "ack-kept");
  for (const char* label :
       {"See the lesson", "Replay command", "The same bug in our Raft", "Step 1 on the timeline"})
    CHECK_MESSAGE(shown.find(label) != nullptr, label);
  CHECK(shown.says(" removed"));
  CHECK(!shown.says("your program"));
  CHECK(shown.value("How it happened").empty());

  std::string page;
  shown.app.platform().share = [&](const ShareRequest& request) { page = request.text; };
  for (const auto& [width, height] : {std::pair(390, 844), {1280, 720}}) {
    shown.start(width, height);
    shown.open(source_text(kSample));
    shown.settle();
    click_item(shown, "How to test your own code");
    CHECK(std::exchange(page, "") == "own-code");
  }
  CHECK(shown.find(shown.recording->tested_run()->advice)->height >= 3 * 19);
}

TEST_CASE("layout: a tested run at each event of its story") {
  for (const char* path : {kLateAppend, kCrashedRun, kSample})
    for (const auto& [width, height] :
         {std::pair(1440, 900), {1280, 720}, {800, 1000}, {390, 844}, {844, 390}}) {
      ShownTest shown(source_text(path), width, height);
      const std::string where = concat(path, " at ", width, ", ");
      const auto check = [&](const std::string& what) {
        const std::string faults = layout_faults_of(shown);
        CHECK_MESSAGE(faults.empty(), concat(where, what, "\n", faults));
      };
      check("as it opens");
      for (const char* tool : {"Prints", "State", "Failure"}) {
        shown.open_tool(tool);
        check(tool);
      }
      if (shown.find("Tools") != nullptr) shown.press("Tools");
      for (size_t step = shown.recording->tested_run()->story.size(); step > 0; --step) {
        check(concat("step ", step));
        shown.type('p');
      }
    }
}

}  // namespace paxoscope::ui::failure_test
