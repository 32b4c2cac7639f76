// The state table view, in the rectangles that the lab gives it.
#include "ui/views/logs/state_table/state_table.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "base/text.h"
#include "tests/required.h"
#include "tests/ui/layout/layout_check.h"
#include "tests/ui/shown.h"
#include "ui/views/figures/pictures.h"
#include "ui/views/timeline/timeline.h"
#include "view/knowledge.h"

namespace paxoscope::ui::state_table_test {

/// Returns a run in which a client at A keeps writing, on disks that take time.
std::unique_ptr<Run> busy_run(const char* protocol, int servers) {
  const auto scenario = load_scenario(concat("title = \"Busy\"\nprotocols = [\"", protocol,
                                             "\"]\nduration = \"400ms\"\n[cluster]\nservers = ", servers,
                                             "\n[network]\nlatency = \"10ms\"\n[disk]\nlatency = \"3ms\"\n"
                                             "[[client]]\nserver = \"A\"\nthink = \"10ms\"\n"),
                                      "test");
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().text);
  return required(Run::create(*scenario, {}));
}

/// Draws the table on its own, and keeps the view's state between frames.
struct Table {
  Screen screen;
  Selection selection;
  TimelineView timeline_view;
  Memory memory;
  Semantics semantics;
  std::vector<Command> commands;

  /// Returns the layout faults.
  std::string draw(const Run& run, const Observation& seen, ImVec2 size) {
    const std::vector<LessonStep> steps;
    const Frame frame{{run.scenario(), steps, run.now_us(), run.end_us()}, seen, run.timeline()};
    bool animating = false;
    Context context{frame, selection, timeline_view, memory, semantics, commands, animating};
    use_phone(size.x < 400);
    ImGui::NewFrame();
    semantics.begin_frame();
    const LayoutRecorder recorder;
    const Rect body{{0, 0}, size};
    draw_state_table(context, body);
    semantics.end_frame();
    ImGui::EndFrame();
    std::string faults = layout_faults(recorder.boxes, semantics, {});
    use_phone(false);
    for (const LayoutBox& box : recorder.boxes) {
      if (box.rect.min.x < 0 || box.rect.max.x > size.x)
        faults += concat(box.name, " is outside the table\n");
      if (box.name.ends_with("\u2026")) faults += concat(box.name, " is shortened\n");
    }
    return faults;
  }
  const SemanticItem* find(std::string_view start) const {
    for (const SemanticItem& item : semantics.items())
      if (label_of(semantics, item).starts_with(start)) return &item;
    return nullptr;
  }
  std::string label(std::string_view start) const {
    const SemanticItem* item = find(start);
    return item == nullptr ? "nothing" : label_of(semantics, *item);
  }
};

TEST_CASE("state table: nothing overlaps or is cut off, with 3 to 16 servers and at every size") {
  Table table;
  for (const char* protocol : {"paxos", "2pc", "3pc"})
    for (const int servers : {3, 5, 7, 16}) {
      const std::unique_ptr<Run> run = busy_run(protocol, servers);
      for (const TimeUs time_us : {0, 15'000, 27'000, 44'000, 300'000}) {
        run->seek_time(time_us);
        const Observation seen = run->observe({1, 24});
        table.selection.nobody_knows = time_us == 44'000 && servers <= 5;
        for (const ImVec2 size : {ImVec2{504, 440}, ImVec2{424, 440}, ImVec2{390, 190}, ImVec2{300, 280}})
          CHECK_MESSAGE(table.draw(*run, seen, size) == "",
                        concat(protocol, ", ", servers, " servers, ", time_us, " us, width ",
                               static_cast<int>(size.x)));
        table.draw(*run, seen, {424, 440});
        const SemanticItem* last =
            table.find(concat(server_label(static_cast<ServerId>(servers)), "'s state"));
        REQUIRE(last != nullptr);
        CHECK(last->height >= 22);  // Even the last of 16 rows needs no scrolling.
      }
    }
}

TEST_CASE("state table: a row says what changed and what is not on disk yet") {
  Table table;
  const std::unique_ptr<Run> run = busy_run("paxos", 3);
  while (!run->observe({}).servers[1].epoch) run->seek(run->event() + 1);
  table.draw(*run, run->observe({}), {504, 440});
  CHECK(table.label("B's state") ==
        "B's state: Promised ballot 1·A, not yet persisted, just changed; Accepted ballot none; Accepted "
        "value none; "
        "Learned value none");
}

TEST_CASE("state table: the global view and other servers' state are shown only to an outside observer") {
  Table table;
  const std::unique_ptr<Run> run = busy_run("paxos", 3);
  run->run_to_end();
  const Observation seen = run->observe({});
  table.draw(*run, seen, {504, 440});
  CHECK(table.find("Global view") == nullptr);
  table.selection.nobody_knows = true;
  table.draw(*run, seen, {504, 440});
  CHECK(table.find("Global view") != nullptr);
  table.selection.eyes = 1;
  table.draw(*run, as_seen_by(seen, run->timeline(), 1), {504, 440});
  CHECK(table.find("Global view") == nullptr);
  CHECK(table.label("B's state") == "B's state: unknown");
}

TEST_CASE("state table: the newest transactions are shown, and a button leads to earlier ones") {
  Table table;
  const std::unique_ptr<Run> run = busy_run("2pc", 3);
  run->run_to_end();
  const Observation seen = run->observe({1, 24});
  const LogIndex newest = seen.servers[0].log_length;
  REQUIRE(newest > 3);
  const auto shows = [&](LogIndex transaction) {
    return table.label("B's state").find(concat("Transaction ", transaction, ":")) != std::string::npos;
  };
  table.draw(*run, seen, {504, 440});
  CHECK((shows(newest) && !shows(newest - 2)));
  table.semantics.activate(table.find("Show earlier columns")->id);
  for (int frame = 0; frame < 2; ++frame) table.draw(*run, seen, {504, 440});
  CHECK((!shows(newest) && shows(newest - 2)));
}

TEST_CASE("state table: it is exported in place of the logs") {
  const Screen screen;
  const std::unique_ptr<Run> run = busy_run("2pc", 3);
  run->run_to_end();
  const Observation seen = run->observe({1, 24});
  const std::vector<LessonStep> steps;
  const std::string svg =
      logs_svg({{run->scenario(), steps, run->now_us(), run->end_us()}, seen, run->timeline()});
  for (const char* text : {">vote<", ">outcome<", ">Yes<", ">Commit<"})
    CHECK_MESSAGE(svg.find(text) != std::string::npos, text);
}

TEST_CASE("the legends of Paxos and two-phase commit speak of no leaders, logs or heartbeats") {
  for (const std::string protocol : {"paxos", "2pc"}) {
    Shown shown(concat("title = \"Idle\"\nprotocols = [\"", protocol,
                       "\"]\nduration = \"1s\"\n[cluster]\nservers = 3\n")
                    .c_str());
    shown.press("Full legend");
    REQUIRE(shown.find("request") != nullptr);
    for (const char* foreign :
         {"leader", "old leader", "heartbeat", "election timeout", "log segment or snapshot", "no entry"})
      CHECK_MESSAGE(shown.find(foreign) == nullptr, concat(protocol, ": ", foreign));
    CHECK((shown.find("coordinator") != nullptr) == (protocol == "2pc"));
  }
}

}  // namespace paxoscope::ui::state_table_test
