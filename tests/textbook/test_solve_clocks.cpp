// The notations, refusals and wording of typed questions about clocks.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "base/text.h"
#include "solve/solve.h"

namespace paxoscope::test::solve_clocks_test {

using paxoscope::solve::Answer;
using paxoscope::solve::Depth;
using paxoscope::solve::Diagram;
using paxoscope::solve::DiagramArrow;
using paxoscope::solve::DiagramItem;
using paxoscope::solve::Question;
using paxoscope::solve::QuestionKind;
using paxoscope::solve::Solution;
using paxoscope::solve::solve_clocks;
using paxoscope::solve::Timestamp;
using paxoscope::solve::Topic;

const std::string kExample = "P1: a b c d\nP2: e f g\nP3: h i j k\n\nh -> e\nb -> f\ng -> j\nk -> d\n";
const std::string kRows = "P1: a b\nP2: c d\nP3: e f\n";

Result<Solution> solved(const std::string& text) {
  return solve_clocks({QuestionKind::clocks, text}, Depth::answers);
}

/// Returns "P1: a b | P2: c d | a>d", followed by the warning and the doubts in brackets; or the error.
std::string reading_of(const std::string& text) {
  const Result<Solution> solution = solved(text);
  if (!solution) return solution.error().text;
  const Diagram& diagram = solution->diagram;
  std::string reading;
  for (size_t row = 0; row < diagram.rows.size(); ++row) {
    reading += diagram.rows[row].name + ":";
    for (const DiagramItem& item : diagram.items)
      if (item.row == row) reading += " " + item.label;
    reading += " | ";
  }
  std::string messages;
  for (const DiagramArrow& arrow : diagram.messages)
    append_item(messages, " ", diagram.items[arrow.from].label, ">", diagram.items[arrow.to].label);
  std::string warning = solution->warning;
  for (const auto& doubt : solution->doubts) append_item(warning, "; ", doubt.text);
  if (!solution->skipped.empty()) append_item(warning, "; ", describe_skipped(solution->skipped));
  return reading + messages + (warning.empty() ? "" : " [" + warning + "]");
}

/// Returns each question about `topic` with its verdict; or the error.
std::string verdicts_of(const std::string& text, Topic topic) {
  const Result<Solution> solution = solved(text);
  if (!solution) return solution.error().text;
  std::string verdicts;
  for (const Answer& answer : solution->answers)
    if (answer.topic == topic) append_item(verdicts, " ", answer.question, " ", answer.verdict);
  return verdicts;
}

std::string timestamps_of(const std::string& text) {
  const Result<Solution> solution = solved(text);
  if (!solution) return solution.error().text;
  std::string all;
  for (const Timestamp& timestamp : solution->answers[0].evidence.timestamps)
    append_item(all, " ", timestamp.lamport, timestamp.vector);
  return all;
}

struct Case {
  std::string text;
  std::string expected;
};

TEST_CASE("Solve clocks: timestamps, a comparison and cuts, with their evidence") {
  const Solution solution =
      solved(kExample + "compare c j\nb -> d ?\ncut b f i\ncut a f h\ncut c e h").value();
  CHECK(solution.understood == "3 processes, 11 events, 4 messages");
  CHECK(solution.warning.empty());
  REQUIRE(solution.answers.size() == 6);
  CHECK(solution.answers[0].details ==
        std::vector<std::string>{"P1: a L=1 [1,0,0]; b L=2 [2,0,0]; c L=3 [3,0,0]; d L=7 [4,3,4]",
                                 "P2: e L=2 [0,1,1]; f L=3 [2,2,1]; g L=4 [2,3,1]",
                                 "P3: h L=1 [0,0,1]; i L=2 [0,0,2]; j L=5 [2,3,3]; k L=6 [2,3,4]"});
  CHECK(solution.answers[0].reason.ends_with("Vectors are [P1, P2, P3]."));
  CHECK(
      solution.answers[1].reason ==
      "Neither vector is less than the other: c [3,0,0] is ahead for P1, and j [2,3,3] for P2 and P3. Their "
      "Lamport times, 3 and 5, do not show that either happened before the other.");
  CHECK(solution.answers[1].details[0] == "Concurrent with c: e, f, g, h, i, j and k");
  CHECK(solution.answers[2].reason.starts_with("b comes before d in P1."));
  CHECK(solution.answers[3].question == "Is the cut after b, f and i consistent?");
  CHECK(solution.answers[3].reason.ends_with("No message is in transit."));
  CHECK(solution.answers[4].reason.starts_with("The cut contains the receive f, but not its send b."));
  CHECK(solution.answers[5].reason.ends_with("in transit do not matter: b → f."));
  CHECK(solved(kExample + "compare k a")
            .value()
            .answers[1]
            .reason.starts_with("A chain of events and messages leads from a to k: a → b → f → g → j → k."));
  CHECK(solved("P1: send(m1)\nP2: a").value().answers[2].details ==
        std::vector<std::string>{"Sent inside the cut, and never received: P1.1"});
  // The column of c would be 2 if it showed the Lamport time.
  CHECK(solution.diagram.items[2].begin == 4);
}

TEST_CASE("Solve clocks: picks replace the first question of their kind, and defaults fill in") {
  const auto questions = [](const Question& question) {
    std::string all;
    const Solution solution = solve_clocks(question, Depth::questions).value();
    for (const Answer& answer : solution.answers) {
      CHECK(answer.verdict.empty());
      CHECK(answer.evidence.timestamps.empty());
      CHECK(answer.subjects.empty() == (answer.topic == Topic::timestamps));
      if (answer.topic != Topic::timestamps) append_item(all, " ", answer.question);
    }
    return all;
  };
  const std::string defaults = "Did c happen before j? Is the cut after b, f and i consistent?";
  CHECK(questions({.text = kExample}) == defaults);
  CHECK(questions({.text = kExample, .compared = {0, 11}, .cut = {0, 11}}) == defaults);
  CHECK(
      questions(
          {.text = kExample + "compare a b\ncompare c d\ncut a\ncut b", .compared = {4, 0}, .cut = {7, 2}}) ==
      "Did e happen before a? Did c happen before d? Is the cut after c and h consistent? Is the cut after b "
      "consistent?");
  CHECK(verdicts_of("P1: a", Topic::happened_before) == "Did a happen before a? No: they are the same event");
}

TEST_CASE("Solve clocks: a peer may be in brackets, and a colon may follow a verb") {
  const std::string plain = reading_of("A: local, send k to B\nB: recv k from A, local");
  REQUIRE(plain.starts_with("A: "));
  for (const std::string text : {"A: local, send k (to B)\nB: recv k (from A), local",
                                 "A: local, send(k) (to B)\nB: recv(k) (from A), local",
                                 "Node A executes: local, send k to B. Node B does: recv k, local.",
                                 "A executes:\nlocal\nsend k to B\nB executes:\nrecv k\nlocal"})
    CHECK_MESSAGE(reading_of(text) == plain, text);
  CHECK(reading_of("P1: send m1 (to P2)\nP2: a\nP3: recv m1 (from P1)").starts_with("line "));
}

TEST_CASE("Solve clocks: notations for listed events and their messages") {
  const std::string rows = "P1: a b | P2: c d | P3: e f | ";
  for (const std::string text :
       {"P1: a, b\nP2: c; d\nP3: e → f", "P₁: a b P₂: c d P₃: e f", "P3 = {e, f}\nP1 = [a, b]\nP2 = <c, d>",
        "P1 a b\nP2 c d\nP3 e f", "Process 1: a then b.\nProcess 2: c and d.\nProcess P3: --e----f-->",
        "Suppose process P1 has events a, b P2 has events c, d, P3 has events e and f.",
        "P1:\n  a\n  b\nP2: c,\n  d\n- **P3**: e f NULL"}) {
    CAPTURE(text);
    CHECK(reading_of(text) == rows);
  }
  for (const std::string text :
       {"a→d, b→f", "a --> d; b => f", "a -> d b -> f", "d <- a\nf ← b", "m1: a -> d\nm2: b -> f",
        "Messages: a -> d (m1) and b -> f (m2).", "a -m1-> d\nb -m2-> f", "a sends to d\nf receives from b",
        "There are messages from a to d and from b to f.", "Messages: (a, d), (b, f)",
        "Messages:\nP1's event a sends to P2's event d There is a message from b to f",
        "1. a to d\n2. b to f", "m1 = (a, d)\nm2 = (b, f)",
        "a is a send, and the corresponding receive is d\nb -> f",
        "m1 is sent at a and received at d. Message m2 is sent from b on P1 to f on P3.",
        "a = send(m1), d = recv(m1)\nb: send m2\nf is the receipt of m2",
        "P1 sends m1 at event a. P2 receives m1 at d.\nb sends to P3, f receives from P1"}) {
    CAPTURE(text);
    CHECK(reading_of(kRows + text) == rows + "a>d b>f");
  }
  for (const std::string text :
       {"a -> d, f", "a -> {d, f}", "a broadcasts to d and f", "a -> d\na -> f\na -> d"}) {
    CAPTURE(text);
    CHECK(reading_of(kRows + text) == rows + "a>d a>f");
  }
  const Case cases[] = {
      {"a -> d\nP1: a b\nP2: c d", "P1: a b | P2: c d | a>d"},
      {"A: e11 e₁² a'\nB: B1 B2\nC:\ne_1^2 -> b2", "A: e11 e1^2 a' | B: B1 B2 | C: | e1^2>B2"},
      {"Bob: x y\nAlice: α β\nx -> β", "Bob: x y | Alice: α β | x>β"},
      {"P: P1 P2\nR: r1 r2\nS: s1 s2\nP1 -> r2", "P: P1 P2 | R: r1 r2 | S: s1 s2 | P1>r2"},
      {kRows + "a -> c -> f", rows + "a>c c>f [c both receives and sends, and counts as one event; list two "
                                     "events if your course counts two]"},
      {"Processes P1, P2 and P3 send and receive messages.\n" + kRows,
       rows + " [other text on line 1 was skipped]"},
      {kRows + "a -> b", rows + " [a → b is read as the order within P1, and not as a message]"},
      {"Question 3 (10 points)\nA system has three processes, P1, P2 and P3. All clocks are initially "
       "zero.\n" +
           kRows +
           "a -> d\n(a) Give the Lamport timestamps of a, b and c.\n(b) What is the vector clock of f?",
       rows + "a>d [other text on lines 1, 2, 7, 8 was skipped]"},
  };
  for (const Case& each : cases) {
    CAPTURE(each.text);
    CHECK(reading_of(each.text) == each.expected);
  }
}

TEST_CASE("Solve clocks: events and processes keep the names that a diagram gives them") {
  const Case cases[] = {
      {"P1: 1 2", "P1: 1 2 | "},
      {"Process 1: 1, 2\nProcess 2: 3, 4\nm1: event 1 -> event 3", "P1: 1 2 | P2: 3 4 | 1>3"},
      {"A: 1.1 1.2\nB: 2.1 2.2\n1.1 -> 2.2", "A: 1.1 1.2 | B: 2.1 2.2 | 1.1>2.2"},
      {"P1: e1,1 e1,2\nP2: e2,1\ne1,2 -> e2,1", "P1: e1,1 e1,2 | P2: e2,1 | e1,2>e2,1"},
      {"P1: EV1 EV2\nP2: EV3\nEV1 -> EV3", "P1: EV1 EV2 | P2: EV3 | EV1>EV3"},
      {"Topic: causal delivery\nAnn: start ask\nBob: b hear write\nask -> hear",
       "Ann: start ask | Bob: b hear write | ask>hear [other text on line 1 was skipped]"},
      {"P1: a ask\nP2: hear\nask -> hear", "P1: a ask | P2: hear | ask>hear"},
      {"A: red tan\nB: b\nC: c\nb -> c", "A: red tan | B: b | C: c | b>c"},
      {"Thread 1: a\nReplica B: b\nClient 1: c", "P1: a | B: b | C1: c | "},
      {"P1: q1 r1 s1\nP2: q2 r2 s2\nq1 -> r2", "P1: q1 r1 s1 | P2: q2 r2 s2 | q1>r2"},
  };
  for (const Case& each : cases) {
    CAPTURE(each.text);
    CHECK(reading_of(each.text) == each.expected);
  }
  const std::string numbered =
      "P1: 1 2\nP2: 3 4\n2 -> 3\nP2 starts at [0,2] and 4\ncompare (1, 4)\ncut {1, 3}";
  CHECK(timestamps_of(numbered) == "1[1,0] 2[2,0] 5[2,3] 6[2,4]");
  CHECK(verdicts_of(numbered, Topic::happened_before) == "Did 1 happen before 4? Yes");
  CHECK(verdicts_of(numbered, Topic::cut) == "Is the cut after 1 and 3 consistent? No");
}

TEST_CASE("Solve clocks: notations for events that say what they do") {
  for (const std::string text :
       {"P1: send(m1) local recv(m2)\nP2: recv(m1) send(m2)",
        "P1: send m1, internal event, receive m2\nP2: receive m1, send m2",
        "P1: send to P2; local; receive from P2\nP2: receive from P1; send to P1",
        "P1: send(P2, m1) local recv(P2)\nP2: recv(m1, P1) send(P1)", "P1: s(x) local r(y)\nP2: r(x) s(y)",
        "P1: send_m1 → local → recv2\nP2: recv1 → send₂",
        "P1:\nsend m1\nlocal\nrecv m2\nP2:\nrecv m1\nsend m2",
        "P1: send\nP2: receive\nP2: send\nP1: local\nP1: receive",
        "1. P1 sends m1 to P2\n2. P1 performs a local event\n3. P2 receives m1\n4. P2 sends m2 to P1\n5. P1 "
        "receives m2 from P2",
        "Step 1: P1 sends a message to P2, and P2 receives it. Then P2 sends a reply to P1. P1 has an "
        "internal event. P1 receives "
        "the reply."}) {
    CAPTURE(text);
    CHECK(reading_of(text) == "P1: P1.1 P1.2 P1.3 | P2: P2.1 P2.2 | P2.2>P1.3 P1.1>P2.1");
  }
  for (const std::string text :
       {"P1: a=send(m1) b\nP2: c d=recv(m1)", "P1: a (send m1), b (local)\nP2: c, d (receive m1)",
        "P1: a: send to P2, b: local\nP2: c: local, d: receive", "P1: a sends to d, b\nP2: c d",
        "a: P1 sends m1\nb: P1 local\nEvent c: P2 computes\nd: P2 receives m1",
        "P1 sends m1 to P2 (event a)\nP1 executes local event b\nP2 executes c\nP2 receives m1 at d"}) {
    CAPTURE(text);
    CHECK(reading_of(text) == "P1: a b | P2: c d | a>d");
  }
  const std::string implied =
      " [no receive is listed, so each message is taken to arrive before the next step]";
  const Case cases[] = {
      {"B: send to A, send to A\nA: receive from B, receive from B",
       "A: A1 A2 | B: B1 B2 | B1>A1 B2>A2 [messages from B to A are taken to arrive in the order sent "
       "(FIFO)]"},
      {"A: send(x) send(y)\nB: recv(y) recv(x)", "A: A1 A2 | B: B1 B2 | A2>B1 A1>B2"},
      {"A: s1 a r2\nB: r1 s2\nC: r1",
       "A: s1 a r2 | B: r1 s2 | C: C1 | s2>r2 s1>r1 s1>C1 [r2 is read as receiving the message of s2, and so "
       "on]"},
      {"A sends m to B and C\nB receives m",
       "A: A1 | B: B1 | C: | A1>B1 [a message that is sent at A1 is never received]"},
      {"A: send to B\nB: send to C\nC broadcasts m to all",
       "A: A1 A2 | B: B1 B2 B3 | C: C1 C2 | C2>A2 A1>B1 C2>B3 B2>C1" + implied},
      {"P1 -> P2: m1\nm2: P2 -> P1", "P1: P1.1 P1.2 | P2: P2.1 P2.2 | P2.2>P1.2 P1.1>P2.1" + implied},
      {"A: a send(m)\nB: recv(m)",
       "A: a A2 | B: B1 | A2>B1 ['a send' could be two events or one; write 'a, send' or 'a=send']"},
      {"A: a send(m), b\nB: recv(m)",
       "A: a b | B: B1 | a>B1 ['a send' is read as one event (a comma makes it two)]"},
      {"A: a send m\nB: b recv m\nA: c local",
       "A: a c | B: b | a>b ['a send' is read as one event (a comma makes it two)]"},
      {"A: A2 send(m); B: recv(m)",
       "A: A2 | B: B1 | A2>B1 ['A2 send' is read as one event (a comma makes it two)]"},
      {"A: send(m) A1\nB: recv(m)", "A: A1' A1 | B: B1 | A1'>B1"},
  };
  for (const Case& each : cases) {
    CAPTURE(each.text);
    CHECK(reading_of(each.text) == each.expected);
  }
}

TEST_CASE("Solve clocks: starting clocks") {
  const std::string execution = "P1: a b\nP2: c d\na -> d\n";
  const Case cases[] = {
      {"P2 starts at [0,3]", "1[1,0] 2[2,0] 1[0,4] 2[1,5]"},
      {"P1 starts at 5 and (2, 0)", "6[3,0] 7[4,0] 1[0,1] 7[3,2]"},
      {"Initially P1 = 3, P2: 7", "4[1,0] 5[2,0] 8[0,1] 9[1,2]"},
      {"The clocks of P2 and P1 start at 7 and 3, respectively.", "4[1,0] 5[2,0] 8[0,1] 9[1,2]"},
      {"P1's clock reads 3, and P2's clock reads 7", "4[1,0] 5[2,0] 8[0,1] 9[1,2]"},
      {"Initial clocks:\nP1: 3\nP2 = [0,1]", "4[1,0] 5[2,0] 1[0,2] 5[1,3]"},
      {"All Lamport clocks start at 1.", "2[1,0] 3[2,0] 2[0,1] 3[1,2]"},
      {"The two processes start at 0 and increment their clocks by 1.", "1[1,0] 2[2,0] 1[0,1] 2[1,2]"},
  };
  for (const Case& each : cases) {
    CAPTURE(each.text);
    CHECK(timestamps_of(execution + each.text) == each.expected);
  }
  CHECK(timestamps_of("A: x\nB: y\nA's clock starts at 4") == "5[1,0] 1[0,1]");
  const Solution solution = solved(execution + "P2 starts at [5,0]\ncompare b c").value();
  CHECK(solution.warning.starts_with("P2 starts with a higher counter for P1 than P1 does"));
  CHECK(solution.answers[0].details[1] == "P2: starts at L=0 [5,0]; c L=1 [5,1]; d L=2 [5,2]");
  CHECK(solution.answers[1].verdict == "No: they are concurrent");
  CHECK(solution.answers[1].reason.ends_with("the starting clocks contradict each other."));
}

TEST_CASE("Solve clocks: notations for questions") {
  for (const std::string text :
       {"compare a j", "a -> j ?", "a || j?", "j ← a?", "Did a happen before j?", "Compare a with j.",
        "(c) Are events a and j concurrent?", "Is there a causal relationship between a and j?",
        "Is a → j true?", "Which events are concurrent with a?", "Does j happen after a?",
        "Does a come before j?", "Is j after a?", "Q1: a -> j"}) {
    CAPTURE(text);
    CHECK(verdicts_of(kExample + text, Topic::happened_before) == "Did a happen before j? Yes");
  }
  CHECK(verdicts_of(kExample + "compare (j, b), (e, i)", Topic::happened_before) ==
        "Did j happen before b? No: b happened before j Did e happen before i? No: they are concurrent");
  CHECK(verdicts_of("A: send(m1) send(m2)\nB: recv(m2) recv(m1)\nsend(m1) -> recv(m2)?",
                    Topic::happened_before) == "Did A1 happen before B1? Yes");
  CHECK(verdicts_of("P1: local\nP2: local\ncompare P2.1 P1.1", Topic::happened_before) ==
        "Did P2.1 happen before P1.1? No: they are concurrent");
  for (const std::string text :
       {"cut a f h", "cut [1,2,1]", "Cut C1 = {a, e, f, h}", "Is the cut after h, f and a consistent?",
        "Is {a, f, h} a consistent cut?", "cut: P1: a, P2: f, P3: h", "C1 = {a, f, h}\nIs C1 consistent?",
        "Is the snapshot {a, f, h} a consistent global state?"}) {
    CAPTURE(text);
    CHECK(verdicts_of(kExample + text, Topic::cut) == "Is the cut after a, f and h consistent? No");
  }
  CHECK(verdicts_of(kExample + "cut (0,0,0)", Topic::cut) == "Is the empty cut consistent? Yes");
}

TEST_CASE("Solve clocks: what cannot be read is refused with its line and its cause") {
  const Case cases[] = {
      {"", "there are no events"},
      {"a -> b", "line 1: no events were found"},
      {"P1: a b\nP2: b", "line 2: there is already an event b on line 1"},
      {"P1: r1\nP2: r1", "line 2: there is already an event r1"},
      {"P1: a stops", "line 1: cannot read 'stops' among the events of P1"},
      {"P1: e 11 e 12", "line 1: cannot read '11'"},
      {"P1: 1 2\nP2: 1 3", "line 2: there is already an event 1 on line 1"},
      {"P1: a\nP2: idle", "line 2: cannot read 'idle'"},
      {"A: idle\nB: b", "line 1: cannot read 'idle'"},
      {"A: a\nB: b\nC = {a, c}", "line 3: there is already an event a"},
      {kRows + "a <-> d", "line 4: cannot read"},
      {kRows + "Questions:\na -> d", "line 5: this could be a message or a part of the question on line 4"},
      {kRows + "Each event adds 2 to the clock", "line 4: other rules are not supported"},
      {kRows + "Receiving does not count as an event", "line 4: other rules are not supported"},
      {"P1: a(3) b", "line 1: cannot read '('"},
      {"P1: a\nP2: write(x)", "line 2: cannot read 'write'"},
      {"p: a: send(m)", "line 1: a could be a process or an event"},
      {"b sends to c\nP1: b\nP2: c", "line 2: b names both an event and a process"},
      {"P1: recv(m1)", "line 1: P1 receives m1, but no send is left"},
      {"P1: send(m1)\nP2: recv(m1) recv(m1)", "line 2: P2 receives m1, but no send is left"},
      {"P1: send m1 to P3\nP2: recv(m1)", "line 2: P2 receives m1, but no send is left"},
      {"A: send to C\nB: send to C\nC: recv recv",
       "line 3: C receives a message, but more than one send fits"},
      {"A: send send\nB: recv from A\nC: recv from A",
       "line 2: B receives a message, but more than one send fits"},
      {"P1 sends m1\nP1 sends m2\nP2 receives m1 and m2", "line 3: m2 looks like a message"},
      {"P1 sends to Zoe", "line 1: no process or event is named Zoe"},
      {"P1 sends two messages to P2", "line 1: cannot read 'two'"},
      {"P1 sends M1 to P2\nM1 is received by P2", "line 2: cannot read"},
      {"A sends to B\nA replies to B", "line 2: cannot read"},
      {"P1: s1 r2\nP2: r1", "line 1: r2 has no matching send"},
      {kRows + "a -> z", "line 4: no event is named z"},
      {kRows + "a -> d, z", "line 4: no event is named z"},
      {kRows + "z sends to d", "line 4: no event is named z"},
      {kRows + "g h", "line 4: no event is named g"},
      {kRows + "a -> f\nc -> f", "line 5: f receives from both a and c"},
      {kRows + "a, c -> f", "line 4: cannot read"},
      {kRows + "b -> c\nd -> a", "line 5: the events form the cycle a → b → c → d → a,"},
      {kRows + "b -> a", "line 4: the events form the cycle a → b → a,"},
      {kRows + "a -> a", "line 4: the events form the cycle a → a,"},
      {kRows + "P1 sends m1 to P2", "line 4: the events of P1 are already listed"},
      {kRows + "P1 -> P2", "line 4: the events of P1 are already listed"},
      {kRows + "P2 crashes", "line 4: cannot read"},
      {kRows + "b informs d", "line 4: cannot read"},
      {kRows + "a does not send to d", "line 4: cannot read"},
      {kRows + "List of messages: a -> d", "line 4: cannot read"},
      {kRows + "If a -> d, what is the timestamp of d?", "line 4: cannot read"},
      {kRows + "b sends to d; what is the timestamp of d?", "line 4: cannot read"},
      {kRows + "a -> d\nWhich of these are true?\nb -> f",
       "line 6: this could be a message or a part of the question on line 5"},
      {kRows + "Clocks increment by 2", "line 4: other rules are not supported"},
      {kRows + "Only sends increment the clock.", "line 4: other rules are not supported"},
      {kRows + "The first event has timestamp 0.", "line 4: other rules are not supported"},
      {kRows + "P4 (clock 3): g", "line 4: cannot read"},
      {kRows + "P2 starts at [0,3]", "line 4: the vector has 2 components for 3 processes"},
      {kRows + "P2 starts at 1\nP2 starts at 2", "line 5: P2 already has a different starting clock"},
      {kRows + "P4 starts at 2", "line 4: cannot read"},
      {kRows + "P2 starts at -2", "line 4: cannot read"},
      {kRows + "P2 starts at 1.5", "line 4: cannot read"},
      {kRows + "P2: [0,1,0]", "line 4: cannot read"},
      {kRows + "compare a z", "line 4: no event is named z"},
      {kRows + "compare a b c", "line 4: cannot read"},
      {kRows + "cut a b d", "line 4: the cut leaves out c"},
      {kRows + "cut before d", "line 4: cannot read"},
      {kRows + "cut [1,1]", "line 4: the cut has 2 numbers for 3 processes"},
      {kRows + "cut [1,3,1]", "line 4: P2 has only 2 events"},
      {kRows + "a \x1b[2J d", "line 4: cannot read 'a \ufffd[2J d'"},
  };
  for (const Case& each : cases) {
    CAPTURE(each.text);
    const std::string reading = reading_of(each.text);
    CAPTURE(reading);
    CHECK(reading.starts_with(each.expected));
    CHECK(!reading.ends_with('.'));
  }
}

TEST_CASE("Solve clocks: limits") {
  const auto repeated = [](int count, const char* before, const char* after) {
    std::string text;
    for (int number = 1; number <= count; ++number) text += concat(before, number, after);
    return text;
  };
  CHECK(solved(repeated(9, "P", ": local\n")));
  CHECK(reading_of(repeated(10, "P", ": local\n")).starts_with("line 10: there are more than 9 processes"));
  CHECK(timestamps_of(repeated(60, "P1: e", "\n") + "cut e60").ends_with("60[60]"));
  CHECK(reading_of(repeated(61, "P1: e", "\n")).starts_with("line 61: there are more than 60 events"));
  const std::string events = "P1: " + repeated(13, "e", " ") + "\n";
  CHECK(solved(events + repeated(12, "cut e", "\n") + repeated(12, "compare e1 e", "\n"))
            .value()
            .answers.size() == 25);
  CHECK(reading_of(events + repeated(13, "cut e", "\n")).starts_with("line 14: there are more than 12 cuts"));
  CHECK(reading_of(events + repeated(13, "compare e1 e", "\n"))
            .starts_with("line 14: there are more than 12 comparisons"));
}

}  // namespace paxoscope::test::solve_clocks_test
