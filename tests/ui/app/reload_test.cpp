// What the page keeps across a reload besides a run's link: its branches and the editor's draft.
#include "engine/run/journal_text.h"
#include "engine/run/run_inputs.h"
#include "scenarios/builtin.h"
#include "tests/ui/input.h"
#include "work/run_memo.h"

namespace paxoscope::ui::reload_test {

/// What the page stores when it is unloaded.
struct Kept {
  explicit Kept(Shown& shown)
      : id(shown.app.run()->scenario().id),
        journal(format_journal(shown.app.run()->journal())),
        event(shown.app.run()->event()),
        state_hash(shown.app.run()->state_hash()),
        memo(shown.app.run_memo()) {}

  /// Opens the link as public/address.js does, and then recalls the memo.
  void restore(Shown& shown) const {
    const BuiltinScenario* builtin = find_builtin(id);
    RunInputs inputs;
    inputs.name = id;
    inputs.journal = journal;
    shown.app.open(std::move(*start_run({builtin->toml, builtin->size}, inputs)));
    if (event != 0) {
      shown.app.lesson_screen().go_to(1);
      shown.app.run()->seek(event);
      shown.app.run_changed();
    }
    shown.app.recall_run(memo);
    shown.settle();
    CHECK(shown.app.run()->state_hash() == state_hash);
  }

  std::string id, journal;
  uint64_t event, state_hash;
  std::string memo;
};

std::string shared_lesson(Shown& shown) {
  std::string text;
  shown.app.platform().share = [&](const ShareRequest& request) { text = request.text; };
  shown.press("Share the lesson");
  shown.press("Save the lesson");
  shown.app.platform().share = nullptr;
  return text;
}

TEST_CASE("reload: the editor returns with its draft, including unfinished cards") {
  std::optional<Kept> kept;
  std::string lesson;
  {
    Shown author("empty-lab", 0, 1440);
    author.choose("Create a lesson from this run");
    author.press("Run to the next committed entry");
    author.press("Add a step");
    type_text(author, "A back\\slash");
    author.press("Question");
    type_text(author, "Who is next?");
    author.press("Mark as correct: answer 2");
    author.press("Crash");
    author.press("Server A");
    author.press("Add a step");
    lesson = shared_lesson(author);
    REQUIRE(lesson.find("Answer 2 | right") != std::string::npos);
    author.press("Text of step 2");
    type_text(author, "No title yet.");
    author.press("Step 1");
    kept.emplace(author);
  }
  Shown reloaded{App::Fixed()};
  kept->restore(reloaded);
  CHECK(reloaded.value("Title of step 1") == "A back\\slash");
  CHECK(reloaded.value("Question") == "Who is next?");
  reloaded.press("Step 2");
  CHECK(reloaded.value("Text of step 2") == "No title yet.");
  reloaded.press("Remove step 2");
  CHECK(shared_lesson(reloaded) == lesson);
}

TEST_CASE("reload: a draft of an existing lesson keeps its summary and task, at any moment") {
  for (const bool at_start : {false, true}) {
    std::optional<Kept> kept;
    std::string lesson;
    {
      Shown author("what-is-consensus", 4, 1440);
      author.choose("Create a lesson from this run");
      if (at_start) author.press("Jump to start");
      lesson = shared_lesson(author);
      REQUIRE(lesson.find("[[task]]") != std::string::npos);
      kept.emplace(author);
    }
    Shown reloaded{App::Fixed()};
    kept->restore(reloaded);
    CHECK(shared_lesson(reloaded) == lesson);
  }
}

TEST_CASE("reload: branches that the link leaves out return") {
  std::optional<Kept> kept;
  uint64_t main_hash = 0;
  {
    Shown lab("empty-lab", 0, 1440);
    lab.to(900'000);
    REQUIRE(lab.app.run()->perform({.kind = ActionKind::crash, .a = 1}));
    lab.to(2'000'000);
    main_hash = lab.app.run()->state_hash();
    const uint64_t end = lab.app.run()->event();
    lab.to(800'000);
    REQUIRE(lab.app.run()->perform({.kind = ActionKind::crash, .a = 2}));
    REQUIRE(lab.app.run()->branches().size() == 2);
    REQUIRE(lab.app.run()->branches()[0].last_event == end);
    kept.emplace(lab);
  }
  Shown reloaded{App::Fixed()};
  kept->restore(reloaded);
  Run& run = *reloaded.app.run();
  REQUIRE(run.branches().switch_to(0));
  run.seek(run.timeline().last_event);
  CHECK(run.state_hash() == main_hash);
}

TEST_CASE("reload: a damaged memo changes nothing") {
  Shown lab("empty-lab", 0, 1440);
  const std::string memo = lab.app.run_memo();
  REQUIRE(read_run_memo(memo));
  for (size_t length = 0; length < memo.size(); ++length) CHECK_FALSE(read_run_memo(memo.substr(0, length)));
  Run& run = *lab.app.run();
  CHECK_FALSE(run.branches().restore({Branch{"main"}}, 1));
  CHECK_FALSE(run.branches().restore({Branch{"main"}, Branch{"its own parent", 1}}, 0));
  CHECK_FALSE(run.branches().restore({Branch{"main"}, Branch{.name = "x", .switches_off = {"Z9.none"}}}, 0));
  CHECK(run.branches().size() == 1);
}

}  // namespace paxoscope::ui::reload_test
