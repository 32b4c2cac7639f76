// Causes and repairs in random scripts with reconfigurations, slow links and reads, checked by experiments.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "analysis/availability/progress_text.h"
#include "tests/lab/availability/faulty_runs.h"

namespace paxoscope::test_random_stalls {

constexpr ServerId kServers = 5;

struct Script {
  std::unique_ptr<Run> run;
  std::string text;  ///< The actions that were performed, and their times.
};

/// Returns three members and two spares, or five members, after a few random actions.
Script random_script(const ProtocolInfo& protocol, uint64_t seed) {
  Rng rng(seed);
  const bool has_spares = protocol.traits.reconfigures && rng.below(3) != 0;
  Script script{test::start(test::load(concat(faulty_runs::kFiveServers,
                                              has_spares ? "members = ['A', 'B', 'C']\n" : "")),
                            seed, {}, protocol.id),
                has_spares ? "members A,B,C" : "five members"};
  Run& run = *script.run;
  run.seek_time(500'000);
  for (uint64_t steps = 3 + rng.below(6); steps > 0; --steps) {
    const uint64_t first = rng.below(kServers);
    const std::string a = server_label(static_cast<ServerId>(1 + first)),
                      b = server_label(static_cast<ServerId>(1 + (first + 1 + rng.below(4)) % kServers));
    std::string members = a, others;
    for (ServerId id = 1; id <= kServers; ++id)
      if (id != first + 1) append_item(rng.below(2) == 0 ? members : others, ",", server_label(id));
    const std::string actions[] = {concat("cut ", a, "-", b),
                                   concat("partition ", members, "|", others.empty() ? b : others),
                                   concat("latency ", a, "-", b, " ", 40 + rng.below(300), "ms"),
                                   "reconfigure " + members,
                                   "reconfigure " + members,
                                   "crash " + a,
                                   "restart " + a,
                                   concat("heal ", a, "-", b),
                                   concat("propose ", a, " get x"),
                                   concat("propose ", a, " x=", steps)};
    const std::string& action = actions[rng.below(std::size(actions))];
    if (const auto parsed = parse_action(action); parsed && run.perform(*parsed))
      append_item(script.text, "; ", run.now_us(), "us ", action);
    run.seek_time(run.now_us() + static_cast<TimeUs>(rng.below(rng.below(2) == 0 ? 30'000 : 400'000)));
  }
  return script;
}

World after(World world, const std::vector<Action>& actions) {
  for (const Action& action : actions) (void)world.perform(action);  // Some do not apply.
  return world;
}

enum class Fault : uint8_t { slow_link, removed_server, lost_contact };

Fault fault_behind(Obstacle obstacle) {
  if (obstacle == Obstacle::slow_quorum || obstacle == Obstacle::late_leader) return Fault::slow_link;
  return obstacle == Obstacle::removed_server ? Fault::removed_server : Fault::lost_contact;
}

World without(World world, Fault fault) {
  if (fault == Fault::removed_server) {
    // A pending reconfiguration may remove some only later.
    ProgressTrial trial(std::move(world), {.stops_once_removed = ~ServerSet{0}});
    uint64_t budget = UINT64_MAX;
    trial.advance(budget);
    return trial.world();
  }
  std::vector<Action> actions;
  for (ServerId a = 1; a <= kServers; ++a) {
    if (fault == Fault::lost_contact) actions.push_back({.kind = ActionKind::restart, .a = a});
    for (ServerId b = a + 1; b <= kServers; ++b)
      actions.push_back(fault == Fault::slow_link
                            ? Action{.kind = ActionKind::set_latency, .a = a, .b = b, .amount = 5'000}
                            : Action{.kind = ActionKind::heal, .a = a, .b = b});
  }
  return after(std::move(world), actions);
}

/// Returns whether removing this kind of fault improves the verdict: at once, or after the removal of others
/// that hide its effect.
bool changes_outcome(const World& world, Fault fault) {
  for (uint32_t others = 0; others < 8; ++others) {
    if ((others >> static_cast<uint32_t>(fault) & 1) != 0) continue;
    // A restart may bring back a removed server, so those are stopped last.
    const auto verdict_without = [&](uint32_t faults) {
      World repaired = world;
      for (const Fault one : {Fault::lost_contact, Fault::slow_link, Fault::removed_server})
        if ((faults >> static_cast<uint32_t>(one) & 1) != 0) repaired = without(std::move(repaired), one);
      return std::max(check_progress(repaired).verdict, ProgressVerdict::recovering);
    };
    if (verdict_without(others | 1U << static_cast<uint32_t>(fault)) < verdict_without(others)) return true;
  }
  return false;
}

/// Returns a restart or a healed link that is enough, or nothing.
std::string simple_repair(const World& world) {
  for (ServerId a = 1; a <= kServers; ++a)
    for (ServerId b = a; b <= kServers; ++b) {
      if (a == b ? world.host(a)->status == ServerStatus::up : world.link(a, b).up) continue;
      const Action action = a == b ? Action{.kind = ActionKind::restart, .a = a}
                                   : Action{.kind = ActionKind::heal, .a = a, .b = b};
      if (!check_progress(after(world, {action})).needs_repair()) return format_action(action);
    }
  return {};
}

TEST_CASE("progress: in random scripts, a stall has a true cause, and no simple repair is missed") {
  const char* const protocols[] = {"omnipaxos", "raft", "raft-both", "omnipaxos", "raft", "multipaxos", "vr"};
  size_t stalls = 0, unexplained = 0;
  for (uint64_t seed = 1; seed <= effort(2000, 140, 42); ++seed) {
    const ProtocolInfo& protocol = find_protocol(protocols[seed % std::size(protocols)])->info();
    const Script script = random_script(protocol, seed);
    INFO(concat(protocol.id, ", seed ", seed, ": ", script.text));
    const World& world = script.run->world();
    const ProgressReport report = check_progress(world);
    if (!report.needs_repair()) continue;
    ++stalls;
    unexplained += report.diagnosis.causes.empty() ? 1 : 0;
    WARN_FALSE(report.diagnosis.causes.empty());
    for (const StallCause& cause : report.diagnosis.causes)
      CHECK_MESSAGE(changes_outcome(world, fault_behind(cause.rule->obstacle)),
                    std::string(cause.rule->text));
    if (find_repair(world).actions.empty()) CHECK(simple_repair(world) == "");
  }
  MESSAGE(unexplained, " of ", stalls, " stalls have no known cause");
  CHECK(stalls > 0);
  CHECK(unexplained * 50 < stalls + effort(0, 50, 50));
}

}  // namespace paxoscope::test_random_stalls
