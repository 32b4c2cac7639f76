// What every kind of typed question has in common: each word is understood, shown as skipped, or refused.
#include <doctest/doctest.h>

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "base/rng.h"
#include "base/words.h"
#include "tests/effort.h"
#include "tests/textbook/typed_question.h"

namespace paxoscope::test::notation_test {

using solve::QuestionKind;
using typed_question::solved;
using typed_question::understood;
using typed_question::verdicts;
using Cases = std::initializer_list<std::pair<std::string, std::string>>;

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
              {"leader A: 1 1", "line 1: leader could be empty"},
              {"S1 (L): 1 1", "line 1: S1 could be empty"}});
  check_each(QuestionKind::paxos,
             {{"A, B: (3, x)\nC: empty", "A: accepted 3 value x | B: accepted 3 value x | C: empty"}});
}

TEST_CASE("notation: a keyword is no server and no value") {
  for (const char* size : {"N = 2", "n=2", "Servers: 2", "N: 2"})
    check_each(QuestionKind::logs, {{concat(size, "\nS1: 1 1\nS2: 1"), "S1: 1 1 | S2: 1"}});
  check_each(QuestionKind::logs, {{"S1: 1 1\nS2: 1\nN = 3", "line 3: the text gives 3 servers, but 2 logs"},
                                  {"f = 1\nA: 1\nB: 1", "line 1: 'f = 1' could be a setting"},
                                  {"Quorum: 2\nA: 1", "line 1: 'Quorum: 2' could be a setting"},
                                  {"A: 1\nAnswer: 2", "line 2: 'Answer' is not a server"},
                                  {"P: 1\nQ: 1\nN: 2", "line 3: 'N: 2' could be a setting"},
                                  {"Ann = 1 1\nf = 1", "line 2: 'f = 1' could be a setting"},
                                  {"S1: entries_seen=[1]", "line 1: 'entries_seen' is neither"},
                                  {"Leader: 1 1\nF: 1", "Leader: 1 1 | F: 1"},
                                  {"M: 1\nN = 3", "M: 1 | N: 3"},
                                  {"A = 1\nF = 2", "A: 1 | F: 2"}});
  for (const char* state : {"accepted 7 at ballot 2", "accepted 7 in 2", "accepted value 7 in round 2",
                            "accepted 7 with proposal number 2", "accepted 2 with 7"})
    check_each(QuestionKind::paxos, {{concat("A: ", state), "A: accepted 2 value 7"}});
  check_each(QuestionKind::paxos, {{"A: accepted 3 down", "line 1: say what A has promised or accepted"},
                                   {"A: accepted 3 rejected", "line 1: 'rejected' is not read as a value"},
                                   {"A: (3, ?)", "line 1: '?' is not read as a value"},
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

TEST_CASE("notation: a crash in skipped text gets a warning, because it would change the answers") {
  const auto warning = [](const std::string& question) {
    return solve::solve_question({QuestionKind::logs, "A: 1 2\nB: 1\nC: 1\n" + question},
                                 solve::Depth::questions)
        .value()
        .warning;
  };
  for (const char* condition : {"A has crashed", "A and B fail", "A is down"})
    CHECK(warning(concat("Who can win if ", condition, "?")).starts_with("line 4 mentions a crash"));
  CHECK(warning("Who can win? Write down why.").empty());
}

TEST_CASE("notation: a question states no fact") {
  for (const char* question : {"Question: a -> d", "Q: a -> d", "Question 2: a -> d", "Prove: a -> d"})
    check_each(QuestionKind::clocks,
               {{concat("P1: a b\nP2: c d\n", question), "P1: a b | P2: c d | compare a d"}});
  check_each(QuestionKind::clocks,
             {{"P1: a\nP2: d\nQuestion:\na -> d", "line 4: this could be a message or a part"}});
  for (const std::string question :
       {"Who can become leader?", "Is B down?", "Q1: Can B win in term 3?", "Explain"})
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
              {"Q -> K: prepare(1)\nQ -> K: accept(1, x)?",
               "acceptors: K | Q -> K: prepare(1) [2: Q -> K: accept(1, x)?]"}});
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
  check_each(QuestionKind::history,
             {{"History 2:\nSadly x starts at 5\nP1: R(x)5\nP2:",
               "initially x = 5 | P1: read(x)=5 [1: History 2:] [2: Sadly] [4: P2:]"}});
  check_each(QuestionKind::clocks,
             {{"There are 4 processes.\nP1: a\nP2: b\nSlow: a -> b\nDid a really happen before b?",
               "P1: a | P2: b | a -> b | compare a b [1: There are 4 processes.] [4: Slow] [5: really]"}});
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

/// The pieces from which random questions of one kind are drawn. A line takes one from each group.
struct Forms {
  QuestionKind kind;
  std::vector<std::string> titles;
  std::vector<std::vector<std::string>> line;
  std::vector<std::string> endings;
};

/// In a piece, @ is the line's number, and a tilde separates the alternatives.
std::vector<Forms> all_forms() {
  const auto either = [](const char* pieces) { return split_at(pieces, '~'); };
  return {
      {QuestionKind::logs,
       either("~~Raft logs\n~index 1 2 3\n~index 4 5 6\n~Server Log\n~Figure 7: The logs\n"),
       {either("S@: ~S@ ~- S@ = ~Server @: ~S@ (leader): ~S@, T@: ~@. n@: "),
        either("1 1~[1, 1, 2]~1.1 2.2~(1,1) (2,1)~1:x 2:y=@~(1, set x) (2, add)~empty~2 1~t1 t3~1"),
        either("~~ term 4~ down~ term 4 voted none~ (crashed)~ # a remark")},
       either("~Who can win?~S1 is down~Is index 2 committed?")},
      {QuestionKind::logs,
       either("Server,1,2,Term,Notes\n~Results\nNode,Slot 1,Slot 2,Current term,Role\n"),
       {either("S@,~Server @,~**n@**,"), either("1,1,~1,2,~1 x,,~,,"), either("3,~,~3,very slow~,down")},
       either("~Table 2. The logs")},
      {QuestionKind::paxos,
       either("~~Acceptor states\n"),
       {either("A@: ~A@ ~Acceptor @: ~A@, B@: "),
        either("(@, x)~⟨2, y⟩~promised 5~empty~promised 5 accepted 3 x~accepted 7 at ballot @~np=4 na=2 "
               "va=x'~(2.@, x)"),
        either("~~ down")},
       either("~Which value is chosen?")},
      {QuestionKind::paxos,
       either("~"),
       {either("A@: "), either("p1 a1x~prepare(2)~prepare(3) accept(2, y)~P2.1 A2.1X"),
        either("~ p4~ accept(4, x)~ down")},
       either("~Is x chosen?")},
      {QuestionKind::paxos,
       either("~acceptors: K, L, M\n~A lost message\n~M is down\n"),
       {either("Q -> K, L: ~@. R → {L, M}: ~Proposer Q -> all: ~P@ -> Acceptor K "),
        either("prepare(@)~accept(@, oak)~Accept(n=2, v=elm)~prepare 2.1~accept(x, 3)")},
       either("~K -> Q: promise(1)~Q sends accept(3, 7) to K and M~What is chosen?")},
      {QuestionKind::history,
       either("~~x starts at 5\n~All variables are initially NIL.\n~History 1:\n~Consider this history.\n"),
       {either("P@: ~Client @: ~Ann: ~Process @ "),
        either(
            "W(x)@~write(y, a)~R(x)@~get(x) -> not found~append(z, b)~Rx0~x := 2~read(z) = \"bb\"~R(y)NIL"),
        either("~~ R(x)1~, then reads 0 from y")},
       either("~Is it linearizable?")},
      {QuestionKind::history,
       either("~initially 3\n"),
       {either("P@: ~Server @: "), either("write(@)~read() = @~write(ok2)~read() -> ok2"),
        either(" 0-@~ [@, 7.5]~ from 2 to 4~ at @")},
       either("~Explain.")},
      {QuestionKind::clocks,
       either("~~Vector clocks\n~There are three processes.\n"),
       {either("P@: ~Process @: ~P@ has events ~P@ = "), either("a@ b@~a@, b@, c@~a@ -> b@~b@ then a@")},
       either("~a1 -> b2~m1: a1 -> b2\nP2 starts at 5~a1 sends to b2\nDid a1 happen before b2?~a1 -> "
              "nobody\ncut a1 b2~"
              "Messages: (a1, b2)\nIs a1, a2, b1 a possible order?~Which events are concurrent?~Question: a1 "
              "-> b2")},
      {QuestionKind::clocks,
       either("~P9: send(m) send hello\n"),
       {either("P@: ~Node@: "), either("local~recv(m)~x@=recv(hello)~send k@ to P1~y@ (internal)"),
        either("~, local")},
       either("~compare P1.1 P2.1~cut [1,0]")},
      {QuestionKind::clocks,
       either("~Timestamps\n"),
       {either("e@: ~V(e@) = ~~Event e@ has "), either("(@,1,0)~[2,@,1]~⟨1, 1, @⟩")},
       either("~compare e1 e2~order e2 e1~Is [1,0,0] < [1,1,0]?")},
  };
}

solve::Question random_question(Rng& rng, const Forms& forms) {
  const auto one_of = [&](const std::vector<std::string>& pieces) {
    return pieces[rng.below(pieces.size())];
  };
  std::string text = one_of(forms.titles);
  for (char number = '1', last = static_cast<char>('2' + rng.below(2)); number <= last; ++number) {
    for (const std::vector<std::string>& group : forms.line) text += one_of(group);
    std::replace(text.begin(), text.end(), '@', number);
    text += '\n';
  }
  return {forms.kind, text + one_of(forms.endings)};
}

std::string joined(const std::vector<std::string>& lines) {
  std::string text;
  for (const std::string& line : lines) text += line + "\n";
  return text;
}

TEST_CASE("notation: a question's plain notation is read as the same question") {
  Rng rng(90);
  for (const Forms& forms : all_forms()) {
    uint64_t read = 0;
    const uint64_t rounds = effort(2'000, 150, 60);
    for (uint64_t round = 0; round < rounds; ++round) {
      const solve::Question question = random_question(rng, forms);
      const Result<solve::Solution> first = solved(question);
      if (!first) continue;
      ++read;
      const std::string plain = joined(first->plain);
      INFO(concat(question.text, "\nis\n", plain));
      const Result<solve::Solution> second = solved({question.kind, plain});
      REQUIRE_MESSAGE(second, second.error().text);
      REQUIRE(joined(second->plain) == plain);
      REQUIRE(second->skipped.empty());
      REQUIRE(verdicts(*second) == verdicts(*first));
    }
    CHECK_MESSAGE(read > rounds / 8, forms.line[0][0]);
  }
}

TEST_CASE("notation: an unknown word anywhere is refused, or shows in what was understood") {
  Rng rng(91);
  size_t shown = 0, refused = 0;
  for (const Forms& forms : all_forms())
    for (uint64_t round = effort(300, 25, 10); round > 0; --round) {
      const solve::Question question = random_question(rng, forms);
      const std::string& text = question.text;
      for (size_t at = 0; at <= text.size(); ++at) {
        const bool is_boundary = at == 0 || at == text.size() || text[at - 1] == '\n' ||
                                 std::string_view(" \n,:()").find(text[at]) != std::string_view::npos;
        const size_t line = at == 0 ? 0 : text.rfind('\n', at - 1) + 1;
        if (!is_boundary || text.find('#', line) < at) continue;
        const std::string word = rng.below(2) == 0 ? "zork" : "Zork";
        const std::string changed = concat(text.substr(0, at), " ", word, " ", text.substr(at));
        const std::string reading = understood(question.kind, changed);
        const bool is_refused = !solve::solve_question({question.kind, changed}, solve::Depth::questions);
        ++(is_refused ? refused : shown);
        REQUIRE_MESSAGE((is_refused || reading.find(word) != std::string::npos),
                        concat(changed, "\nis\n", reading));
      }
    }
  CHECK(std::min(shown, refused) > 100);
}

}  // namespace paxoscope::test::notation_test
