#include "ui/desktop/menu_bar.h"

#include <filesystem>
#include <utility>

#include "base/plain_line.h"
#include "base/text.h"
#include "imgui_internal.h"
#include "ui/desktop/keyboard_menu.h"
#include "ui/desktop/opening.h"
#include "ui/desktop/recent_files.h"
#include "ui/views/menus/menus.h"

namespace paxoscope::ui {
namespace {

bool is_letter_key(ImGuiKey key) {
  return key >= ImGuiKey_A && key <= ImGuiKey_Z;
}

bool is_shortcut_pressed(ImGuiKey key) {
  const ImGuiIO& io = ImGui::GetIO();
  return key != ImGuiKey_None && ImGui::IsKeyPressed(key, false) && shortcut_held() == is_letter_key(key) &&
         !io.KeyAlt && !io.KeyShift;
}

}  // namespace

MenuBar::Menu MenuBar::file_menu(Context& context) {
  const auto share = [&context](ShareKind kind) {
    return [&context, kind] { ask(context, cmd::Share{kind}); };
  };
  const ScreenId screen = app_.location().screen;
  const bool has_scenario = app_.run() != nullptr && (screen == ScreenId::lab || screen == ScreenId::lesson ||
                                                      screen == ScreenId::editor);
  Menu menu{"File",
            {{{.label = "Open…"}, [this] { sharing_.choose_files(); }, ImGuiKey_O},
             {{.label = "Open a live cluster…"}, [this] { url_card_ = UrlCard::opening; }, ImGuiKey_U},
             {{.label = "Save the scenario as…", .enabled = has_scenario},
              share(ShareKind::scenario_file),
              ImGuiKey_S},
             {{.label = "Save a screenshot…"}, [this] { sharing_.share({ShareKind::screenshot}); }}}};
  if (!recent_.empty())
    menu.items.push_back({{.label = "Recent files", .separator_above = true, .heading = true}});
  for (const std::filesystem::path path : recent_)
    menu.items.push_back({{.label = plain_line(path.filename().string()),
                           .hint = plain_line(path.parent_path().filename().string())},
                          [this, path] { sharing_.show_files({path}); }});
  menu.items.push_back(
      {{.label = "Quit", .separator_above = true}, [this] { wants_quit = true; }, ImGuiKey_Q});
  return menu;
}

std::vector<MenuBar::Menu> MenuBar::menus(Context& context) {
  const auto send = [&context](const Command& command) {
    return [&context, command] { ask(context, command); };
  };
  const bool in_lab = app_.location().screen == ScreenId::lab, simulates = in_lab && app_.run() != nullptr;
  return {file_menu(context),
          // Each screen handles Ctrl+Z itself.
          {"Edit",
           {{{.label = "Undo", .hint = shortcut_name("Z"), .enabled = simulates}, send(cmd::Undo{})},
            {{.label = "Copy a link to this moment", .enabled = simulates},
             send(cmd::Share{ShareKind::link}),
             ImGuiKey_L},
            {{.label = "Search"}, send(cmd::OpenSearch{}), ImGuiKey_F}}},
          {"View",
           {{{.label = "Next theme"}, send(cmd::ToggleTheme{})},
            {{.label = "Lecture mode", .enabled = in_lab}, send(cmd::TogglePresenter{})},
            {{.label = "Full screen", .checked = wants_full_screen},
             [this] { wants_full_screen = !wants_full_screen; },
             ImGuiKey_F11}}},
          {"Help",
           {{{.label = "Help and shortcuts"}, [this] { app_.show_help(); }, ImGuiKey_F1},
            {{.label = "Reference"}, send(cmd::Navigate{Section::reference})}}}};
}

void MenuBar::draw(Context& context, float height) {
  if (height == 0) open_.reset();
  const std::vector<Menu> all = menus(context);
  for (const Menu& menu : all)
    for (const MenuItem& item : menu.items)
      if (item.entry.enabled && is_shortcut_pressed(item.key)) {
        open_.reset();
        item.action();
      }
  if (open_) url_card_ = UrlCard::closed;
  if (url_card_ != UrlCard::closed) draw_url_card(context);
  if (height == 0) return;

  ImGuiViewport& viewport = *ImGui::GetMainViewport();
  const Rect bar{{0, -height}, {viewport.Size.x, 0}};
  const OnTop on_top;
  overlay().PushClipRect(bar.min, bar.max, false);
  overlay().AddRectFilled(bar.min, bar.max, ink.bg1);
  hairline(overlay(), {0, -px(1)}, {bar.max.x, -px(1)}, ink.line);
  const std::optional<size_t> was_open = open_;
  const ImGuiIO& io = ImGui::GetIO();
  is_opened_by_hover_ &= open_.has_value();
  if (open_ && is_menu_key_pressed(ImGuiKey_RightArrow)) open_ = (*open_ + 1) % all.size();
  if (open_ && is_menu_key_pressed(ImGuiKey_LeftArrow)) open_ = (*open_ + all.size() - 1) % all.size();
  if (!open_ && is_shortcut_pressed(ImGuiKey_F10)) open_ = 0;
  float x = px(8), open_x = 0;
  for (size_t i = 0; i < all.size(); ++i) {
    const char* title = all[i].title;
    const Rect rect{{x, px(2) - height}, {x + text_width(Font::regular, 13, title) + px(20), -px(3)}};
    if (button(context, concat("menu bar ", title), rect, ButtonStyle::plain, title, title, nullptr, true,
               open_ == i)) {
      // The pointer opens a neighbouring menu on its way to a click, which must not close it again.
      open_ = was_open == i && !std::exchange(is_opened_by_hover_, false) ? std::nullopt : std::optional(i);
    } else if (open_ && open_ != i && hovered(rect) && (io.MouseDelta.x != 0 || io.MouseDelta.y != 0)) {
      open_ = i;
      is_opened_by_hover_ = true;
    } else if (io.KeyAlt && !io.KeyCtrl &&
               ImGui::IsKeyPressed(static_cast<ImGuiKey>(ImGuiKey_A + title[0] - 'A'), false)) {
      open_ = i;
    }
    if (open_ == i) open_x = x;
    x = rect.max.x;
  }
  const std::string url = following_.connecting_to();
  text(overlay(), {bar.max.x - px(12), -height / 2}, Align::right, Font::regular, 13, ink.text2,
       url.empty() ? status : concat("Connecting to ", url), bar.max.x - x - px(32));
  overlay().PopClipRect();
  if (open_ != was_open) focus_.reset();
  if (open_ && !was_open) recent_ = recent_files();
  context.animating |= open_ != was_open;
  if (open_ && open_ == was_open) draw_open_menu(context, all[*open_], open_x);
  if (open_) keep_keys_from_screen();
  viewport.Pos.y -= height;
  viewport.Size.y += height;
}

void MenuBar::draw_url_card(Context& context) {
  const bool is_fresh = std::exchange(url_card_, UrlCard::open) == UrlCard::opening;
  const int result =
      text_card(context, {px(8), px(4)}, "Open a live cluster", "For example, http://127.0.0.1:9101/",
                "URL of the live view", url_.data(), url_.size(), is_fresh, false);
  if (result == kMenuOpen) return;
  url_card_ = UrlCard::closed;
  context.animating = true;
  if (result == kMenuClosed) return;
  if (const Result<void> begun = following_.open_cluster(url_.data()); !begun)
    report_error(app_, begun.error().text);
}

void MenuBar::draw_open_menu(Context& context, const Menu& menu, float left) {
  std::vector<MenuEntry> entries;
  for (const MenuItem& item : menu.items) {
    MenuEntry& entry = entries.emplace_back(item.entry);
    if (item.key == ImGuiKey_None) continue;
    const char* name = ImGui::GetKeyName(item.key);
    entry.hint = is_letter_key(item.key) ? shortcut_name(name) : name;
  }
  const int chosen = keyboard_menu(context, "menu bar", {left, 0}, "", entries, focus_);
  if (chosen == kMenuOpen) return;
  open_.reset();
  context.animating = true;
  if (chosen >= 0) menu.items[static_cast<size_t>(chosen)].action();
}

}  // namespace paxoscope::ui
