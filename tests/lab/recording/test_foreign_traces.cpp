// Traces with names that the reader does not know, with other programs' lines, and beyond a recording's
// limits.
#include "base/text.h"
#include "engine/recording/streamed_check.h"
#include "tests/lab/recording/traces.h"

namespace paxoscope::trace_tests::foreign_traces {

std::string etcd_event(const std::string& name, int node, const std::string& role, int vote) {
  return concat("{'ts':5,'event':{'name':'", name, "','nid':'", node, "','state':{'term':3,'vote':'", vote,
                "'},'role':'State", role, "','conf':[]}}");
}

/// Streams the texts in blocks of seven bytes, and returns each violation as "ID@FILE:LINE".
std::string streamed_findings(const std::vector<std::string>& texts) {
  traces::StreamedCheck check;
  for (size_t file = 0; file < texts.size(); ++file) {
    check.begin_file(concat("f", file));
    for (size_t at = 0; at < texts[file].size(); at += 7) REQUIRE(check.add(texts[file].substr(at, 7)));
    REQUIRE(check.end_file());
  }
  check.finish();
  std::string found;
  for (const Violation& violation : check.violations())
    found += concat(violation.check, "@", check.location(violation.events.back()));
  return found;
}

TEST_SUITE("trace reader") {
  TEST_CASE("every unknown kind, key and operation is named once, with its first line") {
    const auto recording = open_traces({jsonl(
        {"{'trace':1,'nodes':3}", "{'s':1,'k':'Ping','peer':2}", "{'s':1,'k':'Ping'}", "{'s':1,'k':'action'}",
         "{'s':1,'k':'state','cpu':1,'entries':[{'label':'a','size':1}],'fields':{'Mine':1}}",
         "{'s':1,'k':'timer','decided':1}", "{'s':1,'k':'ask','op':1,'f':'incr'}",
         "{'s':1,'k':'answer','op':1}"})});
    const std::vector<std::string> warnings = recording->warnings();
    REQUIRE(warnings.size() == 3);
    CHECK(warnings[0].ends_with(": 'Ping' (a.jsonl:2)."));
    CHECK(warnings[1].ends_with(
        ": 'cpu' (a.jsonl:5), 'decided' (a.jsonl:6), 'nodes' (a.jsonl:1), 'size' (a.jsonl:5)."));
    CHECK(warnings[2].ends_with(": 'incr' (a.jsonl:7)."));
  }

  TEST_CASE("a name that resembles one that the checks read is an error, which gives the spelling") {
    const std::pair<const char*, const char*> cases[] = {
        {"{'trace':1,'Protocol':'raft'}", R"(write "protocol")"},
        {"{'s':1,'k':'state','role':'leader','term':7}", R"(write "promised")"},
        {"{'s':1,'k':'state','commitIndex':1}", R"(write "decided")"},
        {"{'s':1,'k':'state','lenght':1}", R"(write "length")"},
        {"{'s':1,'k':'state','promise':1}", R"(write "promised")"},
        {"{'s':1,'k':'state','entries':[{'label':'a','term':1}]}", R"(write "epoch")"},
        {"{'s':1,'k':'send','to':2,'ack':1}", R"(write "acks")"},
        {"{'s':1,'k':'answer','op':1,'status':'failed'}", R"(write "result")"},
        {"{'s':1,'k':'ask','op':1,'f':'write'}", R"(write "f":"put")"},
        {"{'s':1,'k':'Send','to':2}", R"(write "k":"send")"},
        {"{'s':1,'k':'elected','role':'leader'}", R"(write "k":"state")"}};
    for (const auto& one : cases) {
      CAPTURE(one.first);
      const auto recording = try_traces({jsonl({"{'trace':1}", one.first})});
      const std::string error = recording ? "" : recording.error().text;
      CHECK(error.starts_with("a.jsonl:2: "));
      CHECK(error.find(one.second) != std::string::npos);
    }
    CHECK(findings_of({"{'s':1,'k':'state','promised':7,'term':7,'host':'a'}", "{'s':1,'k':'stats'}",
                       "{'s':1,'k':'answer','op':1,'error':''}"}) == "");
  }

  TEST_CASE("etcd's events are found after prefixes and among any other lines") {
    const std::string text = jsonl({"{'settings':{}}", "=== RUN TestElection",
                                    "web-1 | " + etcd_event("BecomeLeader", 1, "Leader", 1), "{ unbalanced",
                                    "{pod=b}\t" + etcd_event("Promote", 2, "Leader", 2) + "\x1b[0m"});
    const auto recording = open_traces({text});
    CHECK(findings(*recording) == "one-leader@2");
    CHECK(recording->location(2) == "a.jsonl:5");
    CHECK(recording->warnings().at(0).ends_with("skipped: 3, beginning with a.jsonl:1."));
    CHECK(recording->warnings().at(1).ends_with("'Promote' (a.jsonl:5)."));
    const std::string damaged = etcd_event("Ready", 1, "Leader", 1).substr(0, 60);
    CHECK(try_traces({text + jsonl({damaged})}).error().text.starts_with("a.jsonl:6: "));
  }

  TEST_CASE("an etcd server may change its vote only if a restart has lost it") {
    const std::string first = etcd_event("Ready", 1, "Follower", 2),
                      second = etcd_event("Ready", 1, "Follower", 3);
    const std::string others =
        jsonl({etcd_event("Ready", 2, "Candidate", 2), etcd_event("Ready", 3, "Candidate", 3)});
    CHECK(findings(*open_traces({others + jsonl({first, second})})) == "one-vote@4");
    CHECK(findings(*open_traces(
              {others + jsonl({first, etcd_event("InitState", 1, "Follower", 0), second})})) == "");
  }

  TEST_CASE("files share a recording's room, and shortening them first changes no share") {
    CHECK(share_per_file({10, 90}, 100) == UINT64_MAX);
    CHECK(share_per_file({500, 10, 700}, 100) == 45);
    CHECK(share_per_file({46, 10, 46}, 100) == 45);
  }

  TEST_CASE("of a trace with too many lines, the beginning opens with a warning") {
    const std::string start = jsonl({"{'trace':1}", "{'s':1,'k':'start'}"});
    const auto recording =
        open_traces({start + std::string(kMaxTraceLines, '\n') + jsonl({"{'s':1,'k':'stop'}"}), start});
    CHECK(recording->last_event() == 2);
    CHECK(recording->over_limit());
    CHECK(recording->warnings().at(0).ends_with(concat("a.jsonl up to line ", kMaxTraceLines - 2, ".")));
  }

  TEST_CASE("streamed files get the verdicts of merged ones, in either order") {
    const auto server = [](int id, std::initializer_list<std::string> lines) {
      return jsonl({concat("{'trace':1,'protocol':'raft','complete':true,'clock':'c','server':", id, "}")}) +
             jsonl(lines) + jsonl({"{'t':98,'k':'timer'}", "{'t':99,'k':'timer'}"});
    };
    const std::string commits = server(1, {"{'k':'state','promised':1,'entries':['a'],'decided':1}"});
    const std::string leads = server(2, {"{'k':'timer'}", "{'k':'state','leads':2,'length':0}"});
    CHECK(streamed_findings({commits, leads}) == "leader-complete@f1:3");
    CHECK(streamed_findings({leads, commits}) == "leader-complete@f1:2");

    const std::string put = "{'t':1,'k':'ask','op':1,'f':'put','key':'k','value':'v'}",
                      done = "{'t':2,'k':'answer','op':1}";
    const std::string reads = server(
        2, {"{'t':8,'k':'ask','op':2,'f':'get','key':'k'}", "{'t':9,'k':'answer','op':2,'value':null}"});
    CHECK(streamed_findings({reads, server(1, {put, done})}) == "linearizable@f0:3");
    CHECK(streamed_findings({reads, server(1, {put, done, "{'t':50,'k':'gap'}"})}) == "");
  }
}

}  // namespace paxoscope::trace_tests::foreign_traces
