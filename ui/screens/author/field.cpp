#include "ui/screens/author/field.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "ui/kit/fonts.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

/// ImGui does not wrap what is typed: spaces become line ends where a line is full, and back. Lengths stay, and so does the cursor.
void wrap(char* text, size_t length, float width) {
  std::replace(text, text + length, '\n', ' ');
  const ImFont* face = ImGui::GetFont();
  const float factor = ImGui::GetFontSize() / face->FontSize;
  const char* const end = text + length;
  for (char* line = text; line < end;) {
    auto* full = const_cast<char*>(face->CalcWordWrapPositionA(factor, line, end, width));
    if (full >= end) return;
    while (full > line && *full != ' ') --full;
    if (full == line) return;  // one endless word
    *full = '\n';
    line = full + 1;
  }
}

int on_edit(ImGuiInputTextCallbackData* data) {
  if (data->EventFlag == ImGuiInputTextFlags_CallbackCharFilter) return data->EventChar == '\n' ? 1 : 0;
  wrap(data->Buf, static_cast<size_t>(data->BufTextLen), *static_cast<const float*>(data->UserData));
  data->BufDirty = true;
  return 0;
}

}  // namespace

bool text_field(Context& context, std::string_view key, const Rect& rect, std::string_view label, std::string& value, const FieldLook& look) {
  std::vector<char> typed(look.most_bytes + 1);
  std::copy_n(value.begin(), std::min(value.size(), look.most_bytes), typed.begin());
  ImGui::SetNextWindowPos(rect.min);
  ImGui::SetNextWindowSize({rect.width(), rect.height()});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {0, 0});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowMinSize, {1, 1});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, 0);
  ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, 0);
  ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {px(4), px(4)});
  for (const int part : {ImGuiCol_FrameBg, ImGuiCol_FrameBgHovered, ImGuiCol_FrameBgActive}) ImGui::PushStyleColor(part, 0u);
  constexpr ImGuiWindowFlags kFlags = ImGuiWindowFlags_NoTitleBar | ImGuiWindowFlags_NoResize | ImGuiWindowFlags_NoMove |
                                      ImGuiWindowFlags_NoScrollbar | ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_NoNav |
                                      ImGuiWindowFlags_NoBackground | ImGuiWindowFlags_NoFocusOnAppearing;
  bool entered = false;
  const std::string name = concat("##", key);
  if (ImGui::Begin(name.c_str(), nullptr, kFlags)) {
    ImGui::PushFont(font(look.face, look.css_size));
    if (context.semantics.add(key, SemanticRole::button, label, value, rect)) ImGui::SetKeyboardFocusHere();
    if (look.wraps) {
      float width = rect.width() - px(12);
      wrap(typed.data(), std::min(value.size(), look.most_bytes), width);
      entered = ImGui::InputTextMultiline("##text", typed.data(), typed.size(), {rect.width(), rect.height()},
                                          ImGuiInputTextFlags_CallbackEdit | ImGuiInputTextFlags_CallbackCharFilter | ImGuiInputTextFlags_CtrlEnterForNewLine |
                                              ImGuiInputTextFlags_EnterReturnsTrue | ImGuiInputTextFlags_NoHorizontalScroll,
                                          &on_edit, &width);
    } else {
      ImGui::SetNextItemWidth(rect.width());
      entered = ImGui::InputText("##text", typed.data(), typed.size(), ImGuiInputTextFlags_EnterReturnsTrue);
    }
    use_letters(typed.data());
    ImGui::PopFont();
  }
  ImGui::End();
  ImGui::PopStyleColor(3);
  ImGui::PopStyleVar(5);
  value = typed.data();
  std::replace(value.begin(), value.end(), '\n', ' ');
  if (value.empty())
    text({rect.min.x + px(4), rect.min.y + px(4) + px(look.css_size * 0.62f)}, look.face, look.css_size, ink.text3,
         look.hint, rect.width() - px(8));
  return entered;
}

}  // namespace paxoscope::ui
