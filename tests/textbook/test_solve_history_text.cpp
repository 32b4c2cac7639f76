// The notations in which a history can be typed, and the text that is refused.
#include <doctest/doctest.h>

#include <initializer_list>
#include <utility>

#include "base/rng.h"
#include "base/text.h"
#include "base/words.h"
#include "notation/tokens.h"
#include "solve/plain/typed_history.h"
#include "solve/solve.h"
#include "tests/effort.h"

namespace paxoscope::test::solve_history_text_test {

using Cases = std::initializer_list<std::pair<std::string, std::string>>;

Result<solve::Solution> solved(const std::string& text, solve::Depth depth = solve::Depth::questions) {
  return solve::solve_history({solve::QuestionKind::history, text}, depth);
}

/// Returns "P1 Wx=1 0-2, P2 Rx=1 4-6", or the error.
std::string reading(const std::string& text) {
  using namespace solve::history;
  using solve::history::History;
  using solve::history::Operation;
  const Result<History> history = read_history(text);
  if (!history) return history.error().text;
  std::string list;
  for (const Operation& one : history->operations) {
    append_item(list, ", ", history->processes[one.process], one.phrase.is_write ? " W" : " R",
                one.phrase.variable, "=", one.phrase.value);
    if (one.timing != Timing::none) list += concat(" ", one.start / kTimeUnit, "-", one.end / kTimeUnit);
  }
  return list;
}

void check_readings(const std::string& expected, std::initializer_list<std::string> texts) {
  for (const std::string& text : texts) CHECK_MESSAGE(reading(text) == expected, text);
}

TEST_CASE("solve history: typography and markup do not change the tokens") {
  for (const auto& [text, expected] :
       Cases{{"\ufeffP₁:\u00a0𝑊(𝑥)\u200b１\r\n", "P1 : W ( x ) 1"},
             {"• **P_1**: `a` ⟶ $P_{2}$ ⇒ _b_ --> *c* # d", "P1 : a -> P2 -> b -> c"},
             {"```text\n- e₁² ∥ e_{1}^{2} ↛ e′ ⟨1,−2⟩\n```", "e1^2 || e1^2 -/-> e' < 1 , - 2 >"},
             {"x ← 1.5 y ≔ 0..2 ﬁrst 'a' 3₂ \x1b", "x <- 1.5 y := 0 .. 2 first ' a ' 3 _ 2 \ufffd"}}) {
    std::string tokens;
    for (const notation::Line& line : notation::tokenize(text))
      for (const notation::Token& token : line.tokens) append_item(tokens, " ", token.text);
    CHECK(tokens == expected);
  }
}

TEST_CASE("solve history: operations in each notation") {
  for (const std::string write : {"W(x)1",      "w(x)=1",
                                  "W(x,1)",     "W(x=1)",
                                  "W(x) 1",     "W (x, 1)",
                                  "Wx1",        "Wx=1",
                                  "Wx(1)",      "w[x=1]",
                                  "W1(x)1",     "W₁(x)1",
                                  "write(x,1)", "put(\"x\", \"1\")",
                                  "x.write(1)", "x := 1",
                                  "x ← 1",      "write x := 1",
                                  "write x 1",  "writes 1 to x",
                                  "set x to 1", "write(x,1) -> ok",
                                  "W(x←1)",     "[W(x)1]"})
    for (const std::string read :
         {"R(x)2", "R(x):2", "R(x) -> 2", "R(x,2)", "r(x)2", "Rx2", "R(x) ⇒ 2", "read(x) == 2",
          "get(x) returns 2", "x.read() = 2", "x.read(2)", "2 = R(x)", "reads 2 from x", "read x = 2"})
      check_readings("P1 Wx=1, P1 Rx=2", {concat("P1: ", write, " ", read)});
  check_readings(
      "P1 Wx=a, P1 Ry=b, P2 Rx=NIL",
      {"P1: W(x)a  R(y)b\nP2:   R(x)NIL", "P1: W(x)a, R(y)b; P2: R(x)NIL.",
       "P1: W(x)a → R(y)b || P2: R(x)NIL",
       "| P1 | W(x)a | | R(y)b |\n|---|---|---|---|\n| P2 | | R(x)NIL | |",
       "P1 ---W(x)a---R(y)b--->\n───────\nP2 ------R(x)NIL--->", "r2(x)NIL w1(x)a r_1(y)b",
       "H1 = w1(x)a, r2(x)NIL, r1(y)b", "Process 1:\n  W(x) a\n  R(y) b\n\nProcess 2\n  R(x) NIL",
       "P1: W(x)a,\n R(y)b\nP2: R(x)NIL", "1. P1: x := a\n2. P2: R(x)NIL\n3. p1: R(y)b",
       "t1: P1 writes a to x\nt2: P2 reads NIL from x\nt3: P1 reads y and gets b",
       "P1.write(x,'a') P2.read(x)=NIL P1.read(y)=b", "P1       P2\nW(x)a\n         R(x)NIL\nR(y)b",
       "P1\tP2\nwrite(x,a)\n\tR(x)NIL\nR(y)b",
       "| Time | P1 | P2 |\n|--|--|--|\n| 1 | W(x)a | |\n| 2 | R(y)b | R(x)NIL |",
       "Question 3 (5 points)\nConsider the reads and writes of P1 and P2, where W(x)a means a write.\n"
       "P1: W(x)a R(y)b\nP2: R(x)NIL\n(a) Is this execution sequentially consistent? Explain.\nQ2: What "
       "could P2 read instead?",
       "Consider this history. P1: W(x)a R(y)b P2: R(x)NIL. Is it causally consistent?"});
  check_readings("P1 Wx=1, P1 Ry=0, P2 Wy=1, P2 Rx=0", {"P1 P2\nW(x)1 W(y)1\nR(y)0 R(x)0"});
  check_readings("A W=1, B R=1",
                 {"A: write(1)\nB: read()=1", "A: W(1)\nB: R(1)", "A: write 1\nB: read -> 1"});
  check_readings("Ann Wx=1 1-4, Bob Rx=1 2-3",
                 {"Ann: writes 1 to x from 1 to 4\nBob: reads x as 1 from 2 to 3"});
  check_readings("Alice W=a, Bob R=a", {"Alice: write(a)\nBob: read() -> a"});
  check_readings("C1 Wx=1, C2 Rx=0", {"Client 1: setBalanceA(x, 1)\nClient 2: getBalance_B(x) → 0",
                                      "Core 1: Wx1\nCPU 2: Rx0", "C1    C2\nwrite(x,1)\n      read(x)=0"});
  check_readings("A Wf=true, B Rf=false", {"Client A [W(f) true] Client B [R(f) false]"});
  check_readings("C1 Wx=-1, C2 Rx=-1", {"Client 1: W(x)-1\nClient 2: R(x) = −1"});
}

TEST_CASE("solve history: a table's column may number the processes") {
  check_readings("C1 W=8 1-3, C1 R=8 6-7, C2 R=0 2-5",
                 {"| Client | Op | From | To |\n|--|--|--|--|\n| 2 | read() returns 0 | 2 ms | 5 ms |\n"
                  "| 1 | write(8) | 1 ms | 3 ms |\n| 1 | read() returns 8 | 6 ms | 7 ms |",
                  "Client\tOperation\tStart\tEnd\n1\twrite(8)\t1\t3\n2\tread()=0\t2\t5\n1\tread()=8\t6\t7",
                  "Client Operation Time\n1 write(8) 1-3\n2 read()=0 2-5\n1 read()=8 6-7"});
  check_readings("T1 Rx=1, T2 Wx=1", {"Step | Thread | Operation\n1 | 2 | W(x)1\n2 | 1 | R(x)1"});
  CHECK(reading("| Step | Operation |\n| 1 | W(x)1 |").find("has no process") != std::string::npos);
}

TEST_CASE("solve history: times in each notation") {
  for (const std::string time : {"1-3", "1 – 3", "[1,3]", "(1, 3)", "[1-3]", "1..3", "from 1 to 3",
                                 "1.25-3.5", "t=1..3", "[t1, t3]", "start=1, end=3", "1ms-3ms", "| 1 | 3 |"})
    check_readings("P1 Wx=7 1-3", {"P1: W(x)7 " + time, "P1: " + time + " write(x,7)", "P1 W(x) 7 " + time});
  check_readings("P1 Wx=1 0-2, P1 Rx=1 2-4",
                 {"P1: W(x)1 0-2, R(x)1 2-4", "P1: [0,2] W(x)1 [2,4] R(x)1", "2-4 P1: R(x)1\n0-2 P1: W(x)1",
                  "Process | Operation | Start | End\nP1 | W(x)1 | 0 | 2\nP1 | R(x)1 | 2 | 4"});
  check_readings("P1 Wx=1 3-3", {"P1: W(x)1 at 3", "At time 3, P1 writes 1 to x", "t=3: P1: W(x)1"});
  check_readings("C1 Wx=1 4-10, C1 Wx=2 11-17, C2 Rx=2 6-16",
                 {"C1: |-Wx1-||-Wx2-|\nC2:   |---Rx2---|", "    |-Wx1-||-Wx2-|\n      ├───Rx2───┤",
                  "C1: <-Wx1-><-Wx2->\nC2:   [-R(x)=2--]"});
  check_readings("A Wx=1 5-9, B Rx=0 10-14", {"A: --|Wx1|------>\nB: -------|Rx0|"});
  check_readings("A Wx=1, B Rx=0", {"|A|Wx1|-|\n|B|-|Rx0|"});
  check_readings("Row1 Wx=1 0-6, C1 Rx=1 4-10", {"|-Wx1-|\nC1: |-Rx1-|"});
}

TEST_CASE("solve history: initial values") {
  for (const auto& [text, expected] :
       Cases{{"", "all variables start at 0"},
             {"x starts at 5", "x starts at 5, y starts at 0"},
             {"initially x = y = 3", "all variables start at 3"},
             {"x = 1, y = 2", "x starts at 1, y starts at 2"},
             {"Init: x := 1; y := -2", "x starts at 1, y starts at -2"},
             {"Assume that x and y are initially 4.", "all variables start at 4"},
             {"There are 3 processes, and all variables are initialized to 7.", "all variables start at 7"},
             {"The initial value of y is a.", "x starts at 0, y starts at a"},
             {"Initially z is 3.", "all variables start at 0"},
             {"initially NIL", "all variables start at NIL"},
             {"Assumption: every variable originally holds the value zero.", "all variables start at 0"},
             {"All processes start at time 2.", "all variables start at 0"}}) {
    const auto solution = solved(text + "\nP1: W(x)a R(y)a");
    const std::string typed(text);
    CAPTURE(typed);
    CHECK((solution ? solution->understood : solution.error().text) ==
          "1 process, 2 operations without times, " + expected);
  }
  CHECK(solved("In a shared memory, b starts at 5.\nP1: R(a)0 R(b)5")
            .value()
            .understood.ends_with("a starts at 0, b starts at 5"));
  for (const auto& [text, verdict] : Cases{{"P1: R(x)5\nx starts at 5", "Yes"},
                                           {"P1: R(x)0\nx starts at 5", "No"},
                                           {"P1: R(x)⊥ R(x)null R(x)0", "Yes"},
                                           {"P1: W(x)0 R(x)NIL", "No"},
                                           {"P1: R(x)0 W(x)0", "Yes"},
                                           {"initially NIL\nP1: R(x)0 W(x)0", "No"}}) {
    const std::string typed(text);
    CHECK_MESSAGE(solved(typed, solve::Depth::answers).value().answers[1].verdict == verdict, typed);
  }
}

TEST_CASE("solve history: a refusal names the line and the cause") {
  std::string ten_processes, many_operations = "P1:";
  for (int i = 1; i <= 10; ++i) ten_processes += concat("P", i, ": W(x)1\n");
  for (int i = 0; i < 61; ++i) many_operations += " W(x)1";
  for (const auto& [text, error] :
       Cases{{"Is it linearizable?", "there are no operations"},
             {"Ann: W(x)1\nBob: reads it much later, and finds the value 0 there", "line 2: "},
             {"Ann: W(x)1\nLater Bob reads x and finds it to be zero", "line 2: "},
             {ten_processes, "line 10: a history can have at most 9 processes"},
             {many_operations, "line 1: a history can have at most 9 processes and 60 operations"},
             {"P1: W(x)12345678901234567", "line 1: shorten"},
             {"P1: W(x)1 0-2\nP2: R(x)1", "line 2: only some operations have a start"},
             {"C1: |-Wx1-|\nC2: |--Rx1--", "line 2: only some operations have a start"},
             {"P1: W(x)1 R(x)1 0-2", "line 1: give each operation one start"},
             {"P1: W(x)1 3-2", "line 1: an operation ends before it starts"},
             {"P1: W(x)1 0-2s\nP2: R(x)1 3-4ms", "line 2: give all times in the same unit"},
             {"P1: W(x)1 0-3\nP1: R(x)1 2-4", "line 2: P1's R(x)1 overlaps its W(x)1"},
             {"P1: W(x)1\n0-2", "line 2: put each operation's start and end"},
             {"P1: W(x)1 5", "line 1: '5' is not understood"},
             {"A: q.enq(1)", "line 1: 'q.enq(1)' is not supported"},
             {"P1: W(x)1\nP2: cas(x,1,2)", "line 2: 'cas(x,1,2)' is not supported"},
             {"P1: W(x)1 S R(x)1", "line 1: 'S R(x)1' is not understood"},
             {"P1: W(x)1\nR(x)1", "line 2: 'R(x)1' has no process"},
             {"P1:\nP2:\nW(x)1", "line 3: 'W(x)1' has no process"},
             {"P1: W(x)1 || R(x)1", "line 1: 'R(x)1' has no process"},
             {"P1 P2\nW(x)1", "line 2: 'W(x)1' has no process"},
             {"C1: |-Wx1-|\n  |-Rx1-|", "line 2: 'Rx1' has no process"},
             {"P1: W2(x)1", "line 1: 'W2(x)1' names a process other than P1"},
             {"P1: W(x)", "line 1: a write has no value"},
             {"P1: R(x) 0-2", "line 1: a read has no result"},
             {"P1: R(x) R(y)1", "line 1: a read has no result"},
             {"P1: W(1,x)", "line 1: 'W(1,x)' is not understood"},
             {"P1: W(x)1 read()=1", "line 1: only some operations name a variable"},
             {"P1: W(y)1 x := y", "line 1: the assignment reads y"},
             {"P1: x := z+1", "line 1: '1' is not understood"},
             {"P1: W(x)1\nP2: x = 1", "line 2: 'x = 1' could be a read or a write"},
             {"P1: W(x)1\nP2: R(X)1", "line 2: X and x differ only in case"},
             {"P1: W(x)1\nLater, P2 performs R(x)1.", "line 2: 'R(x)1.' may be an operation"},
             {"P1: W(x)1\nAfterwards P2 reads the old value.", "line 2: 'reads the old value.' may be"},
             {"P1: W(x)1\nP2 increments x", "line 2: 'increments x' is not understood"},
             {"P1: W(x)1\nBob: prints 1", "line 2: 'prints 1' is not understood"},
             {"A: W(x)1\nC sees 2", "line 2: 'sees 2' may be an operation"},
             {"P1: R(x)5\nNote that x is 5", "line 2: 'x is 5' may be an operation"},
             {"P1: W(x)1\nFinally x = 2", "line 2: 'x = 2' may be an operation"},
             {"(a) P1: W(x)1\nP2: R(x)1\n(b) P1: W(x)2", "line 3: P1 appears again"},
             {"P1: W(x)1\nP2: R(x)1\n\nP1: W(x)2", "line 4: P1 appears again"},
             {"1. P1: W(x)1\nP2: R(x)1\n2. P1: W(x)2", "line 3: P1 appears again"},
             {"H1: w1(x)1\nH2: w1(x)2", "line 2: P1 appears again"},
             {"|-Wx1-|\nExample 2\n|-Wx1-|", "line 3: a timeline appears again"},
             {"|-Wx1-|\nExample 2\nC1: |-Wx1-|", "line 3: a timeline appears again"},
             {"P1: e1: W(x)1 e2: R(x)0", "line 1: e1 could be a process or the name of one of P1's"},
             {"Bob:\na: W(x)1\nb: R(x)0", "line 2: a could be a process"},
             {"P1: R(x)0 W(x)1 (reads x=0, then writes x=1)", "line 1: '(reads x=0, then"},
             {"P1    P2\nx = 1 y = 1\nR(y)0 R(x)0", "line 2: 'x = 1 y = 1' could be a read or a write"},
             {"P1: R(x)1\nCan P1 first see x = 1?", "line 2: 'x = 1?' may be an operation"},
             {"Assume x = 1 is written by P2\nP1: R(x)1", "line 1: 'x = 1 is written"},
             {"P1: W(x)a   P1: W(x)a", "line 1: P1 is named twice"},
             {"x and y are initially 1 and 2\nP1: R(x)1 R(y)2", "line 1: the initial values are unclear"},
             {"The initial value is 1 for x\nP1: R(x)1 R(y)2", "line 1: the initial values are unclear"},
             {"x starts at 1\nx starts at 2\nP1: R(x)1", "line 2: x has two initial values"}}) {
    const std::string typed(text);
    CHECK_MESSAGE(reading(typed).substr(0, error.size()) == error, typed, " gives ", reading(typed));
  }
}

TEST_CASE("solve history: the lines with skipped text are reported") {
  for (const auto& [text, expected] :
       Cases{{"x starts at 2.\nA: W(x)1 # a remark\n------\nB: R(x)1", ""},
             {"A: W(x)1\nB finds nothing there", "other text on line 2 was skipped"},
             {"Initially x = 2. Is it causal?\nA: W(x)1. Then it stops.\nx -> 0",
              "other text on lines 1, 2, 3 was skipped"}}) {
    const std::string typed(text);
    CHECK_MESSAGE(describe_skipped(solved(typed).value().skipped) == expected, typed);
  }
}

TEST_CASE("solve history: jumbled text keeps every operation or is refused") {
  const std::vector<std::string> pieces = split_at(
      "P1: ~P2: ~\nP1: ~\nP2: ~\n~ ~ W(x)1 ~ R(x)1 ~ W(x)1 ~ R(y)0 ~|-~-|~|~0-2~ 3 ~ at ~,~. ~(~)~\t~ P1 ~ "
      "P2 ~ x ~=~ initially ~->~ Is it ~?~\xff",
      '~');
  Rng rng(3);
  uint64_t accepted = 0;
  for (uint64_t round = effort(100'000, 20'000, 5'000); round > 0; --round) {
    std::string text = rng.below(4) == 0 ? "" : "P1: ";
    size_t operations = 0;
    for (uint64_t count = 2 + rng.below(8); count > 0; --count) {
      const std::string& piece = pieces[rng.below(pieces.size())];
      text += piece;
      operations += piece.size() > 2 && piece[2] == '(' ? 1 : 0;
    }
    const auto solution = solved(text, solve::Depth::answers);
    if (!solution) continue;
    ++accepted;
    REQUIRE_MESSAGE(solution->diagram.items.size() == operations, text);
  }
  CHECK(accepted > 100);
}

TEST_CASE("solve history: the diagram") {
  for (const auto& [text, expected] :
       Cases{{"P1: put(x,5) 1-2\nP2: get(x)=0 2-4", "write(x,5) 0-1 #1, read(x)=0 1-3 #0; 1 2 3 4"},
             {"P1: Wx1 0-0.5\nP2: Rx1 30-100", "Wx1 0-1 #1, Rx1 2-3 #1; 0 0.5 30 100"},
             {"P1: W(x)a at 1\nP2: W(x)b 1-2", "W(x)a 0-1 #1, W(x)b 1-2 #2; 1  2"},
             {"P1: W(x)a       W(x)b\nP2:       R(x)a R(x)b",
              "W(x)a 0-1 #1, W(x)b 2-3 #2, R(x)a 1-2 #1, R(x)b 2-3 #2;"},
             {"w2(x)a w1(x)b r2(x)b", "W(x)b 1-2 #1, W(x)a 0-1 #2, R(x)b 2-3 #1;"}}) {
    const solve::Diagram diagram = solved(text).value().diagram;
    std::string drawn;
    for (const solve::DiagramItem& item : diagram.items)
      append_item(drawn, ", ", item.label, " ", item.begin, "-", item.end, " #", item.colour);
    drawn += ";";
    for (const std::string& label : diagram.axis) drawn += " " + label;
    CHECK(drawn == expected);
  }
}

}  // namespace paxoscope::test::solve_history_text_test
