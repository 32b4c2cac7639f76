#include "ui/desktop/keyboard_focus.h"

#include <algorithm>
#include <utility>

#include "imgui_internal.h"
#include "ui/desktop/keyboard_menu.h"
#include "ui/kit/choice_focus.h"
#include "ui/kit/open_menu.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

bool is_pressable_item(const SemanticItem& item) {
  const auto role = static_cast<SemanticRole>(item.role);
  return role == SemanticRole::button || role == SemanticRole::toggle || role == SemanticRole::tab;
}

bool is_focusable_item(const SemanticItem& item) {
  return is_pressable_item(item) || static_cast<SemanticRole>(item.role) == SemanticRole::slider;
}

bool item_contains(const SemanticItem& item, ImVec2 point) {
  const ImVec2 corner(static_cast<float>(item.x), static_cast<float>(item.y));
  return Rect{corner, {corner.x + static_cast<float>(item.width), corner.y + static_cast<float>(item.height)}}
      .contains(point);
}

/// Returns whether `event` may move the focus, or press its item. The space bar counts by its character.
bool concerns_focus(const ImGuiInputEvent& event) {
  if (event.Type != ImGuiInputEventType_Key)
    return event.Type == ImGuiInputEventType_Text || event.Type == ImGuiInputEventType_MouseButton;
  const ImGuiKey key = event.Key.Key;
  return event.Key.Down && (key == ImGuiKey_Enter || key == ImGuiKey_KeypadEnter || key == ImGuiKey_Tab ||
                            key == ImGuiKey_Escape);
}

/// Returns the position of the first item for which `holds` is true, or else the number of items.
template <class Predicate>
size_t find_item_position(const Semantics& semantics, const Predicate& holds) {
  const std::vector<SemanticItem>& items = semantics.items();
  return static_cast<size_t>(std::find_if(items.begin(), items.end(), holds) - items.begin());
}

}  // namespace

const SemanticItem* KeyboardFocus::focused() const {
  for (const SemanticItem& item : semantics_.items())
    if (item.id == focused_id_ && is_focusable_item(item)) return &item;
  return nullptr;
}

void KeyboardFocus::take_press() {
  is_suspended_ = has_menu_kept_keys();
  if (is_suspended_) release();
  const SemanticItem* item = focused();
  if (item == nullptr || ImGui::GetIO().WantTextInput) return;
  ImVector<ImGuiInputEvent>& queue = GImGui->InputEventsQueue;
  const ImGuiInputEvent* first = std::find_if(queue.begin(), queue.end(), concerns_focus);
  if (first == queue.end() || first->Type == ImGuiInputEventType_MouseButton) return;
  const bool is_text = first->Type == ImGuiInputEventType_Text;
  if (is_text ? first->Text.Char != ' ' : first->Key.Key == ImGuiKey_Escape) return release();
  if (!is_pressable_item(*item) || (!is_text && first->Key.Key == ImGuiKey_Tab)) return;
  queue.erase(first);
  semantics_.activate(focused_id_);
  ids_before_press_.clear();
  for (const SemanticItem& one : semantics_.items()) ids_before_press_.push_back(one.id);
}

void KeyboardFocus::update(Context& context) {
  const ImGuiIO& io = ImGui::GetIO();
  const std::vector<SemanticItem>& items = semantics_.items();
  const uint32_t before = focused_id_;
  if (io.MouseClicked[0]) {
    // Later items lie on top.
    for (size_t i = 0; i < items.size(); ++i)
      if (is_focusable_item(items[i]) && item_contains(items[i], io.MousePos)) focus(i);
    release();
  } else if (ImGui::IsKeyPressed(ImGuiKey_Tab) && !io.KeyCtrl && !io.KeyAlt && !io.KeySuper) {
    if (!is_suspended_) move(io.KeyShift);
  }
  follow_next_choice();
  if (focused() == nullptr) semantics_.focus(focused_id_ = 0);
  context.animating |= focused_id_ != before;
}

void KeyboardFocus::follow_next_choice() {
  const size_t count = semantics_.items().size();
  const size_t choice = find_item_position(semantics_, [](const SemanticItem& item) {
    return is_pressable_item(item) && (item.state & kIsNextChoice) != 0;
  });
  const bool had_choices = std::exchange(had_choices_, choice < count);
  if (choice < count && !had_choices && (focused_id_ != 0 || !ids_before_press_.empty()))
    return focus(choice);
  if (ids_before_press_.empty() || !menu_is_open()) return;
  const size_t entry = find_item_position(semantics_, [&](const SemanticItem& item) {
    return is_focusable_item(item) &&
           std::find(ids_before_press_.begin(), ids_before_press_.end(), item.id) == ids_before_press_.end();
  });
  if (entry < count) focus(entry);
}

void KeyboardFocus::move(bool backwards) {
  const std::vector<SemanticItem>& items = semantics_.items();
  const size_t count = items.size();
  if (count == 0) return;
  size_t at = find_item_position(semantics_, [&](const SemanticItem& item) { return item.id == anchor_id_; });
  // The item that has taken a missing anchor's place comes next.
  if (at == count) at = std::min(anchor_position_, count) + (backwards ? 0 : count - 1);
  for (size_t tried = 0; tried < count; ++tried) {
    at = (at + (backwards ? count - 1 : 1)) % count;
    // An item that shares its ID with an earlier one would send the focus back there.
    const auto has_id = [&](const SemanticItem& item) { return item.id == items[at].id; };
    if (is_focusable_item(items[at]) && find_item_position(semantics_, has_id) == at) return focus(at);
  }
}

void KeyboardFocus::focus(size_t position) {
  anchor_position_ = position;
  anchor_id_ = focused_id_ = semantics_.items()[position].id;
  semantics_.focus(focused_id_);
  ids_before_press_.clear();
}

void KeyboardFocus::release() {
  semantics_.focus(focused_id_ = 0);
  ids_before_press_.clear();
}

}  // namespace paxoscope::ui
