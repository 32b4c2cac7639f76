// In textbook mode, disabling any of OmniPaxos's safety rules still leads to a violation.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "engine/debug/counterexample_script.h"
#include "engine/run/run.h"
#include "protocols.h"

namespace paxoscope::omnipaxos_switches_test {

/// Returns the optimization without which the switch has nothing to act on, or an empty string.
std::string needed_optimization(std::string_view rule) {
  if (rule == "F5.field") return "piggybacked_decide";
  // Only a relay lets a proposer's ballots fall while its counters rise.
  return rule.starts_with("F9.") || rule == "F4.tag" || rule == "F8.last" ? "relays" : "";
}

TEST_CASE("omnipaxos textbook: every safety switch has a counterexample, which its rule prevents") {
  for (const SwitchInfo& rule : find_protocol("omnipaxos")->info().switches) {
    if (rule.kind != SwitchKind::safety) continue;
    const std::string id = rule.id;
    CAPTURE(id);
    ProtocolMode mode{.textbook = true};
    if (const std::string needed = needed_optimization(id); !needed.empty())
      mode.optimizations.push_back({needed, true});
    const CounterexampleScript* script = find_counterexample_script("omnipaxos", {id}, true);
    if (script == nullptr) script = find_counterexample_script("omnipaxos", {id});
    REQUIRE(script != nullptr);

    const auto broken = play_counterexample_script(
        *script, {.protocol = "omnipaxos", .seed = 1, .switches_off = {id}}, &mode);
    CHECK_MESSAGE(broken.has_value(), (broken ? "" : broken.error().text));
    if (broken) CHECK((*broken)->violated());
    if (is_quorum_switch(id)) continue;  // With that rule, the loader refuses the script's quorum sizes.
    // With the rule, the script either cannot be played or does no harm.
    const auto intact =
        play_counterexample_script(*script, {.protocol = "omnipaxos", .seed = 1, .switches_off = {}}, &mode);
    if (intact) CHECK_FALSE((*intact)->violated());
  }
}

}  // namespace paxoscope::omnipaxos_switches_test
