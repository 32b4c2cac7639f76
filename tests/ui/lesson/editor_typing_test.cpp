// Typing in the lesson editor: where the keys go, wrapping, and counting words.
#include <algorithm>
#include <set>

#include "imgui_internal.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "ui/kit/layout_recorder.h"
#include "ui/screens/author/soft_wrap.h"

namespace paxoscope::ui::editor_typing_test {

struct Editor : Shown {
  Editor() : Shown("empty-lab", 0, 1440) { choose("Create a lesson from this run"); }
  /// Returns the number of lines in the field that has the keyboard.
  static std::ptrdiff_t lines() {
    const ImGuiInputTextState& field = ImGui::GetCurrentContext()->InputTextState;
    return std::count(field.TextW.Data, field.TextW.Data + field.CurLenW, '\n') + 1;
  }
};

TEST_CASE("editor: what is typed right after Add a step becomes the title, and Enter moves on to the text") {
  Editor editor;
  editor.app.semantics().activate(editor.find("Add a step")->id);
  editor.app.frame(editor.now += 0.02);
  type_text(editor, "A is the leader");
  CHECK_FALSE(editor.app.playing());
  CHECK(editor.value("Title of step 1") == "A is the leader");
  press_key(editor, ImGuiKey_Enter);
  type_text(editor, "It won term 1.");
  CHECK(editor.value("Text of step 1") == "It won term 1.");
}

TEST_CASE("editor: it says which words are servers, and the author can correct it") {
  Editor editor;
  editor.press("Add a step");
  editor.press("Text of step 1");
  type_text(editor, "A leader tells C about Plan B");
  CHECK(editor.value("Words that are servers").starts_with("Servers: C. Not servers: “Plan B”, “A leader”."));
  type_text(editor, ", not plan **A**");
  CHECK(editor.value("Words that are servers").starts_with("Servers: A, C."));
}

TEST_CASE("editor: Chinese wraps, is stored without line feeds, and can be erased across lines") {
  Editor editor;
  editor.press("Add a step");
  editor.press("Text of step 1");
  std::string typed;
  for (int i = 0; i < 90; ++i) {
    ImGui::GetIO().AddInputCharactersUTF8("日志");
    typed += "日志";
    editor.app.frame(editor.now += 0.02);
  }
  CHECK(Editor::lines() > 1);
  editor.settle();
  CHECK(editor.value("Text of step 1") == typed);
  for (int i = 0; i < 179; ++i) press_key(editor, ImGuiKey_Backspace);
  CHECK(editor.value("Text of step 1") == "日");
}

TEST_CASE("editor: wrapping is reversible, and keeps punctuation off the start of a line") {
  const auto twelve_bytes = [](std::string_view line) { return line.size() <= 12; };
  const std::pair<const char*, const char*> cases[] = {
      {"the leader sends a heartbeat", "the leader\nsends a\nheartbeat"},
      {"an AppendEntriesReply is late", "an\nAppendEntriesReply\nis late"},
      {"领导者提交。然后回复", "领导者提\n交。然后\n回复"},
      {"选出新的。好", "选出新\n的。好"},
      {"Raft 的 leader 会", "Raft 的 \nleader 会"},
      {"ผู้นำส่ง", "ผู้น\nำส่ง"},
  };
  for (const auto& [plain, wrapped] : cases) {
    CHECK(soft_wrap(plain, twelve_bytes) == wrapped);
    CHECK(soft_unwrap(wrapped, wraps_by_insertion(wrapped)) == plain);
  }
}

TEST_CASE("editor: words are counted in any script") {
  CHECK(count_draft_words("**A** leads – for now → `x=1`.") == 5);
  CHECK(count_draft_words("Лидер отправляет запись") == 3);
  CHECK(count_draft_words("领导者提交日志。") == 4);
  CHECK(count_draft_words("A发送RequestVote，B同意") == 5);
}

TEST_CASE("editor: the time axis of a short run has distinct labels") {
  Editor editor;
  const std::vector<LayoutBox> boxes = record_frame(editor);
  std::multiset<std::string> labels;
  for (const LayoutBox& box : boxes)
    if (box.kind == LayoutBox::Kind::text && box.size == 11 && box.name.ends_with(" s"))
      labels.insert(box.name);
  REQUIRE(labels.size() > 2);
  for (const std::string& label : labels) CHECK(labels.count(label) == 1);
}

}  // namespace paxoscope::ui::editor_typing_test
