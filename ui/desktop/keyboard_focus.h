// The keyboard's focus among the accessible items, which in a browser the page's elements provide.
#pragma once

#include <cstdint>
#include <vector>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Tab and Shift+Tab move the focus, and Enter or Space presses the focused item. A click, Esc or a typed
/// shortcut gives those two keys back to the screen.
class KeyboardFocus {
 public:
  explicit KeyboardFocus(Semantics& semantics) : semantics_(semantics) {}

  /// Takes a press of the focused item out of ImGui's queue, before the screen sees it. Call it between
  /// frames.
  void take_press();
  /// Moves the focus. Call it in each frame, once the screen has registered its items.
  void update(Context& context);
  /// Returns null if no item of the last frame has the focus.
  [[nodiscard]] const SemanticItem* focused() const;

 private:
  /// Focuses the next item that can have the focus, and wraps around.
  void move(bool backwards);
  void focus(size_t position);
  void release();
  /// Moves the focus into a menu that a press has opened, or to the servers that an action waits for.
  void follow_next_choice();

  Semantics& semantics_;
  uint32_t focused_id_ = 0;
  /// The item that was focused or clicked last, from which Tab continues. Its position serves once it is
  /// gone.
  uint32_t anchor_id_ = 0;
  size_t anchor_position_ = 0;
  std::vector<uint32_t> ids_before_press_;  ///< Empty once the focus has moved on.
  bool had_choices_ = false;
  bool is_suspended_ = false;  ///< A menu of the window has the keyboard.
};

}  // namespace paxoscope::ui
