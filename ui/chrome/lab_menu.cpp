#include "ui/chrome/lab_menu.h"

#include <array>
#include <functional>
#include <utility>
#include <vector>

#include "base/text.h"
#include "engine/run/experiment_file.h"
#include "engine/run/run.h"
#include "engine/run/run_inputs.h"
#include "ui/chrome/control_bar.h"
#include "ui/chrome/lms_package.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/navigation.h"
#include "ui/views/menus/cluster_sizes.h"
#include "ui/views/menus/menus.h"
#include "work/work_item.h"

namespace paxoscope::ui {
namespace {

/// Collects the entries of a menu together with what each one does.
class ActionMenu {
 public:
  ActionMenu(Context& context, TopBarView& view) : context_(context), view_(view) {}

  void add(MenuEntry entry, std::function<void()> action) {
    entry.separator_above = std::exchange(separated_, false);
    entries_.push_back(std::move(entry));
    actions_.push_back(std::move(action));
  }
  void add_command(MenuEntry entry, const Command& command) {
    add(std::move(entry), [this, command] { ask(context_, command); });
  }
  void separate() { separated_ = !entries_.empty(); }

  /// Draws the menu, and closes it before it carries out a choice, which may therefore open another.
  void draw(std::string_view key, ImVec2 at, const Rect& whole) {
    const int chosen = popup_menu(context_, key, at, whole, "", entries_, 208);
    if (chosen == kMenuOpen) return;
    view_.menu = TopMenu::none;
    context_.animating = true;
    if (chosen >= 0) actions_[static_cast<size_t>(chosen)]();
  }

 private:
  Context& context_;
  TopBarView& view_;
  std::vector<MenuEntry> entries_;
  std::vector<std::function<void()>> actions_;
  bool separated_ = false;
};

constexpr char kNamingCard[] = "naming card";
struct NamingCard {
  std::array<char, kMaxWorkNameBytes + 1> name = {};
  bool is_fresh = true;
};

void add_protocol_entry(ActionMenu& menu, const Frame& frame, const Rect& whole, TopBarView& view) {
  view.protocol_left = whole.max.x;
  if (!frame.read_only)
    menu.add({.label = "Protocol…", .hint = protocol_name(frame.observation.protocol)},
             [&view] { view.menu = TopMenu::protocols; });
  menu.separate();
}

void add_phone_run_entries(ActionMenu& menu, const Frame& frame, const Rect& whole, TopBarView& view) {
  add_protocol_entry(menu, frame, whole, view);
  menu.add({.label = "Run until…", .icon = icon::flag}, [&view] { view.run_page = RunMenu::Page::until; });
  if (frame.run != nullptr)
    menu.add({.label = "Branches",
              .hint = frame.run->branches()[frame.run->branches().current()].name,
              .icon = icon::fork},
             [&view] { view.run_page = RunMenu::Page::branches; });
  menu.separate();
  menu.add_command({.label = "Jump to start", .icon = icon::fast_back}, cmd::ToStart{});
  menu.add_command({.label = "Jump to end", .icon = icon::fast_forward}, cmd::ToEnd{});
  menu.add({.label = "Speed…", .hint = speed_label(view.speed_index), .icon = icon::clock},
           [&view] { view.menu = TopMenu::speeds; });
  menu.separate();
}

}  // namespace

void draw_lab_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  ActionMenu menu(context, view);
  if (phone() || view.sections_folded) {
    const std::vector<MenuEntry> sections = section_entries(view.section);
    for (size_t i = 0; i < sections.size(); ++i) menu.add_command(sections[i], cmd::Navigate{section_at(i)});
    menu.separate();
  }
  const auto key = [](const char* name) { return phone() ? "" : name; };
  if (phone()) add_phone_run_entries(menu, context.frame, whole, view);
  if (view.offers_subjects)
    menu.add_command({.label = "Step-by-step views", .icon = icon::step_forward},
                     cmd::ShowSubject{Subject::logs});
  if (can_sweep(context.frame))
    menu.add_command({.label = kStartSweep, .icon = icon::flask}, cmd::StartSweep{});
  menu.add_command({.label = next_theme_label(ink.name), .hint = key("T"), .icon = next_theme_icon(ink.name)},
                   cmd::ToggleTheme{});
  menu.add_command(share_entry(context, ShareKind::text_view,
                               {.label = "Text-only view", .hint = key("O"), .icon = icon::bars}),
                   cmd::Share{ShareKind::text_view});
  if (phone()) {
    menu.add_command({.label = "Search", .icon = icon::book, .starts_typing = true}, cmd::OpenSearch{});
    menu.add({.label = "Legend", .icon = icon::question_circle}, [&] { context.selection.legend = 1; });
  } else if (!context.frame.read_only &&
             !in_lms_package()) {  // The editor shows the answers that an LMS scores.
    menu.add_command({.label = "Create a lesson from this run", .icon = icon::pencil}, cmd::MakeLesson{});
  }
  menu.add({.label = "Help and shortcuts", .hint = key("?"), .icon = icon::question},
           [&] { view.help_open = true; });
  menu.draw("more", {whole.max.x, top}, whole);
}

void draw_speed_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  ActionMenu menu(context, view);
  for (int i = 0; i < kSpeedCount; ++i)
    menu.add_command({.label = concat("Speed ", speed_label(i)), .checked = i == view.speed_index},
                     cmd::SetSpeed{kSpeeds[i]});
  menu.draw("speed", {whole.max.x, top}, whole);
}

/// Returns the empty lab's ID, or a link to it that keeps the protocol of the present simulation.
std::string new_empty_lab(const Frame& frame) {
  const std::string& protocol = frame.observation.protocol;
  if (frame.run == nullptr) return kEmptyLab;
  const std::string size =
      frame.observation.byzantine.is_signed ? concat("?n=", usual_sizes(protocol).front()) : "";
  return concat(link_start(), kEmptyLab, "/", protocol, size);
}

void draw_scenario_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  ActionMenu menu(context, view);
  if (phone())
    add_protocol_entry(menu, context.frame, whole, view);  // The title's button names the protocol.
  menu.add_command({.label = "Lessons and experiments…", .icon = icon::map}, cmd::Navigate{Section::course});
  if (context.frame.run != nullptr && !in_lms_package())
    menu.add_command({.label = "Go to the lab's start", .icon = icon::step_forward}, cmd::Demonstrate{0});
  menu.add_command({.label = "New empty lab", .icon = icon::flask, .enabled = !in_lms_package()},
                   cmd::LoadScenario{new_empty_lab(context.frame)});
  menu.add_command({.label = "My work…", .icon = icon::folder, .enabled = !in_lms_package()},
                   cmd::Navigate{Section::work});
  menu.add_command({.label = "Open a file…", .icon = icon::external}, cmd::ChooseFiles{});
  menu.separate();
  if (context.frame.run != nullptr && !in_lms_package())
    menu.add({.label = "Name this experiment…", .icon = icon::pencil, .starts_typing = true}, [&] {
      NamingCard& card = context.memory.of<NamingCard>(kNamingCard) = {};
      if (const std::string title = experiment_title(*context.frame.run); title.size() <= kMaxWorkNameBytes)
        title.copy(card.name.data(), kMaxWorkNameBytes);
      view.menu = TopMenu::naming;
    });
  if (context.frame.run != nullptr)
    menu.add_command({.label = "Start over without my actions", .icon = icon::again}, cmd::StartOver{});
  menu.draw("scenario", {view.scenario_left, top}, whole);
}

void draw_naming_card(Context& context, float top, TopBarView& view) {
  auto& card = context.memory.of<NamingCard>(kNamingCard);
  const int answer = text_card(context, {view.scenario_left, top}, "Name this experiment",
                               phone() ? "Tap outside to finish" : "Enter to save, Esc to cancel", "New name",
                               card.name.data(), card.name.size(), std::exchange(card.is_fresh, false), true);
  if (answer == kMenuOpen) return;
  view.menu = TopMenu::none;
  context.animating = true;
  if (answer != kMenuClosed) ask(context, cmd::NameExperiment{card.name.data()});
}

}  // namespace paxoscope::ui
