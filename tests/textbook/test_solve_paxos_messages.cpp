// Paxos questions that list the proposers' messages.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/rng.h"
#include "tests/effort.h"
#include "tests/textbook/typed_question.h"

namespace paxoscope::test::solve_paxos_messages_test {

using typed_question::solved;
using typed_question::verdicts;
constexpr solve::QuestionKind kPaxos = solve::QuestionKind::paxos;

TEST_CASE("solve Paxos: each message gets its replies and rejections") {
  const solve::Solution solution = solved({kPaxos,
                                           "acceptors: K, L, M\nQ -> all: prepare(5)\nQ -> K, L: accept(5, "
                                           "oak)\nK is down\nR -> K, L, M: prepare(6)\n"
                                           "Q -> M: accept(5, oak)"})
                                       .value();
  CHECK(verdicts(solution) == "Yes; oak is chosen; oak; 1 rejection");
  CHECK(solution.warning.empty());
  CHECK(solution.answers[3].details.at(2) ==
        "R -> K, L, M: prepare(6). K is down. L replies promise(6, (5, oak)). M replies promise(6, none). "
        "With all "
        "these promises, R must propose oak.");
  CHECK(solution.answers[3].details.at(3).starts_with(
      "Q -> M: accept(5, oak). M rejects it, having promised 6."));
  CHECK(verdicts(solved({kPaxos, "K: prepare(3) prepare(7) accept(3,red)\nL, M: prepare(3) accept(3,red)"})
                     .value()) == "Yes; red is chosen; red; 1 rejection");
}

TEST_CASE("solve Paxos: messages are told from an acceptor's steps, and a rejected Prepare is no promise") {
  using typed_question::understood;
  CHECK(understood(kPaxos, "1. Prepare(n=1) from P to {A,B}\nA, B reply promise(1)\nA and B are down",
                   /*is_stored=*/true) ==
        "acceptors: A, B | P -> A, B: prepare(1) | A, B are down [2: A, B reply promise(1)]");
  CHECK(understood(kPaxos, "acceptors: L, F1\nprepare(1) from L to L, F1 and accept(1, x) from L to F1") ==
        "acceptors: L, F1 | L -> L, F1: prepare(1) | L -> F1: accept(1, x)");
  CHECK(understood(kPaxos, "A -> p1 prepare(2)\nB: prepare(1) -> a1x") ==
        "A: prepare(1) prepare(2) | B: prepare(1) accept(1, x)");
  CHECK(solved({kPaxos, "A: accept(1,x) prepare(1)\nB: prepare(1) accept(1,x)\nC:"})
            .value()
            .answers[0]
            .verdict == "No");
  std::string many = "A-I:";
  for (int i = 0; i < 30; ++i) many += " a1x";
  CHECK(understood(kPaxos, many).starts_with("the acceptors receive more than 200 messages"));
}

TEST_CASE("solve Paxos: a message that cannot be read is refused with its line") {
  for (const auto& bad : std::initializer_list<std::pair<const char*, const char*>>{
           {"Q -> K: prepare(2) (lost)", "'prepare(2) (lost)' is not understood"},
           {"Q -> K: accept(2)", "'accept(2)' is not understood"},
           {"Q -> K: accept(2, ?)", "'?)' is not understood"},
           {"Q -> K: prepare(0)", "the ballot '0' must be"},
           {"Q -> K: commit(1, x)", "'commit(1, x)' is not understood"},
           {"There are five acceptors", "'There are five acceptors' is not understood"},
           {"K: (1, x)", "'K: (1, x)' is not understood"},
           {"Q crashes", "no message names this server"},
           {"Q -> K, L except M: prepare(2)", "'except' is not read as an acceptor"},
           {"Q -> K, L ONLY: prepare(2)", "'ONLY' is not read as an acceptor"},
           {"prepare(2) from Q to K 2. prepare(3) from R to K", "'2' is not read as an acceptor"},
           {"K responds ok but L is down", "'responds ok but L is down' is not understood"},
           {"Q -> K, K: prepare(2)", "K is named twice"},
           {"R -> K: accept(1, x)", "Q has already used this ballot"},
           {"acceptors: K, L", "name the acceptors once, above the messages"}}) {
    const std::string error = typed_question::understood(kPaxos, concat("Q -> K: prepare(1)\n", bad.first));
    CHECK_MESSAGE(error.starts_with(concat("line 2: ", bad.second)), error);
  }
}

/// Paxos as its papers state it, on the history of messages alone.
struct Oracle {
  using Proposal = std::pair<uint32_t, std::string>;

  explicit Oracle(size_t count) : acceptors(count), promised(count), accepted(count) {}

  /// Returns whether some majority of the promises so far lets the proposer send this.
  [[nodiscard]] bool allows(const Proposal& proposal) {
    const std::map<size_t, Proposal>& reports = promises[proposal.first];
    for (uint32_t quorum = 0; quorum < 1U << acceptors; ++quorum) {
      Proposal highest;
      size_t members = 0;
      for (const auto& [acceptor, report] : reports) {
        if ((quorum >> acceptor & 1U) == 0) continue;
        highest = std::max(highest, report);
        ++members;
      }
      if (members > acceptors / 2 && (highest.first == 0 || highest.second == proposal.second)) return true;
    }
    return false;
  }

  void receive(size_t acceptor, const Proposal& request) {
    const auto& [ballot, value] = request;
    if (value.empty() ? ballot <= promised[acceptor] : ballot < promised[acceptor]) return void(++rejections);
    promised[acceptor] = ballot;
    if (value.empty()) return void(promises[ballot][acceptor] = accepted[acceptor]);
    accepted[acceptor] = request;
    holders[request].insert(acceptor);
    if (holders[request].size() > acceptors / 2) chosen.insert(value);
  }

  size_t acceptors;
  std::vector<uint32_t> promised;
  std::vector<Proposal> accepted;
  std::map<uint32_t, std::map<size_t, Proposal>> promises;
  std::map<Proposal, std::set<size_t>> holders;
  std::set<std::string> chosen;
  size_t rejections = 0;
};

TEST_CASE("solve Paxos: random messages agree with an enumeration of quorums") {
  Rng rng(92);
  size_t counts[2] = {};
  for (uint64_t round = effort(30'000, 2'000, 400); round > 0; --round) {
    Oracle oracle(3 + rng.below(3));
    std::string text = "acceptors: A1";
    for (size_t i = 1; i < oracle.acceptors; ++i) text += concat(", A", i + 1);
    std::map<uint32_t, std::string> sent;  // By ballot. It is empty until the first Accept.
    bool is_possible = true;
    for (uint64_t messages = 2 + rng.below(7); messages > 0; --messages) {
      Oracle::Proposal request{1 + rng.below(3), ""};
      if (sent.contains(request.first) && rng.below(5) != 0) {
        std::string& value = sent[request.first];
        request.second = !value.empty() && rng.below(8) != 0 ? value : rng.below(2) == 0 ? "x" : "y";
        is_possible &= value.empty() ? oracle.allows(request) : value == request.second;
        value = request.second;
      }
      sent.try_emplace(request.first);
      const uint64_t receivers = rng.below(32) | rng.below(32) | 1U << rng.below(3);
      text += concat("\nP", request.first, " ->");
      for (size_t i = 0; i < oracle.acceptors; ++i) {
        if ((receivers >> i & 1U) == 0) continue;
        text += concat(" A", i + 1);
        oracle.receive(i, request);
      }
      text += request.second.empty() ? concat(": prepare(", request.first, ")")
                                     : concat(": accept(", request.first, ", ", request.second, ")");
    }
    INFO(text);
    const solve::Solution solution = solved({kPaxos, text}).value();
    REQUIRE(solution.answers[0].verdict == (is_possible ? "Yes" : "No"));
    CHECK(solution.answers[3].verdict.starts_with(oracle.rejections == 0 ? "No "
                                                                         : concat(oracle.rejections, " ")));
    if (is_possible)
      CHECK(solution.answers[1].verdict.starts_with(
          oracle.chosen.empty() ? "None yet" : *oracle.chosen.begin() + " is chosen"));
    ++counts[is_possible ? 1 : 0];
  }
  CHECK(std::min(counts[0], counts[1]) > 50);
}

}  // namespace paxoscope::test::solve_paxos_messages_test
