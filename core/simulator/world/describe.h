// A world as an Observation: what every view draws.
#pragma once

#include "view/observation.h"
#include "world/world.h"

namespace paxoscope {

/// All but the event and the checks, which are filled by whoever keeps them.
Observation describe(const World& world, const LogWindow& window);
MessageView describe(const Protocol<Command>& protocol, const FlightInfo& flight, const Envelope& message);
/// As far as any log tells of them, ascending.
std::vector<ConfigurationView> describe_configurations(const World& world);
/// Describes the result of merge_configurations().
std::vector<ConfigurationView> configuration_views(const std::vector<Configuration>& known);

}  // namespace paxoscope
