// Runs in which nothing happens by itself: what is sent waits until the script delivers it, and no timer ends. So a test, or a
// proof, is told event by event.
//
//   "fire B election; Prepare B>A; Promise A>B"    actions of world/action.h; a message's name alone: it is delivered
#pragma once

#include <doctest/doctest.h>

#include <set>
#include <string>
#include <string_view>

#include "check/checker.h"
#include "protocols.h"
#include "world/action.h"
#include "world/world.h"

namespace paxoscope {

struct ToldRun {
  std::set<std::string> violations;  ///< ids of checks
  std::string left_out;              ///< the first step that could not be done: with all rules on there may be one
};

/// `without`: switches that are off, like "V4.order V7.starts".
inline ToldRun play_told(std::string_view protocol_id, std::string_view script, std::string_view without = "", uint32_t servers = 3) {
  const Protocol<Command>& protocol = *find_protocol(protocol_id);
  const auto take = [](std::string_view& rest, char end) {
    const std::string_view part = rest.substr(0, rest.find(end));
    rest.remove_prefix(std::min(part.size() + 1, rest.size()));
    while (!rest.empty() && rest.front() == ' ') rest.remove_prefix(1);
    return part;
  };
  SwitchSet off;
  while (!without.empty()) {
    const std::string_view wanted = take(without, ' ');
    const auto& all = protocol.info().switches;
    size_t at = 0;
    while (at < all.size() && wanted != all[at].id) ++at;
    REQUIRE_MESSAGE(at < all.size(), std::string(wanted));
    off.turn_off(static_cast<uint8_t>(at));
  }
  constexpr TimeUs kNever = 60'000'000;
  WorldConfig config;
  for (ServerId id = 1; id <= servers; ++id) config.servers.push_back(id);
  config.election_timeout_us = config.resend_us = kNever;
  config.latency = {kNever, kNever};
  World world(protocol, config, off, 1);
  Checker checker(world);
  ToldRun run;
  while (!script.empty()) {
    const std::string step(take(script, ';'));
    const bool delivers = step.front() >= 'A' && step.front() <= 'Z';
    const Result<Action> action = parse_action(delivers ? "deliver " + step : step);
    REQUIRE_MESSAGE(action.has_value(), step);
    const Result<void> done = world.perform(*action, EventKind::script);
    if (!done && run.left_out.empty()) run.left_out = step + ": " + done.error().text;
    if (done) checker.after_event(world);
  }
  for (const Violation& violation : checker.violations()) run.violations.insert(violation.check);
  return run;
}

}  // namespace paxoscope
