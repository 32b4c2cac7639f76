// The setups that one choice in the protocol menu gives: numbered servers, and Paxos with two proposers.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ui/kit/widgets.h"
#include "ui/views/tools/setup/two_proposers_lab.h"

namespace paxoscope::ui {

/// Returns the TOML of `scenario` with other names for its servers. Unlike rewrite_setup(), it keeps the
/// narration. The lab recognizes such a setup, and stays at the same moment of the run.
Result<std::string> renamed_source(Scenario scenario, std::vector<std::string> names);

/// Gives `world` the servers, roles and names of kTwoProposersLab.
void use_two_proposers(WorldConfig& world);

/// Returns `scenario`, or a plain lab if `scenario` is that lab and `protocol` is another one.
Scenario scenario_for_protocol(Scenario scenario, const std::string& protocol);

/// Works like popup_menu(), but adds the ready setups, and carries them out itself. `entries` must begin with
/// one entry for each of `protocols`.
int popup_protocol_menu(Context& context, ImVec2 at, const Rect& view, std::string_view title,
                        const std::vector<std::string>& protocols, std::vector<MenuEntry> entries);

}  // namespace paxoscope::ui
