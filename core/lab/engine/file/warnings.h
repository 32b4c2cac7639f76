// Warnings about a valid scenario: the parts of it that a given protocol cannot obey.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/file/scenario.h"
#include "replica/protocol_info.h"

namespace paxoscope {

/// Returns whether `protocol` has a message of this name, or does not list its messages.
bool may_send(const ProtocolInfo& protocol, std::string_view message);
/// Returns whether `expectation` holds in `protocol` whatever happens, as some do without a log.
bool is_vacuous(const Expectation& expectation, const ProtocolInfo& protocol);

struct LateStep {
  size_t position = 0;
  std::string message = {};
};
/// Steps run in the order of the file. Returns those whose `at` has passed before their turn comes.
std::vector<LateStep> late_steps(const std::vector<ScenarioStep>& steps);

struct IgnoredKey {
  std::string key;
  std::string message;  ///< Names the protocol and the key, and says what the protocol does instead.
};
/// Returns the keys of the setup that have no effect with `protocol_id`, which must be a protocol's ID.
std::vector<IgnoredKey> ignored_keys(const Scenario& scenario, std::string_view protocol_id);

/// Returns one message for each key, action, condition or expectation of `scenario` that has no effect when
/// it is played with the protocol `protocol_id`, and for each server whose disk is wiped. Each message names
/// what is ignored and the protocol that ignores it. If the scenario has a [right] side, that side is checked
/// too. Initial logs and bare letters that could have another meaning also get a message. That
/// includes what load_scenario_file() refuses, because a link may still hold it.
///
/// A key that is set to its default is not reported, and neither is an action that the simulator refuses,
/// because that fails the run. An unknown `protocol_id` gives no warnings. Initial logs that no run can
/// produce are reported only if `judges_logs`.
std::vector<std::string> scenario_warnings(const Scenario& scenario, std::string_view protocol_id,
                                           bool judges_logs = true);

}  // namespace paxoscope
