#include "ui/screens/work/work_screen.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/ascii.h"
#include "base/quantity.h"
#include "base/text.h"
#include "trace/text_pool.h"
#include "ui/chrome/lab_menu.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/bar_button.h"
#include "ui/screens/work/storage_text.h"
#include "ui/screens/work/work_card.h"
#include "ui/views/menus/menus.h"

namespace paxoscope::ui {
namespace {

constexpr float kWorkGap = 16, kMinWorkCardWidth = 280;
/// A longer list gets a field that filters it by name.
constexpr size_t kShortWorkList = 8;

struct WorkTab {
  const char* name = "";
  std::optional<WorkKind> kind;
};
constexpr WorkTab kWorkTabs[] = {{"All", std::nullopt},
                                 {"Experiments", WorkKind::experiment},
                                 {"Lessons", WorkKind::lesson},
                                 {"Assignments", WorkKind::assignment}};

}  // namespace

void WorkScreen::show_all() {
  kind_.reset();
  filter_ = {};
  scroll_.to_top();
}

void WorkScreen::begin_rename(const std::string& key) {
  const WorkLibrary::Entry* entry = shell_.work.find(key);
  if (entry == nullptr || !entry->summary) return;
  selected_ = key;
  typed_name_ = {};
  if (const std::string& name = entry->summary->name; name.size() <= kMaxWorkNameBytes)
    name.copy(typed_name_.data(), kMaxWorkNameBytes);
  popup_at_ = {shell_.view.middle().x - px(136), shell_.view.min.y + px(120)};
  popup_ = Popup::rename;
  rename_is_fresh_ = true;
}

void WorkScreen::apply(const Command& command) {
  if (!is_command<cmd::Undo>(command)) return PageScreen::apply(command);
  if (!edits_.can_undo()) return;
  shell_.notice.dismiss_notice();
  const WorkEdits::Change change = edits_.undo();
  if (!change.added_key.empty() && !change.removed_key.empty())
    send(cmd::FollowRename{change.added_key, change.removed_key});
  shell_.semantics.say("Undone.");
}

WorkScreen::Entries WorkScreen::filtered(Entries all) const {
  const std::string query = ascii_lowercase(filter_.query.data());
  std::erase_if(all, [&](const WorkLibrary::Entry* entry) {
    // A phone has no room for another tab, so lectures are listed with lessons.
    const auto listed_as = [](WorkKind kind) { return kind == WorkKind::lecture ? WorkKind::lesson : kind; };
    if (kind_ && (!entry->summary || listed_as(entry->summary->kind) != kind_)) return true;
    return !query.empty() && ascii_lowercase(work_name(*entry)).find(query) == std::string::npos;
  });
  return all;
}

void WorkScreen::draw_page(Context& context, const Rect& page) {
  std::erase_if(ticked_, [&](const std::string& key) { return shell_.work.find(key) == nullptr; });
  const Rect area{page.min, {page.max.x, page.max.y - (ticked_.empty() ? 0 : control_height() + px(20))}};
  if (!ticked_.empty()) draw_lecture_bar(context, {{page.min.x, area.max.y}, page.max});
  if (popup_ == Popup::none && shortcut_held() && key_pressed(ImGuiKey_Z)) ask(context, cmd::Undo{});
  {
    const Within within(context, area);
    const Entries all = shell_.work.list(), listed = filtered(all);
    scroll_.begin(context, area);
    const float width = std::min(area.width() - px(phone() ? 32 : 64), px(1680));
    const float left = std::round(area.middle().x - width / 2), top = scroll_.top();
    const auto row_at = [&](float y) { return Rect{{left, y}, {left + width, y}}; };
    float y = draw_header(context, row_at(top + px(phone() ? 12 : 24)), listed, all.size());
    y = draw_status(context, row_at(y + px(8)), all.size());
    y = draw_cards(context, row_at(y + px(kWorkGap)), listed);
    scroll_.end(y + px(8) - top);
    scroll_.handle_keys(context);
  }
  // These change the list, so they come last.
  const Popup shown = popup_;
  if (shown == Popup::new_item) draw_new_menu(context);
  if (shown == Popup::item_menu) draw_item_menu(context);
  if (shown == Popup::rename) draw_rename_card(context);
  context.animating |= popup_ != shown;
}

float WorkScreen::draw_header(Context& context, const Rect& row, const Entries& listed, size_t total) {
  const float height = control_height(), gap = px(phone() ? 4 : 8);
  const float title = text({row.min.x, row.min.y + height / 2}, Font::semibold, 24, ink.text, "My work");
  context.semantics.add("work title", SemanticRole::heading, "My work", "", row.min,
                        {row.min.x + title, row.min.y + height});

  const bool has_words = row.width() >= px(560);
  float right = row.max.x;
  const auto press = [&](const BarButton& look) {
    const Rect rect{{right - std::max(bar_button_width(look), height), row.min.y},
                    {right, row.min.y + height}};
    right = rect.min.x - gap;
    const std::string key = concat("work ", look.label);
    scroll_.follow_focus(context, key, rect);
    return bar_button(context, key, rect, look);
  };
  const auto word = [&](std::string_view text) { return has_words ? text : ""; };
  if (press({.word = "New",
             .icon = icon::plus,
             .label = "New",
             .style = ButtonStyle::primary,

             .bold = true})) {
    popup_ = Popup::new_item;
    popup_at_ = {row.max.x - px(180), row.min.y + height + px(4)};
  }
  const std::string export_label =
      listed.size() == total ? "Export all" : concat("Export ", quantity(listed.size(), "item"));
  if (press({.word = word(export_label),
             .icon = icon::save,
             .label = export_label,
             .enabled = !listed.empty()}))
    shell_.share_work(listed);
  if (press({.word = word("Import"), .icon = icon::upload, .label = "Import"}))
    ask(context, cmd::ChooseFiles{});
  if (edits_.can_undo() && press({.icon = icon::undo, .label = "Undo the last change"}))
    ask(context, cmd::Undo{});

  const bool beside_title = right - row.min.x - title >= px(400);
  ImVec2 at = beside_title ? ImVec2{row.min.x + title + px(28), row.min.y}
                           : ImVec2{row.min.x, row.min.y + height + px(8)};
  for (const WorkTab& tab : kWorkTabs) {
    const Rect rect{at,
                    {at.x + std::max(std::ceil(text_width(Font::semibold, 13, tab.name)) + px(20), height),
                     at.y + height}};
    const std::string label = concat("List: ", tab.name);
    scroll_.follow_focus(context, label, rect);
    if (bar_button(context, label, rect,
                   {.word = tab.name,
                    .label = label,
                    .style = ButtonStyle::plain,
                    .selected = kind_ == tab.kind,
                    .toggles = true}))
      kind_ = tab.kind;
    at.x = rect.max.x + px(2);
  }
  return at.y + height;
}

float WorkScreen::draw_status(Context& context, const Rect& row, size_t total) {
  const std::string& error = shell_.work.error();
  const std::string status = storage_status(error, shell_.platform);
  const bool has_filter = total > kShortWorkList || filter_.query[0] != 0,
             filter_beside = has_filter && row.width() >= px(900);
  const ImVec2 at{row.min.x + px(22), row.min.y + px(6)};
  const float right = row.max.x - px(filter_beside ? 256 : 0);
  if (error.empty())
    tick(canvas(), {row.min.x + px(7), at.y + px(10)}, ink.ok);
  else
    quorum_mark(canvas(), {row.min.x + px(7), at.y + px(10)}, 7, false);
  float bottom = at.y + wrapped_text(&canvas(), at, right - at.x,
                                     {.size = 14, .colour = error.empty() ? ink.body : ink.danger}, status);
  context.semantics.add("work status", SemanticRole::text, status, "", at, {right, bottom});
  if (!has_filter) return bottom;
  const ImVec2 corner = filter_beside ? ImVec2{right + px(16), row.min.y} : ImVec2{row.min.x, bottom + px(8)};
  const Rect box{corner, {row.max.x, corner.y + control_height()}};
  if (scroll_.clipped(box).height() >= box.height()) draw_filter_box(context, box, "Filter by name", filter_);
  return std::max(bottom, box.max.y);
}

float WorkScreen::draw_cards(Context& context, const Rect& row, const Entries& listed) {
  if (listed.empty()) {
    const std::string advice =
        kind_ || filter_.query[0] != 0 ? "No item matches." : empty_work_advice(shell_.platform);
    const float bottom =
        row.min.y + wrapped_text(&canvas(), row.min, row.width(), {.size = 14, .colour = ink.text2}, advice);
    context.semantics.add("work advice", SemanticRole::text, advice, "", row.min, {row.max.x, bottom});
    return bottom;
  }
  const float gap = px(kWorkGap), pitch = work_card_height() + gap;
  const auto columns =
      static_cast<size_t>(std::max((row.width() + gap) / (px(kMinWorkCardWidth) + gap), 1.0f));
  const float width = std::floor((row.width() + gap) / static_cast<float>(columns));
  const uint64_t now_ms = shell_.now_ms();
  float top = row.min.y - pitch;
  for (size_t i = 0; i < listed.size(); ++i) {
    if (i % columns == 0) top += pitch;
    // The rows beside the visible ones are there for Tab, which then scrolls to them.
    if (!scroll_.visible(top - pitch, top + 2 * pitch)) continue;
    const float left = row.min.x + width * static_cast<float>(i % columns);
    const Rect card{{left, top}, {left + width - gap, top + work_card_height()}};
    const WorkLibrary::Entry& entry = *listed[i];
    const bool is_selected =
        (popup_ == Popup::item_menu || popup_ == Popup::rename) && entry.key == selected_;
    if (draw_work_card(context, scroll_, card, entry, now_ms, is_selected, ticked_)) {
      popup_ = Popup::item_menu;
      selected_ = entry.key;
      popup_at_ = {card.max.x - px(168), card.min.y + px(44)};
    }
    // On a phone, the card stays at the top, above the keyboard.
    if (is_selected && popup_ == Popup::rename && !phone() && scroll_.visible(top, top + px(40)))
      popup_at_ = {card.min.x + px(4), std::max(card.min.y, scroll_.area().min.y) + px(4)};
  }
  return top + pitch;
}

void WorkScreen::draw_lecture_bar(Context& context, const Rect& bar) {
  canvas().AddRectFilled(bar.min, bar.max, ink.bg1);
  hairline(canvas(), bar.min, {bar.max.x, bar.min.y}, ink.line);
  const std::string word = concat("Make a lecture of ", quantity(ticked_.size(), "item"));
  const BarButton look{.word = word, .icon = icon::desktop, .style = ButtonStyle::primary, .bold = true};
  if (bar_button(context, "work lecture",
                 around(bar.middle(), std::round(bar_button_width(look) / 2), control_height() / 2), look))
    ask(context, cmd::NewLecture{ticked_});
}

void WorkScreen::draw_new_menu(Context& context) {
  const Command commands[] = {cmd::LoadScenario{kEmptyLab}, cmd::MakeLesson{}, cmd::NewLecture{},
                              cmd::NewAssignment{}};
  const std::vector<MenuEntry> entries = {{.label = "Experiment", .icon = icon::flask},
                                          {.label = "Lesson",
                                           .hint = phone() ? "needs a larger screen" : "",
                                           .icon = icon::book,
                                           .enabled = !phone()},
                                          {.label = "Lecture", .icon = icon::desktop},
                                          {.label = "Assignment", .icon = icon::flag}};
  const int chosen = popup_menu(context, "new work", popup_at_, shell_.view, "", entries, 180);
  if (chosen != kMenuOpen) popup_ = Popup::none;
  if (chosen >= 0) ask(context, commands[chosen]);
}

void WorkScreen::draw_item_menu(Context& context) {
  enum Choice : uint8_t { kRename, kDuplicate, kExport, kDelete };
  const WorkLibrary::Entry* entry = shell_.work.find(selected_);
  popup_ = Popup::none;
  if (entry == nullptr) return;  // Another window has changed it.
  const bool is_intact = entry->summary.has_value();
  const int chosen =
      popup_menu(context, "work item", popup_at_, shell_.view, "",
                 {{.label = "Rename", .icon = icon::pencil, .enabled = is_intact, .starts_typing = true},
                  {.label = "Duplicate", .icon = icon::copy, .enabled = is_intact},
                  {.label = "Export", .icon = icon::save},
                  {.label = "Delete", .icon = icon::bin, .danger = true, .separator_above = true}},
                 160);
  if (chosen == kMenuOpen) popup_ = Popup::item_menu;
  if (chosen == kRename) begin_rename(selected_);
  if (chosen == kExport) shell_.share_work({&entry, 1}, work_name(*entry));
  if (chosen == kDuplicate) {
    shell_.notice.dismiss_notice();  // Its Undo would now take back something else.
    const Result<void> duplicated = edits_.duplicate(selected_, shell_.now_ms());
    if (!duplicated) return shell_.notice.show_error(duplicated.error().text);
    scroll_.to_top();
    shell_.semantics.say("The copy is at the top of the list.");
  }
  if (chosen == kDelete) {
    const std::string name = traces::without_markup(work_name(*entry));
    edits_.remove(selected_);
    shell_.notice.dismiss();
    shell_.notice.add_notice(concat("Deleted “", name, "”."));
    shell_.notice.offer("Undo", cmd::Undo{});
  }
}

void WorkScreen::draw_rename_card(Context& context) {
  const int answer = text_card(
      context, popup_at_, "Rename", phone() ? "Tap outside to finish" : "Enter to rename, Esc to cancel",
      "New name", typed_name_.data(), typed_name_.size(), std::exchange(rename_is_fresh_, false), true);
  if (answer == kMenuOpen) return;
  popup_ = Popup::none;
  if (answer == kMenuClosed) return;
  shell_.notice.dismiss_notice();
  const Result<std::string> key = edits_.rename(selected_, typed_name_.data());
  if (!key) return shell_.notice.show_error(key.error().text);
  if (*key != selected_) ask(context, cmd::FollowRename{selected_, *key});
}

}  // namespace paxoscope::ui
