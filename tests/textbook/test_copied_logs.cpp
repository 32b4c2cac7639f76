// Logs that are copied from a spreadsheet, Markdown, a slide or a PDF give the clean result or an error.
#include <algorithm>
#include <initializer_list>
#include <utility>

#include "base/rng.h"
#include "tests/textbook/read_logs.h"

namespace paxoscope::test::copied_logs_test {

using read_logs::read;
using read_logs::read_texts;
using Cases = std::initializer_list<std::pair<const char*, const char*>>;

/// A scenario file can also give all lines in one string.
void check_logs(const std::string& text, const std::string& expected) {
  CAPTURE(text);
  CHECK(read(text) == expected);
  CHECK(read_texts({text}) == expected);
}

void check_all(const std::string& expected, std::initializer_list<const char*> texts) {
  for (const char* text : texts) check_logs(text, expected);
}

void check_each(Cases cases) {
  for (const auto& [text, expected] : cases) check_logs(text, expected);
}

void check_errors(Cases cases) {
  for (const auto& [typed, part] : cases) {
    const std::string text(typed);
    const std::string result = read(text);
    CAPTURE(text);
    CHECK_MESSAGE((result.starts_with("line ") && result.find(part) != std::string::npos), result);
  }
}

constexpr char kClean[] = "A: 1 1 2; B: 1 1; C: 1";

TEST_CASE("copied logs: a single pair is read as the other logs are written") {
  check_all(
      kClean,
      {"A: (1,1) (2,1) (3,2)\nB: (1,1) (2,1)\nC: (1,1)", "A: [1,1] [2,1] [3,2]\nB: [1,1] [2,1]\nC: [1,1]",
       "A: 1 1 2\nB: 1 1\nC: [(1,1)]", "A: 1.1 2.1 3.2\nB: 1.1 2.1\nC: (1, 1)",
       "A: ⟨1,1⟩ ⟨2,1⟩ ⟨3,2⟩\nB: 1 1\nC: (1,1)", "A: (1,1,x) (2,1,y) (3,2,z)\nB: 1 1\nC: (1,1)",
       "A;1,1;2,1;3,2\nB;1,1;2,1\nC;1,1", "A: (1:1) (2:1) (3:2)\nB: (1:1) (2:1)\nC: 1",
       "A,\"(1,1)\",\"(2,1)\",\"(3,2)\"\nB,\"(1,1)\",\"(2,1)\",\nC,\"(1,1)\",,",
       "term.index\nA: 1 1 2\nB: 1 1\nC: (1,1)", "A: (1, 1, 2)\nB: (1, 1)\nC: (1)",
       "A = <<1, 1, 2>>\nB = <<1, 1>>\nC = <<1>>", "A: 1 1 2\nB: [1, 1]\nC: 1", "A: 1,1,2\nB: 1,1\nC: 1"});
  check_each({{"C: (1,1), A: (1,1) (2,1)", "C: 1; A: 1 1"},
              {"A: (1,1) - (3,2)", "A: 1 - 2"},
              {"A: (1, 2)\nB: (2, 2)", "A: 1 2; B: 2 2"},
              {"A: (1 1)", "A: 1 1"},
              {"A: [1:x 2:y]\nB: [1:x]", "A: 1 2; B: 1"},
              {"Server,1,2\nA,\"(1,1)\",\nB,,\"(2,3)\"", "A: 1; B: - 3"}});
  check_errors(
      {{"A: (1,1) (2,1)\nB: (1,1,2)\nC: (1,2)", "line 3: '1,2' in C's log could be two entries or one"},
       {"A: (1,1) (2,1)\nB: (2,1)", "the entry '2.1' is at index 1"}});
}

TEST_CASE("copied logs: an empty cell is an empty slot") {
  check_all("A: 1 - 2; B: - 2 2; C: 1",
            {"A\t1\t\t2\nB\t\t2\t2\nC\t1\t\t", "A,1,,2\nB,,2,2\nC,1,,", "A; 1; ; 2\nB; ; 2; 2\nC; 1; ;",
             "A:\t1\t\t2\nB:\t\t2\t2\nC:\t1", "\"A\",\"1\",\"\",\"2\"\n\"B\",\"\",\"2\",\"2\"\n\"C\",\"1\"",
             "| A | 1 |   | 2 |\n| B |   | 2 | 2 |\n| C | 1 |   |   |", "A: [1, , 2]\nB: [, 2, 2]\nC: [1]",
             "A,1,NA,2\nB,n/a,2,2\nC,1,—,−", "slot  1  2  3\nA     1     2\nB        2  2\nC     1",
             "Server,Log,,\nA,1,,2\nB,,2,2\nC,1,,", "Slot,1,2,3\nA,1,--,2\nB,,2,2\nC,1",
             "A,B,C\n1,,1\n,2,\n2,2,", "A 1 - 2\nB - 2 2\nC 1"});
  check_each({{"Server,1,2\nA,,1\nB,,1", "A: - 1; B: - 1"}, {"A\tB\n1\t1\n\t\n2\t", "A: 1 - 2; B: 1"}});
  check_errors({{"A  1     2\nB  1  2  2", "line 1: the gap at index 2 could be an empty slot"},
                {"slot  1  2  3\nA     1    2", "line 2: the gap at index 2"},
                {"slot 1 2 3\nA    1   2", "line 2: the gap at index 2"},
                {"A – 1 1 2\nB – 1 1", "every log begins with a dash or an empty cell"},
                {"A,,1,1\nB,,1", "every log begins with a dash or an empty cell"}});
}

TEST_CASE("copied logs: tabs and spaces that only align the logs are not cells") {
  check_all(kClean,
            {"A:\t\t1 1 2\nB:\t\t1 1\nC:\t\t1", "A\t\t1 1 2\nB\t\t1 1\nC\t\t1",
             "A:\t\t1\t1\t2\nB:\t\t1\t1\nC:\t\t1", "index:\t1\t2\t3\nA:\t\t1\t1\t2\nB:\t\t1\t1\nC:\t\t1",
             "A:   1  1  2\nB: 1 1\nC:  1", "A:\t\t[1, 1, 2]\nB:\t\t[1, 1]\nC:\t\t[1]"});
  check_logs("Leader:\t1\t1\nA:\t\t1", "B=Leader: 1 1; A: 1");
}

TEST_CASE("copied logs: headings, titles and captions are not servers") {
  for (const char* top : {"Server,1,2,3",
                          ",1,2,3",
                          "1,2,3",
                          "Log index,1,2,3",
                          "Machine,Slot 1,Slot 2,Slot 3",
                          "#,1,2,3",
                          "Server \\ Index,1,2,3",
                          "Server,Log",
                          "sep=,\nNode,1,2,3,",
                          "Results,,,\n,,,\nServer,1,2,3",
                          "Server,Log index,,\n,1,2,3",
                          "Details,Values,,\nServer,1,2,3\n,-,-,-",
                          "Raft logs of 2024",
                          "Logs:",
                          "# Exported: 2024-01-31",
                          "Figure 7: Logs of A, B and C",
                          "Sheet1",
                          "Server 1 2 3",
                          "Slots: 1 2 3",
                          "1 2 3 log index"})
    check_logs(concat(top, "\nA,1,1,2\nB,1,1,\n\nC,1,,\n,,,\nTable 2. The logs\n"), kClean);
  check_all(kClean,
            {"3,2,1,Server\n2,1,1,A\n,1,1,B\n,,1,C", "\t\t1\t2\t3\n\tA\t1\t1\t2\n\tB\t1\t1\n\tC\t1",
             "Server,1,2,3,Remarks\nA,1,1,2,leader\nB,1,1,,2 behind\nC,1,,,",
             "Server,1,2,3\nA,1,1,2\nServer,1,2,3\nB,1,1\nC,1", "Server Log\nA 1 1 2\nB 1 1\nC 1",
             "Server\tLog (terms)\nA\t1, 1, 2\nB\t1,1\nC\t1", "Server;1;2;3\nA;1 x;1 b;2 y=1\nB;1;1\nC;1",
             "index: 1, 2, 3\nA: 1, 1, 2\nB: 1, 1\nC: 1", "index\t1\t2\nA\t1\t1\t2\nB\t1 1\nC: 1"});
  check_each({{"Server,1,2\n1,1,2\n2,1,", "A=1: 1 2; B=2: 1"},
              {"Server,1,2\nServer 1,1,2\nServer 2 (old),,", "A=Server1: 1 2; B=Server2:"},
              {"Server 1 2 3\nServer 2 2", "A=Server1: 2 3; B=Server2: 2"},
              {"Leader\t1\t1\nFollower\t1", "A=Leader: 1 1; B=Follower: 1"},
              {"Peer: 1 2\nslot2: 1", "A=Peer: 1 2; B=slot2: 1"},
              {"1: 2\n2: 2", "A=1: 2; B=2: 2"},
              {"index\t1 2 3\nA\t1 1 2", "A: 1 1 2"},
              {"Leader:\nFollower: 1", "A=Leader:; B=Follower: 1"}});
}

TEST_CASE("copied logs: columns can hold terms, votes and acceptors' states") {
  check_all(
      "A: 1 2 term 3 voted B; B: 1 term 3 voted none",
      {"Server,currentTerm,votedFor,1,2\nA,3,B,1,2\nB,3,-,1,",
       "| Node | Log | Current term | Voted for |\n|-|-|-|-|\n| A | 1 2 | 3 | B | \n| B | 1 | 3 | null |",
       "Server,Term,Vote,Log,\n,,,1,2\nA,3,B,1,2\nB,3,none,1",
       "Index,A,B\n1,1,1\n2,2,\nterm,3,3\nvoted,B,-"});
  check_all("A: promised 5 accepted 3 value x; B: term 5",
            {"Acceptor\tPromised\tAccepted ballot\tAccepted value\nA\t5\t3\tx\nB\t5\t\t",
             "Acceptor,np,na,va\nA,5.0,3.0,x.\nB,5.0,,", "Acceptor,va,na,np\nA,x,3,5\nB,-,-,5",
             "Acceptor Promised Accepted\nA 5 (3, x)\nB 5 –", ",A,B\npromised,5,5\naccepted,3,\nvalue,x,",
             "Acceptor,History\nA,p3 a3x p5\nB,p5"});
}

TEST_CASE("copied logs: a table can have a column for each server") {
  check_all(
      kClean,
      {"Index,A,B,C\n1,1,1,1\n2,1,1,\n3,2,,", "\tA\tB\tC\nSlot 1\t1\t1\t1\nSlot 2\t1\t1\nSlot 3\t2",
       "Logs\n| A | B | C |\n|:-:|:-:|:-:|\n| 1 | 1 | 1 |\n| 1 | 1 | |\n| 2 | | |",
       "Index A B C\n1 1 1 1\n2 1 1 -\n3 2 - -", "A,B,C,Index,Remarks\n1,1,1,1,safe\n1,1,,2,\n2,,,3,new"});
  check_logs("Index,Leader,Server 2\n1,1,1\n2,2,", "A=Leader: 1 2; B=Server2: 1");
}

TEST_CASE("copied logs: a table that cannot be read with certainty is refused") {
  check_errors({{"Server,0,1\nA,1,1", "line 1: the indexes must count up from 1"},
                {"Server,1,2,4\nA,1,1,2", "must count up from 1"},
                {"Index,A,B\n5,1,1\n7,1,1", "line 2: the indexes must count up from 1"},
                {"Machine,1,2,3\nA,1,1,2", "'Machine' could be a heading or a server"},
                {"Machine,Age,Size\nA,3,1", "begin a title with '# '"},
                {"Server,1,2\nA,1,1\nTotal,1,1", "line 3: 'Total' is not a server"},
                {"A: 1 1\nnextIndex: 3", "'nextIndex' is not a server"},
                {"Server,1,2\n,1,1", "has no server"},
                {"Server,1,2\nA,1,1,7", "'7' has no heading"},
                {"Server,1,Last term\nA,1,1", "unknown heading 'Last'"},
                {"Server,1,commitIndex\nA,1,1", "remove 'commitIndex'"},
                {"Server,1,2\nA,1 1,2", "several entries in a cell"},
                {"Server,1,2\nA,#REF!,2", "'#REF!' is neither"},
                {"Server,Term\nA,1 1 1", "use the heading Log"},
                {"Server Term Log\nA 3 1 1 2", "line 2: it is unclear which column"},
                {"Index A B C\n1 1 1 1\n2 1 2", "line 3: it is unclear which column"},
                {"Index,A,B\n1,1,1\n2,1,x", "line 3: 'x' is neither"},
                {"Index,A,B\n1,1,1\nTotal,1,1", "the row 'Total'"},
                {"Index,Term\n1,1\n2,1", "must begin with its server"},
                {"All servers are in term 5\nA: 1", "'All' is neither"},
                {"Alice\nBob: 1", "'Alice' is neither"},
                {"1 2 3", "must begin with its server"},
                {"Server,Log", "has only a heading"},
                {"Some words", "'Some' is neither"}});
}

TEST_CASE("copied logs: markup, bullets and typography do not matter") {
  check_all(
      kClean,
      {"| Server | 1 | 2 | 3 |\n|:--|--:|---|---|\n| **A** | `1` | *1* | __2__ |\n| B | 1 | 1 | |\n| C | 1 | "
       "| |",
       "  | 1 | 2 | 3\n--|---|---|--\nA | 1 | 1 | 2\nB | 1 | 1 |\nC | 1 |   |",
       "## The logs\n```text\nA: 1 1 2\nB: 1 1\nC: 1\n```", "- **A:** 1 1 2\n* `B: 1 1`\n> + _C_: \\[1\\]",
       "1. A: 1 1 2\n2) B: 1 1\n(3) C 1", "•\tA: 1 1 2\n◦B: 1 1\n\uf0a7 C: 1", "– A: 1 1 2\no B: 1 1\n— C: 1",
       "\ufeffA:\u00a01\u20091\u202f2\r\nB: 1 1\u200b\r\nC: 1\r\n", "A: 1 1 2\rB: 1 1\vC: 1\f",
       "Ａ：１，１，２\n𝐵: t₁ t₁\nC: 〈1,1〉", "A -> 1 1 2\nB → 1 → 1\nC: 1",
       "┌───┬───┬───┬───┐\n│ A │ 1 │ 1 │ 2 │\n│ B │ 1 │ 1 │   │\n+---+---+\n│ C │ 1 │   │   │"});
  check_all("A=S1: 1; B=S2: 1 2", {"S₁: 1\nS<sub>2</sub>: 1 2", "(a) S1: 1\nb. S2: 1 2", "$S1$: 1\nS2: 1 2"});
  check_each({{"A: accepted 3 v₁\nB: accepted 4 x*", "A: accepted 3 value v₁; B: accepted 4 value x*"},
              {"A: _ 1 _ 2", "A: - 1 - 2"}});
  check_errors(
      {{"A: 1₁ 2₁", "'1_1'"}, {"A: 1 2¹", "'2^1'"}, {"A: 1 ~~2~~", "'~~2~~'"}, {"A: 1:x = 3", "'x'"}});
}

TEST_CASE("copied logs: a line continues a log only if something shows that it was wrapped") {
  check_all(kClean, {"A: [1, 1\n2]\nB: 1,\n1\nC: 1", "A: (1,1) (2,1)\n(3,2)\nB: 1.1\n2.1\nC: 1",
                     "A:\n1 1 2\nB\n  log: 1 1\nC: 1"});
  check_logs("S1\n- log: 1 2\n- term: 3", "A=S1: 1 2 term 3");
  CHECK(read_texts({"A: 1 1\n  2 term\n3\nB: 1"}) == "A: 1 1 2 term 3; B: 1");
  CHECK(read_texts({"A: 1", "B: 1\nC: x"}).starts_with("line 2: line 2 of this text: 'x' is neither"));
  CHECK(read_texts({"A,1,1\n,1,2"}).find("must begin with its server") != std::string::npos);
  for (const char* text : {"A: 1 1\n2", "A: t1 t1\nt2", "A: p3 a3x\np5", "A: 1\nterm 3"})
    check_errors(
        {{text, "line 2: a log must begin with its server, as in 'A: 1 1 2'; if this line continues"}});
}

TEST_CASE("copied logs: servers can be named like promises and terms") {
  check_all("A=P1: promised 5 accepted 3 value x; B=P2: term 5",
            {"P1: p3 a3x p5\nP2: p5", "P1 p3 a3x p5, P2 p5", "P1\tp3\ta3x\tp5\nP2\tp5"});
  check_each({{"p1: p3 a3x\np2: p5", "A=p1: promised 3 accepted 3 value x; B=p2: term 5"},
              {"p1 p3\np2 p4", "A=p1: term 3; B=p2: term 4"},
              {"p1 p3 a3x p5", "A=p1: promised 5 accepted 3 value x"},
              {"T1: t1 t2\nT2: t1", "A=T1: 1 2; B=T2: 1"},
              {"p1 1 1 p2 1 p3", "A=p1: 1 1; B=p2: 1; C=p3:"},
              {"p1: promised 2, p2 promised 3", "A=p1: term 2; B=p2: term 3"},
              {"t1 1\nt2 1 1", "A=t1: 1; B=t2: 1 1"}});
}

TEST_CASE("copied logs: a word that could be a server or a term keeps its reading, with a warning") {
  const auto warning = [](std::string_view text) { return parse_initial_lines(std::vector{text}).warning; };
  struct Doubtful {
    const char* text;
    const char* logs;
    const char* warning;
  };
  for (const Doubtful& one : std::initializer_list<Doubtful>{
           {"t1 [1 t2]", "A=t1: 1; B=t2:",
            "t2 could be a server or a term; write 't2:' for a server, or '2' for a term (the first is "
            "assumed)"},
           {"t1: [t1 t2] 3", "A=t1: 1; B=t2: 3", "t2 could be a server or a term"},
           {"t1: t1 t1\n  t2 t3", "A=t1: 1 1; B=t2: 3", "t2 could be a server or a term"},
           {"t1: [1 t3] t2: [1]", "A=t1: 1; C=t3: 1; B=t2: 1", "t3 could be a server or a term"},
           {"t1 [t2 t12] t2 [t2]", "A=t1: 2 12 2 2",
            "t2 could be a term or a server; write '2' for a term, or 't2:' for a server (the first is "
            "assumed)"},
           {"t1: 1 t3 down\nt2: 1", "A=t1: 1 3 down; B=t2: 1", "t3 could be a term or a server"}}) {
    check_logs(one.text, one.logs);
    CHECK_MESSAGE(warning(one.text).find(one.warning) != std::string::npos, std::string(one.text));
  }
  for (const char* clear : {"t1: [t2 t12]\nt2: [t2]", "t1: t1 t2\nt2: t1", "T1: t1 t3\nT2: t1",
                            "t1 1\nt2 1 1", "t1, t2: 1 1\nt3: 1", "t1: 1, t2: 1", "A: t1 t3\nB: t1",
                            "p1 1 1 p2 1", "t1: 1\nt2: 1\nt2 is down", "t1 1; t2 1"})
    CHECK_MESSAGE(warning(clear).empty(), std::string(clear));
  check_errors({{"t1 [t1 t1 t2]", "if 't1' is a term here, write it as '1'"},
                {"t1: [t2 t12] t2: [t2] t3: [t2]", "if 't2' is a term here, write it as '2'"}});
}

TEST_CASE("copied logs: text that saved scenarios hold keeps its meaning") {
  check_each({{"A: (1,2)\nB: (1,1)", "A: 1 2; B: 1 1"},
              {"A: 1 1 2\nB: (1,1)", "A: 1 1 2; B: 1 1"},
              {"A:   1 1\nB: 1 1 2", "A: 1 1; B: 1 1 2"},
              {"A - 1\nB - 2", "A: - 1; B: - 2"},
              {"Logs: A 1 1 2", "A: 1 1 2"},
              {"Logs: A: 1 1, B: 1", "A: 1 1; B: 1"}});
  check_errors({{"A: 1   2\nB: 1 1 2", "line 1: the gap at index 2"},
                {"slot 1 2 3\nA:     1 2", "line 2: the gap at index 1"}});
}

TEST_CASE("copied logs: tabs that align the logs under a heading are not cells") {
  for (const char* top : {"", "index\t1\t2\t3\n", "log index\t1\t2\t3\t4\n", "Server\tLog\n"})
    for (const char* logs : {"A:\t\t1\t1\t2\nB:\t\t1\t1\nC:\t\t1", "A:\t\t1 1 2\nB:\t\t1 1\nC:\t\t1",
                             "A\t\t1 1 2\nB\t\t1 1\nC\t\t1"})
      check_logs(concat(top, logs), kClean);
  check_each({{"A\t\t1\t1\nLeader1\t1\t1", "A: 1 1; B=Leader1: 1 1"},
              {"A\t\t1\t1\nB\t\t1", "A: 1 1; B: 1"},
              {"A\t1\t1\nLeader\t\t1", "A: 1 1; B=Leader: - 1"},
              {"index\t1\t2\nA:\t1\t2\nB:\t\t2", "A: 1 2; B: - 2"},
              {"index\t1\t2\nA\t\t2\nB\t\t2", "A: - 2; B: - 2"},
              {"Server\t2\t1\nA:\t\t1", "A: 1"}});
  check_errors({{"Leader\t1\t1\nA\t\t1", "line 2: the gap at index 1"},
                {"A\t\t1\t\t2\nB\t\t1", "line 1: the gap at index 1"},
                {"log index\t1\t2\nA\t\t1\t2", "'2' has no heading"}});
}

TEST_CASE("copied logs: other columns under a heading with spaces are not entries") {
  check_errors({{"Server Log nextIndex\nA 1 1 2 4", "line 2: it is unclear which column"},
                {"Server lastLogIndex Log\nA 3 1 1 2", "line 2: it is unclear which column"},
                {"Server\tLog\tnextIndex\nA: 1 1 2 4", "line 2: it is unclear which column"},
                {"Server 1 2 3 Last term\nA 1 1 2 2", "unknown heading 'Last'"},
                {"Index 1 2 3 Length\nA 1 1 2 3", "unknown heading 'Length'"}});
  for (const char* top :
       {"Index of each entry", "index 1 2 ...", "Server ID Log", "Server logs after the crash"})
    check_logs(concat(top, "\nA: 1 1 2\nB: 1 1\nC: 1"), kClean);
}

TEST_CASE("copied logs: a row of terms below a name is not the current term") {
  for (const char* text : {"Server A\nIndex 1 2 3\nTerm 1 1 1\nServer B\nIndex 1 2\nTerm 1 1",
                           "A\nIndex 1\nTerm 2", "A\nTerm 1 1\nB\nTerm 2 2", "A:\nBallot: [1, -, 2]"})
    check_errors({{text, "could label the entries or the current term"}});
  check_logs("A\nterm 3: 1 1", "A: 1 1 term 3");
}

TEST_CASE("copied logs: a server is not dropped as a title or a heading") {
  check_each({{"Leader:\nindex 1 2 3\nBob: 1 1", "A=Leader:; B=Bob: 1 1"},
              {"Results\nServer Leader: empty\nindex 1 2\nBob: 1", "A=Leader:; B=Bob: 1"},
              {"Server 1 2 3\nB: 1", "A=Server1: 2 3; B: 1"},
              {"Server 1 2\nNode 2 2", "A=Server1: 2; B=Node2: 2"},
              {"Server 1 2 3\nB: 1\nA: 1 1", "B: 1; A: 1 1"},
              {"Server,1,2\nB,1,1", "B: 1 1"}});
  check_errors({{"Leader:\nServer,1,2\nBob,1,1", "line 1: 'Leader' could be a title or a server"},
                {"Leader:\nIndex,A,B\n1,1,1", "line 1: 'Leader' could be a title or a server"}});
}

TEST_CASE("copied logs: a table without outer borders keeps an empty first cell") {
  check_all("A: 1; B: 1 2; C: 1 2", {"A | B | C\n--|--|--\n1 | 1 | 1\n  | 2 | 2", "A|B|C\n1|1|1\n|2|2",
                                     "  | A | B | C\n--|--|--|--\n1 | 1 | 1 | 1\n2 |   | 2 | 2",
                                     "A | B | C\n--|--|--\n| 1 | 1 | 1 |\n| | 2 | 2 |"});
  check_logs("A | B | C\n1 | 1 | 1\n  | 2 |", "A: 1; B: 1 2; C: 1");
  check_logs("A | B | C\n--|--|--\n| 1 | 1 | 1 |\n| 2 |", "A: 1 2; B: 1; C: 1");
}

TEST_CASE("copied logs: a number after an entry's colon could be a term or a command") {
  for (const char* text : {"A: 1:5 2:7", "A: 1:5", "A: [1:5, 2:7]", "A: 1: 5, 2: 7", "Server,1\nA,1:5"})
    check_errors({{text, "'1:5' could be index:term or term:command"}});
  check_each({{"1:5 2:7", "A=1: 5; B=2: 7"}, {"Server,1,2\nA,1:x,2:y", "A: 1 2"}});
}

/// Returns a table of random logs with holes, and sets `expected` to what it means.
std::vector<std::vector<std::string>> random_table(Rng& rng, std::string& expected) {
  const size_t slots = 2 + rng.below(4);
  std::vector<std::vector<std::string>> table = {{rng.below(2) == 0 ? "Server" : ""}};
  for (size_t index = 1; index <= slots; ++index) table[0].push_back(concat(index));
  for (ServerId id = 1; id <= 3; ++id) {
    InitialLog log{.server = id};
    table.push_back({server_label(id)});
    for (size_t index = 1; index <= slots; ++index) {
      log.terms.push_back(static_cast<uint32_t>(rng.below(4)));
      table.back().push_back(log.terms.back() == 0 ? "" : concat(log.terms.back()));
    }
    while (!log.terms.empty() && log.terms.back() == 0) log.terms.pop_back();
    expected += concat(id == 1 ? "" : "; ", format_initial_log(log));
  }
  return table;
}

TEST_CASE("copied logs: any table with a heading keeps its slots, in either orientation") {
  constexpr const char* kStyles[][3] = {{"", "\t", ""},      {"", ",", "\r"},       {"", "; ", ";"},
                                        {"| ", " | ", " |"}, {"\"", "\",\"", "\""}, {"\t", "\t", "\t"}};
  Rng rng(5);
  for (int round = 0; round < 600; ++round) {
    std::string expected, text;
    const auto table = random_table(rng, expected);
    const auto& [start, between, end] = kStyles[rng.below(std::size(kStyles))];
    const bool is_transposed = rng.below(2) == 0;
    for (size_t row = 0; row < (is_transposed ? table[0].size() : table.size()); ++row) {
      for (size_t column = 0; column < (is_transposed ? table.size() : table[0].size()); ++column)
        text +=
            concat(column == 0 ? start : between, is_transposed ? table[column][row] : table[row][column]);
      text += concat(end, "\n");
    }
    check_logs(text, expected);
  }
}

}  // namespace paxoscope::test::copied_logs_test
