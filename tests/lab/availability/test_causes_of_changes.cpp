// The history of leaders, the causes of timeouts, and the journeys of entries.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "analysis/causes/entry_journey.h"
#include "analysis/causes/leader_text.h"
#include "tests/lab/availability/faulty_runs.h"

namespace paxoscope::test_causes_of_changes {

using faulty_runs::after;

LeaderChangeText last_change(const Run& run) {
  LeaderHistory history(run.simulation());
  REQUIRE(history.changes().size() > 1);
  return describe_leader_change(history, history.changes().size() - 1, false);
}

std::vector<JourneyStep> journey_of(const Run& run, ServerId server, LogIndex index) {
  Account account(run.simulation());
  account.catch_up();
  return entry_journey(account, server, index);
}

std::string journey_text(const Run& run, ServerId server, LogIndex index) {
  std::string text;
  for (const JourneyStep& step : journey_of(run, server, index))
    append_item(text, "; ", describe_journey_step(run.simulation(), step));
  return text;
}

TEST_CASE("leader history: the root cause is the fault, in every protocol that has leaders") {
  for (const char* protocol : {"omnipaxos", "raft", "raft-both", "multipaxos", "vr"}) {
    CAPTURE(std::string(protocol));
    const LeaderChangeText crash = last_change(*after(protocol, {"crash A", "propose B y=2", "+1s"}));
    CHECK(crash.cause == "A crashes");
    CHECK(crash.effect.ends_with(", A, stopped"));
    const LeaderChangeText cut = last_change(
        *after(protocol, {"cut A-B", "cut A-C", "cut A-D", "heal B-C", "+10ms", "cut A-E", "+1s"}));
    CHECK(cut.cause == "Cut A–D");
    CHECK(cut.effect.ends_with(", A, lost its quorum"));
  }
  const LeaderChangeText flapping = last_change(*after("multipaxos", {"cut A-B", "+2s"}));
  CHECK(flapping.cause == "Cut A–B");
  CHECK(flapping.effect.ends_with(" was lost"));
  CHECK(last_change(*after("raft", {"isolate B", "+1s", "heal all", "+1s"})).cause == "B is isolated");
  CHECK(last_change(*after("raft", {"fire C election", "+1s"})).effect == "This action started the election");
  for (const char* protocol : {"omnipaxos", "raft-both"})
    CHECK(last_change(*after(protocol, {"reconfigure B,C,D", "+2s"})).cause == "Reconfiguration");
  CHECK(last_change(*after("raft", {"reconfigure B,C,D", "+2s"}))
            .effect.starts_with("E had been removed, and disrupted"));
}

TEST_CASE("leader history: a cut is found behind the election that failed") {
  size_t failed = 0;
  for (uint64_t seed = 1; seed <= 10; ++seed) {
    const auto run =
        test::start(test::load("title = 'T'\nduration = '9s'\n[cluster]\nservers = 3\nfirst_leader = 'A'\n"),
                    seed, {}, "raft");
    faulty_runs::play(*run, {"+500ms", "cut A-C", "client add B", "+2s"});
    const LeaderChangeText text = last_change(*run);
    CHECK(text.cause == "Cut A–C");
    failed +=
        text.effect.find("C's failed election in term 2 deposed the leader, A") != std::string::npos ? 1 : 0;
  }
  CHECK(failed > 0);
}

TEST_CASE("leader history: a change names the adopted log and the fate of the open futures") {
  // E misses y=2, and is then the only server that can take over.
  const auto run = after("omnipaxos", {"cut A-E", "propose A y=2", "+15ms", "cut A-B,A-C,A-D",
                                       "propose A z=3", "only E", "+1s"});
  const LeaderChangeText text = last_change(*run);
  CHECK(text.log.starts_with("Adopted the log held by "));
  CHECK(text.log.ends_with(": 2 entries (E had 1)"));
  CHECK(text.futures == "Open futures: y=2 still open, z=3 still open");
  faulty_runs::play(*run, {"heal all", "+1s"});
  CHECK(last_change(*run).futures == "Open futures: y=2 resolved, z=3 resolved after a retry");
  const std::string journey = journey_text(*run, 5, 2);
  CHECK(journey.starts_with("It was proposed at A; A appended it; "));
  CHECK(journey.find("'s Promise (ballot 2·E); E learned that it is decided") != std::string::npos);
}

TEST_CASE("leader history: a server that timed out on its own did not elect the new primary") {
  CHECK(last_change(*after("vr", {"crash A", "isolate E", "+400ms"})).supporters == "Elected by B, C, D");
}

TEST_CASE("leader history: a restarted primary of an old view does not replace its successor") {
  const auto run = after("vr", {"crash A", "+1s", "isolate A", "restart A", "+50ms"});
  CHECK(last_change(*run).supporters.starts_with("Elected by B"));
}

TEST_CASE("leader history: a gap counts whatever ends it, and an action in the past takes it back") {
  const auto run = after("multipaxos", {"crash C", "crash D"});
  const uint64_t before = run->event();
  const TimeUs crash_us = run->now_us();
  faulty_runs::play(*run, {"crash E", "+50ms", "restart E"});
  const TimeUs down_us = run->now_us() - crash_us;
  faulty_runs::play(*run, {"+1s"});
  LeaderHistory history(run->simulation());
  const size_t elections = history.changes().size();
  CHECK(history.account().availability().gaps_until(run->now_us()).total_us == down_us);
  run->seek(before);
  faulty_runs::play(*run, {"restart C", "+1s"});
  CHECK(history.changes().size() == elections);
  CHECK(history.account().availability().gaps_until(run->now_us()).count == 0);
}

TEST_CASE("journey: an entry that a server has lost and got again came with the later message") {
  const auto run = after("vr-diskless", {"+1s", "crash C", "restart C", "+1s"});
  CHECK(journey_text(*run, 3, 1).find("Recovery reply") != std::string::npos);
}

TEST_CASE("journey: a forwarded write is followed from its client to a follower's log") {
  const auto run = after("raft", {"propose C y=2", "+200ms"});
  CHECK(journey_text(*run, 2, 3)
            .starts_with(
                "It was proposed at C; A appended it after C's Forward; B got it in A's AppendEntries (term "
                "1); B learned that it is committed"));
  CHECK(journey_text(*run, 2, 4).empty());
}

void check_change(const Run& run, LeaderHistory& history, size_t position) {
  const LeaderChange change = history.changes()[position];
  const Timeline& timeline = run.timeline();
  const RunState elected = run.simulation().state_at(change.elected_event);
  CHECK(elected.world.host(change.leader)->facts.leads == change.epoch);
  CHECK(change.cause_event <= change.elected_event);
  for (uint64_t event = 0; event < change.elected_event; ++event) {
    const TimeUs time_us = timeline.event_times_us[event];
    if (time_us < change.elected_us - change.gap_us || time_us == timeline.event_times_us[event + 1])
      continue;
    const World world = run.simulation().state_at(event).world;
    CHECK(established_leader(world, Connectivity(world, Flapping::as_now)) == 0);
    event += 20;
  }
  if (position == 0) return;
  CHECK(count_of(change.supporters) >= 3);
  const RunState fault = run.simulation().state_at(change.cause_event);
  if (change.cause == LeaderChange::Cause::leader_stopped)
    CHECK(fault.world.host(change.previous)->status != ServerStatus::up);
  if (change.cause == LeaderChange::Cause::leader_cut_off)
    CHECK_FALSE(Connectivity(fault.world).reaches_quorum(change.previous));
  const AdoptedLog& log = history.adopted_log(position);
  CHECK((log.donors & ~change.supporters) == 0);
  if (run.options().protocol.starts_with("raft")) CHECK(log.donors == 0);
  for (const ServerId donor : servers_in(log.donors))
    CHECK(elected.world.host(donor)->storage().identity(log.length) ==
          elected.world.host(change.leader)->storage().identity(log.length));
}

/// The account skips most events when it looks at the links, and this skips none.
void check_account(const Run& run, LeaderHistory& history) {
  AvailabilityRecord record;
  RunState state = run.simulation().state_at(0);
  Recorder ignored;
  do record.observe(state.world, state.progress.is_disturbed());
  while (state.world.event() < run.event() && run.simulation().replay_onwards(state, ignored));
  const auto text_of = [&](const AvailabilityRecord& one) {
    std::string text;
    for (const DecidingSpan& span : one.spans_until(run.timeline().last_time_us - 1))
      append_item(text, " ", span.from_us, ":", span.leader);
    return text;
  };
  CHECK(text_of(history.account().availability()) == text_of(record));
  std::set<std::pair<ServerId, Epoch>> drawn, listed;
  for (const LeaderSpan& span : run.timeline().leaders)
    if (span.has_followers) drawn.insert({span.server, span.epoch});
  for (const LeaderChange& change : history.changes())
    CHECK(listed.insert({change.leader, change.epoch}).second);
  CHECK(listed == drawn);
}

TEST_CASE("account: availability follows flapping links and changes of members") {
  for (const char* protocol : {"omnipaxos", "raft", "raft-both"})
    for (const std::vector<std::string>& steps : std::vector<std::vector<std::string>>{
             {"crash D", "crash E", "flap A-B 300ms", "+2s"},
             {"spare F", "reconfigure B,C,F", "+30ms", "crash B", "+2s"},
             {"partition A,B,C|D,E", "reconfigure A,D,E", "+1s", "heal all", "+2s"}}) {
      INFO(std::string(protocol), ": ", steps[1]);
      const auto run = after(protocol, steps);
      LeaderHistory history(run->simulation());
      check_account(*run, history);
    }
}

void check_timeout(const Run& run, const TimeoutCause& cause, uint64_t event) {
  const ArrowRecord* message = run.timeline().arrow(cause.message_id);
  CHECK(cause.fault_event < event);
  CHECK((message != nullptr || cause.fault_event != 0));
  if (message == nullptr) return;
  CHECK((message->from == cause.server || message->to == cause.server));
  CHECK((message->fate != MessageFate::delivered || message->end_event > event));
  if (cause.fault_event == 0) return;
  const RunState before = run.simulation().state_at(cause.fault_event - 1),
                 then = run.simulation().state_at(cause.fault_event);
  const auto could_arrive = [&](const World& world) {
    return link_works(world, message->from, message->to) &&
           world.host(message->to)->status == ServerStatus::up;
  };
  CHECK_FALSE(could_arrive(then.world));
  CHECK(could_arrive(before.world));
}

void check_journey(const Run& run, ServerId server, LogIndex index) {
  const uint64_t identity = run.world().host(server)->storage().identity(index);
  const auto holds = [&](ServerId id, uint64_t event) {
    const RunState state = run.simulation().state_at(event);
    return state.world.host(id)->storage().identity(index) == identity ||
           state.world.host(id)->storage().facts().gone >= index;
  };
  uint64_t previous = 0;
  for (const JourneyStep& step : journey_of(run, server, index)) {
    CHECK(step.event >= std::exchange(previous, step.event));
    if (step.kind != JourneyStep::Kind::received && step.kind != JourneyStep::Kind::appended) continue;
    CHECK((holds(step.server, step.event) && !holds(step.server, step.event - 1)));
    if (step.kind == JourneyStep::Kind::received)
      CHECK(holds(step.source, run.timeline().arrow(step.message_id)->sent_event));
  }
}

TEST_CASE("causes: what is said about random runs is true") {
  size_t changes = 0, unknown = 0, timeouts = 0;
  for (const Protocol<Command>* protocol : protocols())
    for (uint64_t seed = 1; seed <= effort(60, 6, 3); ++seed) {
      CAPTURE(concat(protocol->info().id, ", seed ", seed));
      const auto run = faulty_runs::random_run(protocol->info(), seed);
      LeaderHistory history(run->simulation());
      FaultHistory faults(run->simulation());
      check_account(*run, history);
      for (size_t i = 0; i < history.changes().size(); ++i, ++changes) {
        check_change(*run, history, i);
        unknown += history.changes()[i].cause == LeaderChange::Cause::unknown ? 1 : 0;
      }
      for (uint64_t event = 1; event <= run->event(); event += 3)
        if (const auto cause = faults.explain_timeout(event)) {
          check_timeout(*run, *cause, event);
          ++timeouts;
        }
      if (const LogIndex length = run->world().host(2)->storage().facts().length; length > 0)
        check_journey(*run, 2, length);
    }
  CHECK(timeouts > 0);
  CHECK(unknown * 10 <= changes);
}

}  // namespace paxoscope::test_causes_of_changes
