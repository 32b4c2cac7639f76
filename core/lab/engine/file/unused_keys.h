// Refuses a key of a scenario file that none of the file's protocols uses.
#pragma once

#include <optional>
#include <string_view>

#include "base/toml_document.h"
#include "engine/file/scenario.h"

namespace paxoscope {

/// Returns an error at such a key, if there is one. `scenario` has been read from `text`, whose document is
/// `root`. A setup that is exactly as write_scenario() writes it is accepted, because a saved run inherits
/// the keys of the scenario in which it began, whatever protocol the user then chose.
std::optional<TomlError> find_unused_key(const Scenario& scenario, const TomlNode& root,
                                         std::string_view text);

}  // namespace paxoscope
