#include "tests/tester/unit/scripted_run.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <utility>

#include "raft/rules/rules.h"
#include "scenarios/builtin.h"
#include "tests/tester/unit/values.h"

namespace paxoscope::testing {

namespace {

bool is_builtin_lesson(const std::string& id) {
  return std::any_of(all_builtins().begin(), all_builtins().end(),
                     [&](const BuiltinScenario& one) { return one.id == id && one.minutes != 0; });
}

}  // namespace

ScriptedRun::ScriptedRun(uint32_t servers, bool snapshots, const std::vector<std::string>& skipped)
    : checks_(servers, skipped, snapshots) {
  transcript_.servers = servers;
  for (ServerId server = 1; server <= servers; ++server) add({.type = EventType::started, .server = server});
}

void ScriptedRun::add(Event event) {
  event.time_us = now_us_;
  transcript_.events.push_back(std::move(event));
  if (failure_) return;
  failure_ = checks_.observe(transcript_, static_cast<EventIndex>(transcript_.events.size() - 1));
  if (!failure_) return;
  check_well_formed(*failure_, transcript_);
  CHECK(failure_->story.back().event == transcript_.events.size() - 1);
}

MessageId ScriptedRun::add_message(Message message) {
  message.id = static_cast<MessageId>(transcript_.messages.size() + 1);
  message.sent = static_cast<EventIndex>(transcript_.events.size());
  Message& added = transcript_.messages.emplace_back(std::move(message));
  delivered_.push_back(false);
  recognizer_.recognize(added, transcript_);
  add({.type = EventType::sent, .server = added.from, .message = added.id});
  return added.id;
}

MessageId ScriptedRun::send(ServerId from, ServerId to, std::string name, Value body,
                            LogIndex snapshot_index) {
  wait(1'000);
  return add_message({.from = from,
                      .to = to,
                      .name = std::move(name),
                      .body = std::move(body),
                      .snapshot_index = snapshot_index});
}

void ScriptedRun::deliver(MessageId message) {
  wait(1'000);
  delivered_[message - 1] = true;
  add({.type = EventType::delivered, .server = transcript_.message(message).to, .message = message});
}

MessageId ScriptedRun::reply(MessageId request, Value body) {
  if (!delivered_[request - 1]) deliver(request);
  const Message& call = transcript_.message(request);
  return add_message(
      {.reply_to = request, .from = call.to, .to = call.from, .name = call.name, .body = std::move(body)});
}

MessageId ScriptedRun::ask_vote(ServerId from, ServerId to, int64_t term, int64_t last_index,
                                int64_t last_term) {
  using namespace values;
  return send(from, to, "Raft.RequestVote",
              body({number("Term", term), number("CandidateId", from - 1), number("LastLogIndex", last_index),
                    number("LastLogTerm", last_term)}));
}

MessageId ScriptedRun::append(ServerId from, ServerId to, int64_t term, int64_t prev_index, int64_t prev_term,
                              const std::vector<LogEntry>& entries, int64_t commit) {
  using namespace values;
  return send(from, to, "Raft.AppendEntries",
              body({number("Term", term), number("LeaderId", from - 1), number("PrevLogIndex", prev_index),
                    number("PrevLogTerm", prev_term), entry_list("Entries", entries),
                    number("LeaderCommit", commit)}));
}

MessageId ScriptedRun::send_snapshot(ServerId from, ServerId to, int64_t term, int64_t index,
                                     int64_t last_term) {
  using namespace values;
  return send(
      from, to, "Raft.InstallSnapshot",
      body({number("Term", term), number("LastIncludedIndex", index), number("LastIncludedTerm", last_term)}),
      index);
}

MessageId ScriptedRun::answer(MessageId request, bool accepted, std::optional<int64_t> term) {
  using namespace values;
  const bool vote = raft(request).type == RaftType::vote_request;
  return reply(request, body({number("Term", term.value_or(raft(request).term.value_or(0))),
                              flag(vote ? "VoteGranted" : "Success", accepted)}));
}

void ScriptedRun::elect(ServerId candidate, int64_t term, std::initializer_list<ServerId> voters,
                        int64_t last_index, int64_t last_term) {
  for (const ServerId voter : voters)
    deliver(answer(ask_vote(candidate, voter, term, last_index, last_term), true));
}

ScriptedRun ScriptedRun::of_nodes(uint32_t servers) {
  ScriptedRun run(servers);
  run.checks_ = Checks(servers, {}, false, true);
  run.transcript_.front_end = node_front_end(true, true);
  run.transcript_.name_prefix = "n";
  return run;
}

int64_t ScriptedRun::invoke(ServerId server, OperationKind kind, int64_t from) {
  const auto client = static_cast<uint32_t>(transcript_.operations.size()) + 1;
  const int64_t id = nth_command(client);
  transcript_.operations.push_back(
      {.id = id, .client = client, .server = server, .kind = kind, .from = from});
  wait(1'000);
  add({.type = EventType::invoked, .server = server, .command = id});
  return id;
}

void ScriptedRun::tell_client(ServerId server, int64_t operation, Answer answer) {
  add({.type = EventType::answered,
       .server = server,
       .command = operation,
       .answer = std::make_shared<Answer>(std::move(answer))});
}

void ScriptedRun::state(ServerId server, int64_t term, bool leads, std::optional<std::vector<LogEntry>> log) {
  add({.type = EventType::state,
       .server = server,
       .state = std::make_shared<ServerState>(ServerState{term, leads, std::move(log)})});
}

void ScriptedRun::propose(ServerId server, int64_t command, int64_t index, int64_t term, bool accepted) {
  add({.type = EventType::proposed,
       .server = server,
       .accepted = accepted,
       .index = index,
       .term = term,
       .command = command});
}

void ScriptedRun::apply(ServerId server, int64_t index, int64_t command) {
  add({.type = EventType::applied, .server = server, .index = index, .command = command});
}

void ScriptedRun::take_snapshot(ServerId server, int64_t index) {
  add({.type = EventType::snapshot_taken, .server = server, .index = index});
}

void ScriptedRun::restore(ServerId server, int64_t index, SnapshotContents contents) {
  add({.type = EventType::snapshot_restored,
       .server = server,
       .index = index,
       .snapshot = std::make_shared<SnapshotContents>(std::move(contents))});
}

void ScriptedRun::restart(ServerId server) {
  add({.type = EventType::crashed, .server = server});
  wait(1'000);
  add({.type = EventType::started, .server = server});
}

void ScriptedRun::abort(ServerId server, Abort abort) {
  add({.type = EventType::aborted, .server = server, .abort = std::make_shared<Abort>(std::move(abort))});
}

void check_well_formed(const Failure& failure, const Transcript& transcript) {
  CAPTURE(failure.verdict);
  CHECK(failure.verdict.ends_with('.'));
  CHECK_FALSE(failure.check_name.empty());
  if (failure.kind == FailureKind::violation) {
    CHECK(failure.rule.find("Raft paper") != std::string::npos);
    CHECK(failure.advice.ends_with('.'));
    CHECK_FALSE(failure.lesson.empty());
  }
  if (!failure.lesson.empty()) CHECK(is_builtin_lesson(failure.lesson));
  if (!failure.switch_id.empty()) CHECK(raft::find_switch(failure.switch_id).has_value());

  REQUIRE_FALSE(failure.story.empty());
  CHECK(failure.story.size() <= kMaxStorySteps);
  CHECK(failure.story.back().event < transcript.events.size());
  for (size_t i = 0; i < failure.story.size(); ++i) {
    CHECK(failure.story[i].title.size() <= 50);
    if (i > 0) CHECK(failure.story[i - 1].event < failure.story[i].event);
  }
  for (const FieldRemark& remark : failure.remarks) {
    const std::vector<Value>& fields = transcript.message(failure.message).body.items;
    CHECK(std::any_of(fields.begin(), fields.end(),
                      [&](const Value& field) { return field.name == remark.field; }));
  }
}

}  // namespace paxoscope::testing
