#include "ui/views/menus/menus.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "engine/file/typed_command.h"
#include "replica/command.h"
#include "ui/kit/field_window.h"
#include "ui/kit/fonts.h"
#include "ui/kit/widgets.h"
#include "ui/views/menus/network_card.h"
#include "ui/views/menus/menu_choices.h"
#include "ui/views/menus/region_latency_card.h"
#include "ui/views/common/task_view.h"
#include "ui/views/cluster/regions/region_view.h"

namespace paxoscope::ui {
namespace {

/// Where the open menu stands and which of its pages is shown.
struct MenuPlace {
  ImVec2 at;
  Page page = Page::main;
  MenuDraft draft;
  InstanceSet away;  ///< on the other side of a partition
  bool fresh = false;  ///< opened in this frame: the click that opened it must not close it
  char words[64] = "x=1";
};

MenuPlace& place(Memory& memory) { return memory.of<MenuPlace>("menu"); }

/// The newest configuration's members are chosen at first.
void start_members(const Observation& observation, MenuDraft& draft) {
  draft = {};
  if (observation.configurations.empty()) return;
  draft.members = set_of(observation.configurations.back().members);
}

void start_page(Memory& memory, ImVec2 at, Page page) {
  MenuPlace& kept = place(memory);
  kept.at = at;
  kept.page = page;
  kept.fresh = true;
  memory.of<MenuRequest>(kMenuRequest).pending = false;
}

Command menu_command(Memory& memory, const Item& item, ImVec2 at, Page page) {
  start_page(memory, at, page);
  return cmd::OpenMenu{item};
}

void close(Context& context) { context.selection.menu = {}; }

/// A field for a command such as "x=1", and what proposes it.
void draw_propose(Context& context, ServerId id) {
  MenuPlace& kept = place(context.memory);
  // The simulator would cut a longer command, and so propose another value.
  const auto fits = [&] { return std::string_view(kept.words).size() <= ShortText::kMax; };
  const auto is_clear = [&] { return fits() && check_typed_command(kept.words, context.frame.observation.decides_one_value).has_value(); };
  const std::string hint = !fits()      ? concat("Too long: use at most ", ShortText::kMax, " bytes")
                           : is_clear() ? "Enter to propose, Esc to cancel"
                                        : "Write it like x=1, x+=a, get x or del x";
  const int answer = text_card(context, kept.at, concat("Propose at ", server_name(context.frame.observation, id)),
                               hint.c_str(), "Command to propose", kept.words, sizeof kept.words, kept.fresh);
  kept.fresh = false;
  if (answer == kMenuClosed) return close(context);
  if (answer == kMenuOpen) return;
  kept.fresh = !is_clear();  // The field takes the focus again.
  if (kept.fresh) return;
  perform(context, {.kind = ActionKind::propose, .a = id, .text = kept.words});
  close(context);
}

/// Returns whether a row leads to something that the frame's assignment permits.
bool suits_task(const Frame& frame, const Choice& choice) {
  switch (choice.next) {
    case Page::main: return choice.eyes != 0 || (!choice.entry.heading && offers_action(frame, choice.action.kind));
    case Page::propose:
    case Page::proposers: return offers_action(frame, ActionKind::propose);
    case Page::isolate: return offers_action(frame, ActionKind::isolate);
    case Page::sides: return offers_action(frame, ActionKind::partition);
    case Page::one_way: return offers_action(frame, ActionKind::cut);
    default: return false;
  }
}

}  // namespace

int text_card(Context& context, ImVec2 at, std::string_view title, const char* hint, std::string_view label, char* words,
              size_t size, bool fresh, bool enters_on_leaving) {
  const ImVec2 view = ImGui::GetIO().DisplaySize;
  const float width = px(272), height = px(104);
  const ImVec2 min{std::min(at.x, view.x - width - px(8)), std::min(at.y, view.y - height - px(8))};
  const Rect card{min, {min.x + width, min.y + height}};
  ImGui::SetNextWindowPos(min);
  ImGui::SetNextWindowSize({width, height});
  constexpr ImGuiWindowFlags kFlags = ImGuiWindowFlags_NoTitleBar | ImGuiWindowFlags_NoResize |
                                      ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoScrollbar |
                                      ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_NoNav;
  bool done = false;
  bool& edited = context.memory.of<bool>("text card edited");
  if (fresh) edited = false;
  if (ImGui::Begin("##card", nullptr, kFlags)) {
    ImGui::PushFont(font(Font::semibold, 13));
    use_letters(title);
    ImGui::TextUnformatted(title.data(), title.data() + title.size());
    ImGui::PopFont();
    ImGui::PushFont(font(Font::mono, 13));
    if (fresh) focus_next_field();
    ImGui::SetNextItemWidth(-1);
    done = ImGui::InputText("##words", words, size,
                            ImGuiInputTextFlags_EnterReturnsTrue | ImGuiInputTextFlags_AutoSelectAll);
    edited |= ImGui::IsItemEdited();
    use_letters(words);
    ImGui::PopFont();
    ImGui::PushFont(font(Font::regular, 12));
    ImGui::TextDisabled("%s", hint);
    ImGui::PopFont();
    context.semantics.add(label, SemanticRole::text, label, words, card);
    context.semantics.mark_starts_typing();
  }
  ImGui::End();
  cover({{0, 0}, view});
  if (fresh) context.animating = true;  // the field has the keyboard from the next frame on
  const ImGuiIO& io = ImGui::GetIO();
  const bool beside = (io.MouseReleased[0] || io.MouseReleased[1]) && !card.contains(io.MousePos) &&
                      !card.contains(io.MouseClickedPos[0]);
  const bool tabbed = ImGui::IsKeyPressed(ImGuiKey_Tab, false);
  if ((done || (edited && (tabbed || (beside && enters_on_leaving)))) && words[0] != 0) return 0;
  const bool closed = (beside && !fresh) || ImGui::IsKeyPressed(ImGuiKey_Escape, false) || tabbed;
  return closed ? kMenuClosed : kMenuOpen;
}

void open_clients(Context& context, ImVec2 at) {
  context.commands.push_back(menu_command(context.memory, {Item::Kind::server, 0, 0, 0}, at, Page::clients));
}

Command faults_command(Memory& memory, ImVec2 at, bool network) {
  return menu_command(memory, {Item::Kind::server, 0, 0, 0}, at, network ? Page::network : Page::main);
}

void draw_menus(Context& context) {
  const Item item = context.selection.menu;
  if (item.kind == Item::Kind::none) return;
  if (const MenuRequest& request = context.memory.of<MenuRequest>(kMenuRequest); request.pending)
    start_page(context.memory, request.at, request.proposes ? Page::proposers : Page::main);
  MenuPlace& kept = place(context.memory);
  kept.draft.proposer = context.selection.server;
  kept.draft.flap_us = 2 * context.frame.scenario.world.election_timeout_us;  // Long enough for a timeout to expire.
  if (item == kRegionLatencyMenu)
    return draw_region_latency_card(context, kept.at, std::exchange(kept.fresh, false)) ? void() : close(context);
  if (kept.page == Page::propose) return draw_propose(context, item.a);
  if (kept.page == Page::network || kept.page == Page::sides) {
    const bool fresh = std::exchange(kept.fresh, false);
    const bool stays = kept.page == Page::network ? draw_network_card(context, item, kept.at, fresh)
                                                  : draw_sides_card(context, kept.at, fresh, kept.away);
    return stays ? void() : close(context);
  }
  std::string title;
  Choices choices = choices_of(context.frame.observation, item, kept.page, kept.draft, title);
  if (context.frame.task != nullptr) std::erase_if(choices, [&](const Choice& one) { return !suits_task(context.frame, one); });
  if (choices.empty()) return close(context);
  std::vector<MenuEntry> entries;
  for (const Choice& choice : choices) entries.emplace_back(choice.entry).starts_typing = choice.next == Page::propose;
  const ImVec2 view = ImGui::GetIO().DisplaySize;
  const int chosen = popup_menu(context, "menu", kept.at, {{0, 0}, view}, title, entries, 200);
  const bool fresh = std::exchange(kept.fresh, false);
  if (chosen == kMenuClosed && !fresh) return close(context);
  if (chosen < 0) return;
  const Choice& choice = choices[static_cast<size_t>(chosen)];
  context.animating = true;
  if (choice.toggles != 0) {
    kept.draft.members ^= server_bit(choice.toggles);
    if (!contains(kept.draft.members, kept.draft.lead)) kept.draft.lead = 0;
    return;
  }
  if (choice.eyes != 0) {
    context.selection.eyes = context.selection.server = choice.eyes;
    return close(context);
  }
  if (choice.moves_lead) return void(kept.draft.lead = next_lead(kept.draft.members, kept.draft.lead));
  if (choice.about != 0) {
    context.commands.push_back(menu_command(context.memory, {Item::Kind::server, choice.about, 0, 0}, kept.at, choice.next));
    return;
  }
  if (choice.next == Page::main) {
    perform(context, choice.action);
    if (choice.action.kind == ActionKind::play_as || choice.action.kind == ActionKind::mark_byzantine)
      ask(context, cmd::ShowPanel{PanelId::traitor});
    return choice.stays_open ? void() : close(context);
  }
  kept.page = choice.next;
  kept.fresh = true;
  if (choice.next == Page::members) start_members(context.frame.observation, kept.draft);
  if (choice.next == Page::sides) kept.away = {};
}

}  // namespace paxoscope::ui
