#include "ui/screens/common/screen.h"

#include <algorithm>
#include <cmath>

#include "ui/chrome/navigation.h"
#include "ui/chrome/topbar.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "work/work_file.h"

namespace paxoscope::ui {

void Shell::share(const ShareRequest& request) {
  if (platform.share)
    platform.share(request);
  else
    notice.show_error("Copying and saving are not available in this window.");
}

void Shell::share_work(std::span<const WorkLibrary::Entry* const> entries, const std::string& name) {
  Result<std::string> text = export_work(entries);
  if (!text) return notice.show_error(text.error().text);
  share({ShareKind::work_file, std::move(*text), name.empty() ? "My work" : name});
}

void AppScreen::apply(const Command& command) {
  if (const auto* share = std::get_if<cmd::Share>(&command)) shell_.share({share->kind, share->text});
}

Context AppScreen::begin_frame(const Frame& frame, bool& animating) {
  selection_.hovered = selection_.hovering;
  selection_.hovering = {};
  selection_.path.clear();
  selection_.pinch = shell_.pinch;
  canvas().AddRectFilled(shell_.view.min, shell_.view.max, ink.bg0);
  return context_for(frame, animating);
}

Context AppScreen::context_for(const Frame& frame, bool& animating) {
  return {frame,
          selection_,
          timeline_view_,
          memory_,
          shell_.semantics,
          shell_.commands,
          animating,
          shell_.platform.unavailable_shares};
}

void AppScreen::end_frame(Context& context, const Rect& notice_area, NoticePlace place) {
  const Rect& view = shell_.view;
  const Rect bar = navigation_area(view);
  shell_.notice.draw(context, notice_area, place);
  if (shell_.bar.help_open) {
    HelpWords words = help(context.frame);
    const auto last = words.keys.end() - (words.keys.back().keys == "Esc" ? 1 : 0);
    const auto theme = words.keys.insert(last, {"T", "dark, light or projector theme"});
    if (can_share(context, ShareKind::text_view)) words.keys.insert(theme + 1, {"O", "text-only view"});
    draw_help_card(context, {{view.min.x, bar.max.y}, view.max}, words, shell_.bar, shell_.letter_keys);
  } else {
    memory_.of<Scroll>("help").to_top();
  }
  if (shell_.bar.menu == TopMenu::sections) draw_top_menu(context, view, bar, shell_.bar);
  draw_tooltip(view);
  context.animating |= selection_.hovering != selection_.hovered;
}

bool AppScreen::handle_common_key(unsigned character) {
  if (!shell_.letter_keys) return false;
  switch (character) {
    case 't':
    case 'T':
      send(cmd::ToggleTheme{});
      return true;
    case 'o':
    case 'O':
      send(cmd::Share{ShareKind::text_view});
      return true;
    case '?':
      shell_.bar.help_open = !shell_.bar.help_open;
      return true;
    default:
      return false;
  }
}

bool AppScreen::dismiss_cards() {
  const bool open = shell_.bar.help_open || shell_.notice.visible();
  shell_.bar.help_open = false;
  shell_.notice.dismiss();
  return open;
}

void AppScreen::reset_views() {
  selection_ = {};
  timeline_view_ = {};
  memory_.forget();
}

float scale_to_fill(const Rect& view, ImVec2 css_size) {
  const float fitting = std::min(view.width() / css_size.x, view.height() / css_size.y);
  return std::clamp(std::floor(fitting * 8) / 8, 0.5f, 4.0f);  // Eighths keep lines sharp.
}

std::vector<unsigned> typed_shortcuts() {
  const ImGuiIO& io = ImGui::GetIO();
  if (io.WantTextInput || io.KeyCtrl || io.KeyAlt || io.KeySuper) return {};
  return {io.InputQueueCharacters.begin(), io.InputQueueCharacters.end()};
}

}  // namespace paxoscope::ui
