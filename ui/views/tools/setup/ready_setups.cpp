#include "ui/views/tools/setup/ready_setups.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"
#include "engine/run/run.h"
#include "protocols.h"

namespace paxoscope::ui {
namespace {

/// Returns the position of the first protocol whose servers can have separate roles.
size_t position_with_roles(const std::vector<std::string>& ids) {
  const auto found = std::find_if(ids.begin(), ids.end(), [](const std::string& id) {
    const auto* protocol = find_protocol(id);
    return protocol != nullptr && protocol->info().supports.roles;
  });
  PAXO_ASSERT(found != ids.end());
  return static_cast<size_t>(found - ids.begin());
}

Scenario two_proposers_scenario() {
  Result<Scenario> scenario = load_scenario(kTwoProposersLab, "");
  PAXO_ASSERT(scenario.has_value());
  return std::move(*scenario);
}

void toggle_numbered_names(Context& context) {
  const Scenario& scenario = context.frame.scenario;
  std::vector<std::string> names(scenario.world.names.empty() ? scenario.world.servers.back() : 0);
  for (size_t i = 0; i < names.size(); ++i) names[i] = concat("S", i + 1);
  const auto source = renamed_source(scenario, std::move(names));
  if (source)
    ask(context, cmd::ApplySetup{*source});
  else
    context.semantics.say(source.error().text);
}

}  // namespace

Result<std::string> renamed_source(Scenario scenario, std::vector<std::string> names) {
  // A log that began with an old name would go to another server, or bring that name back.
  if (!scenario.world.names.empty())
    for (InitialLog& log : scenario.world.initial_logs) log.name.clear();
  scenario.world.names = std::move(names);
  return write_scenario(scenario);
}

void use_two_proposers(WorldConfig& world) {
  const WorldConfig model = two_proposers_scenario().world;
  set_cluster_size(world, static_cast<uint32_t>(model.servers.size()), 0);
  world.roles = model.roles;
  world.names = model.names;
  world.first_leader = 0;
}

Scenario scenario_for_protocol(Scenario scenario, const std::string& protocol) {
  if (protocol == scenario.protocols.front()) return scenario;
  const Scenario model = two_proposers_scenario();
  if (scenario.title != model.title || scenario.world.roles != model.world.roles ||
      scenario.switches_off != model.switches_off)
    return scenario;
  scenario.title = "Empty lab";
  scenario.protocols = {protocol};
  scenario.steps.clear();
  scenario.switches_off.clear();
  scenario.world.roles = {};
  scenario.world.names.clear();
  scenario.world.optimizations.clear();
  scenario.edited_source = write_scenario(scenario).value_or("");
  return scenario;
}

int popup_protocol_menu(Context& context, ImVec2 at, const Rect& view, std::string_view title,
                        const std::vector<std::string>& protocols, std::vector<MenuEntry> entries) {
  const size_t with_roles = position_with_roles(protocols);
  const int proposers_entry = static_cast<int>(with_roles) + 1;
  entries.insert(entries.begin() + proposers_entry,
                 {.label = concat(entries[with_roles].label, ": 2 proposers, 3 acceptors")});
  const int names_entry = static_cast<int>(entries.size());
  entries.push_back({.label = context.frame.scenario.world.names.empty() ? "Name the servers S1, S2…"
                                                                         : "Name the servers A, B…",
                     .icon = icon::pencil});
  const int chosen = popup_menu(context, "protocol", at, view, title, entries, 208);
  if (chosen == proposers_entry) {
    ask(context, cmd::ApplySetup{kTwoProposersLab});
    if (!phone()) ask(context, cmd::ShowPanel{PanelId::script});  // It says how to stage a duel.
  } else if (chosen == names_entry) {
    toggle_numbered_names(context);
  } else {
    return chosen > proposers_entry ? chosen - 1 : chosen;
  }
  return kMenuClosed;
}

}  // namespace paxoscope::ui
