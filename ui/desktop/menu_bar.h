// The desktop app's menu bar, and the shortcuts of its items.
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "ui/desktop/sharing.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

/// The bar lies above the app's view, at negative y, so no screen has to leave room for it.
class MenuBar {
 public:
  static constexpr int kCssHeight = 28;

  /// The references must outlive the bar.
  MenuBar(App& app, Sharing& sharing, Following& following)
      : app_(app), sharing_(sharing), following_(following) {}

  /// Handles the shortcuts, and draws the bar unless its `height` in device pixels is 0.
  void draw(Context& context, float height);

  bool wants_quit = false;  ///< The window resets it when it has passed the request on.
  bool wants_full_screen = false;
  std::string status;  ///< What was saved or copied last.

 private:
  struct MenuItem {
    MenuEntry entry;
    std::function<void()> action = {};
    ImGuiKey key = ImGuiKey_None;  ///< A letter needs Ctrl or Cmd.
  };
  struct Menu {
    const char* title;
    std::vector<MenuItem> items;
  };

  std::vector<Menu> menus(Context& context);
  Menu file_menu(Context& context);
  void draw_open_menu(Context& context, const Menu& menu, float left);
  void draw_url_card(Context& context);

  App& app_;
  Sharing& sharing_;
  Following& following_;
  std::optional<size_t> open_;
  std::optional<size_t> focus_;  ///< The open menu's entry that Enter chooses.
  bool is_opened_by_hover_ = false;
  std::vector<std::string> recent_;  ///< It is read when a menu opens.
  enum class UrlCard : uint8_t { closed, opening, open } url_card_ = UrlCard::closed;
  std::array<char, 256> url_{};  ///< It is kept, so that a typo can be corrected.
};

}  // namespace paxoscope::ui
