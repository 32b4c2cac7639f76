// The explanations of crashes, hangs, deadlocks and stalls.
#include <doctest/doctest.h>

#include "checks/endings.h"
#include "tests/tester/unit/scripted_run.h"

namespace paxoscope::testing::ending_tests {
namespace {

using Reason = BlockedThread::Reason;

constexpr int64_t kFirst = nth_command(1);
constexpr TimeUs kSecondHalfUs = 11'000'000;

Failure aborted(ScriptedRun& run, ServerId server, Abort abort) {
  run.abort(server, std::move(abort));
  Failure failure = describe_abort(run.transcript());
  check_well_formed(failure, run.transcript());
  return failure;
}

Failure stalled(const ScriptedRun& run, const std::vector<BlockedThread>& blocked = {},
                bool elections_only = false) {
  Failure failure = describe_stall(run.transcript(), 0, blocked, elections_only);
  check_well_formed(failure, run.transcript());
  return failure;
}

/// Returns the part of a stall's verdict after the symptom.
std::string diagnosis(const ScriptedRun& run) {
  const std::string verdict = stalled(run).verdict;
  return verdict.substr(verdict.find(": ") + 2);
}

TEST_CASE("endings: a crash names the handler only if that is certain") {
  ScriptedRun run;
  run.wait(2'178'000);
  const MessageId request = run.send_snapshot(1, 3, 1, 10, 1);
  run.deliver(request);
  Abort panic{Abort::Kind::panic, "index out of range [-3]", "raft.go:412",
              "(*Raft).InstallSnapshot raft.go:412"};
  SUBCASE("the handler is on the stack") {
    const Failure failure = aborted(run, 3, panic);
    CHECK(failure.verdict ==
          "S2 crashed at 2.180 s while handling InstallSnapshot from S0: index out of range [-3] "
          "(raft.go:412).");
    CHECK(failure.kind == FailureKind::crash);
    CHECK(failure.check == "crash");
    CHECK(failure.location == "raft.go:412");
    CHECK(failure.message == request);
  }
  SUBCASE("another thread fails") {
    panic.stack = "(*Raft).sendInstallSnapshot raft.go:412";
    CHECK(aborted(run, 3, panic)
              .verdict.starts_with("S2 crashed at 2.180 s just after InstallSnapshot from S0 arrived:"));
  }
  SUBCASE("time has passed") {
    run.wait(1'000);
    CHECK(aborted(run, 3, panic).verdict == "S2 crashed at 2.181 s: index out of range [-3] (raft.go:412).");
  }
  SUBCASE("an endless loop") {
    const Failure failure = aborted(run, 2, {Abort::Kind::endless_loop, "", "raft.go:230"});
    CHECK(failure.kind == FailureKind::hang);
    CHECK(failure.verdict == "S1 kept running without waiting at 2.180 s (raft.go:230).");
  }
  SUBCASE("a limit, with no known culprit") {
    const Failure failure = aborted(run, 0, {Abort::Kind::memory_limit, "the limit is 1 GB"});
    CHECK(failure.kind == FailureKind::limit);
    CHECK(failure.verdict == "The program used too much memory at 2.180 s: the limit is 1 GB.");
  }
}

TEST_CASE("endings: a deadlock needs a blocked thread and a silent server") {
  ScriptedRun run;
  run.elect(1, 1, {2});
  run.apply(2, 1, kFirst);
  run.take_snapshot(2, 1);
  const MessageId request = run.append(1, 2, 1, 0, 0, {});
  run.deliver(request);
  const BlockedThread victim{2, Reason::lock, "raft.go:50"}, culprit{2, Reason::lock, "raft.go:188"};
  const BlockedThread sender{2, Reason::channel_send, "raft.go:300"};

  const Failure lock = stalled(run, {victim, victim, culprit});
  CHECK(lock.kind == FailureKind::deadlock);
  CHECK(lock.verdict == "S1 has not responded since 0.003 s: a thread is waiting for a lock (raft.go:188).");
  CHECK(lock.stack == "raft.go:188: waiting for a lock (1 at S1)\nraft.go:50: waiting for a lock (2 at S1)");
  const Failure apply = stalled(run, {victim, sender});
  CHECK(apply.location == "raft.go:300");
  CHECK(apply.advice.starts_with("Release the lock before you hand an entry to the service."));

  run.wait(19'000'000);
  run.answer(request, true);
  CHECK(stalled(run, {victim, sender}).kind == FailureKind::stall);
}

TEST_CASE("endings: stalls without a stable leader") {
  ScriptedRun run;
  run.wait(kSecondHalfUs);
  SUBCASE("no elections") {
    CHECK(stalled(run, {}, true).verdict ==
          "The servers agreed on no leader in the 20 s after the last fault: there is no leader, and no "
          "server starts an "
          "election.");
  }
  SUBCASE("refusals") {
    run.deliver(run.answer(run.ask_vote(1, 2, 1), false));
    CHECK(diagnosis(run) == "no candidate receives a majority of the votes.");
  }
  SUBCASE("split votes") {
    for (const int64_t term : {1, 2})
      for (const ServerId candidate : {1, 2, 3}) run.ask_vote(candidate, candidate % 3 + 1, term);
    CHECK(diagnosis(run) == "the servers keep starting elections at once, and split the vote.");
  }
  SUBCASE("a winner that does not lead") {
    run.elect(1, 1, {2});
    CHECK(diagnosis(run) == "S0 receives a majority of the votes, but does not become leader.");
  }
  SUBCASE("one leader after another") {
    for (const ServerId leader : {1, 2, 3}) {
      run.elect(leader, leader, {leader % 3 + 1});
      run.deliver(run.append(leader, leader % 3 + 1, leader, 0, 0, {}));
    }
    CHECK(diagnosis(run) == "leaders keep changing, through 3 terms in the last 10 s.");
  }
  SUBCASE("a server stays in another term") {
    run.state(1, 2, true);
    run.state(2, 5, false);
    CHECK(diagnosis(run) == "S0 leads term 2, but S1 is in term 5.");
  }
}

TEST_CASE("endings: a stall under a stable leader names the first stage that a command does not pass") {
  ScriptedRun run;
  run.elect(1, 1, {2});
  run.state(1, 1, true);
  run.wait(kSecondHalfUs);
  run.propose(1, kFirst, -1, -1, false);
  CHECK(diagnosis(run) == "S0 leads term 1, but refuses every command.");

  run.propose(1, kFirst, 1, 1);
  run.answer(run.append(1, 2, 1, 0, 0, {}), true);
  CHECK(diagnosis(run) == "S0 never sends its new entries to S1.");

  run.answer(run.append(1, 2, 1, 0, 0, {{1, kFirst}}), true);
  CHECK(diagnosis(run) == "a majority acknowledges S0's entries, but it never commits them.");

  run.apply(1, 1, kFirst);
  run.answer(run.append(1, 2, 1, 1, 1, {}, 1), true);
  run.apply(2, 1, kFirst);
  SUBCASE("entries are never applied") {
    run.answer(run.append(1, 3, 1, 0, 0, {{1, kFirst}}, 1), true);
    CHECK(stalled(run).verdict ==
          "S2 applied no new command in the 20 s after the last fault: S2 has the committed entries, but "
          "never applies them.");
  }
  SUBCASE("a follower refuses the same request") {
    for (int i = 0; i < 4; ++i) run.answer(run.append(1, 3, 1, 1, 1, {}, 1), false);
    CHECK(diagnosis(run) == "S2 keeps refusing S0's AppendEntries with prevLogIndex 1.");
  }
  SUBCASE("the leader backs up too slowly") {
    for (int64_t index = 90; index > 80; --index) run.answer(run.append(1, 3, 1, index, 1, {}, 1), false);
    CHECK(diagnosis(run) == "S0 is still searching for the point where S2's log matches its own.");
  }
  SUBCASE("snapshots repeat") {
    for (int i = 0; i < 3; ++i) run.answer(run.send_snapshot(1, 3, 1, 1, 1), true);
    CHECK(diagnosis(run) == "S0 keeps sending snapshots to S2.");
  }
}

}  // namespace
}  // namespace paxoscope::testing::ending_tests
