// The lesson editor takes back any change, and exports no lesson with parts missing.
#include "tests/ui/input.h"

namespace paxoscope::ui::editor_undo_test {

constexpr char kUndoChange[] = "Undo the last change", kRedoChange[] = "Redo the last change";

/// An author with two steps, "One" and "Two", who is at the second.
struct TwoStepAuthor : Shown {
  int exports = 0;

  TwoStepAuthor() : Shown("empty-lab", 0, 1440) {
    app.platform().share = [this](const ShareRequest&) { ++exports; };
    choose("Create a lesson from this run");
    add_step_after("Run to the next leader", "One");
    add_step_after("Run to the next committed entry", "Two");
  }
  void add_step_after(const char* move, const char* title) {
    press(move);
    press("Add a step");
    type_text(*this, title);
  }
  void press_all(std::initializer_list<const char*> labels) {
    for (const char* label : labels) press(label);
  }
};

TEST_CASE("editor: Undo takes back typing, steps and actions in order, and Redo repeats them") {
  TwoStepAuthor author;
  author.press_all({"Remove step 2", "Crash", "Server B"});
  const uint64_t crashed = author.app.run()->state_hash();
  author.press(kUndoChange);
  CHECK(author.app.run()->journal().empty());
  CHECK(author.find("Step 2") == nullptr);
  author.press_all({"Jump to start", kUndoChange});
  CHECK(author.value("Title of step 2") == "Two");
  author.press(kUndoChange);
  CHECK(author.value("Step 2") == "untitled");
  author.press(kUndoChange);
  CHECK(author.find("Step 2") == nullptr);
  author.press_all({kRedoChange, kRedoChange});
  CHECK(author.value("Step 2") == "Two");
  author.press_all({kRedoChange, kRedoChange});
  CHECK(author.app.run()->state_hash() == crashed);
  CHECK(author.find(kRedoChange) == nullptr);
}

TEST_CASE("editor: Redo repeats all actions of a choice that was made in the lab") {
  Shown author("empty-lab", 0, 1440);
  REQUIRE(author.app.run()->perform({.kind = ActionKind::crash, .a = 1}));
  REQUIRE(author.app.run()->perform_with_previous({.kind = ActionKind::crash, .a = 2}));
  author.refresh();
  const std::vector<JournalEntry> journal = author.app.run()->journal();
  author.choose("Create a lesson from this run");
  author.press(kUndoChange);
  CHECK(author.app.run()->journal().empty());
  author.press(kRedoChange);
  CHECK(author.app.run()->journal() == journal);
}

TEST_CASE("editor: Undo works while a field has the keyboard, and a new change ends Redo") {
  TwoStepAuthor author;
  author.press(kUndoChange);
  CHECK(author.value("Step 2") == "untitled");
  ImGui::GetIO().AddKeyEvent(ImGuiMod_Ctrl, true);
  ImGui::GetIO().AddKeyEvent(ImGuiMod_Shift, true);
  press_key(author, ImGuiKey_Z);
  ImGui::GetIO().AddKeyEvent(ImGuiMod_Shift, false);
  ImGui::GetIO().AddKeyEvent(ImGuiMod_Ctrl, false);
  CHECK(author.value("Step 2") == "Two");
  author.press_all({kUndoChange, "Remove step 2"});
  CHECK(author.find(kRedoChange) == nullptr);
}

TEST_CASE("editor: a lesson with a step that is no longer reached is neither exported nor played") {
  TwoStepAuthor author;
  author.press_all({"Step 1", "Crash", "Server B"});
  REQUIRE(author.value("Step 2") == "no longer reached");
  for (const char* entry : {"Copy a link for students", "Copy embed code",
                            "Export a handout with its answer key", "Save the lesson"}) {
    author.press_all({"Share the lesson", entry});
    CHECK(author.value("Error").starts_with("Step 2 is no longer reached"));
  }
  CHECK(author.exports == 0);
  author.app.navigate_to(Section::work);
  author.settle();
  author.press("Open My lesson");
  CHECK(author.value("Error").find("Step 2 is no longer reached") != std::string::npos);
  author.press_all({kUndoChange, "Share the lesson", "Copy a link for students"});
  CHECK(author.exports == 1);
}

TEST_CASE("editor: a file is not saved without the text of an untitled step") {
  TwoStepAuthor author;
  author.press_all({kUndoChange, "Text of step 2"});
  type_text(author, "Text");
  author.press_all({"Share the lesson", "Save the lesson"});
  CHECK(author.value("Error").starts_with("Step 2 needs a title"));
  CHECK(author.exports == 0);
}

TEST_CASE("editor: a task that has lost its step is left out only if the author removes it") {
  Shown author("omni-sequence-paxos", 2, 1440);
  int exports = 0;
  author.app.platform().share = [&](const ShareRequest&) { ++exports; };
  const uint32_t step = author.app.run()->scenario().lesson->task->from;
  REQUIRE(step != 0);
  author.choose("Create a lesson from this run");
  author.press(concat("Step ", step));
  author.press(concat("Remove step ", step));
  for (const char* label : {"Share the lesson", "Save the lesson"}) author.press(label);
  CHECK(exports == 0);
  for (const char* label : {"Edit the summary", "Remove the task", "Share the lesson", "Save the lesson"})
    author.press(label);
  CHECK(exports == 1);
}

}  // namespace paxoscope::ui::editor_undo_test
