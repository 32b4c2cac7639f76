// What the recognizer and the checks make of one-way messages and of the answers to clients.
#include <doctest/doctest.h>

#include "checks/endings.h"
#include "tests/tester/unit/scripted_run.h"
#include "tests/tester/unit/values.h"

namespace paxoscope::testing::node_check_tests {
namespace {

using namespace values;
using enum OperationKind;
using Kind = Answer::Kind;

const Answer kRefusal{.kind = Kind::failed, .code = 11, .text = "busy"};

int64_t written(ScriptedRun& run, ServerId server = 1) {
  const int64_t id = run.invoke(server, write);
  run.tell_client(server, id);
  return id;
}

void read_as(ScriptedRun& run, int64_t value, ServerId server = 2) {
  run.tell_client(server, run.invoke(server, read), {Kind::ok, value});
}

MessageId send_entries(ScriptedRun& run, int64_t term, int64_t previous, int64_t previous_term,
                       std::vector<Value> entries) {
  return run.send(1, 2, "append_entries",
                  body({number("term", term), number("prev_log_index", previous),
                        number("prev_log_term", previous_term), list("entries", std::move(entries))}));
}

TEST_CASE("node checks: a stale read is told with the operations that prove it") {
  ScriptedRun run = ScriptedRun::of_nodes();
  written(run);
  const int64_t old_value = written(run);
  read_as(run, old_value);
  written(run);
  CHECK(run.alarm() == "none");
  read_as(run, old_value);
  REQUIRE(run.alarm() == "linearizable");
  CHECK(run.failure().verdict ==
        "n1 answered c5's read on key 0 with 1000002, although c4's write of 1000004 had already succeeded.");
  CHECK(run.failure().story.size() == 4);
  CHECK(run.failure().switch_id.empty());
}

TEST_CASE("node checks: overlapping and unanswered operations may take effect in either order") {
  ScriptedRun run = ScriptedRun::of_nodes();
  const int64_t first = written(run);
  const int64_t slow_read = run.invoke(2, read);
  const int64_t unanswered = run.invoke(3, write);
  const int64_t crashed = run.invoke(3, cas, unanswered);
  run.tell_client(3, crashed, {.kind = Kind::unknown, .code = 13});
  written(run);
  run.tell_client(2, slow_read, {Kind::ok, first});
  read_as(run, crashed);
  CHECK(run.alarm() == "none");
  read_as(run, unanswered);
  CHECK(run.alarm() == "linearizable");
}

TEST_CASE("node checks: a mismatch needs a write that explains it") {
  for (const bool other_write : {true, false}) {
    ScriptedRun run = ScriptedRun::of_nodes();
    const int64_t value = written(run);
    if (other_write) run.invoke(3, write);
    run.tell_client(1, run.invoke(1, cas, value), {Kind::mismatch});
    CHECK(run.alarm() == (other_write ? "none" : "linearizable"));
  }
}

TEST_CASE("node checks: a key is missing only until it has been written") {
  for (const OperationKind kind : {read, cas}) {
    ScriptedRun run = ScriptedRun::of_nodes();
    run.tell_client(1, run.invoke(1, kind), {Kind::missing_key});
    written(run);
    CHECK(run.alarm() == "none");
    run.tell_client(1, run.invoke(1, kind), {Kind::missing_key});
    CHECK(run.alarm() == "linearizable");
  }
}

TEST_CASE("node checks: a refused write must not take effect, whichever is seen first") {
  for (const bool refused_first : {true, false}) {
    ScriptedRun run = ScriptedRun::of_nodes();
    const int64_t id = run.invoke(1, write);
    if (refused_first) run.tell_client(1, id, kRefusal);
    read_as(run, id);
    if (!refused_first) run.tell_client(1, id, kRefusal);
    REQUIRE(run.alarm() == "linearizable");
    CHECK(run.failure().verdict ==
          "n0 refused c1's write of 1000001 with error 11 (\"busy\"), but it took effect on key 0.");
  }
}

TEST_CASE("node checks: a value that nobody wrote is a violation, and a second answer is ignored") {
  ScriptedRun run = ScriptedRun::of_nodes();
  const int64_t value = written(run);
  const int64_t id = run.invoke(1, read);
  run.tell_client(1, id, {Kind::ok, value});
  run.tell_client(2, id, {Kind::ok, 7});
  CHECK(run.alarm() == "none");
  run.tell_client(1, run.invoke(1, read), {.kind = Kind::ok, .text = "\"1000001\""});
  REQUIRE(run.alarm() == "linearizable");
  CHECK(
      run.failure().verdict.ends_with("with \"1000001\", but no client has written that value to that key."));
}

TEST_CASE("node checks: many unanswered writes do not exhaust the search") {
  ScriptedRun run = ScriptedRun::of_nodes();
  const int64_t old_value = written(run);
  for (int i = 0; i < 80; ++i) run.invoke(3, write);
  written(run);
  read_as(run, old_value);
  CHECK(run.alarm() == "linearizable");
}

TEST_CASE("node checks: a write is confirmed only once a majority has it, and relaying it does not count") {
  for (const bool replicated : {true, false}) {
    ScriptedRun run = ScriptedRun::of_nodes();
    run.elect(1, 1, {2});
    const int64_t id = run.invoke(3, write);
    run.deliver(run.send(3, 1, "write", body({number("key", 0), number("value", id)})));
    const MessageId append = run.append(1, 2, 1, 0, 0, {{1, id}});
    if (replicated) run.deliver(run.answer(append, true));
    run.tell_client(3, id);
    CHECK(run.alarm() == (replicated ? "none" : "commit-majority"));
  }
}

TEST_CASE("node checks: entries that hide their values prove nothing about a confirmed write") {
  ScriptedRun run = ScriptedRun::of_nodes();
  run.elect(1, 1, {2});
  const int64_t id = run.invoke(1, write);
  run.answer(send_entries(run, 1, 0, 0, {body({number("term", 1), text("op", "d3JpdGU=")})}), true);
  run.tell_client(1, id);
  CHECK(run.alarm() == "none");
}

TEST_CASE("node checks: a later leader must have a confirmed write") {
  ScriptedRun run = ScriptedRun::of_nodes();
  run.elect(1, 1, {2});
  const int64_t id = run.invoke(1, write);
  run.deliver(run.append(1, 2, 1, 0, 0, {{1, id}}));
  run.tell_client(1, id);
  run.elect(3, 2, {1});
  run.append(3, 1, 2, 0, 0, {});
  REQUIRE(run.alarm() == "leader-complete");
  CHECK(run.failure().verdict.ends_with("which n0 had already confirmed to a client."));
}

TEST_CASE("node checks: a late AppendEntries is named when the node's vote request reveals the loss") {
  ScriptedRun run = ScriptedRun::of_nodes();
  run.elect(1, 1, {2});
  const int64_t first = run.invoke(1, write), second = run.invoke(1, write);
  const MessageId late = run.append(1, 2, 1, 0, 0, {{1, first}});
  run.answer(run.append(1, 2, 1, 0, 0, {{1, first}, {1, second}}), true);
  run.answer(late, true);
  run.deliver(run.ask_vote(2, 3, 2, 1, 1));
  REQUIRE(run.alarm() == "ack-kept");
  CHECK(run.failure().verdict == "A late AppendEntries made n1 delete entry 2, which it had acknowledged.");
  CHECK(run.failure().switch_id == "R3.conflict");
}

TEST_CASE("node checks: a reply to a duplicated request may answer its first arrival") {
  ScriptedRun run = ScriptedRun::of_nodes();
  run.elect(1, 1, {2});
  const MessageId append = run.append(1, 2, 1, 0, 0, {});
  run.deliver(append);
  run.elect(3, 2, {2});
  run.deliver(append);
  run.answer(append, true);
  CHECK(run.alarm() == "none");
}

TEST_CASE("node checks: a state line proves nothing") {
  ScriptedRun run = ScriptedRun::of_nodes();
  run.state(1, 4, true);
  run.state(2, 4, true);
  CHECK(run.alarm() == "none");
}

TEST_CASE("node checks: a granted vote needs no in_reply_to, unless the node has PreVote") {
  for (const bool pre_vote : {false, true}) {
    ScriptedRun run = ScriptedRun::of_nodes();
    if (pre_vote) run.send(1, 3, "pre_vote", body({number("term", 1)}));
    for (const ServerId candidate : {1U, 2U}) {
      run.deliver(run.ask_vote(candidate, 3, 1));
      run.send(3, candidate, "vote", body({number("term", 1), flag("granted", true)}));
    }
    CHECK(run.alarm() == (pre_vote ? "none" : "one-vote"));
  }
}

MessageId ask_as(ScriptedRun& run, const char* type, ServerId from, ServerId to, int64_t term) {
  return run.send(from, to, type,
                  body({number("term", term), number("lastLogIndex", 0), number("lastLogTerm", 0)}));
}

TEST_CASE("node checks: a vote request counts whatever its type is called") {
  ScriptedRun run = ScriptedRun::of_nodes();
  const MessageId vote = run.answer(ask_as(run, "campaign", 1, 2, 1), true);
  SUBCASE("the first leader counts a stale vote") {
    ask_as(run, "campaign", 1, 2, 2);
    run.deliver(vote);
    run.append(1, 2, 2, 0, 0, {});
    CHECK(run.alarm() == "leader-majority");
  }
  SUBCASE("a server votes twice") {
    run.deliver(vote);
    run.append(1, 2, 1, 0, 0, {});
    for (const ServerId candidate : {1U, 3U}) run.answer(ask_as(run, "campaign", candidate, 2, 2), true);
    CHECK(run.alarm() == "one-vote");
  }
}

TEST_CASE("node checks: an unmarked PreVote is no vote, however the real request looks") {
  for (const int real : {0, 1, 2}) {
    CAPTURE(real);
    ScriptedRun run = ScriptedRun::of_nodes();
    for (const int64_t term : {1, 2}) {
      for (const ServerId candidate : {3U, 1U})
        run.deliver(run.answer(ask_as(run, "poll", candidate, 2, term), true));
      const MessageId request = real == 2 ? run.send(1, 2, "campaign", body({number("round", term)}))
                                          : ask_as(run, real == 0 ? "campaign" : "poll", 1, 2, term);
      run.deliver(run.answer(request, true));
      run.append(1, 2, term, 0, 0, {});
    }
    CHECK(run.alarm() == "none");
  }
}

TEST_CASE("node messages: an unpaired acknowledgement is guessed, but binds nobody") {
  ScriptedRun run = ScriptedRun::of_nodes();
  run.elect(1, 1, {2});
  const MessageId append = run.append(1, 2, 1, 0, 0, {{1, run.invoke(1, write)}});
  run.deliver(append);
  const MessageId reply =
      run.send(2, 1, "append_entries_res", body({number("term", 1), flag("success", true)}));
  CHECK(run.raft(reply).type == RaftType::other);
  CHECK(run.transcript().message(reply).likely_request() == append);
  run.deliver(run.ask_vote(2, 3, 2));
  CHECK(run.alarm() == "none");
  CHECK(run.coverage().remarks().size() == 1);
}

TEST_CASE("node messages: a reply whose in_reply_to is ambiguous is not said to lack one") {
  ScriptedRun run = ScriptedRun::of_nodes();
  run.elect(1, 1, {2});
  run.deliver(run.append(1, 2, 1, 0, 0, {}));
  const MessageId reply = run.send(
      2, 1, "append_entries_res", body({number("term", 1), flag("success", true), number("in_reply_to", 1)}));
  REQUIRE(run.raft(reply).guessed_type == RaftType::append_reply);
  CHECK(run.coverage().remarks().empty());
}

TEST_CASE("node messages: only a leader's request is taken for one") {
  ScriptedRun run = ScriptedRun::of_nodes();
  const auto type_of = [&run](const char* name, std::vector<Value> fields) {
    fields.push_back(number("term", 1));
    return run.raft(run.send(1, 2, name, body(std::move(fields)))).type;
  };
  CHECK(type_of("append_entries", {}) == RaftType::append);
  CHECK(type_of("heartbeat", {text("leader", "n0")}) == RaftType::append);
  CHECK(type_of("heartbeat", {text("leader", "n2")}) == RaftType::other);
  CHECK(type_of("append_entries_rejected", {number("prev_log_index", 3)}) == RaftType::other);
  CHECK(type_of("append_entries", {number("match_index", 3)}) == RaftType::other);
  const Value index = number("prev_log_index", 3), term = number("prev_log_term", 1);
  CHECK(type_of("sync", {index, term, number("leader_commit", 2)}) == RaftType::append);
  CHECK(type_of("sync", {index, term, number("commit", 2), text("leader", "n0")}) == RaftType::append);
  CHECK(type_of("retry", {index, term, number("commit", 2)}) == RaftType::other);
  CHECK(type_of("request_vote", {}) == RaftType::vote_request);
  CHECK(type_of("vote", {}) == RaftType::other);
}

TEST_CASE("node messages: an entry is identified by its operation, whatever its shape") {
  ScriptedRun run = ScriptedRun::of_nodes();
  const int64_t a = nth_command(1), b = nth_command(2), c = nth_command(3);
  const MessageId records =
      send_entries(run, 2, 0, 0,
                   {body({number("term", 1), record("op", {number("from", a), number("to", b)})}),
                    body({number("term", 2), record("op", {number("msg_id", a), number("result", c)})}),
                    body({number("term", 2), record("op", {text("type", "read")})})});
  CHECK(run.raft(records).entries == std::vector<LogEntry>{{1, b}, {2, a}, {2, 0, true}});

  // In [index, term, value], the first two are told apart only once they differ.
  const auto triple = [](int64_t index, int64_t term, int64_t value) {
    return list("", {number("", index), number("", term), number("", value)});
  };
  CHECK(run.raft(send_entries(run, 2, 0, 0, {triple(1, 2, a)})).entries == std::vector<LogEntry>{{{}, a}});
  CHECK(run.raft(send_entries(run, 2, 2, 2, {triple(3, 2, c)})).entries == std::vector<LogEntry>{{2, c}});
}

TEST_CASE("node checks: a node that is not Raft is told why checks were skipped") {
  ScriptedRun run = ScriptedRun::of_nodes();
  run.deliver(run.send(1, 2, "accept", body({number("ballot", 3)})));
  written(run);
  const std::vector<SkippedCheck> skipped = run.coverage().skipped();
  CHECK(skipped.size() == kRaftCheckCount - 1);
  CHECK(skipped.front().reason == "no message was recognized as Raft's");
}

Failure stall_of(const ScriptedRun& run, NodeGoal goal, ServerSet connected = 0b111) {
  Failure failure = describe_node_stall(run.transcript(), 0, 20'000'000, goal, connected);
  check_well_formed(failure, run.transcript());
  return failure;
}

TEST_CASE("node stalls: the first stage that is missing is named") {
  ScriptedRun run = ScriptedRun::of_nodes();
  run.wait(11'000'000);
  const auto verdict = [&run](NodeGoal goal) { return stall_of(run, goal).verdict; };
  CHECK(verdict(NodeGoal::leader).ends_with("there is no leader, and no server starts an election."));
  const int64_t refused = run.invoke(1, write);
  CHECK(verdict(NodeGoal::answers) ==
        "No write succeeded in the 20 s after the last fault: the clients get no answer.");
  run.tell_client(1, refused, kRefusal);
  CHECK(verdict(NodeGoal::answers).ends_with("n0 answers with error 11 (\"busy\")."));
  run.send(1, 2, "hello", body({}));
  CHECK(verdict(NodeGoal::leader).ends_with("no message was recognized as one of Raft's."));
  const MessageId request = run.ask_vote(1, 2, 1);
  CHECK(verdict(NodeGoal::leader).ends_with("no vote request is answered."));
  run.deliver(run.answer(request, true));
  CHECK(verdict(NodeGoal::leader).ends_with("votes are granted, but no server ever sends a heartbeat."));
  run.append(1, 2, 1, 0, 0, {});
  CHECK(verdict(NodeGoal::replication).ends_with("n0 leads term 1, but sends no new write."));
  const int64_t id = run.invoke(1, write);
  const MessageId append = run.append(1, 2, 1, 0, 0, {{1, id}});
  CHECK(verdict(NodeGoal::replication).ends_with("n1 never acknowledges n0's new entries."));
  run.deliver(run.answer(append, true));
  CHECK(verdict(NodeGoal::replication).ends_with("n0 never sends its new entries to n2."));
  run.append(1, 2, 1, 1, 1, {});
  CHECK(stall_of(run, NodeGoal::answers, 0b011).verdict ==
        "No write succeeded in the 20 s in which only n2 was cut off: a majority acknowledges n0's entries, "
        "but "
        "it never commits them.");
  run.append(1, 2, 1, 1, 1, {}, 1);
  CHECK(verdict(NodeGoal::answers).ends_with("but it never confirms them to the clients."));
}

TEST_CASE("node stalls: stale heartbeats that hold back every election are named") {
  ScriptedRun run = ScriptedRun::of_nodes();
  run.elect(1, 1, {2});
  run.ask_vote(2, 3, 2);
  run.wait(11'000'000);
  run.answer(run.append(1, 2, 1, 0, 0, {}), false, 2);
  CHECK(stall_of(run, NodeGoal::answers, 0b110).verdict.ends_with("while n0's stale heartbeats arrive."));
}

}  // namespace
}  // namespace paxoscope::testing::node_check_tests
