// Runs with chosen or random faults, for the tests of verdicts and causes.
#pragma once

#include <string>
#include <vector>

#include "base/rng.h"
#include "base/text.h"
#include "protocols.h"
#include "tests/lab/fixture.h"

namespace paxoscope::faulty_runs {

inline constexpr char kFiveServers[] =
    "title = 'Faults'\nduration = '60s'\n[cluster]\nservers = 5\nfirst_leader = 'A'\n";

/// Performs actions. One such as "+500ms" lets that much time pass instead.
inline void play(Run& run, const std::vector<std::string>& steps) {
  for (const std::string& step : steps) {
    if (step.front() == '+')
      run.seek_time(run.now_us() + *parse_duration(step.substr(1)));
    else
      REQUIRE_MESSAGE(run.perform(test::action(step)), step);
  }
}

/// Returns five servers that have decided one write, and then gone through `steps`.
inline std::unique_ptr<Run> after(const std::string& protocol, const std::vector<std::string>& steps) {
  auto run = test::start(test::load(kFiveServers), 1, {}, protocol);
  play(*run, {"+500ms", "propose A x=1", "+150ms"});
  play(*run, steps);
  return run;
}

/// Returns a cluster that A has led for a while, and that has then gone through `steps`. `setup` continues
/// its [cluster] table.
inline std::unique_ptr<Run> cluster(const char* protocol, const std::string& setup,
                                    const std::vector<std::string>& steps) {
  auto run = test::start(test::load("title = 'T'\nduration = '60s'\n[cluster]\nfirst_leader = 'A'\n" + setup),
                         1, {}, protocol);
  play(*run, {"+500ms"});
  play(*run, steps);
  return run;
}

/// Returns a run with cuts, one-way links, crashes, pauses and proposals. Some runs also have slow or full
/// disks, or a liveness rule disabled.
inline std::unique_ptr<Run> random_run(const ProtocolInfo& protocol, uint64_t seed) {
  Rng rng(seed);
  std::vector<std::string> disabled;
  for (const SwitchInfo& rule : protocol.switches)
    if (seed % 3 == 0 && rule.kind == SwitchKind::liveness && disabled.empty() && rng.below(3) == 0)
      disabled.emplace_back(rule.id);
  const bool has_slow_disks = seed % 2 == 0 && protocol.traits.keeps_disks;
  auto run = test::start(
      test::load(concat(kFiveServers, has_slow_disks ? "[disk]\nlatency = ['5ms', '40ms']\n" : "")), seed,
      disabled, protocol.id);
  run->seek_time(500'000);
  for (int step = 0; step < 12; ++step) {
    const uint64_t first = rng.below(5);
    const std::string a = server_label(static_cast<ServerId>(1 + first)),
                      b = server_label(static_cast<ServerId>(1 + (first + 1 + rng.below(4)) % 5));
    const std::string actions[] = {concat("cut ", a, "-", b),
                                   concat("cut ", a, "-", b),
                                   concat("cut ", a, ">", b),
                                   concat("loss ", a, "-", b, " 100%"),
                                   "crash " + a,
                                   "restart " + a,
                                   "pause " + a,
                                   concat("disk ", a, " full"),
                                   concat("heal ", a, "-", b),
                                   concat("propose ", a, " x=", step),
                                   concat("propose ", a, " y=", step),
                                   concat("propose ", a, " z=", step)};
    (void)run->perform(test::action(actions[rng.below(std::size(actions))]));  // Some do not apply.
    run->seek_time(run->now_us() + static_cast<TimeUs>(rng.below(250'000)));
  }
  return run;
}

}  // namespace paxoscope::faulty_runs
