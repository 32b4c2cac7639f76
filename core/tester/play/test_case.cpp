#include "play/test_case.h"

#include <algorithm>
#include <initializer_list>

#include "base/hash.h"
#include "base/rng.h"
#include "base/text.h"
#include "play/schedules.h"

namespace paxoscope::testing {
namespace {

constexpr uint32_t kSnapshotInterval = 10;  // as in the course's tester
constexpr uint32_t kMaxNodeRequests = 80, kMaxClerkOperations = 100;
constexpr uint64_t kNodeSeedsPerRandomOne = 3;  // the others have a schedule

template <class Choice>
Choice one_of(Rng& rng, std::initializer_list<Choice> choices) {
  return choices.begin()[rng.below(choices.size())];
}

Fault draw_fault(Rng& rng, const TestCase& drawn, TimeUs at_us, bool crashes) {
  using enum FaultKind;
  const TimeUs timeout_us = drawn.election_timeout_us;
  Fault fault{.at_us = at_us};
  if (crashes && rng.chance_permille(400))
    fault.kind = rng.chance_permille(120) ? crash_all : crash;
  else
    fault.kind =
        one_of(rng, {isolate, isolate, isolate, partition, partition, cut_incoming, cut_outgoing, cut_link});
  if (rng.chance_permille(400)) fault.after_leader = static_cast<uint32_t>(rng.between(1, drawn.servers - 1));
  const bool is_crash = fault.kind == crash || fault.kind == crash_all;
  const bool brief = rng.chance_permille(is_crash ? 500 : 150);
  fault.lasts_us = brief ? rng.between(1'000, timeout_us / 2) : rng.between(timeout_us, 5 * timeout_us);
  fault.lasts_us -= fault.lasts_us % 1'000;
  fault.at_us -= fault.at_us % 1'000;
  return fault;
}

void draw_faults(Rng& rng, TestCase& drawn, const TestPlan& plan, TimeUs mean_gap_us, size_t max_faults) {
  const bool crashes = plan.front_end.clients ? plan.front_end.restarts : plan.part >= Part::persist;
  TimeUs at_us = drawn.init_delay_us + drawn.election_timeout_us;
  while (drawn.faults.size() < max_faults) {
    at_us += rng.between(0, 2 * mean_gap_us);
    if (at_us >= drawn.faults_until_us) return;
    drawn.faults.push_back(draw_fault(rng, drawn, at_us, crashes));
  }
}

/// Draws everything but the faults.
TestCase draw_setting(Rng& rng, uint64_t seed, const TestPlan& plan) {
  TestCase drawn{.seed = seed, .part = plan.part, .election_timeout_us = plan.election_timeout_us};
  drawn.servers = plan.servers != 0 ? plan.servers : one_of(rng, {3U, 3U, 5U});
  drawn.max_latency_us = one_of<TimeUs>(rng, {3'000, 10'000, 27'000});
  // The course's reliable network adds no delay, so a lab solution may rely on short round trips to progress.
  drawn.speeds_up = !plan.front_end.clients;
  drawn.command_interval_us = plan.election_timeout_us / one_of(rng, {1, 2, 4, 8});
  if (plan.part >= Part::log) drawn.max_commands = 120;
  // Some seeds keep whole logs, because snapshots hide faults in the repair of a log.
  if (plan.part == Part::snapshot && rng.chance_permille(700)) drawn.snapshot_every = kSnapshotInterval;
  return drawn;
}

std::vector<const ScheduleInfo*> usable_schedules(const TestPlan& plan) {
  std::vector<const ScheduleInfo*> usable;
  for (const ScheduleInfo& candidate : schedules())
    if (can_play(candidate, plan)) usable.push_back(&candidate);
  return usable;
}

void draw_schedule(Rng& rng, TestCase& drawn, const TestPlan& plan) {
  const ScheduleInfo* schedule = find_schedule(plan.schedule);
  if (schedule == nullptr) {
    const std::vector<const ScheduleInfo*> usable = usable_schedules(plan);
    schedule = usable[rng.below(usable.size())];
  }
  drawn.schedule = schedule->name;
  if (schedule->part == Part::snapshot) drawn.snapshot_every = kSnapshotInterval;
}

/// A test of nodes plays few seeds, so the schedules take turns instead of being drawn. They begin with the
/// commonest bug, and get three servers in one round and five in the next.
void take_next_schedule(TestCase& drawn, const TestPlan& plan) {
  const std::vector<const ScheduleInfo*> usable = usable_schedules(plan);
  const uint64_t turn = drawn.seed - drawn.seed / kNodeSeedsPerRandomOne - 1;
  const auto first = std::find(usable.begin(), usable.end(), find_schedule("late-append"));
  drawn.schedule = usable[(turn + static_cast<uint64_t>(first - usable.begin())) % usable.size()]->name;
  if (plan.servers == 0) drawn.servers = turn / usable.size() % 2 == 0 ? 3 : 5;
}

/// Nodes are slow to run, so their cases are short.
TestCase draw_node_case(uint64_t seed, const TestPlan& plan) {
  Rng rng(hash_of(seed, "node case"));
  TestCase drawn = draw_setting(rng, seed, plan);
  const TimeUs timeout_us = plan.election_timeout_us;
  drawn.max_commands = std::min(drawn.max_commands, kMaxNodeRequests);
  if (!plan.schedule.empty() || (plan.speaks_raft && seed % kNodeSeedsPerRandomOne != 0)) {
    drawn.schedule = plan.schedule;
    if (plan.schedule.empty()) take_next_schedule(drawn, plan);
    drawn.strikes = 2;
    drawn.faults_until_us = 24 * timeout_us;
    drawn.command_interval_us = timeout_us / one_of(rng, {1, 2});
    return drawn;
  }
  if (seed / kNodeSeedsPerRandomOne % 6 == 4) drawn.init_delay_us = 2 * timeout_us;
  drawn.faults_until_us = drawn.init_delay_us + timeout_us * rng.between(8, 14);
  drawn.command_interval_us = timeout_us / one_of(rng, {2, 4, 6});
  draw_faults(rng, drawn, plan, timeout_us * one_of(rng, {2, 3, 5}) / 2, 40);
  drawn.loss_permille = one_of(rng, {0U, 0U, 30U, 100U, 200U});
  drawn.late_permille = one_of(rng, {0U, 30U, 100U, 300U});
  drawn.duplicate_permille = one_of(rng, {0U, 0U, 50U, 200U});
  return drawn;
}

/// Gives a key/value case its schedule's length, and only as much other traffic as the schedule can bear.
void fit_clerk_schedule(TestCase& drawn, uint32_t strikes) {
  constexpr TimeUs kLongestScheduleUs = 120'000'000;
  drawn.strikes = drawn.schedule == "long-log" ? 1 : strikes;
  // The faults end with the last strike.
  drawn.faults_until_us = kLongestScheduleUs;
  drawn.max_commands = drawn.schedule == "long-log" ? 0 : kMaxClerkOperations / 8;
}

/// The schedules take turns, so that the first few seeds try them all.
TestCase draw_clerk_case(uint64_t seed, const TestPlan& plan) {
  Rng rng(hash_of(seed, "clerk case"));
  TestCase drawn = draw_setting(rng, seed, plan);
  const TimeUs timeout_us = plan.election_timeout_us;
  if (!plan.schedule.empty() || seed % kNodeSeedsPerRandomOne != 0) {
    const std::vector<const ScheduleInfo*> usable = usable_schedules(plan);
    const uint64_t turn = seed - seed / kNodeSeedsPerRandomOne - 1;
    TestPlan aimed = plan;
    if (aimed.schedule.empty()) aimed.schedule = usable[turn % usable.size()]->name;
    draw_schedule(rng, drawn, aimed);
    fit_clerk_schedule(drawn, 2);
    return drawn;
  }
  drawn.max_commands = kMaxClerkOperations;
  drawn.faults_until_us = timeout_us * rng.between(16, 30);
  drawn.command_interval_us = timeout_us / one_of(rng, {2, 4, 8});
  draw_faults(rng, drawn, plan, timeout_us * one_of(rng, {2, 3, 5}) / 2, 40);
  drawn.loss_permille = one_of(rng, {0U, 30U, 100U, 200U});
  drawn.late_permille = one_of(rng, {0U, 0U, 30U, 100U});
  return drawn;
}

}  // namespace

std::span<const Part> parts_of(const FrontEnd& front_end) {
  static constexpr Part kLabParts[] = {Part::election, Part::log, Part::persist, Part::snapshot};
  static constexpr Part kNodeParts[] = {Part::election, Part::log, Part::store};
  if (front_end.clients) return kNodeParts;
  return std::span(kLabParts).first(front_end.restarts ? 4 : 2).subspan(front_end.has_clerks() ? 1 : 0);
}

Result<void> check_plan(const TestPlan& plan) {
  const auto name_of = [](Part part) { return kPartNames[static_cast<size_t>(part)]; };
  const std::span<const Part> parts = parts_of(plan.front_end);
  const bool nodes = plan.front_end.clients;
  const bool has_part = std::find(parts.begin(), parts.end(), plan.part) != parts.end();
  if (!has_part && plan.front_end.has_clerks())
    return fail(
        concat("--part must be log, persist or snapshot for the key/value lab, not ", name_of(plan.part)));
  if (!has_part && !nodes && !plan.front_end.restarts)
    return fail(
        concat("--part must be election or log for a Raft without a persister, not ", name_of(plan.part)));
  if (!has_part)
    return fail(concat("--part must be ",
                       nodes ? "election, log or store for a Maelstrom node"
                             : "election, log, persist or snapshot for a lab solution",
                       ", not ", name_of(plan.part),
                       plan.part == Part::persist ? "; to test persistence, add --restarts" : ""));
  const ScheduleInfo* schedule = find_schedule(plan.schedule);
  if (schedule == nullptr || can_play(*schedule, plan)) return {};
  const std::string subject = concat("the schedule ", plan.schedule);
  if (schedule->needs_clerks != plan.front_end.has_clerks())
    return fail(subject + (schedule->needs_clerks ? " is only" : " is not") + " for the key/value lab");
  if (nodes && schedule->part == Part::snapshot)
    return fail(subject + " needs a service that takes snapshots, which only a lab solution has");
  if (!nodes && schedule->nodes_only) return fail(subject + " is only for Maelstrom nodes");
  if (nodes && schedule->part == Part::persist)
    return fail(subject + " needs --restarts, and --part log or store");
  return fail(concat(subject, " needs --part ", name_of(schedule->part),
                     schedule->part == Part::store ? "" : " or later", ", but this test has part ",
                     name_of(plan.part)));
}

TestCase draw_case(uint64_t seed, const TestPlan& plan) {
  if (plan.front_end.clients) return draw_node_case(seed, plan);
  if (plan.front_end.has_clerks()) return draw_clerk_case(seed, plan);
  Rng rng(hash_of(seed, "case"));
  TestCase drawn = draw_setting(rng, seed, plan);
  const TimeUs timeout_us = plan.election_timeout_us;
  drawn.faults_until_us = timeout_us * rng.between(16, 36);
  if (seed % 2 == 0 || !plan.schedule.empty()) {
    draw_schedule(rng, drawn, plan);
    drawn.strikes = 6;
    if (rng.chance_permille(250)) draw_faults(rng, drawn, plan, 6 * timeout_us, 4);
    if (rng.chance_permille(250)) drawn.late_permille = 30;
  } else {
    draw_faults(rng, drawn, plan, timeout_us * one_of(rng, {2, 3, 5}) / 2, 40);
    drawn.loss_permille = one_of(rng, {0U, 0U, 30U, 100U, 200U});
    drawn.late_permille = one_of(rng, {0U, 30U, 100U, 300U});
    if (drawn.snapshot_every != 0 && rng.chance_permille(250))
      drawn.service_delay_us = one_of<TimeUs>(rng, {10'000, 30'000, 100'000});
  }
  return drawn;
}

TestCase draw_small_case(uint64_t seed, const TestPlan& plan) {
  Rng rng(hash_of(seed, "small case"));
  TestCase drawn = draw_setting(rng, seed, plan);
  if ((seed % 2 == 0 && plan.speaks_raft) || !plan.schedule.empty()) {
    draw_schedule(rng, drawn, plan);
    drawn.strikes = 1;
    drawn.faults_until_us = 24 * plan.election_timeout_us;
    if (plan.front_end.has_clerks()) fit_clerk_schedule(drawn, 1);
  } else {
    drawn.faults_until_us = 12 * plan.election_timeout_us;
    draw_faults(rng, drawn, plan, plan.election_timeout_us * 3 / 2, static_cast<size_t>(rng.between(1, 3)));
  }
  return drawn;
}

}  // namespace paxoscope::testing
