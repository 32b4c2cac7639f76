// The Solve questions whose links record_formats.cpp writes with a release's code, and that a later version
// must read back.
#pragma once

#include <vector>

#include "solve/solution.h"

namespace paxoscope::solve {

/// Returns questions of every kind and protocol, in the order of the lines of solve-links.txt.
inline std::vector<Question> sample_linked_questions() {
  return {
      {QuestionKind::logs, "S1: 1 1 2\nS2: 1 1\nS3: 1 1 2 down"},
      {QuestionKind::logs, "A: 1.1 2.2\nB: 1.1 term 3 voted C\nC: 1.1 2.3\n", "raft"},
      {QuestionKind::logs, "A: 1 2 accepted 4\nB: 1 2\nC: 1", "omnipaxos"},
      {QuestionKind::logs, "A: 1 - 1\nB: 1\nC: 1", "multipaxos"},
      {QuestionKind::logs, "A: 1 1\nB: 1\nC: 1", "vr"},
      {QuestionKind::paxos, "A1: ⟨20, x⟩\nA2: promised 22\nA3: (22, y)"},
      {QuestionKind::paxos, "(1, x), (2, x), (3, y)"},
      {QuestionKind::history, "P1: write(x,1) 0-2\nP2: read(x)=0 4-6"},
      // The comment makes the link use both of base64url's special digits.
      {QuestionKind::history, "P1: W(x)1 R(y)0\nP2: W(y)1 R(x)0 # >>> ???"},
      {QuestionKind::clocks, "P1: a b c\nP2: d e f\na -> e\nf → c\ncompare b e\ncut a e"},
      {QuestionKind::clocks},
  };
}

/// Returns the same, followed by the kinds of question that 0.4.0 added.
inline std::vector<Question> sample_linked_questions_since_040() {
  std::vector<Question> questions = sample_linked_questions();
  questions.insert(
      questions.end(),
      {{QuestionKind::logs, "A, B: 1 1\nC: 1"},
       {QuestionKind::paxos, "acceptors: K, L, M\nQ -> K, L: prepare(5)\nQ -> K: accept(5, x)\nM is down"},
       {QuestionKind::paxos, "S1: p1 a1x\nS2: p1 p2\nS3: p2"},
       {QuestionKind::history, "P1: append(x,a) 0-2\nP2: append(x,b) 3-4\nP3: read(x)=ba 5-6"},
       {QuestionKind::clocks, "P1: a b\nP2: c d\na -> d\norder c d a b\nconcurrent pairs"},
       {QuestionKind::clocks, "a: [1,0]\nb: [1,1]\ncompare a b"}});
  return questions;
}

/// Returns the same, followed by the notation that 0.5.0 added.
inline std::vector<Question> sample_linked_questions_since_050() {
  std::vector<Question> questions = sample_linked_questions_since_040();
  questions.push_back(
      {QuestionKind::logs,
       "A: va=[x, y] na=1 ld=1\nB: log=[x, w] acceptedRnd=2\nC: [x] acceptedRnd 1 promisedRnd 2",
       "omnipaxos"});
  return questions;
}

/// Returns the same, followed by the notation that 0.6.0 added.
inline std::vector<Question> sample_linked_questions_since_060() {
  std::vector<Question> questions = sample_linked_questions_since_050();
  questions.push_back({QuestionKind::history, "P1: write(x,1) 2-?\nP2: read(x)=0 4-6 read(x)=1 8-9"});
  return questions;
}

}  // namespace paxoscope::solve
