#include "ui/desktop/keyboard_menu.h"

#include "base/assert.h"
#include "imgui_internal.h"

namespace paxoscope::ui {
namespace {

/// Any number serves that is no widget's ID.
constexpr ImGuiID kMenuKeyOwner = 1;

/// Returns the nearest entry after or before `from` that can be chosen, and wraps around. Without `from`,
/// that is the first or the last one.
std::optional<size_t> next_entry(const std::vector<MenuEntry>& entries, std::optional<size_t> from,
                                 bool backwards) {
  const size_t count = entries.size();
  size_t at = from.value_or(backwards ? 0 : count - 1);
  for (size_t tried = 0; tried < count; ++tried) {
    at = (at + (backwards ? count - 1 : 1)) % count;
    if (entries[at].enabled && !entries[at].heading) return at;
  }
  return std::nullopt;
}

/// Returns the entry that has the keyboard's focus after this frame's input.
std::optional<size_t> move_focus(const std::vector<MenuEntry>& entries, std::optional<size_t> focus) {
  if (is_menu_key_pressed(ImGuiKey_DownArrow)) return next_entry(entries, focus, false);
  if (is_menu_key_pressed(ImGuiKey_UpArrow)) return next_entry(entries, focus, true);
  if (is_menu_key_pressed(ImGuiKey_Home)) return next_entry(entries, std::nullopt, false);
  if (is_menu_key_pressed(ImGuiKey_End)) return next_entry(entries, std::nullopt, true);
  // The screen may have changed under the open menu.
  return focus && *focus < entries.size() && entries[*focus].enabled ? focus : std::nullopt;
}

}  // namespace

bool is_menu_key_pressed(ImGuiKey key) {
  return ImGui::IsKeyPressed(key, kMenuKeyOwner, ImGuiInputFlags_Repeat);
}

bool has_menu_kept_keys() {
  return ImGui::GetKeyOwner(ImGuiKey_Enter) == kMenuKeyOwner;
}

/// The lock holds if the next frame has the key down.
void keep_keys_from_screen() {
  for (const ImGuiKey key :
       {ImGuiKey_LeftArrow, ImGuiKey_RightArrow, ImGuiKey_UpArrow, ImGuiKey_DownArrow, ImGuiKey_Home,
        ImGuiKey_End, ImGuiKey_Enter, ImGuiKey_KeypadEnter, ImGuiKey_Escape})
    ImGui::SetKeyOwner(key, kMenuKeyOwner, ImGuiInputFlags_LockUntilRelease);
}

int keyboard_menu(Context& context, std::string_view key, ImVec2 at, std::string_view title,
                  const std::vector<MenuEntry>& entries, std::optional<size_t>& focus) {
  const size_t first_item = context.semantics.items().size();
  int chosen = popup_menu(context, key, at, {{0, 0}, ImGui::GetIO().DisplaySize}, title, entries);
  PAXO_ASSERT(context.semantics.items().size() == first_item + entries.size());
  focus = move_focus(entries, focus);
  if (focus) {
    const SemanticItem& row = context.semantics.items()[first_item + *focus];
    const ImVec2 corner(static_cast<float>(row.x), static_cast<float>(row.y));
    focus_ring(
        {corner, {corner.x + static_cast<float>(row.width), corner.y + static_cast<float>(row.height)}}, 4);
    if (is_menu_key_pressed(ImGuiKey_Enter) || is_menu_key_pressed(ImGuiKey_KeypadEnter))
      chosen = static_cast<int>(*focus);
  }
  if (is_menu_key_pressed(ImGuiKey_Escape)) chosen = kMenuClosed;
  return chosen;
}

}  // namespace paxoscope::ui
