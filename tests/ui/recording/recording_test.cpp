// Recordings in the lab: opening, stepping, searching, findings and layout.
#include <doctest/doctest.h>

#include "base/text.h"
#include "engine/recording/live_trace.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "ui/app/open_files.h"

namespace paxoscope::ui::recording_test {

constexpr const char* kTwoLeaders = R"({"trace":1,"protocol":"my-raft","terms":true,"servers":[1,2,40]}
{"s":1,"t":0,"k":"state","role":"leader","promised":7,"entries":["x=1"]}
{"s":1,"t":900,"k":"send","to":40,"m":1,"name":"AppendEntries","epoch":7}
{"s":40,"t":2000,"k":"receive","m":1}
{"s":2,"t":3000,"k":"state","role":"leader","promised":7}
{"s":2,"t":4000,"k":"ask","client":4000000000,"op":1,"f":"get","key":"x"}
{"s":2,"t":9000000000000,"k":"state","length":1000000000000,"decided":999999999999}
{"s":2,"t":9000)";

Result<Recording*> open_text(Shown& shown, const std::string& text) {
  const NamedText file{"run.jsonl", text};
  auto opened = open_recorded_files(shown.app, {&file, 1});
  shown.settle();
  return opened;
}

TEST_CASE("recording: the lab shows a trace with its findings, and without the simulator's controls") {
  Shown shown("quorum-loss", 0, 1440);
  CHECK(!open_text(shown, "{\"trace\":1}\nnonsense\n"));
  CHECK(!open_text(shown, "{\"trace\":1}\n"));
  CHECK(shown.app.run() != nullptr);
  const Recording& recording = **open_text(shown, kTwoLeaders);
  for (const char* absent : {"More faults", "Propose"}) CHECK_MESSAGE(shown.find(absent) == nullptr, absent);
  for (const char* absent : {"Pending", "Model checker", "Script", "Futures", "Key-value"})
    CHECK_MESSAGE(!shown.offers_tool(absent), absent);
  CHECK(shown.beginning("run.jsonl is truncated at line 8") != "nothing");
  shown.press("Dismiss the notice");
  CHECK(shown.find("Servers A and B were both leader in term 7.") != nullptr);
  shown.press("Event 4: B becomes leader in term 7");
  CHECK(recording.event() == 4);
  CHECK(shown.value("Unsafe") == "2 of 3 invariants hold");
  shown.open_tool("State");
  CHECK(shown.find("Last reported") != nullptr);
  CHECK(shown.find("Volatile") == nullptr);

  shown.open_tool("Recording");
  click_item(shown, "Search the events");
  type_text(shown, "appendentries");
  CHECK(shown.find("2 events") != nullptr);
  press_key(shown, ImGuiKey_Enter);
  CHECK(recording.event() == 2);
  shown.press("Event 3: 40 receives AppendEntries from A");
  CHECK(recording.event() == 3);

  int pickers = 0;
  shown.app.platform().choose_files = [&pickers] { ++pickers; };
  shown.press("Share");
  shown.press("Open a file\u2026");
  CHECK(pickers == 1);

  // Extreme times, indexes and ids draw in every panel.
  press_key(shown, ImGuiKey_End);
  CHECK(recording.event() == 4);  // It stops at the violation first.
  press_key(shown, ImGuiKey_End);
  for (const char key : std::string("123456789")) shown.type(key);
  CHECK(recording.event() == recording.last_event());
}

TEST_CASE("layout: a recording's panels") {
  for (const int width : {1440, 1280, 390}) {
    const int height = width == 1440 ? 900 : width == 1280 ? 720 : 844;
    Shown shown("split-vote", 0, 1440);
    shown.app.run()->seek(150);
    std::string text;
    write_live_trace(*shown.app.run(), [&text](const std::string& lines) { text += lines; });
    shown.start(width, height);
    (*open_text(shown, text))->seek(120);
    shown.refresh();
    for (const char* tab : {"State", "Recording", "Terms", "History", "Differences"}) {
      shown.open_tool(tab);
      const std::string faults = layout_faults_of(shown);
      CHECK_MESSAGE(faults.empty(), concat("at ", width, ", tab ", tab, "\n", faults));
    }
  }
}

}  // namespace paxoscope::ui::recording_test
