#include "ui/views/tools/traitor/tray_view.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <utility>

#include "base/address.h"
#include "base/text.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/names.h"
#include "ui/views/tools/traitor/lie_menu.h"
#include "ui/views/tools/traitor/tray_cards.h"
#include "ui/views/tools/traitor/tray_model.h"
#include "view/describe_text.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr char kLieMenu[] = "other lies";
/// Below this height, in CSS pixels, the cards need the room that explanations would take.
constexpr float kMinExplainedHeight = 440;

float tray_button_height() {
  return px(phone() ? 44 : 32);
}

std::string tray_title(const Observation& seen) {
  const ByzantineView& byzantine = seen.byzantine;
  if (byzantine.marked == 0) return "Play the traitor";
  if (byzantine.played == 0)
    return concat(count_of(byzantine.marked) == 1 ? "Server " : "Servers ",
                  names_in_words(seen, byzantine.marked),
                  count_of(byzantine.marked) == 1 ? " is Byzantine" : " are Byzantine");
  const ServerView* server = server_of(seen, first_of(byzantine.played));
  const bool leads = count_of(byzantine.played) == 1 && server != nullptr && server->role == Role::leader;
  return concat("You are ", names_in_words(seen, byzantine.played),
                leads ? concat(", the ", seen.words.leader) : "");
}

std::string tray_introduction(const Observation& seen) {
  const ByzantineView& byzantine = seen.byzantine;
  if (byzantine.played == 0)
    return "Take over a server. Its messages then wait here until you choose what each receiver gets, and "
           "the invariants no longer cover it.";
  return concat(
      count_of(byzantine.played) == 1 ? server_name(seen, first_of(byzantine.played)) + "'s" : "Their",
      " messages wait here until you choose who gets what.");
}

std::string tray_hint(const Observation& seen, const TrayStyle& style) {
  const ByzantineView& byzantine = seen.byzantine;
  if (!seen.servers.empty() && is_twin(seen.servers.back().id) && style.twins)
    return concat("Use Partition to put ", server_name(seen, identity_of(seen.servers.back().id)), " and ",
                  server_name(seen, seen.servers.back().id),
                  " on different sides. Each side then hears its own story.");
  if (byzantine.played == 0) return {};
  if (!byzantine.is_signed)
    return "Here you can send or withhold a message. To contradict yourself, split into twins.";
  if (byzantine.requests.size() < 2)
    return "To tell the backups different things, you need two requests, because only a client can sign one.";
  if (byzantine.tray.empty() && style.twins)
    return "A twin is a second copy of your server. It signs with the same key, but may say something else.";
  // After the first round, most messages only interrupt the user.
  constexpr size_t kFirstRoundGroups = 3;
  if (byzantine.standing_lies.empty() && group_tray(byzantine).size() > kFirstRoundGroups)
    return "To watch the others cope without you, choose Other lies and then Fall silent. Play no longer "
           "pauses.";
  return concat("Clients sign the requests. You can sign as ", names_in_words(seen, byzantine.played),
                ", but a message that you forge in another name is rejected.");
}

/// Lays the tray out by taking its fixed parts from the top and the bottom of the area.
class TrayView {
 public:
  TrayView(Context& context, const Rect& area, const TrayStyle& style)
      : context_(context),
        seen_(context.frame.observation),
        style_(style),
        area_(area),
        free_{{area.min.x + px(phone() ? 8 : 16), area.min.y + px(phone() ? 4 : 10)},
              {area.max.x - px(phone() ? 8 : 16), area.max.y - px(phone() ? 4 : 12)}} {}

  std::vector<Action> draw() {
    const ByzantineView& byzantine = seen_.byzantine;
    const bool explains = style_.heading && area_.height() >= px(kMinExplainedHeight);
    if (style_.heading) draw_title();
    if (explains || byzantine.marked == 0)
      draw_text("tray introduction", tray_introduction(seen_), ink.text2);
    if (style_.heading) draw_text("tray warning", tolerance_warning(seen_), ink.danger);
    if (byzantine.played == 0 && style_.stop_playing) draw_servers();
    if (byzantine.marked == 0) return std::move(actions_);
    const ImVec2 menu_corner = draw_buttons();
    if (explains) draw_text("tray hint", tray_hint(seen_, style_), ink.text2, true);
    if (free_.height() > 0)
      draw_tray_cards(context_, {{area_.min.x, free_.min.y}, {area_.max.x, free_.max.y}}, style_.rewrites,
                      actions_);
    draw_menu(menu_corner);
    return std::move(actions_);
  }

 private:
  Rect take(float height, bool from_bottom = false) {
    const float top = from_bottom ? free_.max.y - height : free_.min.y, gap = px(phone() ? 4 : 8);
    const Rect row{{free_.min.x, top}, {free_.max.x, top + height}};
    if (from_bottom)
      free_.max.y = row.min.y - gap;
    else
      free_.min.y = row.max.y + gap;
    return row;
  }

  void draw_text(const char* key, const std::string& words, ImU32 colour, bool from_bottom = false) {
    if (words.empty()) return;
    const Rect box = take(paragraph(nullptr, {0, 0}, free_.width(), 13, 19, 0, words), from_bottom);
    paragraph(&canvas(), box.min, box.width(), 13, 19, colour, words);
    context_.semantics.add(key, SemanticRole::text, words, "", box);
  }

  void draw_title() {
    Rect row = take(tray_button_height());
    free_.min.y -= px(phone() ? 0 : 4);
    if (seen_.byzantine.played != 0 && style_.stop_playing) {
      const BarButton look{.word = "Stop playing"};
      const Rect rect{{row.max.x - bar_button_width(look), row.min.y}, row.max};
      row.max.x = rect.min.x - px(8);
      if (bar_button(context_, "stop playing", rect, look))
        for (const ServerId id : servers_in(seen_.byzantine.played))
          actions_.push_back({.kind = ActionKind::play_as, .a = id});
    }
    const std::string title = tray_title(seen_);
    elided_text({row.min.x, row.middle().y}, Font::semibold, 16, ink.text, title, row.width());
    context_.semantics.add("tray title", SemanticRole::heading, title, "", row);
  }

  /// Draws a button for each server that the user could play. Many servers get only their letters.
  void draw_servers() {
    constexpr size_t kMaxWithWords = 7;
    const bool words = seen_.servers.size() <= kMaxWithWords;
    const float width = px(!words ? 44 : seen_.names.empty() ? 84 : 100);
    Rect row = take(tray_button_height());
    for (const ServerView& server : seen_.servers) {
      if (is_twin(server.id)) continue;
      if (row.width() < width) row = take(tray_button_height());
      const std::string letter = server_name(seen_, server.id), label = "Play as " + letter;
      if (bar_button(context_, "tray " + label, {row.min, {row.min.x + width, row.max.y}},
                     {.word = words ? label : letter, .label = label, .style = ButtonStyle::filled}))
        actions_.push_back({.kind = ActionKind::play_as, .a = server.id, .amount = 1});
      row.min.x += width + px(6);
    }
  }

  /// Returns a Byzantine server without a twin, preferring a played one, or else 0.
  [[nodiscard]] ServerId server_to_split() const {
    const ByzantineView& byzantine = seen_.byzantine;
    for (const ServerId id : servers_in(byzantine.played != 0 ? byzantine.played : byzantine.marked))
      if (server_of(seen_, twin_address(id)) == nullptr) return id;
    return 0;
  }

  /// Draws the row at the foot, and returns its upper left corner.
  ImVec2 draw_buttons() {
    auto& page = context_.memory.of<std::optional<LiePage>>(kLieMenu);
    const ServerId single = server_to_split();
    const std::string whom = single != 0 ? "Server " + server_name(seen_, single) : "";
    const BarButton lies{.word = "Other lies", .opens_menu = true, .selected = page.has_value()};
    BarButton split{
        .word = "Split into twins", .label = "Split into twins", .value = whom, .enabled = single != 0};
    BarButton rest{.word = "Send the rest honestly",
                   .label = "Send the rest honestly",
                   .enabled = newest_waiting(seen_.byzantine) != 0};
    Rect row = take(tray_button_height(), true);
    const float gap = px(6);
    const auto is_too_wide = [&] {
      return bar_button_width(lies) + gap + (style_.twins ? bar_button_width(split) + gap : 0) +
                 bar_button_width(rest) >
             row.width();
    };
    if (is_too_wide()) split.word = "Split";
    if (is_too_wide()) rest.word = "Send the rest";
    const auto press = [&](const char* key, const BarButton& look) {
      const Rect rect{row.min, {row.min.x + bar_button_width(look), row.max.y}};
      row.min.x = rect.max.x + gap;
      if (&look == &split && hovered(rect))
        tooltip(
            "Starts a second copy of the server, with the same identity. Each copy can tell a different part "
            "of the cluster its own story.");
      return bar_button(context_, key, rect, look);
    };
    const ImVec2 corner = row.min;
    if (press(kLieMenu, lies)) page = page ? std::nullopt : std::optional(LiePage{});
    if (style_.twins && press("split into twins", split))
      actions_.push_back({.kind = ActionKind::add_twin, .a = single});
    if (seen_.byzantine.played != 0 && press("send the rest", rest))
      actions_.push_back({.kind = ActionKind::send_held});
    return corner;
  }

  void draw_menu(ImVec2 corner) {
    auto& page = context_.memory.of<std::optional<LiePage>>(kLieMenu);
    if (!page) return;
    const LieMenu menu = lie_menu(seen_, *page, style_.twins, style_.stop_playing);
    std::vector<MenuEntry> entries;
    entries.reserve(menu.rows.size());
    for (const LieRow& row : menu.rows) entries.push_back(row.entry);
    // The menu opens upwards, which leaves the run's controls free.
    float height = px(menu.title.empty() ? 12 : 44);
    for (const MenuEntry& entry : entries)
      height += px(phone() ? 44 : 32) + px(entry.separator_above ? 9 : 0);
    corner.y = std::max(0.0f, corner.y - height);
    const Rect window{{0, 0}, ImGui::GetIO().DisplaySize};
    const int chosen = entries.empty()
                           ? kMenuClosed
                           : popup_menu(context_, kLieMenu, corner, window, menu.title, entries, 240);
    if (chosen == kMenuOpen) return;
    context_.animating = true;
    if (chosen == kMenuClosed) return page.reset();
    const LieRow& row = menu.rows[static_cast<size_t>(chosen)];
    page = row.next;
    actions_.insert(actions_.end(), row.actions.begin(), row.actions.end());
  }

  Context& context_;
  const Observation& seen_;
  TrayStyle style_;
  Rect area_;
  Rect free_;
  std::vector<Action> actions_;
};

}  // namespace

std::vector<Action> draw_tray(Context& context, const Rect& area, const TrayStyle& style) {
  return TrayView(context, area, style).draw();
}

void draw_traitor_panel(Context& context, const Rect& area) {
  perform_together(context, draw_tray(context, area, {.rewrites = true}));
}

}  // namespace paxoscope::ui
