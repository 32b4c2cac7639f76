// The spellings and layouts in which programs write Raft's messages.
#include <doctest/doctest.h>

#include "tests/tester/unit/scripted_run.h"
#include "tests/tester/unit/values.h"

namespace paxoscope::testing::recognizer_tests {
namespace {

using namespace values;
using Entries = std::vector<LogEntry>;

constexpr int64_t kFirst = nth_command(1), kSecond = nth_command(2);

RaftMessage recognized(const char* name, std::vector<Value> fields, LogIndex snapshot_index = 0) {
  ScriptedRun run;
  return run.raft(run.send(1, 2, name, body(std::move(fields)), snapshot_index));
}

Entries entries_in(std::vector<Value> fields) {
  fields.push_back(number("Term", 3));
  fields.push_back(number("PrevLogIndex", 0));
  return recognized("Raft.AppendEntries", std::move(fields)).entries;
}

TEST_CASE("recognizer: spellings of AppendEntries") {
  struct Spelling {
    const char *term, *index, *prev_term, *entries, *commit;
  };
  const Spelling spellings[] = {
      {"Term", "PrevLogIndex", "PrevLogTerm", "Entries", "LeaderCommit"},
      {"Term", "PreLogIndex", "PreLogTerm", "LogEntries", "CommittedIndex"},
      {"term", "previous_log_index", "previous_log_term", "entries", "leader_commit_index"},
      {"term", "prevIndex", "prevTerm", "logs", "commit"},
      {"LeaderTerm", "IndexBeforeNewEntries", "TermBeforeNewEntries", "NewEntries",
       "LeaderHighestCommittedIndex"},
      {"CurrentTerm", "PrevLogIdx", "PrevEntryTerm", "Log", "LeaderCommitIdx"},
      {"LeadersTerm", "PrecedingIndex", "PrecedingTerm", "Entry", "LeaderCommited"},
  };
  for (const Spelling& spelling : spellings) {
    CAPTURE(spelling.index);
    const RaftMessage raft = recognized(
        "Raft.Sync", {number(spelling.term, 5), number(spelling.index, 7), number(spelling.prev_term, 4),
                      entry_list(spelling.entries, {{5, kFirst}, {5, 0}}), number(spelling.commit, 6)});
    CHECK(raft.type == RaftType::append);
    CHECK(raft.term == 5);
    CHECK(raft.log_index == 7);
    CHECK(raft.log_term == 4);
    CHECK(raft.leader_commit == 6);
    CHECK(raft.entries == Entries{{5, kFirst}, {5, 0}});
    CHECK(raft.positions[static_cast<size_t>(RaftField::entries)] == 4);
  }
}

TEST_CASE("recognizer: spellings of votes") {
  for (const auto& names : {std::pair{"LastLogIndex", "LastLogTerm"},
                            {"LastIndex", "LastTerm"},
                            {"last_log_idx", "last_log_term"},
                            {"CandidateLastEntryIndex", "CandidateLastEntryTerm"},
                            {"PrevLogIndex", "PrevLogTerm"}}) {
    CAPTURE(names.first);
    const RaftMessage raft =
        recognized("Raft.RequestVote", {number("Term", 5), number(names.first, 7), number(names.second, 4)});
    CHECK(raft.type == RaftType::vote_request);
    CHECK(raft.log_index == 7);
    CHECK(raft.log_term == 4);
  }
  for (const char* name :
       {"VoteGranted", "granted", "Voted", "vote_granted", "IsGranted", "Success", "Agree"})
    for (const bool granted : {false, true}) {
      CAPTURE(name);
      ScriptedRun run;
      const RaftMessage raft =
          run.raft(run.reply(run.ask_vote(1, 2, 1), body({number("Term", 1), flag(name, granted)})));
      CHECK(raft.type == RaftType::vote_reply);
      CHECK(raft.accepted == granted);
    }
}

TEST_CASE("recognizer: the paper's name wins, and other disagreements leave a field unset") {
  ScriptedRun run;
  CHECK(run.raft(run.reply(run.ask_vote(1, 2, 1), body({flag("Voted", false), flag("VoteGranted", true)})))
            .accepted == true);
  CHECK_FALSE(run.raft(run.reply(run.ask_vote(1, 3, 1), body({flag("Voted", false), flag("Granted", true)})))
                  .accepted);
  CHECK_FALSE(run.raft(run.reply(run.ask_vote(1, 3, 1), body({flag("Busy", true)}))).accepted);
  const RaftMessage raft =
      recognized("Raft.AppendEntries", {number("Term", 1), number("PrevIndex", 1), number("PreIdx", 2)});
  CHECK_FALSE(raft.log_index);
  const Value hedged = body({number("Term", 1), flag("Success", true), flag("Conflict", true)});
  CHECK_FALSE(run.raft(run.reply(run.append(1, 2, 1, 0, 0, {}), hedged)).accepted);
}

TEST_CASE("recognizer: voteGranted as a number") {
  for (const int64_t yes : {0, 1}) {
    ScriptedRun run;
    const auto accepted = [&](ServerId candidate, int64_t value) {
      return run.raft(run.reply(run.ask_vote(candidate, 3, 1), body({number("VoteGranted", value)})))
          .accepted;
    };
    CHECK(accepted(1, yes) == (yes == 1 ? std::optional(true) : std::nullopt));
    CHECK(accepted(2, 1 - yes) == (yes == 1 ? std::optional(false) : std::nullopt));
  }
}

TEST_CASE("recognizer: layouts of entries") {
  const Entries expected = {{2, kFirst}, {3, kSecond}};
  const Value commands = list("Commands", {number("", kFirst), number("", kSecond)});
  const Value terms = list("Terms", {number("", 2), number("", 3)});
  CHECK(entries_in({commands, terms}) == expected);
  CHECK(entries_in({record("Entries", {commands, terms})}) == expected);
  const auto entry = [](const char* name, int64_t term, int64_t command) {
    return record(name, {number("Index", 9), number("TermReceived", term),
                         record("Msg", {number("Command", command)})});
  };
  CHECK(entries_in({list("Entries", {entry("", 2, kFirst), entry("", 3, kSecond)})}) == expected);
  CHECK(entries_in({record("Entries", {entry("10", 3, kSecond), entry("9", 2, kFirst)})}) == expected);
  CHECK(entries_in({entry("Entry", 2, kFirst)}) == Entries{{2, kFirst}});
  CHECK(entries_in({entry("Entry", 0, 0)}).empty());
  CHECK(entries_in({Value{.name = "Entries"}}).empty());
  CHECK(entries_in({list("Entries", {Value{}, entry("", 3, kSecond)})}) == Entries{{}, {3, kSecond}});

  const Value apply_message =
      body({number("Command", kFirst), number("SnapshotTerm", 0), number("CommandTerm", 2)});
  CHECK(entries_in({list("Entries", {apply_message})}) == Entries{{2, kFirst}});
  const Value batch = body({number("Term", 2), commands});
  CHECK(entries_in({list("Entries", {batch})}) == Entries{{2, 0}});
}

TEST_CASE("recognizer: nested records") {
  const RaftMessage append =
      recognized("Raft.AppendEntries", {record("Header", {number("Term", 5), number("From", 0)}),
                                        record("PrevLog", {number("Term", 4), number("Index", 7)})});
  CHECK(append.type == RaftType::append);
  CHECK(append.term == 5);
  CHECK(append.log_index == 7);
  CHECK(append.log_term == 4);

  const RaftMessage snapshot = recognized(
      "Raft.Install", {number("Term", 5), record("Snapshot", {number("Index", 10), number("Term", 4)})});
  CHECK(snapshot.type == RaftType::snapshot);
  CHECK(snapshot.term == 5);
  CHECK(snapshot.log_index == 10);
  CHECK_FALSE(
      recognized("Raft.Install", {record("Snapshot", {number("Index", 10), number("Term", 4)})}).term);
  CHECK(recognized("Raft.CatchUp", {number("Term", 5)}, 10).type == RaftType::snapshot);
}

TEST_CASE("recognizer: a result code counts only once the run has shown what it means") {
  ScriptedRun run;
  const auto accepted = [&](int64_t prev, int64_t code, int64_t reply_term = 1) {
    const MessageId request = run.append(1, 2, 1, prev, prev == 0 ? 0 : 1, {{1, nth_command(prev + 1)}});
    return run.raft(run.reply(request, body({number("Term", reply_term), number("Err", code)}))).accepted;
  };
  CHECK_FALSE(accepted(3, 2).has_value());
  CHECK(accepted(0, 1) == true);
  CHECK_FALSE(accepted(1, 1).has_value());
  CHECK(accepted(3, 2) == false);
  CHECK(accepted(1, 1) == true);
  CHECK(accepted(1, 1, 2) == false);
}

TEST_CASE("recognizer: a flag for refusals says nothing in a reply of another term") {
  ScriptedRun run;
  const auto accepted = [&](int64_t term, bool reject) {
    return run
        .raft(run.reply(run.append(1, 2, 1, 0, 0, {}), body({number("Term", term), flag("Reject", reject)})))
        .accepted;
  };
  CHECK(accepted(1, false) == true);
  CHECK(accepted(1, true) == false);
  CHECK_FALSE(accepted(2, false).has_value());
}

TEST_CASE("recognizer: PreVote is no vote") {
  const auto fields = [](Value extra) {
    return std::vector{number("Term", 2), number("LastLogIndex", 0), number("LastLogTerm", 0),
                       std::move(extra)};
  };
  CHECK(recognized("Raft.RequestPreVote", fields({})).type == RaftType::other);
  CHECK(recognized("Raft.RequestVote", fields(flag("IsPreVote", true))).type == RaftType::other);
  CHECK(recognized("Raft.RequestVote", fields(flag("Pre", true))).type == RaftType::other);
  CHECK(recognized("Raft.RequestVote", fields(text("Kind", "pre_vote"))).type == RaftType::other);
  CHECK(recognized("Raft.RequestVote", fields(flag("IsPreVote", false))).type == RaftType::vote_request);

  ScriptedRun run;
  const MessageId reply = run.reply(run.send(1, 2, "Raft.PreVote", body(fields({}))),
                                    body({number("Term", 2), flag("VoteGranted", true)}));
  CHECK(run.raft(reply).type == RaftType::other);
  CHECK_FALSE(run.raft(reply).term);
}

TEST_CASE("recognizer: messages that only resemble a leader's") {
  const std::vector shared = {number("Term", 2), number("PrevLogIndex", 0), number("LastLogIndex", 0),
                              entry_list("Entries", {})};
  CHECK(recognized("Raft.Step", shared).type == RaftType::other);
  CHECK(recognized("Raft.RequestVote", shared).type == RaftType::vote_request);
  CHECK(recognized("Raft.AppendEntries", shared).type == RaftType::append);
  CHECK(recognized("Raft.AppendEntriesReply", shared).type == RaftType::other);
  CHECK(recognized("Raft.Heartbeat", {number("Term", 2), number("From", 1)}).type == RaftType::other);
}

TEST_CASE("recognizer: heartbeats") {
  ScriptedRun run;
  const auto beats = [&](MessageId id) { return is_heartbeat(run.transcript().message(id)); };
  const MessageId separate =
      run.send(1, 2, "Raft.HeartBeat", body({number("Term", 1), number("LeaderId", 0)}));
  CHECK(run.raft(separate).type == RaftType::append);
  CHECK(beats(separate));
  CHECK(beats(run.append(1, 2, 1, 0, 0, {})));
  CHECK_FALSE(beats(run.answer(separate, true)));
  CHECK_FALSE(beats(run.append(1, 2, 1, 0, 0, {{1, kFirst}})));
}

TEST_CASE("recognizer: --field adds a name") {
  ScriptedRun run;
  const Value request = body({number("Epoch", 2), number("After", 7), entry_list("Entries", {})});
  CHECK_FALSE(run.raft(run.send(1, 2, "Raft.AppendEntries", request)).log_index);
  REQUIRE(run.recognizer().add_name("prevlogindex=After"));
  REQUIRE(run.recognizer().add_name("Term=epoch"));
  const RaftMessage raft = run.raft(run.send(1, 2, "Raft.AppendEntries", request));
  CHECK(raft.log_index == 7);
  CHECK(raft.term == 2);

  CHECK(run.recognizer().add_name("After").error().text.starts_with("--field needs FIELD=NAME"));
  CHECK(run.recognizer().add_name("term=").error().text.starts_with("--field needs FIELD=NAME"));
  CHECK(run.recognizer().add_name("colour=After").error().text.find("prevlogindex") != std::string::npos);
  CHECK_FALSE(run.recognizer().add_name("=After"));
}

}  // namespace
}  // namespace paxoscope::testing::recognizer_tests
