// Opening and replacing runs: nothing covers the new run, and the user's actions are never lost.
#include "engine/run/experiment_file.h"
#include "tests/required.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui::replace_run_test {

constexpr std::string_view kRestore = "Undo: restore the previous run";

std::unique_ptr<Run> builtin(const char* id, const RunOptions& options = {}) {
  App app;
  REQUIRE(app.load_scenario_by_id(id));
  return required(Run::create(app.run()->scenario(), options));
}

void act(Shown& shown, TimeUs time_us, const char* text) {
  shown.to(time_us);
  const Action action = required(parse_action(text));
  REQUIRE(shown.app.run()->perform(action).has_value());
  shown.refresh();
}

void choose_protocol(Shown& shown, const char* name) {
  shown.press("Protocol");
  shown.press("Replay my actions after switching");
  shown.press(name);
}

TEST_CASE("another protocol starts without the user's actions, unless they ask for them") {
  Shown shown("empty-lab", 0, 1440);
  act(shown, 500'000, "crash C");
  shown.press("Protocol");
  shown.press("OmniPaxos");
  CHECK(shown.app.run()->journal().empty());
  CHECK(shown.value("Notice") == "Undo restores the previous run.");
  shown.press(kRestore);
  CHECK(shown.app.run()->journal().size() == 1);
}

TEST_CASE("another protocol replays the user's actions at their places, and Undo restores the run") {
  Shown shown("empty-lab", 0, 1440);
  act(shown, 500'000, "propose A x=1");
  act(shown, 1'000'000, "crash C");
  const TimeUs crash_us = shown.app.run()->now_us();
  shown.to(1'500'000);
  const uint64_t hash = shown.app.run()->state_hash();
  choose_protocol(shown, "OmniPaxos");
  const Run& replayed = *shown.app.run();
  CHECK(replayed.options().protocol == "omnipaxos");
  CHECK(user_actions(replayed).size() == 2);
  REQUIRE(replayed.timeline().downs.size() == 1);
  CHECK(replayed.timeline().downs[0].from_us == crash_us);
  CHECK(summarize(replayed).servers[0].decided == 1);
  CHECK(shown.value("Notice") == "Your 2 actions have kept their places. Undo restores the previous run.");

  act(shown, 2'000'000, "restart C");
  shown.press("Undo the last action");
  CHECK(shown.app.run()->options().protocol == "omnipaxos");
  shown.press(kRestore);
  CHECK(shown.app.run()->options().protocol == "raft");
  CHECK(shown.app.run()->state_hash() == hash);
  shown.press("Undo the last action");
  CHECK(shown.app.run()->journal().size() == 1);
}

TEST_CASE("actions and disabled rules that another protocol lacks are named") {
  Shown shown("empty-lab", 0, 1440);
  RunOptions options;
  options.switches_off = {"R1.once"};
  shown.app.load(builtin("empty-lab", options));
  act(shown, 500'000, "propose A x=1");
  Run& run = *shown.app.run();
  const auto pending = run.observe({}).messages;
  REQUIRE(pending.back().name == "AppendEntries");
  REQUIRE(run.perform({.kind = ActionKind::drop, .message_id = pending.back().id}).has_value());
  choose_protocol(shown, "OmniPaxos");
  const std::string notice = shown.value("Notice");
  CAPTURE(notice);
  for (const char* part : {"R1.once", "was not performed", "AppendEntries"})
    CHECK(notice.find(part) != std::string::npos);
  CHECK(shown.app.run()->skipped_actions(false).size() == 1);
}

TEST_CASE("actions that lie after the present moment of a link are replayed too") {
  auto first = builtin("empty-lab");
  first->run_until(2'000'000);
  REQUIRE(first->perform({.kind = ActionKind::crash, .a = 2}).has_value());
  for (const bool beside : {false, true}) {
    auto linked = builtin("empty-lab");
    REQUIRE(linked->load_journal(first->journal()).has_value());
    auto other = builtin("empty-lab", {.protocol = "omnipaxos", .switches_off = {}});
    if (beside) {
      REQUIRE(linked->stand_beside({"omnipaxos"}).has_value());
    } else {
      CHECK(other->replay_actions_of(*linked).empty());
    }
    const Run& copy = beside ? *linked->beside() : *other;
    REQUIRE(copy.timeline().downs.size() == 1);
    CHECK(copy.timeline().downs[0].from_us == first->now_us());
    CHECK(copy.now_us() == 0);
    CHECK(linked->event() == 0);
  }
}

TEST_CASE("every way of replacing an improvised run can be undone, branches included") {
  Shown shown("empty-lab", 0, 1440);
  shown.to(2'000'000);
  act(shown, 1'000'000, "crash B");
  const uint64_t hash = shown.app.run()->state_hash();
  SUBCASE("another cluster size") {
    shown.press("Branches");
    shown.press("Cluster size\u2026");
    shown.press("5 servers");
    CHECK(user_actions(*shown.app.run()).size() == 1);
  }
  SUBCASE("starting over") {
    shown.press("Branches");
    shown.press("Start over without my actions");
    CHECK(shown.app.run()->journal().empty());
  }
  SUBCASE("another scenario") {
    shown.app.open(builtin("quorum-loss"));
  }
  SUBCASE("a lesson") {
    shown.app.open(builtin("raft-one-entry"));
    shown.app.open_lab();
  }
  shown.settle();
  shown.press(kRestore);
  CHECK(shown.app.run()->state_hash() == hash);
  CHECK(shown.app.run()->branches().size() == 2);
}

TEST_CASE("restoring the previous run keeps what the user did in its successor") {
  Shown shown("empty-lab", 0, 1440);
  act(shown, 500'000, "crash B");
  choose_protocol(shown, "OmniPaxos");
  act(shown, 900'000, "restart B");
  for (const char* protocol : {"raft", "omnipaxos"}) {
    shown.press("Branches");
    shown.press("Restore the previous run");
    CHECK(shown.app.run()->options().protocol == protocol);
  }
  CHECK(user_actions(*shown.app.run()).size() == 2);
}

TEST_CASE("the course map, menus and help close when a run, a lesson or an exam is opened") {
  const std::vector<const char*> openers[] = {{"Scenario"},
                                              {"Scenario", "Lessons and experiments…"},
                                              {"Share"},
                                              {"More tools"},
                                              {"Menu", "Help and shortcuts"}};
  for (const std::vector<const char*>& opener : openers) {
    for (const std::string target : {"quorum-loss", "raft-one-entry", "exam"}) {
      CAPTURE(opener.back());
      CAPTURE(target);
      const auto labels_after = [&](bool covered) {
        Shown shown("empty-lab", 0, 1440);
        for (const char* label : opener)
          if (covered) shown.press(label);
        if (target == "exam") {
          REQUIRE(shown.app.open_exam("exam-9-1-2").has_value());
        } else {
          shown.app.open(builtin(target.c_str()));
        }
        shown.settle();
        std::string labels;
        for (const SemanticItem& item : shown.app.semantics().items())
          labels += label_of(shown.app.semantics(), item) + "\n";
        return labels;
      };
      const std::string uncovered = labels_after(false);
      CHECK(labels_after(true) == uncovered);
    }
  }
}

TEST_CASE("a lesson does not show the answers of the lesson that was open before it") {
  const auto lecture_vertices = [](bool after_question) {
    Shown shown("empty-lab", 0, 1440);
    if (after_question) {
      shown.app.open(builtin("raft-five-logs"));
      for (size_t step = 1; !shown.app.lesson_screen().hides(); ++step)
        REQUIRE(shown.app.lesson_screen().go_to(step));
    }
    shown.app.open(builtin("members-replace"));
    shown.settle();
    shown.type('q');
    return ImGui::GetDrawData()->TotalVtxCount;
  };
  const int alone = lecture_vertices(false);
  CHECK(lecture_vertices(true) == alone);
}

TEST_CASE("an error is shown on top of the course map") {
  Shown shown("empty-lab", 0, 1440);
  shown.open_course();
  shown.app.show_error("This link is damaged.");
  shown.settle();
  CHECK(shown.value("Error") == "This link is damaged.");
}

}  // namespace paxoscope::ui::replace_run_test
