// The parts of the trace format that describe a tested run: names, prints, contents, the story and the
// verdict.
#include "base/text.h"
#include "engine/recording/streamed_check.h"
#include "tests/lab/recording/traces.h"

namespace paxoscope::trace_tests {

constexpr const char* kNamedServers =
    "{'trace':1,'protocol':'raft','servers':[{'id':1,'name':'n0'},{'id':2,'name':'n1'}]}";
constexpr const char* kFirstLeader = "{'s':1,'k':'state','role':'leader','promised':7}";

TEST_CASE("tested traces: a reported violation never holds, whatever else its line lacks") {
  for (const char* header : {"{'trace':1}", "{'trace':1,'test':{}}"})
    for (const char* line :
         {"{'k':'violation'}", "{'k':'violation','check':[1],'type':'new','text':{},'remarks':7}",
          "{'k':'violation','check':'one-leader'}"}) {
      const std::string text = jsonl({header, "{'k':'passed'}", line, "{'k':'passed'}"});
      CAPTURE(text);
      const auto recording = open_traces({text});
      REQUIRE(recording->all_violations().size() == 1);
      CHECK(!recording->tested_run()->passed());
      CHECK(recording->tested_run()->event == 2);
      traces::StreamedCheck streamed;
      streamed.begin_file("a.jsonl");
      REQUIRE(streamed.add(text));
      streamed.finish();
      CHECK(streamed.violations().size() == 1);
      for (const auto& verdicts : {recording->verdicts(), streamed.verdicts()}) {
        const auto count = [&](TraceVerdict::Outcome outcome) {
          return std::count_if(verdicts.begin(), verdicts.end(),
                               [&](const TraceVerdict& one) { return one.outcome == outcome; });
        };
        CHECK(count(TraceVerdict::Outcome::violated) == 1);
        CHECK(count(TraceVerdict::Outcome::holds) == 0);
      }
    }
}

TEST_CASE("tested traces: inferred state, and the state in a test's trace, prove nothing") {
  const std::string second = "{'s':2,'k':'state','role':'leader','promised':7}";
  CHECK(findings_of({kFirstLeader, second}) == "one-leader@2");
  CHECK(findings_of({kFirstLeader, "{'s':2,'k':'state','role':'leader','promised':7,'inferred':true}"}) ==
        "");
  const auto unfinished = open_traces({jsonl({"{'trace':1,'test':{}}", kFirstLeader, second})});
  CHECK(findings(*unfinished) == "");
  CHECK(unfinished->tested_run() == nullptr);
  CHECK(unfinished->warnings() == std::vector<std::string>{"The trace ends before the test's verdict."});
  // A test's file does not excuse the others.
  CHECK(findings(*open_traces({jsonl({"{'trace':1,'test':{}}"}),
                               jsonl({"{'trace':1}", kFirstLeader, second})})) == "one-leader@2");
}

TEST_CASE("tested traces: sentences use the servers' names, if they are short and distinct") {
  const auto recording = open_traces({jsonl(
      {kNamedServers, kFirstLeader, "{'s':1,'k':'send','to':2,'m':1,'name':'Ping'}", "{'k':'hold','m':1}",
       "{'s':2,'k':'step','applied':3,'label':'x=1'}", "{'s':2,'k':'state','role':'leader','promised':7}"})});
  CHECK(recording->title(2) == "n0 sends Ping to n1");
  CHECK(recording->title(3) == "Ping from n0 to n1 is held back");
  CHECK(recording->title(4) == "n1 applies x=1 at index 3");
  CHECK(recording->all_violations().front().text == "Servers n0 and n1 were both leader in term 7.");
  const Observation seen = open_traces({jsonl({"{'trace':1,'servers':[{'id':1,'name':'n0'},{'id':2,'name':'"
                                               "n0'},{'id':3,'name':'too long'},{'id':4,'name':'\\n'}]}"})})
                               ->observe({});
  CHECK(concat(server_name(seen, 1), server_name(seen, 2), server_name(seen, 3), server_name(seen, 4)) ==
        "n0BCD");
}

TEST_CASE("tested traces: a leader that exits does not become a follower") {
  const auto recording =
      open_traces({jsonl({"{'trace':1,'test':{}}", kFirstLeader, "{'s':1,'k':'stop','why':'exit'}"})});
  CHECK(recording->title(2) == "Server A exits");
  recording->seek(2);
  CHECK(recording->observe({}).event.reasons == "");
}

TEST_CASE("tested traces: a trace that used the new keys for something else still opens") {
  const auto recording = open_traces({jsonl(
      {"{'trace':1,'servers':[{'id':1,'name':['a']}]}",
       "{'s':1,'k':'send','to':2,'fields':[1],'entries':3,'first':'yes','previous':{},'method':{}}",
       "{'s':2,'k':'state','removed':-1}", "{'k':'print','text':[]}", "{'s':1,'k':'stop','text':{}}"})});
  CHECK(recording->last_event() == 4);
  CHECK(recording->tested_run() == nullptr);
  REQUIRE(recording->warnings().size() == 1);
  CHECK(recording->warnings().front().starts_with(
      "Keys with a malformed value are ignored: 'entries' (a.jsonl:2), 'fields'"));
}

TEST_CASE("tested traces: a malformed key is an error if it decides what is checked") {
  const auto refusal_of = [](std::initializer_list<std::string> lines) {
    const auto recording = try_traces({jsonl(lines)});
    return recording ? "opens" : recording.error().text;
  };
  CHECK(refusal_of(
            {"{'trace':1}", kFirstLeader, "{'s':2,'k':'state','role':'leader','promised':7,'inferred':1}"}) ==
        "a.jsonl:3: 'inferred' must be true or false, not '1'");
  CHECK(refusal_of({"{'trace':1,'test':true}", kFirstLeader}) ==
        "a.jsonl:1: 'test' must be an object, not 'true'");
}

TEST_CASE("tested traces: a program's text is spelled out and bounded") {
  std::string fields, entries, remarks, states, stack, story;
  for (int i = 0; i < 100; ++i) {
    fields += concat(i == 0 ? "" : ",", "'f", i, "':'\\u0007'");
    entries += concat(i == 0 ? "" : ",", i);
    remarks += concat(i == 0 ? "" : ",", "{'field':'f", i, "'}");
    states += i == 0 ? "[1,2,3,4]" : ",[]";
    stack += "line\\n";
    story += jsonl({concat("{'k':'story','title':'part ", i, "'}")});
  }
  const auto recording =
      open_traces({jsonl({"{'trace':1,'test':{'replay':'a\\nb'}}",
                          "{'s':1,'k':'print','text':'\\u001b[2J\\ta\\r\\n\\u0000é\\u0085\\ud800'}",
                          concat("{'s':1,'k':'print','text':'", std::string(999, 'x'), "éé'}"),
                          concat("{'s':1,'k':'send','to':2,'m':1,'first':1000000000000,'fields':{", fields,
                                 "},'entries':[", entries, "]}")}) +
                   story +
                   jsonl({concat("{'k':'violation','m':1,'remarks':[", remarks, "],'states':[", states,
                                 "],'stack':'", stack, "'}")})});
  CHECK(recording->print_text(recording->prints()[0]).starts_with("\\x1b[2J  a\\x0d\\x0a\\x00é \uFFFD"));
  CHECK(recording->print_text(recording->prints()[1]) == std::string(999, 'x') + "…");
  const TestedRun& test = *recording->tested_run();
  const MessageContents contents = recording->contents(test.message);
  CHECK(contents.fields.size() == traces::kMaxMessageParts);
  CHECK(contents.fields.front().value.text == "\\x07");
  CHECK(contents.entries.size() == traces::kMaxMessageParts);
  CHECK(test.remarks.size() == traces::kMaxMessageParts);
  CHECK(test.states.size() == traces::kMaxMessageParts);
  CHECK(test.stack.size() == 64);
  CHECK(test.replay_command == "a\\x0ab");
  REQUIRE(test.story.size() == traces::kMaxStoryEvents);
  CHECK(test.story.back().title == "part 99");
  CHECK(recording->all_violations().front().events.size() == traces::kMaxStoryEvents + 1);
}

TEST_CASE("tested traces: a held message stays in flight until the verdict") {
  const auto recording = open_traces(
      {jsonl({kNamedServers, "{'s':1,'t':0,'k':'send','to':2,'m':1}", "{'s':1,'k':'send','to':2,'m':2}",
              "{'k':'hold','m':1}", "{'k':'hold','m':9}", "{'t':5000000,'k':'passed'}"})});
  const Observation seen = recording->observe({});
  REQUIRE(seen.messages.size() == 1);
  CHECK((seen.messages.front().held && seen.messages.front().summary == "held back"));
  CHECK(verdict_of(*recording, "test").outcome == TraceVerdict::Outcome::holds);
}

}  // namespace paxoscope::trace_tests
