// The forms in which logs and acceptors can be typed, and the state that each gives.
#include "engine/file/warnings.h"
#include "engine/file/writer.h"
#include "feasibility/log_feasibility.h"
#include "protocols.h"
#include "tests/textbook/read_logs.h"
#include "tests/textbook/typed_state.h"
#include "world/initial_logs.h"

namespace paxoscope::test::typed_input_test {

using read_logs::read;
using typed_state::source_of;
using typed_state::typed;

LogVerdict verdict_on(const char* protocol, size_t servers, const std::string& logs) {
  return judge_initial_logs(load(source_of(protocol, servers, logs)).world, find_protocol(protocol)->info());
}

TEST_CASE("typed logs: the forms that exams print are read, and written back") {
  for (const auto& form : std::initializer_list<std::pair<const char*, const char*>>{
           {"a 1 1, b 1", "A: 1 1; B: 1"},
           {"S3: 1\nS1: 1 2", "C=S3: 1; A=S1: 1 2"},
           {"s1 1 s0 1 2 s2", "B=s1: 1; A=s0: 1 2; C=s2:"},
           {"Server 1: 1\nServer 2: 1 1", "A=Server1: 1; B=Server2: 1 1"},
           {"1: 1 1, 2: 1", "A=1: 1 1; B=2: 1"},
           {"Leader: 1 4\n(a) 1\n(b) 1 4", "C=Leader: 1 4; A: 1; B: 1 4"},
           {"index: 1 2 3\nS1 (leader): 1 1 - -\nS2 (the old one): [t1]", "A=S1: 1 1; B=S2: 1"},
           {"A: [(1,a),(2,b)]\nB: <1,1,add> <2,3,cmp>\nC: (1, x=3) (2, y=1)\nD: 1:x 2:y",
            "A: 1 2; B: 1 3; C: 1 2; D: 1 2"},
           {"term.nth\nA: 3.1 5.1 5.2\nB: 3.1 3.2", "A: 3 5 5; B: 3 3"},
           {"term.index A: <1,1> <1,2> <2,3>", "A: 1 1 2"},
           {"A: 1 - 2 _ 5.2", "A: 1 - 2 - 2"},
           {"S1: p1 a1v1 p3\nS2: p2", "A=S1: promised 3 accepted 1 value v1; B=S2: term 2"},
           {"p2: 1\nq1: 1", "A=p2: 1; B=q1: 1"},
           {"n1 = [1, 1, 2]\nn2=[]\nn3: empty\nn4: -", "A=n1: 1 1 2; B=n2:; C=n3:; D=n4:"},
           {"A: 1.1 2.1 3.2\nB: | t1 | t1 |", "A: 1 1 2; B: 1 1"},
           {"A: (1,1) (2,1) (3,2)\nB: <1,1>\nC: (1, 1)\nD: [(1, 3), (2, 3)]", "A: 1 1 2; B: 1; C: 1; D: 3 3"},
           {"S1 (term 3, voted for S2): 1 2\nS2: currentTerm=3 votedFor=null log=[1]",
            "A=S1: 1 2 term 3 voted S2; B=S2: 1 term 3 voted none"},
           {"s0: term 2 voted s2\ns1: term 2 voted 0", "A=s0: term 2 voted C; B=s1: term 2 voted s0"},
           {"A: 1 1 view 4, last normal view 3\nB: accepted 2, C: 1",
            "A: 1 1 term 4 accepted 3; B: accepted 2; C: 1"},
           {"A: promised 5 accepted 3 x\nB: np=5 na=3 va=x=1\nC: promised none accepted none",
            "A: promised 5 accepted 3 value x; B: promised 5 accepted 3 value x=1; C: term 0"},
           {"A: accepted (3, 42)\nB: accepted \"tea\" in ballot 4",
            "A: accepted 3 value 42; B: accepted 4 value tea"},
           {"A: promised 4 accepted 3.1 X\nB: promised 3·B",
            "A: promised 40 accepted 31 value X; B: term 32"}})
    CHECK(read(form.first) == form.second);
}

TEST_CASE("typed logs: lines can be added one at a time") {
  std::vector<InitialLog> logs;
  CHECK(parse_initial_logs("s1: 1 term 2", logs));
  CHECK(parse_initial_logs("s0: 1 1", logs));
  CHECK_FALSE(parse_initial_logs("s2: 1, s0: 2", logs));
  CHECK(logs == std::vector<InitialLog>{{.server = 2, .terms = {1}, .term = 2, .name = "s1"},
                                        {.server = 1, .terms = {1, 1}, .name = "s0"}});
}

TEST_CASE("typed logs: an error names its line and says what to write") {
  for (const auto& bad : std::initializer_list<std::pair<const char*, const char*>>{
           {"A: 1\nS1: 1.1 3.1", "line 2: the entry '3.1' is at index 2 of S1's log"},
           {"A: <1,1> <1,2>", "the entry '1.2' is at index 2"},
           {"term.nth A: 3.1 5.2", "write every entry as term.nth"},
           {"A: 1 1 commitIndex=1", "remove 'commitIndex'"},
           {"S1: [a, b]", "neither a server nor a term"},
           {"S1: [x, y]", "neither a server nor a term"},
           {"index: 70 71\nA: 3 3", "line 1: a log can reach at most index 64"},
           {"A: 1.0", "from 1 to 999"},
           {"A: 1.", "from 1 to 999"},
           {"A: .1", "write every entry as index.term"},
           {"A: -1", "from 1 to 999"},
           {"A: 99999999999999999999", "from 1 to 999"},
           {"A: 1 x←3", "neither a server nor a term"},
           {"Alice 1 1", "neither a server nor a term"},
           {"term 3", "must begin with its server"},
           {"server", "must begin with its server"},
           {"S1: 1\ns1: 2", "line 2: server s1 has two logs"},
           {"AVeryLongServerName: 1", "longer than 12"},
           {"A: 1 3 term 2", "must be at least 3, not 2"},
           {"A: 1 3 accepted 2", "'accepted' must be at least 3"},
           {"A: term", "'term' needs a whole number"},
           {"A: term 1000", "from 0 to 999, not '1000'"},
           {"A: term 2 term 3", "'term' twice"},
           {"A: term 0 voted A", "cannot have voted in term 0"},
           {"A: 1 voted", "needs a server"},
           {"A: 1 voted Zed\nB: 1", "line 1: A voted for 'Zed', which is not a server"},
           {"A: value x", "with its ballot"},
           {"A: accepted 3 abcdefghijklmnopqrstuvwxyz", "1 to 23 bytes"},
           {"A: promised 3.12", "must be 0 to 9"},
           {"A: 1 promised 3.1", "write 31 instead of 3.1"}})
    CHECK_MESSAGE(read(bad.first).find(bad.second) != std::string::npos, bad.first, " gave ",
                  read(bad.first));
  std::string many;
  for (int i = 1; i <= 17; ++i) many += concat("S", i, ": 1\n");
  CHECK(read(many) == "line 17: a cluster can have at most 16 servers");
}

TEST_CASE("typed logs: any text is either refused or can be written and read again") {
  constexpr const char* kPieces[] = {
      "A", "b",      "S1", "s0",   "n7",   "Leader", ":",  ":",    "1",     "2",        "2.1",   "3.2",
      "0", "(",      ")",  "<",    ">",    "=",      "\n", "term", "voted", "accepted", "value", "x",
      "-", "server", "t1", "none", "\xff", "\t",     ",",  "|",    "index", "*",        "p3"};
  Rng rng(3);
  int accepted = 0;
  for (uint64_t round = 0; round < effort(200'000, 20'000, 4'000); ++round) {
    std::string text = rng.below(2) == 0 ? "S2: " : "";
    for (uint64_t i = rng.below(7); i > 0; --i)
      text += concat(kPieces[rng.below(std::size(kPieces))], rng.below(5) == 0 ? "" : " ");
    CAPTURE(text);
    accepted += !read(text).starts_with("line ");
  }
  CHECK(accepted > 400);
}

TEST_CASE("typed logs: terms and votes reach the replicas, from a line or from [[server]]") {
  const Scenario scenario = load(source_of("raft", 4, "S1: 1 2 term 3 voted S2, S2: 1 2, S3: 1",
                                           "[[server]]\nname = \"S3\"\nterm = 1\n"
                                           "[[server]]\nname = \"D\"\nterm = 3\nvoted_for = \"S2\"\n"));
  CHECK(load(*write_scenario(scenario)).world.initial_logs == scenario.world.initial_logs);
  const auto run = start(scenario);
  const auto state = [&](ServerId id) {
    const Epoch promised = run->world().host(id)->storage().facts().promised;
    return concat(promised.number, server_label(promised.owner));
  };
  CHECK(state(1) == "3B");
  CHECK(state(2).starts_with("3"));  // It has received votes in term 3.
  CHECK(state(3).starts_with("1"));
  CHECK(state(4) == "3B");

  // Term 2 has had its leader, so a server that is still in term 1 must not become another.
  const auto late = typed("raft", 3, "A: 1 2, B: 1, C: 1 term 1");
  CHECK_FALSE(typed_state::answers_of(*late).candidacy_of(3)->next.won);
}

TEST_CASE("typed logs: promises and accepted ballots reach the other protocols") {
  for (const char* protocol : {"omnipaxos", "multipaxos", "vr"}) {
    CAPTURE(protocol);
    const auto run = typed(protocol, 3, "A: 1 1 promised 5 accepted 4, B: 1 promised 4, C: 1 1 promised 1");
    const auto disk = [&](ServerId id) -> const Durable<Command>& {
      return run->world().host(id)->storage();
    };
    CHECK(disk(1).facts().promised.number == 5);
    CHECK(disk(3).facts().promised.number == 1);
    CHECK(disk(1).accepted_in(2).number == 4);
    CHECK(disk(3).accepted_in(2).number == 1);
    CHECK(disk(1).identity(2) == disk(3).identity(2));
  }
  const auto run = typed("paxos", 3, "A: promised 5 accepted 3 x, B: accepted 4 x, C: promised 2");
  CHECK(run->world().host(1)->storage().facts().promised.number == 5);
  CHECK(run->world().host(1)->storage().at(1)->label() == "x");
  CHECK(run->world().host(1)->storage().identity(1) == run->world().host(2)->storage().identity(1));
  CHECK(run->world().host(3)->storage().at(1) == nullptr);
}

TEST_CASE("typed logs: a scenario with a bad state is refused, and an ignored part is reported") {
  const auto error = [](const char* protocol, const char* logs, const char* more) -> std::string {
    const auto scenario = load_scenario(source_of(protocol, 3, logs, more), "x");
    if (!scenario) return scenario.error().text;
    const auto run = Run::create(*scenario, {});
    return run ? "" : run.error().text;
  };
  const auto check = [](const std::string& text, const char* part) {
    CHECK_MESSAGE(text.find(part) != std::string::npos, text);
  };
  check(error("raft", "S4: 1", ""), "there is no server D (S4)");
  check(error("raft", "A: 1 voted D", ""), "there is no server D");
  check(error("raft", "A: 2", "[[server]]\nname = \"A\"\nterm = 1"), "must be at least 2");
  check(error("raft", "A: 2 term 2", "[[server]]\nname = \"A\"\nterm = 3"), "already gives");
  check(error("raft", "A: 2", "[[server]]\nname = \"A\"\nterm = -1"), "'term'");
  check(error("raft", "A: 2", "[[server]]\nname = \"A\"\nvoted_for = \"E\""), "no server E");
  check(error("raft", "A: accepted 3 x", ""), "not a single value");
  check(error("raft", "A: 1 - 2", ""), "cannot have a hole, but A's has one at index 2");
  check(error("paxos", "A: 1 1", ""), "promised 5 accepted 3 x");
  check(error("register", "A: term 2", ""), "cannot start from initial logs");
  check(scenario_warnings(load(source_of("vr", 3, "A: 1 voted B")), "vr").at(0), "vote is ignored");
}

TEST_CASE("typed logs: a single pair that nothing decides is two terms in a link, with a warning") {
  const auto warnings = [](const char* logs) {
    return scenario_warnings(load(source_of("raft", 3, logs)), "raft");
  };
  CHECK(warnings("A: 1 2 2; B: (1,2)") ==
        std::vector<std::string>{"'1,2' in B's log could be two entries or one; write '1 2' for two, or "
                                 "'1.2' for one, without brackets (the first is assumed)"});
  for (const char* clear : {"A: [1,2]", "A: (2,2)", "A: (1,2,2); B: (1,2)", "A: 1.2 2.2; B: (1,2)"})
    CHECK_MESSAGE(warnings(clear).empty(), clear);
}

TEST_CASE("typed logs: a scenario can hold a table with more lines than there are servers") {
  std::string rows = R"("Index,A,B")";
  for (int index = 1; index <= 20; ++index) rows += concat(", \"", index, ",1,", index == 2 ? "1" : "", "\"");
  const Scenario scenario = load(concat("title = 'T'\nduration = '1s'\n[cluster]\nlogs = [", rows, "]\n"));
  CHECK(scenario.world.initial_logs.at(0).terms.size() == 20);
  CHECK(scenario.world.initial_logs.at(1).terms == std::vector<uint32_t>{0, 1});
}

TEST_CASE("typed logs: the verdict takes terms, votes and promises into account") {
  const auto check = [](const char* protocol, const std::string& logs, const char* property) {
    const LogVerdict verdict = verdict_on(protocol, 3, logs);
    CHECK_MESSAGE(verdict.text.starts_with(property), logs, ": ", verdict.text);
    CHECK_MESSAGE(
        verdict.kind == (*property == 0 ? LogVerdict::Kind::possible : LogVerdict::Kind::impossible), logs);
  };
  check("raft", "A: 1 2 term 2 voted A, B: 1 term 2 voted A, C: 1 term 1", "");
  check("raft", "A: 1 2, B: 1 term 1, C: 1 term 1", "Election Safety");
  check("raft", "A: 1 2, B: 1 term 2 voted B, C: 1 term 2 voted none", "Election Safety");
  check("raft", "A: 1 term 2 voted B, B: 1 term 1", "Candidacy");
  check("omnipaxos", "A: 1 2, B: 1 promised 1, C: 1 promised 1", "Election Safety");
  check("omnipaxos", "A: 1 1, B: 1 accepted 2, C: 1 accepted 2", "");
  check("paxos", "A: accepted 1 x, B: accepted 2 y", "");
  check("paxos", "A: accepted 1 x, B: accepted 1 x, C: accepted 2 x", "");
  check("paxos", "A: accepted 1 x, B: accepted 1 y", "One value per ballot");
  check("paxos", "A: accepted 1 x, B: accepted 1 x, C: accepted 2 y", "Agreement");
  check("paxos", "A: accepted 3 x, B: promised 2, C: promised 1", "Phase 1");
  check("raft", "A: 1 1 term 2 voted B, B: 1 term 2", "Election Restriction");
}

}  // namespace paxoscope::test::typed_input_test
