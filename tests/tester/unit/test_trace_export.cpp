// The trace of a tested run, as a recording reads it back.
#include <doctest/doctest.h>

#include "base/text.h"
#include "model/trace_export.h"
#include "tests/lab/recording/traces.h"
#include "tests/tester/unit/handmade_run.h"

namespace paxoscope::testing::export_tests {

/// Opens the run's trace at its last event. The reader must understand all of it.
std::unique_ptr<Recording> exported(const Transcript& transcript, const Failure* failure = nullptr) {
  auto recording = trace_tests::open_traces({export_trace(
      transcript, failure, {17, "raft1", "paxoscope test --replay seed-17.toml", "repeats exactly"})});
  CHECK(recording->warnings() == std::vector<std::string>());
  return recording;
}

/// Returns a log as "INDEX:TERM/COMMAND …", with "s" for a compacted entry and "x" for a removed one.
std::string log_text(const Recording& recording, ServerId server) {
  const Observation seen = recording.observe({1, 64});
  std::string text;
  for (const LogCell& cell : seen.servers[server - 1].cells) {
    const std::string command =
        cell.label.size() == 7 ? concat(std::stoi(cell.label) - kFirstCommand + 1) : cell.label;
    text += concat(text.empty() ? "" : " ", cell.index, ":",
                   cell.removed                        ? "x"
                   : cell.state == CellState::snapshot ? "s"
                                                       : concat(cell.epoch.number, "/", command));
  }
  return text;
}

TEST_CASE("trace export: a violation has its verdict, its story and the removed entry") {
  const auto [transcript, failure] = late_append_run();
  const auto recording = exported(transcript, &failure);
  const TestedRun* test = recording->tested_run();
  REQUIRE(test != nullptr);
  CHECK(test->outcome == TestedRun::Outcome::violated);
  CHECK(test->verdict == failure.verdict);
  CHECK(concat(test->program, "|", test->seed, "|", test->provenance, "|", test->lesson, "|",
               test->switch_id) == "raft1|17|repeats exactly|raft-log-repair|R3.conflict");
  // S1's commit index is past the end of its log, but that field proves nothing, so no other check fails.
  CHECK(trace_tests::findings(*recording) == concat("ack-kept@", test->event));
  std::string story;
  for (const StoryEvent& step : test->story)
    story += concat(recording->timeline().event_times_us[step.event] / 1000, " ", step.server, " m",
                    step.message, "; ");
  CHECK(story == "4310 1 m1; 4420 2 m3; 4430 1 m0; 4950 2 m1; ");
  CHECK(recording->all_violations().front().events.size() == 4);

  CHECK(log_text(*recording, 2) == "1:1/1 2:1/2 3:1/3 4:1/4 5:1/5 6:2/6 7:2/7 8:2/8 9:x");
  const Observation seen = recording->observe({});
  CHECK(seen.event.title == "S1 gets the old message and removes 9");
  CHECK(seen.event.reasons == "Only S0 holds the committed entry now. " + failure.rule);
  CHECK((seen.servers[1].name == "S1" && !seen.servers[1].inferred && seen.servers[1].decided_index == 9));
  CHECK(seen.servers[0].role == Role::leader);
  REQUIRE(!seen.messages.empty());
  CHECK(seen.messages.front().summary == "entries 7–8, held for 640 ms");
  recording->step_back(StepUnit::event);
  CHECK(log_text(*recording, 2).ends_with("9:2/9"));

  const MessageContents late = recording->contents(test->message);
  CHECK((late.method == "Raft.AppendEntries" && late.first == 7 && late.previous.number == 2 &&
         late.entries.size() == 2));
  REQUIRE(late.fields.size() == 5);
  CHECK(late.fields.back().name + "=" + late.fields.back().value.text == "Entries=[{2 1000007} {2 1000008}]");
  CHECK(recording->contents(3).reply_to == 2);
  REQUIRE(recording->prints().size() == 7);
  CHECK(recording->prints()[2].event == test->story[1].event);
  CHECK(recording->print_text(recording->prints()[4]) == "S0 **applies** `9`\\x1b[0m");
  CHECK(recording->print_text(recording->prints()[5]) == "S1 commitIndex=9");
}

TEST_CASE("trace export: only a failure of ack-kept marks entries as removed, and a run may pass") {
  auto [transcript, failure] = late_append_run();
  failure.check = "commit-majority";
  CHECK(log_text(*exported(transcript, &failure), 2).ends_with("8:2/8"));
  const auto passed = exported(transcript);
  CHECK(passed->tested_run()->passed());
  CHECK(passed->all_violations().empty());
  CHECK(log_text(*passed, 2).ends_with("8:2/8"));
  CHECK(exported(HandmadeRun(3).transcript)->tested_run()->event == 0);
}

TEST_CASE(
    "trace export: a true log is placed whether or not it has a dummy, and however the program counts") {
  struct Layout {
    bool dummy;
    int64_t before_first;  ///< The prevLogIndex of the first entry.
    const char* expected;
  };
  for (const Layout& layout : {Layout{true, 0, "1:1/1 2:1/2"}, Layout{false, 0, "1:1/1 2:1/2"},
                               Layout{false, -1, "1:1/1 2:1/2"}, Layout{true, 1, "1:0/no-op 2:1/1 3:1/2"}}) {
    HandmadeRun run(3);
    std::vector<LogEntry> log = {entry(1, 1), entry(1, 2)};
    run.at_ms(10);
    run.append(1, 2, 1, layout.before_first, 0, log);
    if (layout.dummy) log.insert(log.begin(), kDummy);
    run.state(1, {.term = 1, .leads = true, .log = log, .commit_index = layout.before_first + 1});
    const auto recording = exported(run.transcript);
    CHECK(log_text(*recording, 1) == layout.expected);
    CHECK(recording->observe({}).servers[0].decided_index == (layout.before_first == 1 ? 2 : 1));
  }
}

TEST_CASE("trace export: a compacted log keeps its indexes, and a misplaced entry is drawn where it is") {
  HandmadeRun run(3);
  const std::vector<LogEntry> all = {entry(1, 1), entry(1, 2), entry(1, 3), entry(1, 4)};
  run.at_ms(10);
  run.append(1, 2, 1, 0, 0, all);
  run.state(1, {.log = std::vector{kDummy, all[0], all[1], all[2], all[3]}});
  run.at_ms(20);
  run.add({.type = EventType::snapshot_taken, .server = 1, .index = 2});
  CHECK(log_text(*exported(run.transcript), 1) == "1:1/1 2:1/2 3:1/3 4:1/4");
  run.state(1, {.log = std::vector{LogEntry{1, 0}, all[2], all[3]}});
  run.add({.type = EventType::snapshot_restored, .server = 2, .index = 3});
  run.state(2, {.log = std::vector{LogEntry{1, 0}}});
  run.state(3, {.log = std::vector{kDummy, all[3]}});
  const auto recording = exported(run.transcript);
  CHECK(log_text(*recording, 1) == "1:s 2:s 3:1/3 4:1/4");
  CHECK(log_text(*recording, 2) == "1:s 2:s 3:s");
  CHECK(log_text(*recording, 3) == "1:1/4");
}

TEST_CASE("trace export: without true logs, it draws what was last heard") {
  HandmadeRun run(3);
  run.at_ms(10);
  const MessageId accepted = run.append(1, 2, 1, 0, 0, {entry(1, 1), entry(1, 2)});
  const MessageId refused = run.append(1, 3, 1, 1, 1, {entry(1, 2)});
  const MessageId absurd = run.append(1, 3, 1, INT64_MAX, 1, {entry(1, 3)});
  run.at_ms(20);
  for (const MessageId id : {accepted, refused, absurd}) {
    run.deliver(id);
    run.reply(id, id == accepted);
  }
  auto recording = exported(run.transcript);
  CHECK(log_text(*recording, 2) == "1:1/1 2:1/2");
  CHECK(log_text(*recording, 3) == "");
  const Observation seen = recording->observe({});
  CHECK((seen.servers[0].inferred && seen.servers[0].role == Role::leader &&
         seen.servers[1].epoch.number == 1));

  run.at_ms(30);
  const MessageId conflicting = run.append(3, 2, 2, 1, 1, {entry(2, 5)});
  run.deliver(conflicting);
  run.reply(conflicting);
  recording = exported(run.transcript);
  CHECK(log_text(*recording, 2) == "1:1/1 2:2/5");
  CHECK(log_text(*recording, 3) == "1:0/? 2:2/5");
}

TEST_CASE("trace export: a restart shows the log that survived, and a crash has its cause and its stack") {
  HandmadeRun run(3);
  run.at_ms(10);
  run.state(2, {.term = 1, .log = std::vector{kDummy, entry(1, 1), entry(1, 2)}});
  run.at_ms(20);
  run.add({.type = EventType::crashed, .server = 2});
  run.at_ms(30);
  run.add({.type = EventType::started, .server = 2});
  run.state(2, {.term = 1, .log = std::vector{kDummy, entry(1, 1)}});
  run.at_ms(40);
  const Abort abort{
      .text = "index out of range [-3]", .location = "raft.go:412", .stack = "apply\n\traft.go:412\n"};
  run.add({.type = EventType::aborted, .server = 2, .abort = std::make_shared<Abort>(abort)});
  const Failure failure{.kind = FailureKind::crash,
                        .check = "crash",
                        .verdict = "S1 crashed.",
                        .server = 2,
                        .location = abort.location,
                        .stack = abort.stack};
  const auto recording = exported(run.transcript, &failure);
  CHECK(log_text(*recording, 2) == "1:1/1");
  CHECK(recording->title(recording->event()) == "Server S1 crashes: index out of range [-3] (raft.go:412)");
  CHECK(recording->tested_run()->outcome == TestedRun::Outcome::failed);
  CHECK(recording->tested_run()->stack == std::vector<std::string>{"apply", "  raft.go:412"});
  CHECK(trace_tests::findings(*recording) == concat("crash@", recording->last_event()));
}

TEST_CASE("trace export: each part of a story has its own event, in order, also within one instant") {
  HandmadeRun run(3);
  run.at_ms(10);
  const MessageId first = run.append(1, 2, 1, 0, 0, {entry(1, 1)}),
                  second = run.append(1, 3, 1, 0, 0, {entry(1, 1)});
  run.at_ms(20);
  run.deliver(first);
  run.deliver(second);
  Failure failure{.check = "apply-order", .story = {{0, "start"}}};
  run.reply(second);
  failure.story.push_back({run.last(), "second"});
  run.reply(first);
  failure.story.push_back({run.last(), "first"});
  failure.story.push_back({run.last(), "first again"});
  failure.story.push_back({run.last() + 5, "beyond the end"});
  const auto recording = exported(run.transcript, &failure);
  const std::vector<StoryEvent>& story = recording->tested_run()->story;
  REQUIRE(story.size() == 5);
  for (size_t i = 0; i < story.size(); ++i) {
    CHECK(recording->title(story[i].event) == failure.story[i].title);
    CHECK((i == 0 || story[i - 1].event < story[i].event));
  }
  for (const ArrowRecord& arrow : recording->timeline().arrows)
    CHECK((arrow.traits.is_reply() || arrow.sent_event < arrow.end_event));
}

TEST_CASE("trace export: long tails and unchanged logs cost little, and a flood of prints is cut") {
  HandmadeRun run(3);
  std::vector<LogEntry> log;
  for (int64_t i = 1; i <= 300; ++i) {
    run.at_ms(i);
    log.push_back(entry(1, i));
    run.append(1, 2, 1, 0, 0, log);
    run.state(1, {.term = 1, .leads = true, .log = log});
  }
  CHECK(export_trace(run.transcript, nullptr, {}).size() < 300 * 400);
  CHECK(exported(run.transcript)->contents(300).fields.back().value.text ==
        "[{1 1000001} {1 1000002} and 298 more]");

  for (int i = 0; i < 100'010; ++i) run.print(1, concat(i));
  const auto flooded = exported(run.transcript);
  REQUIRE(flooded->prints().size() == 100'001);
  CHECK(flooded->print_text(flooded->prints()[0]).starts_with("(Earlier prints"));
  CHECK(flooded->print_text(flooded->prints()[1]) == "10");
}

}  // namespace paxoscope::testing::export_tests
