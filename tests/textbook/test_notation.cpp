// What every kind of typed question has in common: each word is understood, shown as skipped, or refused.
#include <doctest/doctest.h>

#include <initializer_list>
#include <nlohmann/json.hpp>
#include <utility>

#include "engine/link/url_text.h"
#include "solve/question_link.h"
#include "tests/files.h"
#include "tests/textbook/typed_question.h"

namespace paxoscope::test::notation_test {

using solve::QuestionKind;
using typed_question::solved;
using typed_question::understood;
using typed_question::verdicts;
using Cases = std::initializer_list<std::pair<std::string, std::string>>;

/// Checks that the text is refused with this part in its error, and that a link keeps the reading.
void check_doubt(QuestionKind kind, const std::string& text, const std::string& reading, const char* part) {
  CAPTURE(text);
  const std::string error = understood(kind, text);
  CHECK_MESSAGE((error.starts_with("line ") && error.find(part) != std::string::npos), error);
  CHECK(understood(kind, text, /*is_stored=*/true).starts_with(reading));
  CHECK(solved({.kind = kind, .text = text, .is_stored = true}).value().warning.find(part) !=
        std::string::npos);
}

/// An expected error need only be the beginning of the real one.
void check_each(QuestionKind kind, Cases cases) {
  for (const auto& each : cases) {
    const std::string reading = understood(kind, each.first);
    CAPTURE(each.first);
    CHECK((each.second.starts_with("line ") ? reading.substr(0, each.second.size()) : reading) ==
          each.second);
  }
}

TEST_CASE("notation: several servers may share a line") {
  for (const char* names : {"S1, S2, S3:", "S1, S2 and S3:", "S1 S2 S3:", "S1-S3:", "S1..S3 =", "S1 to S3:",
                            "S1/S2/S3:", "S1 = S2 = S3 =", "{S1, S2, S3}:", "Servers S1, S2 & S3:"})
    check_each(QuestionKind::logs,
               {{concat(names, " 1 2 2\nS4: 1"), "S1: 1 2 2 | S2: 1 2 2 | S3: 1 2 2 | S4: 1"}});
  check_each(QuestionKind::logs,
             {{"A: 1; B, C: 1 2 down; D: empty", "A: 1 | B: 1 2 down | C: 1 2 down | D: empty"},
              {"A: 1; B; C: 2", "A: 1 | B: empty | C: 2"},
              {"A: 1, B, C: 2", "line 1: B could be empty"},
              {"Before and after:\nA: 1", "line 1: 'Before' is neither"},
              {"S08-S10: 1", "S08: 1 | S09: 1 | S10: 1"},
              {"Ann, Bob: 1\nServer 1, Server 2: 2", "Ann: 1 | Bob: 1 | Server1: 2 | Server2: 2"},
              {"A: 1 voted B, C: 1\nB:", "A: 1 voted B | C: 1 | B: empty"},
              {"n1 = [] n2 = [1]", "n1: empty | n2: 1"},
              {"A, B 1 1", "line 1: A could be empty, or share the next log"},
              {"leader A: 1 1", "A: 1 1"},
              {"S1 (L): 1 1", "line 1: S1 could be empty"}});
  check_each(QuestionKind::paxos,
             {{"A, B: (3, x)\nC: empty", "A: accepted 3 value x | B: accepted 3 value x | C: empty"}});
}

TEST_CASE("notation: a keyword is no server and no value") {
  for (const char* size : {"N = 2", "n=2", "Servers: 2", "N: 2"})
    check_each(QuestionKind::logs, {{concat(size, "\nS1: 1 1\nS2: 1"), "S1: 1 1 | S2: 1"}});
  check_each(QuestionKind::logs, {{"S1: 1 1\nS2: 1\nN = 3", "line 3: the text gives 3 servers, but 2 logs"},
                                  {"f = 1\nA: 1\nB: 1", "line 1: 'f' could be a server or a label"},
                                  {"Quorum: 2\nA: 1", "line 1: 'Quorum' is not a server"},
                                  {"A: 1\nAnswer: 2", "line 2: 'Answer' is not a server"},
                                  {"P: 1\nQ: 1\nN: 2", "line 3: 'N' could be"},
                                  {"Ann = 1 1\nf = 1", "line 2: 'f' could be a server or a label"},
                                  {"S1: entries_seen=[1]", "line 1: 'entries_seen' could be"},
                                  {"Leader: 1 1\nF: 1", "Leader: 1 1 | F: 1"},
                                  {"M: 1\nN = 3", "M: 1 | N: 3"},
                                  {"A = 1\nF = 2", "A: 1 | F: 2"}});
  for (const char* state : {"accepted 7 at ballot 2", "accepted 7 in 2", "accepted value 7 in round 2",
                            "accepted 7 with proposal number 2", "accepted 2 with 7"})
    check_each(QuestionKind::paxos, {{concat("A: ", state), "A: accepted 2 value 7"}});
  check_each(QuestionKind::paxos, {{"A: accepted 3 down", "line 1: say what A has promised or accepted"},
                                   {"A: accepted 3 rejected", "line 1: 'rejected' could be a value"},
                                   {"A: (3, ?)", "line 1: '?' could be a value"},
                                   {"A: (3, \"down\") down", "A: accepted 3 value down down"}});
  check_each(QuestionKind::history,
             {{"P1: read(x) -> timeout", "line 1: 'timeout' is not a value"},
              {"x never starts at 5\nP1: R(x)5", "line 1: the initial values are unclear"}});
}

TEST_CASE("notation: different names stay apart") {
  check_each(QuestionKind::clocks,
             {{"Client A: a\nServer A: b\na -> b", "ClientA: a | ServerA: b | a -> b"},
              {"Client 1 sends m to Server 1\nServer 1 receives m", "C1: C1.1 | P1: P1.1 | m: C1.1 -> P1.1"},
              {"Server 1 sends m to P1\nP1: recv(m)", "Server1: Server1.1 | P1: P1.1 | m: Server1.1 -> P1.1"},
              {"Client A sends m to Process A\nProcess A receives m",
               R"(ClientA: "ClientA1" | ProcessA: "ProcessA1" | m: "ClientA1" -> "ProcessA1")"},
              {"P1: a\nSite 1 starts at 5", "P1: a | P1 starts at 5"},
              {"Thread 1: a\nNode 1: b", "Thread1: a | Node1: b"},
              {"Server 1: a\nP1: b", "Server1: a | P1: b"},
              {"Process 1: a\nP1: b\nNode 1 starts at 5", "P1: a b | P1 starts at 5"}});
  check_each(
      QuestionKind::history,
      {{"Client A writes 1 to x\nNode A reads 0 from x", "line 1: 'writes 1 to x' may be an operation"},
       {"Client 1: W(x)1\nCore 1: R(x)1", "initially x = 0 | Client1: write(x,1) | Core1: read(x)=1"}});
  check_each(QuestionKind::paxos,
             {{"A: (1, v)\nB: (2, v')\nC: (1, 'v')",
               "A: accepted 1 value v | B: accepted 2 value v' | C: accepted 1 value v"}});
}

TEST_CASE("notation: a crash in skipped text is refused, because it would change the answers") {
  const std::string logs = "A: 1 2\nB: 1\nC: 1\n";
  for (const char* condition : {"A has crashed", "A and B fail", "A is down"})
    check_doubt(QuestionKind::logs, concat(logs, "Who can win if ", condition, "?"), "A: 1 2 | B: 1 | C: 1",
                "may state a fact");
  CHECK(solved({.text = logs + "Who can win? Write down why."}).value().warning.empty());
}

TEST_CASE("notation: only text with known words passes for a title or a remark") {
  const std::string logs = "A: 1 2\nB: 1\nC: 1\n", reading = "A: 1 2 | B: 1 | C: 1";
  for (const char* text :
       {"Old leader gone", "Last entry committed", "Third one unplugged", "Cinco servidores en total",
        "Wer gewinnt, wenn B ausfällt?", "Was passiert ohne B?", "Who wins once B is gone?",
        "Who wins without B?", "Consider the following logs, where B is leader", "Example: old leader gone",
        "Consider B gone", "Servers 5", "Cluster of D and E", "Wer will gewinnen?", "Who wins with B gone?"})
    check_doubt(QuestionKind::logs, concat(text, "\n", logs), reading, "may state a fact");
  for (const char* remark : {"unplugged", "learner"})
    check_doubt(QuestionKind::logs, concat("A: 1 2\nB (", remark, "): 1\nC: 1"), reading, "may state a fact");
  check_doubt(QuestionKind::logs, "Server,1,Notes\nA,1,term 5", "A: 1", "may state a fact");
  check_doubt(QuestionKind::history, "Queue semantics\nP1: W(x)1", "initially x = 0", "may state a fact");
  check_doubt(QuestionKind::clocks, "Clocks tick twice\nP1: a b", "P1: a b", "may state a fact");
  for (const char* text :
       {"Midterm exam: Raft logs", "Logs of the replicas", "When can B win?",
        "Which entries come after index 1?", "Is there an index where the logs differ?",
        "Explain your answer without code.", "Logs after the election", "Part D", "Each server's log"}) {
    INFO(std::string(text));
    CHECK(understood(QuestionKind::logs, concat(text, "\n", logs)).starts_with(reading));
  }
}

TEST_CASE("notation: a question states no fact") {
  for (const char* question : {"Question: a -> d", "Q: a -> d", "Question 2: a -> d", "Prove: a -> d"})
    check_each(QuestionKind::clocks,
               {{concat("P1: a b\nP2: c d\n", question), "P1: a b | P2: c d | compare a d"}});
  check_each(QuestionKind::clocks,
             {{"P1: a\nP2: d\nQuestion:\na -> d", "line 4: this could be a message or a part"}});
  for (const std::string question :
       {"Who can become leader?", "Is B up-to-date?", "Q1: Can B win in term 3?", "Explain"})
    check_each(QuestionKind::logs, {{"A: 1\nB: 1\n" + question, concat("A: 1 | B: 1 [3: ", question, "]")}});
  check_each(QuestionKind::logs, {{"A: 1\nB: 1 2?", "line 2: the term '2?'"},
                                  {"A: 1\nQuestion: D: 1 1", "line 2: 'Question' is not a server"},
                                  {"Server A 1 1\nQuestion: D: 1 1", "line 2: 'Question' is not a server"},
                                  {"Node 1 = [1,1]\nQuestion: D: 1 1", "line 2: 'Question' is not a server"},
                                  {"A, B: 1\nQuestion: D: 1 1", "line 2: 'Question' is not a server"},
                                  {"A: empty\nQuestion: D: 1 1", "line 2: 'Question' is not a server"},
                                  {"A: 1\nQ1 (Who can win?)", "A: 1 [2: Q1 (Who can win?)]"},
                                  {"A 1\nB [] (can it win?)", "A: 1 | B: empty [2: can it win?]"},
                                  {"index 1 2\nProblem: A: 1 1", "A: 1 1"},
                                  {"S1 (is it up?): 1", "S1: 1 [1: is it up?]"},
                                  {"Server,1,Notes\nA,1,can it win?", "A: 1 [2: can it win?]"},
                                  {"Question 3 (10 points)\nA: 1", "A: 1 [1: Question 3 (10 points)]"}});
  check_each(QuestionKind::paxos,
             {{"(1, x), empty\nIs x chosen?", "A: accepted 1 value x | B: empty [2: Is x chosen?]"},
              {"acceptors: K\nQ -> K: prepare(1)\nQ -> K: accept(1, x)?",
               "acceptors: K | Q -> K: prepare(1) [3: Q -> K: accept(1, x)?]"}});
  check_each(QuestionKind::history, {{"P1: W(x)1\nQuestion: P2: R(x)0", "line 2: this could be a question"},
                                     {"P1: W(x)1\nP2: R(x)0?", "line 2: '?' is not understood"}});
}

TEST_CASE("notation: a range lists its events, and a dash that may be one is refused") {
  check_each(QuestionKind::clocks,
             {{"P1: e1..e4\nP2: a, …, c", "P1: e1 e2 e3 e4 | P2: a b c"},
              {"P1: e1 - e4\nP2: f1", "line 1: 'e1 - e4' could be a range"},
              {"P1: a-d", "line 1: 'a-d' could be a range"},
              {"P1: a - c\nP2: b - d", "P1: a c | P2: b d"},
              {"P1: a - c - e", "P1: a c e"},
              {"A: 2, 7, 1\nB: 3, 8, 4", "line 1: these numbers could be events or a vector"}});
}

TEST_CASE("notation: skipped text is reported with its line") {
  check_each(QuestionKind::logs,
             {{"Raft logs\n# a comment\nS1 (the leader): 1 # another\nS2: 1",
               "S1: 1 | S2: 1 [1: Raft logs] [3: the leader]"},
              {"Server,1,Notes\nA,1,very slow\nB,1,down", "A: 1 | B: 1 down [2: very slow]"}});
  check_each(QuestionKind::history, {{"History 2:\nThen x starts at 5\nP1: R(x)5\nP2:",
                                      "initially x = 5 | P1: read(x)=5 [1: History 2:] [2: Then] [4: P2:]"}});
  check_each(QuestionKind::clocks,
             {{"Exercise 4\nP1: a\nP2: b\nping: a -> b\nDid a really happen before b?",
               "P1: a | P2: b | a -> b | compare a b [1: Exercise 4] [4: ping:] [5: really]"}});
}

TEST_CASE("notation: logs may begin above index 1") {
  for (const char* text : {"index 7 8 9\nA: 2 2 4\nB: 2 3", "Server,7,8,9\nA,2,2,4\nB,2,3,",
                           "Index,A,B\n7,2,2\n8,2,3\n9,4,", "log index 7\nA: 7.2 8.2 9.4\nB: 7.2 8.3"})
    check_each(QuestionKind::logs, {{text, "index: 7, 8, 9 | A: 2 2 4 | B: 2 3"}});
  check_each(QuestionKind::logs,
             {{"index 5 10 15\nA: 1", "line 1: the indexes must count up"},
              {"A: 1\nindex 7 8\nB: 1", "line 2: all logs must begin at the same index"}});
  const solve::Solution late = solved({.text = "index 7 8\nA: 2 2 4\nB: 2 2 4\nC: 2 3"}).value();
  const solve::Solution whole = solved({.text = "A, B: 1 1 1 1 1 1 2 2 4\nC: 1 1 1 1 1 1 2 3"}).value();
  CHECK(verdicts(late) == verdicts(whole));
  CHECK(late.diagram.axis == std::vector<std::string>{"7", "8", "9"});
  CHECK(late.answers[2].evidence.marks.size() == late.diagram.items.size());
  CHECK(late.answers[2].evidence.marks.back().tone == whole.answers[2].evidence.marks.back().tone);
  CHECK(late.warning.starts_with("every server is taken to have the same entries before index 7"));
}

TEST_CASE("notation: different commands for one index and term violate Log Matching") {
  for (const char* text : {"A: 1:x=3 2:y=1\nB: 1:x=3 2:y=9", "A: (1, x = 3) (2, y=1)\nB: 1 <2,2,y=9>",
                           "Server,1,2\nA,1 x=3,2 y=1\nB,1,2 y=9"})
    CHECK(solved({.text = text})
              .value()
              .answers[0]
              .reason.ends_with("term 2 at index 2 is y=1 at A and y=9 at B."));
  for (const char* logs : {"A: 1:x=a\nB: 1:x=A\nC: 1", "A: (1, put 1 23)\nB: (1, put 12 3)\nC: 1"})
    CHECK(solved({.text = logs}).value().answers[0].verdict == "No");
  CHECK(solved({.text = "A: 1:x←3 2:y=1\nB: (1, x <-3) 3:y=9\nC: 1:x=3."}).value().answers[0].verdict ==
        "Yes");
}

TEST_CASE("notation: what differs in shape from its neighbours is refused, but a link keeps its reading") {
  const std::string rest = "\nS1: 1 1 2\nS2: 1 1\nS3: 1";
  for (const std::string label : {"New: 1", "Marks: 5", "Expected: 1 1 2", "Q3: 2", "Leader: 2"})
    check_doubt(QuestionKind::logs, label + rest, label, "could be a server or a label");
  for (const char* log :
       {"[1, 1, 2] 3", "1 1 2 (3)", "1 1 2 | 3", "1 1 2, 3", "1 1 2   3", "1 1 2 voted A 3"})
    check_doubt(QuestionKind::logs, concat("A: ", log), "A: 1 1 2 3",
                "write 'A: 1 1 2 3' or 'A: 1 1 2 term 3'");
  check_doubt(QuestionKind::logs, "A: 3 [1, 1]", "A: 3 1 1", "the 3 stands apart");
  check_doubt(QuestionKind::logs, "A: term 2 2 2", "A: 2 2 term 2",
              "could label the next number or all entries");
  check_doubt(QuestionKind::logs, "A: 1 1 2\nB: 1 1\nC: 1\nld: 1 1 1", "A: 1 1 2 | B: 1 1 | C: 1 | ld: 1 1 1",
              "'ld' could be");
  check_doubt(QuestionKind::clocks, "P1: a, note, b", "P1: a b", "'note' could be a remark");
  check_doubt(QuestionKind::clocks, "P1: a b\nP2: e f\na -> e\n(a) b -> f",
              "P1: a b | P2: e f | a -> e | b -> f", "could be a message or a question");
  for (const char* between : {"a -> d", "Is a before e?", "compare a e"})
    check_doubt(QuestionKind::clocks, concat("P1: a b\nP2: c d\n", between, "\nP1: e f"), "P1: a b e f",
                "P1 appears again");
  check_doubt(QuestionKind::paxos, "acceptors: K\n2. Q -> K: prepare(1)\n1. R -> K: prepare(2)",
              "acceptors: K | Q -> K", "in the order of the lines");
}

TEST_CASE("notation: what has no plausible reading is refused with its cause") {
  for (const char* setting : {"T = 3", "f = 1", "N: 3"})
    CHECK(understood(QuestionKind::logs, concat("S1: 1 1\nS2: 1\n", setting)).starts_with("line 3: "));
  check_each(
      QuestionKind::logs,
      {{"Server Marks: 5\nA: 1\nB: 1", "Marks: 5 | A: 1 | B: 1"},
       {"Leader: 1 1\nFollower A: 1", "Leader: 1 1 | A: 1"},
       {"A: 1\nB: 1\nLeader: B", "line 3: this line names the leader"},
       {"A: [1][1][2]\nB: 1 1 | 2 2", "A: 1 1 2 | B: 1 1 2 2"},
       {"A - 1 2\nB - 1",
        "line 1: the hyphen after A could be an empty slot or punctuation; write 'A: - 1 2' or 'A: 1 2'"},
       {"Leader: 1 1\nFollower 1: 1\nFollower 2:", "Leader: 1 1 | Follower1: 1 | Follower2: empty"},
       {"A: 1\nA is unavailable.", "line 2: 'unavailable.' is not understood; write 'A is down'"}});
  check_each(QuestionKind::clocks, {{"P1: a\nP2: e f\nP3: g\na -> e; g < f", "line 4: cannot read"},
                                    {"P1: a b\nP2: e f\na -> e\nHappened-before:\na -> f",
                                     "line 5: this could be a message or a part"},
                                    {"(a)\nP1: a\n(b)\nP1: e", "line 4: P1 appears again"},
                                    {"P1: a b\nP2: c\nP1: d e", "P1: a b d e | P2: c"}});
  check_each(QuestionKind::paxos,
             {{"P -> A1-A5: prepare(3)", "line 1: '-A5: prepare(3)' is not understood; write a message as"}});
}

TEST_CASE("notation: a label or a step cannot change the cluster unnoticed") {
  check_each(QuestionKind::paxos,
             {{"A: (3, x)\nB: empty\nExample: promised 5 accepted 3 y", "line 3: 'Example' is not a server"},
              {"A: p7 promised 5", "line 1: 'promised 5' would undo an earlier step of A"},
              {"A: p3 a3x accepted 2 y", "line 1: 'accepted 2' would undo"}});
  check_each(QuestionKind::logs,
             {{"A: 1 1\nB: 1\nMajority: 2\nQuorum: 2", "line 3: 'Majority' is not a server"}});
}

TEST_CASE("notation: a table's unknown heading or last row does not become servers") {
  const std::string rows = "\nS1,1,1,2\nS2,1,1,\nS3,1,,";
  for (const char* heading : {"server,e1,e2,e3", "Server,A,B,C", "e1 e2 e3", "Node\tL1\tL2\tL3"})
    check_each(QuestionKind::logs,
               {{heading + rows, "line 1: this line could be a heading or servers with empty logs"}});
  check_each(QuestionKind::logs, {{"server,e1\nS1,1\nS2,1", "line 1: 'e1' could be a server or a label"},
                                  {"A: 1\nB: 1\nServer ld: 1 1", "A: 1.1 | B: 1.1 | ld: 1.1 2.1"},
                                  {"A; B\nC: 1", "A: empty | B: empty | C: 1"}});
}

TEST_CASE("notation: a gap counts among entries with commands as it does among terms") {
  for (const std::string logs :
       {"A    1:a   1:b   2:c\nB    1:a         2:c", "A    (1,a) (1,b) (2,c)\nB    (1,a)       (2,c)"}) {
    check_doubt(QuestionKind::logs, logs, "A: 1:a 1:b 2:c | B: 1:a 2:c",
                "the gap at index 2 could be an empty slot");
    CHECK(solved({.text = "     1     2     3\n" + logs, .protocol = "multipaxos"}).value().plain.at(1) ==
          "B: 1:a - 2:c");
  }
}

TEST_CASE("notation: a list has one command between two commas") {
  for (const char* list :
       {"[x, stop sign]", "[put x]", "[x,,y]", "[x, last]", "[x, none]", "[a b, c]", "[x, y"}) {
    const Result<solve::Solution> solution =
        solved({.text = concat("A: na=2 va=", list), .protocol = "omnipaxos"});
    REQUIRE_MESSAGE(!solution, list);
    CHECK(solution.error().text.find("write each command as one word") != std::string::npos);
  }
  CHECK(solved({.text = "A: [x y=1] na=2", .protocol = "omnipaxos"}).value().plain.at(0) ==
        "A: 2:x 2:y=1 accepted 2");
  CHECK(solved({.text = "A: [x, y] acceptedRnd two", .protocol = "omnipaxos"})
            .error()
            .text.ends_with("not 'two'"));
}

TEST_CASE("notation: OmniPaxos's terms beside 'accepted' are neither a server nor a remark") {
  const auto plain = [](const char* text) {
    const Result<solve::Solution> solution = solved({.text = text, .protocol = "omnipaxos"});
    return solution ? solution->plain.at(0) : solution.error().text;
  };
  CHECK(plain("A: [x, y] accepted 2 ld=1\nB: [x] accepted 2") == plain("A: [x, y] na=2 ld=1"));
  for (const char* text : {"A: 1 1 Ld=1 accepted 2", "A: 1 1 accepted 2 Ld 1"})
    CHECK(plain(text) == plain("A: 1 1 na=2 ld=1"));
  for (const char* text : {"A: 1 1 accepted 2; ld: 1 term 2", "A = 1 1 accepted 2, Ld = 1 term 2",
                           "A: [x, y] accepted 2, Ld: 1"})
    CHECK(plain(text).find("could be a server or a decided index") != std::string::npos);
  for (const std::string second : {"B: 1 ld=1 accepted 1", "B: [x] accepted 2 ld=-", "B: promised 2 ld=0"})
    CHECK(solved({.text = "A: [x, y] accepted 2 ld=1\n" + second, .protocol = "omnipaxos"})
              .value_or(solve::Solution{})
              .plain.size() == 2);
  for (const char* text : {"A: 1 1 ld=1", "A: 1 1 Ld=1", "A: [x] accepted 2 ld=-"})
    CHECK(plain(text).starts_with("line 1: 'ld' could be a server or a decided index"));
  for (const char* text : {"A [x] accepted 2\nB [x, y] accepted 2", "A [addNode] accepted 2"})
    CHECK(plain(text).find("could be a remark or A's log") != std::string::npos);
  for (const char* text : {"A [slow] log 1 1 accepted 2", "A [stale] 1 1 accepted 2; B [old] term 3"})
    CHECK(plain(text) == "A: 1 1 accepted 2");
}

TEST_CASE("notation: the forms of 0.4.0 that resemble newer ones keep their meaning in a link") {
  for (const auto& [text, plain] : std::initializer_list<std::pair<const char*, const char*>>{
           {"A [leader]: 1 1 accepted 2", "A: 1 1 accepted 2"},
           {"A [leader] accepted 2", "A: accepted 2"},
           {"Ld: 1:ld 1:add accepted 2", "Ld: 1:ld 1:add accepted 2"},
           {"A: 1 1 accepted 2; Ld: 1 term 2", "A: 1 1 accepted 2"},
           {"A: 1 1 accepted 2, Ld: 1 term 2", "A: 1 1 accepted 2"},
           {"A: 1:x\\ 2:y", "A: 1:x\\ 2:y"},
           {"Ld: 1 2\nS2: 1 1\nS3: 1", "Ld: 1 2"},
           {"F1: 1 1\nF2: 1\nLd: 1 1", "F1: 1 1"},
           {"F1 empty, F2 empty\nLeader: 1 1 2", "F1: empty"},
           {"F1 [] F2 []\nLeader [1,1,2]", "F1: empty"},
           {"Server\tAlice:\t1\t1\nServer\tB:\t1\nServer\tC:\t1", "Alice: 1 1"},
           {"Leader: 1\nF1: 1 1\nF2: 1", "Leader: 1"},
           {"Ldr: 1 1 3\nS2: 1 1\nS3: 1", "Ldr: 1 1 3"}})
    CHECK(solved({.text = text, .protocol = "omnipaxos", .is_stored = true}).value().plain.at(0) == plain);
  check_each(QuestionKind::paxos, {{"A: (3, LD)", "A: accepted 3 value LD"}});
  CHECK(solved({QuestionKind::paxos,
                "acceptors: K, L\nPhase 1\n1. Q -> K: prepare(1)\n2. Q -> L: prepare(1)\nPhase 2\n1. Q -> K: "
                "accept(1, v_{1,2})"}));
  CHECK(solved({QuestionKind::history, "P_{1,2}: W(x_{1,2})1"}));
  check_each(QuestionKind::clocks, {{"P1: the events a, b", "P1: a b"}, {"\"Cut\": a b", "Cut: a b"}});
  CHECK(understood(QuestionKind::clocks, "P1: a\nP2: c\nc -> b\nP1: b", /*is_stored=*/true) ==
        "P1: a b | P2: c | c -> b");
}

TEST_CASE("notation: a weaker sign of a second reading is refused too") {
  using enum QuestionKind;
  for (const auto& [typed, part] : std::initializer_list<std::pair<solve::Question, const char*>>{
           {{logs, "A: 112\nB: 112\nC: 11"}, "a number such as 112 could be"},
           {{logs, "Ann: 1 1\nBob: 1\nMarks: 5"}, "'Marks' could be a server"},
           {{logs, "S1: 1 1\nS2: 1\nLeaderId: 2"}, "'LeaderId' could be a server"},
           {{logs, "S1: 1 1\nS2: 1\nExpected: 1 1 term 3"}, "'Expected' could be a server"},
           {{logs, "A: 1 1 2\nB: 1 1   2"}, "the 2 stands apart"},
           {{logs, "A: [1, x] acceptedRnd 2", "omnipaxos"}, "could be ballots or commands"},
           {{logs, "A: 3 1 1\nB: 2 1 1"}, "each log's first number could be"},
           {{logs, "A: 1 2\nB:   2", "multipaxos"}, "the spaces before B's log could be"},
           {{logs, "A: 1\nQuestion 2\nB: 1"}, "could be one cluster or two"},
           {{logs, "A: [1, 2] acceptedRnd 2", "omnipaxos"}, "could be ballots or commands"},
           {{paxos, "A: (5, P1)\nB: (6, P2)"}, "or a ballot with its proposer"},
           {{history, "H1:\nP1: W(x)1 0-2\nH2:\nP1: R(x)0 3-4"}, "as if a second history began"},
           {{clocks, "P1: a b\nP2: e f\na -> e, b -> f?"}, "could be a question or a fact"}}) {
    solve::Question question = typed;
    CAPTURE(question.text);
    const Result<solve::Solution> refused = solved(question);
    CHECK((!refused && refused.error().text.find(part) != std::string::npos));
    question.is_stored = true;
    CHECK(solved(question).value().warning.find(part) != std::string::npos);
  }
}

TEST_CASE("notation: an assumption that cannot make an answer wrong is a warning") {
  CHECK(solved({.text = "A: 1 1\nB: 1\nX: 1"}).value().warning.starts_with("'X' was read as a server"));
  CHECK(solved({QuestionKind::history, "1. P1: W(x)1\n2. P2: R(x)0"})
            .value()
            .warning.ends_with("not read as times"));
}

TEST_CASE("notation: a link keeps a doubtful reading only if the question was answered when it was copied") {
  solve::Question question{.text = "There are five servers.\nA: 1\nB: 1"};
  for (const bool is_stored : {false, true}) {
    question.is_stored = is_stored;
    const solve::Question linked = solve::read_question_link(solve::question_link(question)).value();
    CHECK(linked.text == question.text);
    CHECK(solved(linked).has_value() == is_stored);
  }
}

TEST_CASE("notation: links to the questions that 0.4.0 read keep their reading") {
  const auto questions = nlohmann::json::parse(source_text("tests/compat/a58d9801/typed-questions.json"));
  REQUIRE(!questions.empty());
  for (const nlohmann::json& released : questions) {
    const auto text = released["text"].get<std::string>(), protocol = released["protocol"].get<std::string>();
    const std::string link =
        concat(solve::kQuestionLinkStart, released["kind"].get<std::string>(), protocol.empty() ? "" : ".",
               protocol, "/", text.size(), "/", to_base64url(text));
    CAPTURE(text);
    CHECK(solve::solve_question(solve::read_question_link(link).value(), solve::Depth::questions)
              .value()
              .plain == released["plain"].get<std::vector<std::string>>());
  }
}

}  // namespace paxoscope::test::notation_test
