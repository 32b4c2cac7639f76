#include "engine/run/search.h"

#include <algorithm>
#include <atomic>
#include <future>
#include <thread>

#include "base/text.h"
#include "engine/file/timeline_claim.h"
#include "engine/run/properties/claim_check.h"

namespace paxoscope {

namespace {

bool holds_at(const Expectation& claim, const Situation& situation) {
  if (claim.kind == Expectation::Kind::state)
    return holds(claim.state, situation.world, situation.chosen, Progress());
  const std::vector<Violation>& violations = situation.checker.violations();
  return std::any_of(violations.begin(), violations.end(),
                     [&](const Violation& one) { return claim.name.empty() || claim.name == one.check; });
}

bool two_lead(const Situation& situation) {
  ServerSet leaders = 0;  // A server and its twin count as one.
  for (const World::Host& host : situation.world.hosts())
    if (host.status == ServerStatus::up && host.facts.leads) leaders |= server_bit(host.id);
  return count_of(leaders) >= 2;
}

bool is_of_state(const Expectation& claim) { return claim.kind == Expectation::Kind::state; }

bool is_of_messages(const Expectation& claim) {
  const StateKind kind = claim.state.kind;
  return is_of_state(claim) && (kind == StateKind::in_flight || kind == StateKind::refused || kind == StateKind::can_choose ||
                                kind == StateKind::answer || kind == StateKind::held);
}

}  // namespace

Result<ExploreGoal> parse_goal(const std::vector<std::string>& texts) {
  std::vector<Expectation> claims;
  bool leaders = false;
  for (const std::string& text : texts) {
    if (text == "two leaders") {
      leaders = true;
      continue;
    }
    const auto claim = parse_expectation(text, 1);
    if (!claim) return tl::unexpected<Error>(claim.error());
    const bool of_past = claim->kind == Expectation::Kind::state &&
                         (claim->state.kind == StateKind::no_leader || claim->state.kind == StateKind::life ||
                          claim->state.kind == StateKind::returned || is_timeline_claim(claim->state.kind));
    if (of_past || (claim->kind != Expectation::Kind::state && claim->kind != Expectation::Kind::violated))
      return fail(concat(quote(text), " is not a property of a single state; the model checker takes goals such as 'violation', 'chosen x=1' or 'nowhere x=1'"));
    claims.push_back(*claim);
  }
  ExploreGoal goal;
  goal.of_servers = leaders || std::any_of(claims.begin(), claims.end(), is_of_state);
  goal.of_messages = std::any_of(claims.begin(), claims.end(), is_of_messages);
  goal.of_checks = !std::all_of(claims.begin(), claims.end(), is_of_state);
  goal.holds = [claims = std::move(claims), leaders](const Situation& situation) {
    return (!leaders || two_lead(situation)) && std::all_of(claims.begin(), claims.end(), [&](const Expectation& claim) { return holds_at(claim, situation); });
  };
  return goal;
}

Result<std::unique_ptr<Explorer>> search_from(const Run& run, const std::string& claim) {
  if (run.world().config().disk.max_us != 0)
    return fail("The model checker needs instantaneous disk writes, but this run has a disk latency, or has had a slow disk.");
  const auto goal = parse_goal({claim});
  if (!goal) return tl::unexpected<Error>(goal.error());
  Situation start = run.simulation().situation();
  ExploreBounds bounds;
  // A situation holds a number for each message on its way.
  bounds.situations = std::min<uint64_t>(500'000, 10'000'000 / (1 + start.world.flight_count()));
  bounds.timers = 2;
  for (const World::Host& host : start.world.hosts())
    if (host.status == ServerStatus::up && bounds.wishes.size() < 2)
      bounds.wishes.push_back({.kind = ActionKind::propose, .a = host.id, .text = concat("x=", 8 + bounds.wishes.size())});
  return std::make_unique<Explorer>(std::move(start), std::move(bounds), *goal);
}

#ifndef __EMSCRIPTEN__
Spread spread_over(uint32_t threads) {
  if (threads == 0) threads = std::thread::hardware_concurrency();
  if (threads < 2) return {};
  return [threads](size_t count, const std::function<void(size_t)>& job) {
    std::atomic<size_t> next = 0;
    const auto work = [&] {
      for (size_t i = next++; i < count; i = next++) job(i);
    };
    std::vector<std::future<void>> others;  // Their destructors wait, like std::jthread, which older libc++ lacks.
    while (others.size() + 1 < std::min<size_t>(threads, count)) others.push_back(std::async(std::launch::async, work));
    work();
    for (std::future<void>& other : others) other.get();
  };
}
#endif

}  // namespace paxoscope
