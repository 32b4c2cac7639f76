#include "ui/views/log_column/view_options.h"

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "engine/run/properties/log_ballots.h"
#include "ui/kit/bar_button.h"
#include "view/describe_text.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

struct ViewChoices {
  std::vector<MenuEntry> entries;
  std::vector<std::function<void()>> actions;

  void add(MenuEntry entry, std::function<void()> action) {
    entries.push_back(std::move(entry));
    actions.push_back(std::move(action));
  }
};

void add_cell_choices(ViewChoices& choices, const Observation& seen, LogViewOptions& options) {
  const std::string epoch = capital(seen.words.epoch);
  const std::pair<CellContents, std::string> kinds[] = {{CellContents::automatic, "As much as fits"},
                                                        {CellContents::both, epoch + " and command"},
                                                        {CellContents::epoch, epoch + " only"},
                                                        {CellContents::command, "Command only"}};
  if (!accepts_whole_logs(seen)) {  // Otherwise a cell has no ballot to show.
    for (const auto& kind : kinds)
      choices.add({.label = kind.second, .checked = options.contents == kind.first},
                  [&options, contents = kind.first] { options.contents = contents; });
  }
  if (!seen.has_shadow_log) return;
  choices.add({.label = "Shadow entries",
               .checked = options.shadow_entries,
               .separator_above = !choices.entries.empty()},
              [&options] { options.shadow_entries = !options.shadow_entries; });
}

/// Adds the choices that also change the cluster view. The message filter opens at `at`.
void add_viewpoint_choices(ViewChoices& choices, Context& context, ImVec2 at) {
  const Observation& seen = context.frame.observation;
  Selection& selection = context.selection;
  choices.add({.label = "Show chosen values (global view)",
               .hint = "U",
               .checked = selection.nobody_knows,
               .separator_above = !choices.entries.empty()},
              [&context] { ask(context, cmd::ToggleChosen{}); });
  ServerId server = selection.eyes != 0 ? selection.eyes : selection.server;
  if (server_of(seen, server) == nullptr && !seen.servers.empty()) server = seen.servers.front().id;
  choices.add({.label = concat("Only what ", server_name(seen, server), " knows"),
               .hint = "Y",
               .checked = selection.eyes != 0},
              [&selection, server] {
                selection.server = server;
                selection.eyes = selection.eyes != 0 ? 0 : server;
              });
  const size_t hidden = context.frame.hidden != nullptr ? context.frame.hidden->size() : 0;
  choices.add({.label = "Filter messages…", .hint = hidden == 0 ? "" : concat(hidden, " hidden")},
              [&context, at] { ask(context, cmd::OpenMessageFilter{at}); });
}

}  // namespace

float draw_view_menu(Context& context, const Rect& heading, bool has_grid) {
  constexpr float kMenuWidth = 288;
  LogViewOptions& options = LogViewOptions::of(context.memory);
  const BarButton look{
      .word = "View", .style = ButtonStyle::plain, .opens_menu = true, .selected = options.menu_open};
  const float half = std::min(px(phone() ? 22 : 14), heading.height() / 2), right = heading.max.x - px(6);
  const Rect rect{{right - bar_button_width(look), heading.middle().y - half},
                  {right, heading.middle().y + half}};
  if (bar_button(context, "log view menu", rect, look)) {
    options.menu_open = !options.menu_open;
    context.animating = true;
  }
  if (!options.menu_open) return rect.min.x;

  const ImVec2 at{rect.max.x - px(kMenuWidth), rect.max.y + px(2)};
  ViewChoices choices;
  if (has_grid) add_cell_choices(choices, context.frame.observation, options);
  if (!context.frame.observation.byzantine.phases.empty()) {
    choices.add({.label = "Certificates", .checked = options.drew_certificates, .separator_above = has_grid},
                [&] {
                  options.certificates = !options.drew_certificates;
                  if (options.certificates && context.selection.nobody_knows)
                    ask(context, cmd::ToggleChosen{});
                });
  }
  add_viewpoint_choices(choices, context, at);
  const int chosen = popup_menu(context, "log view", at, {{0, 0}, ImGui::GetIO().DisplaySize},
                                has_grid ? "Cell contents" : "", choices.entries, kMenuWidth);
  options.menu_open = chosen == kMenuOpen;
  context.animating |= !options.menu_open;
  if (chosen >= 0) choices.actions[static_cast<size_t>(chosen)]();
  return rect.min.x;
}

}  // namespace paxoscope::ui
