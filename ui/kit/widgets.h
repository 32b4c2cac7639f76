// What views share when they draw and react: the canvas, the pointer, buttons. Everything counts device
// pixels. Views hit-test through these functions only, so that an open menu or text field on top keeps its
// clicks.
#pragma once

#include <string_view>
#include <vector>

#include "ui/kit/draw.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Words on the canvas that begin at `at`. Returns their width; `max_width` as above.
inline float text(ImVec2 at, Font face, float css_size, ImU32 colour, std::string_view what, float max_width = 0) {
  return text(canvas(), at, Align::left, face, css_size, colour, what, max_width);
}

/// Draws text of unbounded length, such as a title or a value from a scenario. If it is wider than `max_width`, it is
/// shortened and a tooltip shows the whole. Returns its width.
float elided_text(ImVec2 at, Font face, float css_size, ImU32 colour, std::string_view what, float max_width,
                  Align align = Align::left);

/// Queues a command, which is carried out after the frame has been drawn.
void ask(Context& context, Command command);
/// Returns the command that pauses a run that is playing, and plays one that is paused.
Command play_or_pause(bool playing);
/// Asks it to go to a moment.
void ask_time(Context& context, TimeUs time_us);
/// Asks it to do something to the run.
void perform(Context& context, Action action);
/// Performs `actions` in order, as one step for Undo.
void perform_together(Context& context, std::vector<Action> actions);

/// The pointer is in the rectangle and nothing on top of the views has it.
bool hovered(const Rect& rect);
/// Pressed here and released here in this frame (left button), without a drag in between.
bool clicked(const Rect& rect);
/// A right click (or long press) was released here in this frame.
bool menu_clicked(const Rect& rect);
/// The left button went down here in this frame.
bool pressed(const Rect& rect);
bool double_clicked(const Rect& rect);
/// Two fingers that came down here, or the wheel with Ctrl, did something in this frame: Selection::pinch.
bool pinched(const Context& context, const Rect& rect);
/// One of ImGui's named keys (ImGuiKey_Escape…) went down in this frame, and no text field has the keyboard.
bool key_pressed(ImGuiKey key, bool repeat = false);
/// Returns whether Ctrl or Cmd is held. Shortcuts accept both.
inline bool shortcut_held() { return ImGui::GetIO().KeyCtrl || ImGui::GetIO().KeySuper; }
/// Returns the name of a shortcut on this keyboard: "Ctrl Z", or "Cmd Z" on a Mac.
std::string shortcut_name(std::string_view keys);
/// The pointer of an interactive item; call while hovered.
void hand_cursor();

/// While a menu or card is open, its rectangle takes the pointer from the views below. Cleared every frame by
/// the App: who is on top calls it each frame, before the views are drawn or in the frame before.
void cover(const Rect& rect);
/// While it stands, only what lies in `rect` is under the pointer, and is told to the semantic layer.
class Within {
 public:
  Within(Context& context, const Rect& rect);
  ~Within();
  Within(const Within&) = delete;
  Within& operator=(const Within&) = delete;

 private:
  Context& context_;
};
/// True while the code that draws the thing on top runs: its own hit tests pass through the cover.
class OnTop {
 public:
  OnTop();
  ~OnTop();
  OnTop(const OnTop&) = delete;
  OnTop& operator=(const OnTop&) = delete;
};
/// For the App: swaps the covers at the start of a frame.
void begin_pointer_frame();

enum class ButtonStyle {
  outline,  ///< hairline outline, no fill
  filled,   ///< bg3
  primary,  ///< accent
  plain,    ///< nothing until hovered
};

/// A button with an icon, a word or both; registers `key` and returns true when pressed by pointer, keyboard
/// or reader. `label` is the accessible name; `word` what is drawn (may be empty), `icon_text` an icon or
/// nullptr.
bool button(Context& context, std::string_view key, const Rect& rect, ButtonStyle style,
            std::string_view label, std::string_view word, const char* icon_text, bool enabled = true,
            bool selected = false);
/// An invisible button: registers, shows the hand and the focus ring; returns true when pressed.
bool hot_area(Context& context, std::string_view key, const Rect& rect, std::string_view label,
              std::string_view value, SemanticRole role = SemanticRole::button, uint32_t state = 0,
              float css_radius = 6);
/// The ring around the item that has the keyboard.
void focus_ring(const Rect& rect, float css_radius);
/// A small card with a few words beside the pointer, kept inside the view.
void tooltip(std::string_view words);
/// For the App, at the end of the frame: draws the tooltip asked for in this frame.
void draw_tooltip(const Rect& view);

/// Where a view has asked for a context menu. The menus take it from `Context::memory` when they open.
struct MenuRequest {
  ImVec2 at;
  bool pending = false;
  bool proposes = false;  ///< It asks for the menu of the Propose button, not for an item's.
};
inline constexpr char kMenuRequest[] = "menu request";
/// Asks for the menu of an item at this place. A server with id 0: the faults of the whole world.
void open_menu(Context& context, const Item& item, ImVec2 at);

struct MenuEntry {
  std::string label = {};
  std::string hint = {};  ///< right side, small: a key or a value
  const char* icon = nullptr;
  bool enabled = true;
  bool danger = false;
  bool checked = false;
  bool separator_above = false;
  bool heading = false;  ///< It names the entries below it, and cannot be chosen.
  bool starts_typing = false;  ///< Choosing it opens a text field.
};
/// Returns whether the platform can do this.
bool can_share(const Context& context, ShareKind kind);
/// Returns `entry`, which shares `kind`. It is disabled if the platform cannot do that.
MenuEntry share_entry(const Context& context, ShareKind kind, MenuEntry entry);
constexpr int kMenuOpen = -1, kMenuClosed = -2;
/// Draws a context menu whose upper left corner is at `at` (moved to stay inside `view`). Returns the index
/// of the chosen entry, kMenuOpen, or kMenuClosed when a click beside it or Escape closed it. Call each frame
/// while open. `key` names the menu in the semantic layer; `title` may be empty.
int popup_menu(Context& context, std::string_view key, ImVec2 at, const Rect& view, std::string_view title,
               const std::vector<MenuEntry>& entries, float css_width = 0);

}  // namespace paxoscope::ui
