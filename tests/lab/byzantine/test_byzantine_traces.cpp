// Runs with liars, twins and signing clients, exported and read back.
#include <sstream>

#include "engine/export/diagrams.h"
#include "engine/export/etcd_trace.h"
#include "engine/export/trace.h"
#include "engine/recording/live_trace.h"
#include "tests/lab/byzantine/played_run.h"
#include "tests/lab/recording/traces.h"
#include "view/lookup.h"

namespace paxoscope::byzantine_tests {

using trace_tests::findings;
using trace_tests::findings_of;
using trace_tests::jsonl;
using trace_tests::open_traces;
using trace_tests::try_traces;

TEST_SUITE("Byzantine traces") {
  TEST_CASE("a recording of an equivocating primary and its twin shows the run and raises no alarm") {
    const PlayedRun run;
    equivocate(run);
    run.wait_ms(30);
    run.act({"twin A empty", "play A off"});
    run.wait_ms(500);
    REQUIRE(run.violation() == "");
    const auto recording = open_traces({latest_live_trace(*run)});
    CHECK(findings(*recording) == "");
    CHECK(recording->warnings() == std::vector<std::string>{});
    CHECK(trace_tests::verdict_of(*recording, "decided-agree").outcome == TraceVerdict::Outcome::holds);
    CHECK(trace_tests::verdict_of(*recording, "linearizable").outcome == TraceVerdict::Outcome::holds);
    REQUIRE(recording->last_event() == run->event());
    uint64_t compared = 0;
    for (uint64_t event = 0; event <= recording->last_event(); event += 3) {
      CAPTURE(event);
      run->seek(event);
      recording->seek(event);
      const Observation simulated = run.seen(), recorded = recording->observe({});
      CHECK(recorded.byzantine.marked == simulated.byzantine.marked);
      REQUIRE(recorded.servers.size() == simulated.servers.size());
      for (const ServerView& server : simulated.servers)
        CHECK(server_of(recorded, server.id)->decided_index == server.decided_index);
      // A recording cannot know how long a message travels that is still in flight at its end.
      const auto has_left = [](const MessageView& message) { return message.tray == TrayState::sent; };
      const auto never_ends = [&](const MessageView& message) {
        return has_left(message) && run->timeline().arrow(message.id)->fate == MessageFate::flying;
      };
      if (std::ranges::any_of(simulated.messages, never_ends)) continue;
      CHECK(std::ssize(recorded.messages) == std::ranges::count_if(simulated.messages, has_left));
      ++compared;
    }
    CHECK(compared >= 20);
  }

  TEST_CASE("a recording finds the disagreement between correct servers that a twin causes in Raft") {
    const PlayedRun run("raft", 3);
    split_with_twin(run);
    const auto recording = open_traces({latest_live_trace(*run)});
    CHECK(has_text(findings(*recording), "decided-agree"));
    CHECK_FALSE(has_text(findings(*recording), "one-vote"));
    for (const Violation& violation : recording->all_violations())
      CHECK_FALSE(has_text(violation.text, "erver B"));
  }

  TEST_CASE("the byzantine event exempts a server in version 2, and means nothing in version 1") {
    const std::initializer_list<std::string> lines = {"{'s':1,'k':'state','entries':['x=1'],'decided':1}",
                                                      "{'s':2,'k':'byzantine'}",
                                                      "{'s':2,'k':'state','entries':['y=2'],'decided':1}"};
    CHECK(findings_of(lines, "{'trace':1}") == "decided-agree@3");
    CHECK(findings_of(lines, "{'trace':2}") == "");
  }

  TEST_CASE("addresses of twins and clients are accepted only where they make sense") {
    const auto opens = [](const char* header, const char* line) {
      return try_traces({jsonl({header, line})}).has_value();
    };
    for (const char* line : {"{'s':65,'k':'state','decided':1}", "{'s':129,'k':'send','to':80}",
                             "{'s':160,'k':'receive','from':1}"}) {
      CHECK_MESSAGE(opens("{'trace':2}", line), line);
      CHECK_FALSE_MESSAGE(opens("{'trace':1}", line), line);
    }
    for (const char* line :
         {"{'s':81,'k':'timer'}", "{'s':128,'k':'timer'}", "{'s':161,'k':'timer'}", "{'s':129,'k':'state'}",
          "{'s':129,'k':'stop'}", "{'s':1,'k':'link','to':129,'up':true}",
          "{'s':1,'k':'state','voted_for':65}", "{'s':4294967361,'k':'timer'}", "{'k':'byzantine'}"})
      CHECK_FALSE_MESSAGE(opens("{'trace':2}", line), line);
  }

  TEST_CASE("diagrams and event lists name twins and clients, and leave out what was never sent") {
    const PlayedRun run;
    run.act({"play A", "twin A", "propose A x=1", "propose A' y=2", "deliver Request k1>A",
             "deliver Request k2>A'", "lie PrePrepare A'>D next-index", "deliver PrePrepare A'>D"});
    const std::string mermaid = mermaid_diagram(*run, 0, run->now_us());
    for (const char* line : {"participant A_twin as A′\n", "participant k2\n", "k2-)A_twin: Request",
                             "A_twin-)D: PrePrepare 1 (altered)"})
      CHECK_MESSAGE(has_text(mermaid, line), line, mermaid);
    const std::string shiviz = shiviz_log(*run);
    CHECK_MESSAGE(has_text(shiviz, "D {\"D\":1,\"A′\":1,\"k2\":1}\nreceives PrePrepare 1 (altered) from A′"),
                  shiviz);
    CHECK_FALSE(has_text(shiviz, "PrePrepare 1 to B"));

    run.wait_ms(40);
    const auto recording = open_traces({latest_trace(*run)});
    CHECK(recording->last_event() == run->event());
    CHECK(std::ranges::any_of(recording->timeline().arrows,
                              [](const ArrowRecord& one) { return is_twin(one.to); }));
  }

  TEST_CASE("the etcd format refuses a run with a Byzantine server") {
    const PlayedRun run("raft", 3, {}, "[[step]]\nat = '1ms'\ndo = ['byzantine A', 'twin A']\n");
    run.wait_ms(10);
    std::ostringstream out;
    CHECK(has_text(write_etcd_trace(*run, out).error().text, "cannot express Byzantine servers"));
  }
}

}  // namespace paxoscope::byzantine_tests
