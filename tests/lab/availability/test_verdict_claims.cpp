// Each claim of the verdict on progress, compared with long runs: one without a new client, and one with a
// single client at each server in turn.
#include <doctest/doctest.h>

#include <map>
#include <string>
#include <vector>

#include "analysis/availability/progress_check.h"
#include "analysis/availability/repair_search.h"
#include "kinds/kinds.h"
#include "tests/lab/availability/faulty_runs.h"

namespace paxoscope::test_verdict_claims {

constexpr TimeUs kTimeoutUs = 100'000, kLongRunUs = 400 * kTimeoutUs;

World random_cluster(const Protocol<Command>& protocol, Rng& rng) {
  const ProtocolTraits& traits = protocol.info().traits;
  WorldConfig config;
  const auto servers = static_cast<ServerId>(rng.between(traits.signs_messages ? 4 : 3, 5));
  for (ServerId id = 1; id <= servers; ++id) config.servers.push_back(id);
  config.first_leader = 1;
  config.textbook = rng.chance_permille(300);
  if (traits.has_learners && servers > 3 && rng.chance_permille(300))
    config.server_settings.push_back({.id = servers, .learner = true});
  else if (traits.reconfigures && servers > 3 && rng.chance_permille(300))
    config.members = {1, 2, 3};
  return {protocol, config, {}, rng.next()};
}

std::string random_action(const World& world, Rng& rng) {
  const uint64_t servers = world.hosts().size(), first = rng.below(servers);
  const std::string a = server_label(static_cast<ServerId>(1 + first)),
                    b = server_label(
                        static_cast<ServerId>(1 + (first + 1 + rng.below(servers - 1)) % servers));
  std::string members = concat(a, ",", b);
  for (const World::Host& host : world.hosts())
    if (const std::string id = server_label(host.id); id != a && id != b && rng.chance_permille(600))
      members += "," + id;
  const std::string actions[] = {concat("cut ", a, "-", b),
                                 concat("cut ", a, "-", b),
                                 concat("cut ", a, ">", b),
                                 "only " + a,
                                 "isolate " + a,
                                 "heal all",
                                 "crash " + a,
                                 "restart " + a,
                                 concat("loss ", a, "-", b, " ", rng.between(5, 60), "%"),
                                 concat("loss all ", rng.between(1, 15), "%"),
                                 concat("flap ", a, "-", b, " ", rng.between(30, 600), "ms"),
                                 concat("latency ", a, "-", b, " ", rng.between(20, 300), "ms"),
                                 concat("disk ", a, " slow ", rng.between(20, 600), "ms"),
                                 "reconfigure " + members,
                                 concat("propose ", a, " x=1"),
                                 "client add " + a,
                                 "client remove k1"};
  return actions[rng.below(std::size(actions))];
}

/// Plays until `end_us` or until `is_done`, which sees each event.
template <class Predicate>
bool play_until(World& world, TimeUs end_us, const Predicate& is_done) {
  while (world.next_event_us() >= 0 && world.next_event_us() <= end_us) {
    world.step();
    if (is_done()) return true;
  }
  world.advance_to(end_us);
  return false;
}

void play_for(World& world, TimeUs time_us) {
  play_until(world, world.now_us() + time_us, [] { return false; });
}

/// Returns the script, for messages.
std::string play_random_script(World& world, Rng& rng) {
  std::string script;
  play_for(world, 5 * kTimeoutUs);
  for (int64_t left = rng.between(1, 6); left > 0; --left) {
    const std::string action = random_action(world, rng);
    if (world.perform(test::action(action)))
      append_item(script, "; ", world.now_us() / 1000, " ms: ", action);
    if (rng.chance_permille(700)) play_for(world, rng.between(0, 15 * kTimeoutUs));
  }
  return concat(world.hosts().size(), " servers", world.config().textbook ? ", textbook; " : "; ", script,
                "; until ", world.now_us() / 1000, " ms");
}

/// Returns the times of the elections, counted from now.
std::vector<TimeUs> elections_in_long_run(World world) {
  const TimeUs start_us = world.now_us();
  std::map<ServerId, Epoch> leads;
  for (const World::Host& host : world.hosts()) leads[host.id] = host.facts.leads;
  std::vector<TimeUs> times;
  play_until(world, start_us + kLongRunUs, [&] {
    const World::Host* host = world.host(world.touched());
    if (host != nullptr && std::exchange(leads[host->id], host->facts.leads) != host->facts.leads &&
        host->facts.leads)
      times.push_back(world.now_us() - start_us);
    return false;
  });
  return times;
}

/// The client has another seed and another timeout than the verdict's.
bool client_gets_answer(World world, ServerId server, uint64_t seed) {
  world.reseed(seed);
  world.add_client(
      {.server = server, .start_us = world.now_us(), .timeout_us = 430'000, .stay = true, .tries = 0});
  return play_until(world, world.now_us() + kLongRunUs, [&] {
    const World::Client& client = world.clients().back();
    return client.completed > 0 ||
           (world.traits().decides_one_value && world.host(server)->facts.decided > 0);
  });
}

struct Tally {
  uint64_t claims = 0;
  std::vector<std::string> false_claims;
  std::string subject;

  void add(bool holds, const std::string& claim) {
    ++claims;
    if (!holds) false_claims.push_back(concat(claim, " (", subject, ")"));
  }
};

void check_forecast(const World& world, const ProgressReport& report, Tally& tally) {
  if (!world.kind().elects_leaders) return;
  const TrialOutcome& idle = report.idle;
  const std::vector<TimeUs> elections = elections_in_long_run(world);
  const auto count_after = [&](TimeUs time_us) {
    return static_cast<uint64_t>(elections.end() -
                                 std::upper_bound(elections.begin(), elections.end(), time_us));
  };
  // The copy is the run's own future, so its figures are certain.
  if (idle.length_us <= kLongRunUs && !idle.is_inconclusive)
    CHECK(elections.size() - count_after(idle.length_us) == idle.elections);
  if (idle.is_inconclusive) return;
  if (idle.is_unstable)
    return tally.add(count_after(std::min(idle.length_us, kLongRunUs / 2)) > 0, "the leader keeps changing");
  if (idle.leader != 0 && !idle.is_unreliable)
    tally.add(count_after(idle.length_us) == 0, "the leader remains");
  if (!report.needs_repair())
    tally.add(count_after(kLongRunUs / 2) <= kLongRunUs / 2 / (15 * kTimeoutUs), "it is stable");
}

void check_requests(const World& world, const RequestOutlook& outlook, const char* when, uint64_t seed,
                    Tally& tally) {
  for (const ServerId id : servers_in(outlook.answered | outlook.unanswered)) {
    const bool is_promised = contains(outlook.answered, id);
    tally.add(client_gets_answer(world, id, seed) == is_promised,
              concat(is_promised ? "an answer at " : "no answer at ", server_label(id), when));
  }
}

void check_repair(World world, uint64_t seed, Tally& tally) {
  const Repair repair = find_repair(world);
  if (repair.actions.empty()) return;
  for (const Action& action : repair.actions) REQUIRE(world.perform(action));
  world.reseed(seed);
  bool answers = false;
  for (const World::Host& host : world.hosts()) answers = answers || client_gets_answer(world, host.id, seed);
  const size_t elections = world.kind().elects_leaders ? elections_in_long_run(world).size() : 0;
  tally.add(answers && elections <= kLongRunUs / (15 * kTimeoutUs), "the repair works");
}

TEST_CASE("verdict: its claims hold in long runs") {
  Tally tally;
  uint64_t certain = 0, inconclusive = 0;
  std::map<ProgressVerdict, uint64_t> verdicts;
  const uint64_t scripts = effort(2000, 100, 120);
  for (uint64_t seed = 1; seed <= scripts; ++seed) {
    const Protocol<Command>& protocol = *protocols()[seed % protocols().size()];
    Rng rng(seed);
    World world = random_cluster(protocol, rng);
    tally.subject = concat("seed ", seed, ", ", protocol.info().id, ", ", play_random_script(world, rng));
    INFO(tally.subject);
    const ProgressReport report = check_progress(world);
    ++verdicts[report.verdict];
    inconclusive += report.is_inconclusive ? 1 : 0;
    if (report.is_certain) {
      ++certain;
      for (const World::Host& host : world.hosts())
        if (host.facts.decided == 0 || !world.traits().decides_one_value)
          CHECK_FALSE(client_gets_answer(world, host.id, seed));
    } else {
      check_requests(world, report.now, "", seed, tally);
    }
    check_forecast(world, report, tally);
    if (report.needs_repair() && seed % 4 == 0) check_repair(world, seed, tally);
    if (!report.later || report.is_certain) continue;
    play_for(world, report.idle.length_us);
    check_requests(world, *report.later, " later", seed, tally);
  }
  std::string list;
  for (const std::string& claim : tally.false_claims) append_item(list, "\n", claim);
  MESSAGE(scripts, " scripts: ", certain, " certain stalls, ", inconclusive, " inconclusive; of ",
          tally.claims, " other claims, ", tally.false_claims.size(), " are false\n", list);
  CHECK(verdicts.size() == 4);
  CHECK(certain > 0);
  CHECK(inconclusive * 50 <= scripts);
  CHECK(tally.false_claims.size() * 100 <= tally.claims);
}

}  // namespace paxoscope::test_verdict_claims
