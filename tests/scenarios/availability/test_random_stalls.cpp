// Causes and repairs in random scripts with reconfigurations, slow links and reads, checked by experiments.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "scenarios/analysis/availability/progress_text.h"
#include "tests/scenarios/availability/faulty_runs.h"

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

/// Returns the actions that take away what the cause names.
std::vector<Action> removal_of(const StallCause& cause, const World& world) {
  std::vector<Action> actions;
  const Obstacle obstacle = cause.rule->obstacle;
  if (obstacle == Obstacle::removed_server) {
    for (const ServerId id : servers_in(cause.servers))
      actions.push_back({.kind = ActionKind::crash, .a = id});
  } else if (obstacle == Obstacle::slow_quorum || obstacle == Obstacle::late_leader) {
    for (const ServerId a : servers_in(cause.others))
      for (ServerId b = 1; b <= kServers; ++b)
        if (is_slow_link(world, a, b))
          actions.push_back({.kind = ActionKind::set_latency, .a = a, .b = b, .amount = 5'000});
  } else {
    // Every other cause says that the servers which it names, or else all, do not reach enough running ones.
    const ServerSet named = cause.servers | cause.others;
    for (ServerId a = 1; a <= kServers; ++a) {
      actions.push_back({.kind = ActionKind::restart, .a = a});
      for (ServerId b = 1; b <= kServers && (named == 0 || contains(named, a)); ++b)
        actions.push_back({.kind = ActionKind::heal, .a = a, .b = b});
    }
  }
  return actions;
}

/// Returns whether the verdict is better, or at least no longer has this cause.
bool changes_outcome(const World& world, const ProgressReport& report, const StallCause& cause) {
  const ProgressReport without = check_progress(after(world, removal_of(cause, world)));
  const auto is_same = [&](const StallCause& other) {
    return other.rule == cause.rule && (other.servers & cause.servers) == cause.servers;
  };
  return without.verdict < report.verdict || std::ranges::none_of(without.diagnosis.causes, is_same);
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
      CHECK_MESSAGE(changes_outcome(world, report, cause), std::string(cause.rule->text));
    if (find_repair(world).actions.empty()) CHECK(simple_repair(world) == "");
  }
  MESSAGE(unexplained, " of ", stalls, " stalls have no known cause");
  CHECK(stalls > 0);
  CHECK(unexplained * 50 < stalls + effort(0, 50, 50));
}

}  // namespace paxoscope::test_random_stalls
