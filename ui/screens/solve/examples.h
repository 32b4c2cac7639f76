// What the Solve screen says about each kind of question, and its examples.
#pragma once

#include <array>

#include "solve/solution.h"

namespace paxoscope::ui {

struct QuestionExample {
  const char* title;
  const char* text;
};

struct QuestionTab {
  const char* title;
  const char* hint;  ///< Stands above the text box.
  /// The first one is shown until the user types. The logs are Raft's.
  std::array<QuestionExample, 6> examples;
};

/// In the order of solve::QuestionKind.
inline constexpr QuestionTab kQuestionTabs[] = {
    {"Logs",
     "One log per line: each entry's term, ballot or view",
     {{{"A server is down", "S1: 1 1 2 2 2 2\nS2: 1 1 2\nS3: 1 1 2 4\nS4: 1 1 3 3\nS5: 1 1 2 4 4 down"},
       {"Raft Figure 7",
        "leader: 1 1 1 4 4 5 5 6 6 6\n(a) 1 1 1 4 4 5 5 6 6\n(b) 1 1 1 4\n(c) 1 1 1 4 4 5 5 6 6 6 6\n"
        "(d) 1 1 1 4 4 5 5 6 6 6 7 7\n(e) 1 1 1 4 4 4 4\n(f) 1 1 1 2 2 2 3 3 3 3 3"},
       {"Raft Figure 8", "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3"},
       {"Three servers", "A: 1 1 2\nB: 1 1\nC: 1 1 1"},
       {"Impossible logs", "S1: 1 1 3\nS2: 1 2 3\nS3: 1"},
       {"From index 7", "index 7 8 9\nS1, S2: 2 2 4\nS3: 2 3"}}}},
    {"Paxos state",
     "Each acceptor's (ballot, value), or the messages",
     {{{"Five acceptors", "A1: (20, x)\nA2: empty\nA3: (22, y)\nA4: (20, x)\nA5: (18, x)"},
       {"With promises", "A1: promised 5 accepted 3 x\nA2: promised 5\nA3: promised 3"},
       {"A chosen value", "A1: (2, x)\nA2: (2, x)\nA3: (1, y)"},
       {"One is down", "A1: (1, x)\nA2: empty\nA3: (2, y) down"},
       {"An impossible state", "A1: (1, x)\nA2: (1, x)\nA3: (2, y)"},
       {"Messages",
        "acceptors: K, L, M\nQ -> K, L, M: prepare(5)\nR -> L, M: prepare(6)\nQ -> K, L: accept(5, oak)"}}}},
    {"History",
     "Each process's operations; times are optional",
     {{{"A stale read",
        "P1: write(x,1)  0-2\nP1: write(x,2)  3-11\nP2: read(x)=2   4-6\nP3: read(x)=1   7-9\n"
        "P3: read(x)=2   10-12"},
       {"Two variables",
        "P1: write(x,1)  0-3\nP1: read(y)=1   4-7\nP2: write(y,1)  1-5\nP2: read(x)=1   6-9"},
       {"Causal but not sequential", "P1: W(x)1 R(y)0\nP2: W(y)1 R(x)0"},
       {"Not causal", "P1: W(x)1 W(y)1\nP2: R(y)1 R(x)0"},
       {"Without times", "P1: W(x)a R(x)b\nP2: W(x)b\nP3: R(x)a R(x)b"},
       {"A lost append", "P1: put(k,a) 0-1\nP1: append(k,b) 2-3\nP2: get(k)=a 4-5"}}}},
    {"Clocks",
     "The events in order, then the messages",
     {{{"Three processes", "P1: a b c d\nP2: e f g\nP3: h i j k\n\nh -> e\nb -> f\ng -> j\nk -> d"},
       {"Named messages", "P1: send(m1), a, recv(m2)\nP2: b, recv(m1), send(m2)"},
       {"Overtaking messages", "P1: a b\nP2: c d\n\na -> d\nb -> c"},
       {"A broadcast", "P1: a b\nP2: c d\nP3: e f\n\na -> c, f\nd -> e\n\ncut a c e\nconcurrent pairs"},
       {"Starting clocks", "P1: a b\nP2: c d\n\na -> d\nP2 starts at [0,3]"},
       {"Given vectors", "f: [2,7,1]\ng: [3,8,4]\nh: [2,8,6]\norder f h g"}}}},
};

}  // namespace paxoscope::ui
