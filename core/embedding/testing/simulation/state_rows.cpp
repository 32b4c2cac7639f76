#include "testing/simulation/state_rows.h"

namespace paxoscope::simulation {

std::vector<std::pair<std::string, std::string>> StateRows::update(ServerId server,
                                                                   const StateDescription& state,
                                                                   const StateDescription& copy) {
  // A recording keeps 64 names for each server. The rest are for the protocol and the copy.
  constexpr size_t kMaxStateRows = 48;
  StateDescription& shown = shown_[server];
  StateDescription rows;
  for (const auto& row : shown) rows[row.first] = "";
  const auto visible = [](const std::string& value) { return value.empty() ? "(empty)" : value; };
  // The prefixes keep a name such as "Leader" apart from the protocol's row.
  for (const auto& [name, value] : state)
    if (const std::string row = "App: " + name; rows.size() < kMaxStateRows || rows.contains(row))
      rows[row] = visible(value);
  for (const auto& [name, value] : copy) rows["Copy: " + name] = visible(value);

  std::vector<std::pair<std::string, std::string>> changes;
  for (const auto& [name, value] : rows)
    if (std::exchange(shown[name], value) != value) changes.emplace_back(name, value);
  return changes;
}

}  // namespace paxoscope::simulation
