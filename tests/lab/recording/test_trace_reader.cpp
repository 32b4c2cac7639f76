// Reading, merging and checking small traces.
#include <algorithm>

#include "base/text.h"
#include "engine/recording/opened_files.h"
#include "tests/lab/recording/traces.h"

namespace paxoscope::trace_tests {
namespace {

std::string error_of(const std::string& text) {
  const auto recording = try_traces({text});
  return recording ? "no error" : recording.error().text;
}

const std::string kElection = jsonl({
    "{'trace':1,'protocol':'my-raft','terms':true,'servers':[1,{'id':2,'at':'h:2'}]}",
    "{'s':1,'t':1000,'k':'state','role':'candidate','promised':1}",
    "{'s':1,'t':1010,'k':'send','to':2,'m':'1.1','name':'RequestVote','epoch':1}",
    "{'s':2,'t':1400,'k':'receive','m':'1.1'}",
    "{'s':2,'t':1500,'k':'send','to':1,'m':7,'name':'Heartbeat'}",
    "{'s':1,'t':2310,'k':'state','role':'leader','entries':[{'epoch':1,'label':'x=1'},'y=2'],'decided':1}",
    "{'s':1,'t':2400,'k':'stop'}",
});

/// A write of x=1 at server 1, and then a read at server 2 that misses it.
const std::string kWrite = jsonl({"{'s':1,'t':10,'k':'ask','op':'a','f':'put','key':'x','value':'1'}",
                                  "{'s':1,'t':20,'k':'answer','op':'a'}"});
const std::string kStaleRead = jsonl({"{'s':2,'t':30,'k':'ask','op':'b','f':'get','key':'x'}",
                                      "{'s':2,'t':40,'k':'answer','op':'b','value':null}"});

}  // namespace

TEST_SUITE("trace reader") {
  TEST_CASE("each event shows the state as last reported") {
    const auto recording = open_traces({kElection});
    CHECK(recording->observe({}).servers[0].status == ServerStatus::down);
    recording->step_back(StepUnit::leader);
    Observation seen = recording->observe({});
    CHECK(seen.event.title == "A becomes leader in term 1");
    CHECK(seen.time_us == 1310);
    CHECK(seen.servers[0].cells.at(0).state == CellState::decided);
    CHECK(seen.servers[0].cells.at(1).label == "y=2");
    CHECK(seen.servers[0].fields[0].name == "Last reported");
    CHECK(seen.servers[1].activity == "No state reported");
    CHECK(recording->address(2) == "h:2");
    recording->seek_time(100);
    seen = recording->observe({});
    CHECK(seen.servers[0].role == Role::candidate);
    CHECK(seen.servers[0].cells.empty());
    CHECK(seen.messages.at(0).deliver_us == 400);
    recording->step(StepUnit::change);
    CHECK(recording->observe({}).event.cause_event == 2);
    recording->step(StepUnit::change);
    CHECK(recording->event() == 5);  // The heartbeat is skipped.
    CHECK(recording->find("REQUESTvote", 10) == std::vector<uint64_t>{2, 3});
    CHECK(recording->find("y=2", 10) == std::vector<uint64_t>{5});
    CHECK(recording->location(5) == "a.jsonl:6");
  }

  TEST_CASE("appending line by line gives the same recording, and keeps the position") {
    const auto whole = open_traces({kElection});
    size_t from = kElection.find('\n') + 1;
    const auto grown = open_traces({kElection.substr(0, from)});
    for (size_t to = 0; from < kElection.size(); from = to) {
      to = kElection.find('\n', from) + 1;
      REQUIRE(grown->append(std::string_view(kElection).substr(from, to - from)));
    }
    CHECK(grown->event() == 0);
    CHECK(grown->timeline().event_times_us == whole->timeline().event_times_us);
    for (uint64_t event = 0; event <= whole->last_event(); ++event)
      CHECK(grown->title(event) == whole->title(event));
    CHECK(grown->append(jsonl({"{'s':1,'k':'start'}", "{'s':1}"})).error().text.starts_with("a.jsonl:9: "));
    CHECK(grown->last_event() == whole->last_event() + 1);
  }

  TEST_CASE("the files of 94a3fe2's servers merge, whatever their clocks say") {
    const auto server = [](int id, int64_t utc_us, std::initializer_list<std::string> lines) {
      return jsonl({concat("{'trace':1,'protocol':'raft','server':", id, ",'incarnation':1,'utc_us':", utc_us,
                           "}")}) +
             jsonl(lines);
    };
    for (const int64_t skew_us : {-60'000'000, 0, 60'000'000})
      for (const int reply_us :
           {9000, 1100}) {  // At 1100, the round trip is shorter than the time that B takes.
        const auto recording = open_traces(
            {server(
                 1, 100'000'000,
                 {"{'s':1,'n':1,'t':1000,'k':'send','to':2,'m':'1.1.1','name':'RequestVote','epoch':[1,1]}",
                  concat("{'s':1,'n':2,'t':", reply_us,
                         ",'k':'receive','from':2,'m':'2.1.1','name':'RequestVote reply'}"),
                  "{'s':1,'n':3,'t':9500,'k':'state','promised':[1,1],'leads':[1,1],'length':1}",
                  "{'s':1,'n':4,'k':'gap'}"}),
             server(2, 100'000'000 + skew_us,
                    {"{'s':2,'n':1,'t':700000,'k':'receive','from':1,'m':'1.1.1','name':'RequestVote'}",
                     "{'s':2,'n':2,'t':703000,'k':'send','to':1,'m':'2.1.1','name':'RequestVote reply'}"})});
        REQUIRE(recording->timeline().arrows.size() == 2);
        for (const ArrowRecord& arrow : recording->timeline().arrows) {
          CHECK(arrow.sent_event < arrow.end_event);
          CHECK(arrow.sent_us <= arrow.end_us);
        }
        if (reply_us == 9000) CHECK(recording->end_us() == 8500);
        const ServerView leader = recording->observe({}).servers[0];
        CHECK(leader.role == Role::leader);
        CHECK(leader.cells.at(0).label == "?");
      }
  }

  TEST_CASE("a trace that is cut anywhere opens up to the cut, and says so") {
    for (size_t size = kElection.find('\n'); size < kElection.size(); ++size) {
      const std::string cut = kElection.substr(0, size + 1);
      const auto recording = open_traces({cut});
      const bool whole_line = cut.back() == '\n' || kElection[size + 1] == '\n';
      const std::vector<std::string> warnings = recording->warnings();
      CHECK((!warnings.empty() && warnings[0].starts_with("a.jsonl is truncated at line")) == !whole_line);
      CHECK(recording->last_event() + 1 == static_cast<uint64_t>(std::count(cut.begin(), cut.end(), '\n') +
                                                                 (whole_line && cut.back() != '\n' ? 1 : 0)));
    }
  }

  TEST_CASE("a gap counts once, whether it is announced, shown by the line count, or both") {
    const auto recording = open_traces({jsonl({"{'trace':1,'server':1}", "{'n':1,'k':'timer'}", "{'k':'gap'}",
                                               "{'n':5,'k':'timer'}", "{'n':9,'k':'timer'}"})});
    CHECK(recording->warnings().at(0) == "The recording has 2 gaps in which events were lost.");
  }

  TEST_CASE("a malformed or oversized trace gets an error that names the line") {
    const std::string header = jsonl({"{'trace':1}"});
    CHECK(error_of("") == "a.jsonl is empty");
    CHECK(error_of("\nhello").starts_with("a.jsonl:2: expected one JSON object per line"));
    CHECK(error_of("{}").starts_with("a.jsonl is not a trace"));
    CHECK(error_of("{\"trace\":1}\r{}\r") == "a.jsonl:1: lines must end with LF or CRLF, not with CR alone");
    CHECK(error_of(jsonl({"{'trace':5}"})) ==
          "a.jsonl:1: trace format '5' is not supported; this program reads versions 1 to 4");
    for (const std::string details :
         {"'futures':[{'future':1,'shadow':[1,1,1],'state':'sunny'}]", "'futures':7",
          "'membership':{'configurations':[{'id':1,'members':[65]}]}", "'election':[]",
          "'shadow_log':{'marks':[[1]]}"})
      CHECK_MESSAGE(
          error_of(jsonl({"{'trace':3}", "{'s':1,'k':'state'," + details + "}"})).starts_with("a.jsonl:2: "),
          details);
    CHECK(
        error_of(jsonl({"{'s':1,'k':'start'}"})).starts_with("a.jsonl:1: a trace must begin with a header"));
    CHECK(error_of(header + jsonl({"{'s':1,'k':'start',}"})) ==
          "a.jsonl:2: invalid JSON at column 20: unexpected '}'; expected string literal");
    CHECK(error_of(header + jsonl({"{'s':65,'k':'start'}"})) ==
          "a.jsonl:2: 's' must be a server id from 1 to 64, not '65'");
    CHECK(error_of(header + jsonl({"{'s':1,'k':'state','role':'boss'}"}))
              .starts_with("a.jsonl:2: 'role' must be one of follower, leader"));
    CHECK(error_of(header + jsonl({"{'s':1,'k':'state','length':-1}"}))
              .starts_with("a.jsonl:2: 'length' must be a whole number"));
    CHECK(error_of(header + jsonl({"{'s':1,'k':'start','t':1e300}"})).starts_with("a.jsonl:2: 't' must be"));
    CHECK(error_of(header + "{\"x\":" + std::string(100'000, '[') + "\n")
              .starts_with("a.jsonl:2: values are nested more than 32 levels deep"));
    CHECK(error_of(header + std::string((size_t{64} << 20U) + 1, 'x')) ==
          "a.jsonl:2: the line is longer than the limit of 64 MiB");
    std::string many = header;
    for (int id = 1; id <= 17; ++id) many += jsonl({concat("{'s':", id, ",'k':'start'}")});
    CHECK(error_of(many) == "a.jsonl:18: a recording may have at most 16 servers");
  }

  TEST_CASE("a byte order mark, CRLF, blank lines, spaces and fractional times are accepted") {
    const auto recording =
        open_traces({"\xEF\xBB\xBF{ \"trace\": 1 }\r\n\r\n{\"k\": \"start\", \"s\": \"1\", \"t\": "
                     "1.5e3}\r\n{\"s\":1,\"k\":\"stop\",\"t\":2000.4}"});
    CHECK(recording->last_event() == 2);
    CHECK(recording->end_us() == 500);
  }

  TEST_CASE("a trace may hold any bytes and end inside a character, but UTF-16 is refused") {
    const std::string trace =
        "{\"trace\":1,\"protocol\":\"\xff\"}\n{\"s\":1,\"k\":\"start\"}\n{\"s\":1,\"k\":\"\xe2\x82";
    CHECK(open_traces({trace})->last_event() == 1);
    CHECK(
        error_of(std::string("\xff\xfe{\0", 4)) ==
        "a.jsonl:1: expected one JSON object per line; check that the file is a trace, and save it as UTF-8");
  }

  TEST_CASE("text from a trace stays text") {
    const auto recording =
        open_traces({jsonl({"{'trace':1,'title':'a\\u001b[2J\\nb'}",
                            "{'s':1,'k':'note','text':'**b** `c` \\ud83d\\ude00 \\ud800 \\u0000.'}",
                            "{'s':1,'k':'timer','name':'" + std::string(5000, 'x') + "'}"})});
    CHECK(recording->scenario().title == "a [2J b");
    CHECK(recording->title(2).size() < 230);
    recording->seek(1);
    CHECK(recording->observe({}).event.notes.at(0).sentence == "* *b* * 'c' \U0001F600 \uFFFD  .");
  }

  TEST_CASE("scenarios, traces and histories are told apart") {
    CHECK(kind_of_file("run.toml", kElection) == FileKind::trace);
    CHECK(kind_of_file("broken.toml", "?") == FileKind::scenario);
    CHECK(kind_of_file("mine.txt", "# mine\ntitle = \"t\"\n") == FileKind::scenario);
    CHECK(kind_of_file("h.jsonl", jsonl({"{'process':0,'type':'invoke','f':'read'}"})) == FileKind::history);
  }

  TEST_CASE("etcd's timestamps may be numbers or ISO 8601 text") {
    const auto at = [](const std::string& time) {
      return jsonl({"{'ts':" + time + ",'event':{'name':'Ready','nid':'1','state':{'term':1}}}"});
    };
    for (const char* time : {"1700000000.25", "'2023-11-14T22:13:20.25Z'",
                             "'2023-11-14T23:43:20.250000999+01:30'", "'2023-11-14T17:13:20.250-0500'"})
      CHECK(open_traces({at(time)})->start_utc_us() == 1'700'000'000'250'000);
    CHECK(error_of(at("'yesterday'")).starts_with("a.jsonl:1: 'ts' must be"));
  }

  TEST_CASE("etcd's events open among its other log lines, with a real cluster's ids") {
    const auto event = [](const char* name, const char* node, const char* role, int commit, int log,
                          const std::string& message = "null") {
      return jsonl({concat("{'level':'debug','ts':1700000000.25,'event':{'name':'", name, "','nid':'", node,
                           "','state':{'term':2,'vote':'0','commit':", commit, "},'role':'State", role,
                           "','log':", log, ",'msg':", message, "}}")});
    };
    const char *a = "900", *b = "18000000000000000000";
    const std::string append =
        concat("{'type':'MsgApp','term':2,'from':'", a, "','to':'", b, "','entries':1,'index':0}");
    const std::string text =
        jsonl({"{'level':'info','msg':'starting'}"}) + event("BecomeLeader", a, "Leader", 0, 0) +
        event("SendAppendEntriesRequest", a, "Leader", 0, 1, append) +
        event("ReceiveAppendEntriesRequest", b, "Follower", 0, 0, append) +
        event("SendAppendEntriesResponse", b, "Follower", 1, 1,
              concat("{'type':'MsgAppResp','term':2,'from':'", b, "','to':'", a, "','index':1}"));
    const auto recording = open_traces({text});
    CHECK(recording->address(1) == "node 900");
    CHECK(recording->timeline().arrows.at(0).end_event == 3);
    CHECK(recording->observe({}).servers.at(1).cells.at(0).label == "t2");
    CHECK(findings(*open_traces({text + event("BecomeLeader", b, "Leader", 1, 1)})) == "one-leader@5");
  }
}

TEST_SUITE("trace checks") {
  TEST_CASE("two leaders in one term") {
    CHECK(findings_of({"{'s':1,'k':'state','leads':7}", "{'s':1,'k':'stop'}",
                       "{'s':2,'k':'state','role':'leader','promised':7}"}) == "one-leader@3");
    CHECK(findings_of({"{'s':1,'k':'state','leads':[7,1]}", "{'s':2,'k':'state','leads':[7,2]}"}) == "");
    // The term may have changed during the gap.
    CHECK(findings_of({"{'s':1,'k':'state','leads':7}", "{'s':2,'n':1,'k':'state','promised':7}",
                       "{'s':2,'n':5,'k':'state','role':'leader'}"}) == "");
  }

  TEST_CASE("a reply before its disk write") {
    const std::string disk = "{'s':1,'k':'state','disk_promised':3,'disk_length':4}",
                      write = "{'s':1,'k':'write','write':9}";
    const auto send = [](const std::string& claim) { return "{'s':1,'k':'send','to':2," + claim + "}"; };
    for (const char* claim : {"'promises':4", "'acks':5", "'write':9"}) {
      CAPTURE(claim);
      CHECK(findings_of({disk, write, send(claim)}) == "persisted-first@3");
      CHECK(findings_of({disk, write, "{'s':1,'k':'gap'}", send(claim)}) == "");
      CHECK(findings_of({send(claim)}) == "");
    }
    CHECK(findings_of({disk, write, "{'s':1,'k':'durable','write':9}",
                       send("'promises':3,'acks':4,'write':9")}) == "");
    CHECK(findings_of({disk, send("'acks':5,'epoch':2")}) == "");
  }

  TEST_CASE("different committed entries at one index") {
    const std::string first = "{'s':1,'k':'state','entries':['x=1'],'decided':1}",
                      other = "{'s':2,'k':'state','entries':['x=2']}";
    const std::string commit = "{'s':2,'k':'state','decided':1}";
    CHECK(findings_of({first, other, commit}) == "decided-agree@3");
    CHECK(findings_of({first, "{'s':1,'k':'state','entries':['x=3']}"}) == "decided-agree@2");
    CHECK(findings_of({first, other}) == "");
    for (const char* between :
         {"{'s':2,'k':'gap'}", "{'k':'gap'}", "{'s':2,'k':'start'}", "{'s':2,'k':'state','snapshot':1}",
          "{'s':2,'k':'state','length':0}", "{'trace':1}"})
      CHECK(findings_of({first, other, between, commit}) == "");
  }

  TEST_CASE("a stale read is flagged only if the trace has every operation, on one clock") {
    const std::string complete = jsonl({"{'trace':1,'complete':true}"});
    CHECK(findings(*open_traces({complete + kWrite + kStaleRead})) == "linearizable@4");
    CHECK(findings(*open_traces({jsonl({"{'trace':1}"}) + kWrite + kStaleRead})) == "");
    for (const char* between : {"{'s':1,'k':'gap'}", "{'s':1,'k':'ask','op':'c','f':'flushall'}",
                                "{'s':1,'k':'answer','op':'lost'}",
                                "{'s':1,'k':'ask','op':'c','f':'put','key':'x','value':'long','cut':true}",
                                "{'s':1,'k':'ask','op':'c','f':'del','key':'x'}"})
      CHECK(findings(*open_traces({concat(complete, kWrite, jsonl({between}), kStaleRead)})) == "");

    // An operation of an unknown kind spoils only its own key, from then on, and only if it may have had an
    // effect.
    const std::string increment = jsonl({"{'s':1,'k':'ask','op':'c','f':'incr','key':'x'}"});
    const std::string failure = jsonl({"{'s':1,'k':'answer','op':'c','result':'failed'}"});
    CHECK(findings(*open_traces({complete + kWrite + increment + kStaleRead})) == "");
    CHECK(findings(*open_traces({complete + kWrite + kStaleRead + increment})) == "linearizable@4");
    CHECK(findings(*open_traces({complete + kWrite + increment + failure + kStaleRead})) == "linearizable@6");

    const auto header = [](int id, const char* clock, const char* servers = "[1,2]") {
      return jsonl({concat("{'trace':1,'complete':true,'server':", id, ",'clock':'", clock,
                           "','servers':", servers, "}")});
    };
    const std::string end = jsonl({"{'t':50,'k':'timer'}"});
    CHECK(findings(*open_traces({header(1, "c") + kWrite + end, header(2, "c") + kStaleRead + end})) ==
          "linearizable@4");
    CHECK(findings(*open_traces({header(1, "c") + kWrite, header(2, "c") + kStaleRead + end})) ==
          "");  // A may have taken a del since.
    CHECK(findings(*open_traces({header(1, "c") + kWrite + end, header(2, "d") + kStaleRead + end})) == "");
    const auto lacking =
        open_traces({header(1, "c", "[1,2,3]") + kWrite + end, header(2, "c") + kStaleRead + end});
    CHECK(verdict_of(*lacking, "linearizable").detail == "there is no complete trace of server C");
    CHECK(lacking->warnings().at(0) == "The recording has no events from server C.");
  }
}

}  // namespace paxoscope::trace_tests
