#include "ui/screens/author/field.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/text.h"
#include "imgui_internal.h"
#include "ui/kit/field_window.h"
#include "ui/kit/fonts.h"
#include "ui/kit/widgets.h"
#include "ui/screens/author/soft_wrap.h"

namespace paxoscope::ui {
namespace {

/// A wrapping field as it was before this frame's input.
struct WrappedField {
  const std::string& value;
  size_t most_bytes;
  float width;

  std::string wrap(std::string_view words) const {
    return soft_wrap(words, [this](std::string_view line) { return ImGui::CalcTextSize(line.data(), line.data() + line.size()).x <= width; });
  }
};

/// Backspace or Delete has removed only an inserted line feed, at `cursor`. This removes the character that the user meant.
void erase_beyond_line_feed(std::string& words, size_t& cursor) {
  const auto continues = [&](size_t at) { return at < words.size() && (static_cast<unsigned char>(words[at]) & 0xC0) == 0x80; };
  size_t end = cursor;
  if (ImGui::IsKeyDown(ImGuiKey_Backspace) && cursor > 0) {
    for (--cursor; cursor > 0 && continues(cursor);) --cursor;
  } else if (ImGui::IsKeyDown(ImGuiKey_Delete) && end < words.size()) {
    for (++end; continues(end);) ++end;
  }
  words.erase(cursor, end - cursor);
}

/// ImGui's undo history holds positions, which inserted line feeds make invalid.
void forget_undo_history() {
  auto& history = ImGui::GetCurrentContext()->InputTextState.Stb.undostate;
  history.undo_point = 0;
  history.undo_char_point = 0;
  history.redo_point = IMSTB_TEXTEDIT_UNDOSTATECOUNT;
  history.redo_char_point = IMSTB_TEXTEDIT_UNDOCHARCOUNT;
}

/// Runs in every frame, not only after an edit, because the width of a new character is known only once its glyph has been loaded.
int rewrap(ImGuiInputTextCallbackData* data) {
  if (data->EventFlag == ImGuiInputTextFlags_CallbackCharFilter) return data->EventChar == '\n' ? 1 : 0;
  const auto& field = *static_cast<const WrappedField*>(data->UserData);
  const std::string_view typed(data->Buf, static_cast<size_t>(data->BufTextLen));
  const bool edited = data->EventFlag == ImGuiInputTextFlags_CallbackEdit;
  const bool inserted = wraps_by_insertion(edited ? std::string_view(field.value) : typed);
  std::string words = soft_unwrap(typed, inserted);
  size_t cursor = soft_unwrap(typed.substr(0, static_cast<size_t>(data->CursorPos)), inserted).size();
  if (edited && inserted && words == field.value) erase_beyond_line_feed(words, cursor);
  if (words.size() > std::max(field.most_bytes, field.value.size())) {
    cursor -= std::min(cursor, words.size() - field.value.size());
    words = field.value;
  }
  const std::string wrapped = field.wrap(words);
  if (wrapped == typed || wrapped.size() >= static_cast<size_t>(data->BufSize)) return 0;
  if (inserted || wrapped.size() != typed.size()) {
    forget_undo_history();
    data->CursorPos = data->SelectionStart = data->SelectionEnd = static_cast<int>(wrapped_position(wrapped, cursor));
  }
  std::copy_n(wrapped.c_str(), wrapped.size() + 1, data->Buf);
  data->BufTextLen = static_cast<int>(wrapped.size());
  data->BufDirty = true;
  return 0;
}

}  // namespace

bool text_field(Context& context, std::string_view key, const Rect& rect, std::string_view label, std::string& value, const FieldLook& look) {
  // A text from a file may be longer than what can be typed, and wrapping may add a line feed to each character.
  std::string shown = value;
  std::replace(shown.begin(), shown.end(), '\n', ' ');
  std::vector<char> typed(std::max(look.most_bytes, value.size()) * (look.wraps ? 2 : 1) + 1);
  std::copy(shown.begin(), shown.end(), typed.begin());
  bool entered = false;
  const std::string name = concat("##", key);
  if (const FieldWindow window(name.c_str(), rect, {px(4), px(4)}); window.visible()) {
    ImGui::PushFont(font(look.face, look.css_size));
    if (context.semantics.add(key, SemanticRole::button, label, shown, rect) || look.takes_focus) focus_next_field();
    context.semantics.mark_starts_typing();
    if (look.wraps) {
      WrappedField field{shown, look.most_bytes, rect.width() - px(12) - ImGui::GetStyle().ScrollbarSize};
      const std::string wrapped = field.wrap(shown);
      std::copy(wrapped.begin(), wrapped.end(), typed.begin());
      entered = ImGui::InputTextMultiline("##text", typed.data(), typed.size(), {rect.width(), rect.height()},
                                          ImGuiInputTextFlags_CallbackEdit | ImGuiInputTextFlags_CallbackAlways | ImGuiInputTextFlags_CallbackCharFilter |
                                              ImGuiInputTextFlags_CtrlEnterForNewLine | ImGuiInputTextFlags_EnterReturnsTrue | ImGuiInputTextFlags_NoHorizontalScroll,
                                          &rewrap, &field);
    } else {
      ImGui::SetNextItemWidth(rect.width());
      entered = ImGui::InputText("##text", typed.data(), typed.size(), ImGuiInputTextFlags_EnterReturnsTrue);
    }
    entered |= window.tabbed() && !ImGui::GetIO().KeyShift;
    use_letters(typed.data());
    ImGui::PopFont();
  }
  // Showing a text must not count as editing it.
  if (std::string edited = soft_unwrap(typed.data(), wraps_by_insertion(typed.data())); edited != shown) value = std::move(edited);
  if (value.empty())
    text({rect.min.x + px(4), rect.min.y + px(4) + px(look.css_size * 0.62f)}, look.face, look.css_size, ink.text3,
         look.hint, rect.width() - px(8));
  return entered;
}

uint32_t focused_field_id() {
  const ImGuiContext& gui = *ImGui::GetCurrentContext();
  return gui.ActiveId == gui.InputTextState.ID ? gui.ActiveId : 0;
}

void release_focused_field() {
  if (focused_field_id() != 0) ImGui::ClearActiveID();
  ImGui::GetCurrentContext()->InputTextDeactivatedState.ID = 0;
}

}  // namespace paxoscope::ui
