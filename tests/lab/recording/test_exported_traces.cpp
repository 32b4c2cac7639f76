// The trace that the Share menu exports, and the kinds of event that only Paxoscope's own tools write.
#include <map>

#include "base/text.h"
#include "engine/export/trace.h"
#include "engine/recording/live_trace.h"
#include "tests/files.h"
#include "tests/lab/recording/traces.h"
#include "tests/required.h"

namespace paxoscope::trace_tests::exported {

std::unique_ptr<Run> run_at(const std::string& protocol, uint64_t event) {
  const Scenario scenario =
      required(load_scenario(source_text("scenarios/leader-crash.toml"), "leader-crash"));
  RunOptions options;
  options.protocol = protocol;
  auto run = Run::create(scenario, options);
  REQUIRE(run);
  (*run)->seek(event);
  REQUIRE((*run)->event() == event);
  return std::move(*run);
}

/// Returns the roles, logs and messages in flight. At a trace's end, it is unknown how long those will fly.
template <class Source>
std::string state_text(const Source& source, bool at_end) {
  Observation seen = source.observe({1, 100});
  if (at_end) seen.messages.clear();
  std::string text;
  for (const ServerView& server : seen.servers) {
    text += concat("\n", server.id, " status ", static_cast<int>(server.status), " role ",
                   static_cast<int>(server.role), " in ", epoch_label(server.epoch), " decided ",
                   server.decided_index, ":");
    for (const LogCell& cell : server.cells) text += concat(" ", cell.label, "@", epoch_label(cell.epoch));
  }
  for (const MessageView& message : seen.messages)
    text += concat("\n", message.from, ">", message.to, " ", message.value);
  return text;
}

TEST_CASE("an exported trace reopens with the run's events and state") {
  const auto run = run_at("raft", 200);
  const auto recording = open_traces({latest_live_trace(*run)});
  CHECK(run->event() == 200);
  CHECK(recording->last_event() == 200);
  CHECK(recording->warnings() == std::vector<std::string>());
  for (const uint64_t event : {200, 100, 0}) {
    run->seek(event);
    recording->seek(event);
    CHECK(state_text(*recording, event == 200) == state_text(*run, event == 200));
  }
}

TEST_CASE("a trace that begins in the middle of a run has the whole state, and raises no alarm") {
  constexpr uint64_t kFirst = 333, kLast = 400;
  for (const std::string protocol : {"raft", "omnipaxos"}) {
    CAPTURE(protocol);
    const auto run = run_at(protocol, kLast);
    std::string text;
    write_live_trace(
        *run, [&text](const std::string& lines) { text += lines; }, kFirst);
    const auto recording = open_traces({text});
    REQUIRE(recording->last_event() == kLast - kFirst);
    CHECK(findings(*recording) == "");
    CHECK(verdict_of(*recording, "decided-agree").outcome == TraceVerdict::Outcome::holds);
    CHECK(verdict_of(*recording, "linearizable").outcome == TraceVerdict::Outcome::skipped);
    for (const uint64_t event : {kLast, kFirst + 1, kFirst}) {
      run->seek(event);
      recording->seek(event - kFirst);
      CHECK(state_text(*recording, event == kLast) == state_text(*run, event == kLast));
    }
  }
}

TEST_CASE("an event list names each delivered message, whatever its title says") {
  const auto run = run_at("raft", 120);
  const auto recording = open_traces({latest_trace(*run)});
  const auto delivered = [](const Timeline& timeline) {
    std::map<uint64_t, std::string> by_event;
    for (const ArrowRecord& arrow : timeline.arrows)
      if (arrow.fate == MessageFate::delivered && arrow.end_event <= 120)
        by_event[arrow.end_event] =
            concat(arrow.from, ">", arrow.to, " ", type_of(arrow), " ", static_cast<int>(arrow.family));
    return by_event;
  };
  CHECK(delivered(run->timeline()).size() > 50);
  CHECK((delivered(recording->timeline()) == delivered(run->timeline())));

  const auto released = open_traces({jsonl({"{'event':0,'time_us':0,'kind':'initial','title':'Start'}",
                                            "{'event':1,'time_us':5,'kind':'delivery','server':'B','title':'"
                                            "B receives Heartbeat from C and replies'}"})});
  CHECK(delivered(released->timeline()).at(1) == "3>2 Heartbeat 4");
}

TEST_CASE("an event list begins with its version, and a later version is refused") {
  const auto run = run_at("raft", 5);
  std::string text = latest_trace(*run);
  const size_t mark = text.find(R"("version":2)");
  REQUIRE(mark < text.find('\n'));
  const auto refused = try_traces({text.replace(mark, 11, R"("version":3)")});
  REQUIRE_FALSE(refused);
  CHECK(refused.error().text.find("version 3") != std::string::npos);
}

TEST_CASE("a step's reasons are read from both formats, and are not among its notes") {
  for (const std::string& text :
       {jsonl({"{'event':1,'time_us':5,'kind':'timer','server':'A','title':'T','reasons':'Because.'}"}),
        jsonl({"{'trace':1}", "{'e':1,'s':1,'k':'timer'}",
               "{'e':1,'k':'note','text':'Because.','reasons':true}"})}) {
    const EventView event = open_traces({text})->observe({}).event;
    CHECK(event.reasons == "Because.");
    CHECK(event.notes.empty());
  }
}

TEST_CASE("a late send draws no second arrow, and is checked like any send") {
  const auto recording = open_traces({jsonl({"{'trace':1}", "{'s':1,'k':'state','disk_length':1}",
                                             "{'s':2,'k':'receive','from':1,'m':1,'name':'Ack'}",
                                             "{'s':1,'k':'late_send','to':2,'m':1,'name':'Ack','acks':2}"})});
  CHECK(recording->timeline().arrows.size() == 1);
  CHECK(recording->title(3) == "A sends Ack to B (reported after it arrived)");
  CHECK(findings(*recording) == "persisted-first@3");
  CHECK(recording->warnings() == std::vector<std::string>());
}

}  // namespace paxoscope::trace_tests::exported
