// Solve's answers about logs and Paxos acceptors. test_answers_search.cpp proves on the real replicas that
// comparing quorums is enough, so the oracles here only enumerate quorums.
#include <set>

#include "solve/solution_runs.h"
#include "solve/solve.h"
#include "tests/textbook/typed_state.h"

namespace paxoscope::test::solve_servers_test {

using namespace typed_state;
using solve::QuestionKind;
using solve::Solution;
using Names = std::set<std::string>;

Solution solved(const solve::Question& question) {
  Result<Solution> solution = solve::solve_question(question, solve::Depth::answers);
  REQUIRE_MESSAGE(solution, solution.error().text);
  return std::move(*solution);
}

bool says(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

/// Returns the sets of a bare majority of `servers` without those in `down`. Server i is bit i.
std::vector<uint32_t> quorums(size_t servers, uint32_t down) {
  std::vector<uint32_t> all;
  for (uint32_t set = 0; set < 1U << servers; ++set)
    if ((set & down) == 0 && count_of(set) == servers / 2 + 1) all.push_back(set);
  return all;
}

/// Returns the members of `quorum` with the highest key.
template <class Key>
std::vector<size_t> best_in(uint32_t quorum, const std::vector<Key>& keys) {
  std::vector<size_t> best;
  for (size_t i = 0; i < keys.size(); ++i) {
    if ((quorum >> i & 1U) == 0 || (!best.empty() && keys[i] < keys[best[0]])) continue;
    if (!best.empty() && keys[i] > keys[best[0]]) best.clear();
    best.push_back(i);
  }
  return best;
}

/// Plays each run that the answer offers from its scenario's text, and checks that it ends as claimed.
size_t check_runs(const solve::Question& question, const solve::Answer& answer) {
  for (const solve::RunOffer& offer : answer.runs) {
    CAPTURE(offer.claim);
    const Result<ProofRun> proof = solve::find_run(question, offer.claim);
    REQUIRE_MESSAGE(proof, proof.error().text);
    const auto run = start(load(proof->scenario.edited_source));
    const ExamAnswers before = answers_of(*run);
    REQUIRE(run->branches().play("proof", proof->moves));
    CHECK(has_come_true(*parse_answer_claim(offer.claim), before, run->world()));
    for (const Violation& violation : run->violations())
      FAIL_CHECK(violation.check << ": " << violation.text);
    if (answer.topic != solve::Topic::winners && answer.topic != solve::Topic::next_proposal) continue;
    for (const InitialLog& log : proof->scenario.world.initial_logs)
      if (log.is_down) CHECK(run->world().host(log.server)->starts == 1);
  }
  return answer.runs.size();
}

TEST_CASE("solve logs: the longest log loses, and an entry on four servers is not safe") {
  const solve::Question question{
      .text = "S1: 1 1 2 2 2 2\nS2: 1 1 2\nS3: 1 1 2 4\nS4: 1 1 3 3\nS5: 1 1 2 4 4 down"};
  const Solution solution = solved(question);
  CHECK(solution.understood == "5 servers, terms 1 to 4, S5 is down");
  CHECK(solution.answers[0].verdict == "Yes");
  const solve::Answer &winners = solution.answers[1], &safe = solution.answers[2];
  CHECK(winners.verdict == "S3 or S4");
  CHECK(winners.reason.ends_with("it ends in term 2, so S3 and S4 refuse. If S5 restarts, it can win too."));
  CHECK(winners.evidence.notes[3].detail == "S1, S2, S4");
  CHECK(winners.runs.at(0).label == "S4 wins");
  CHECK(safe.verdict == "Indexes 1 and 2");
  CHECK(says(safe.reason,
             "S4 can win without the entry of term 2 at index 3 and can overwrite it, although 4"));
  CHECK(check_runs(question, winners) + check_runs(question, safe) == 8);
  CHECK(solve::solve_question(question, solve::Depth::questions)->answers.at(1).verdict.empty());
}

TEST_CASE("solve logs: the text alone sets the servers of a link") {
  const solve::Question question{.text = "S1: 1\nS2: 1\nS5: 1 1", .is_stored = true};
  const Solution solution = solved(question);
  CHECK(solution.understood == "3 servers, term 1");
  CHECK(solution.warning.starts_with("line 3: S3 has no line"));
  CHECK(check_runs(question, solution.answers[1]) == 3);
  CHECK(solved({.text = "leader 1 1\n(a) 1\n(b) 1"}).diagram.rows.at(0).name == "leader");
  std::string offered;
  for (const solve::LogProtocol& protocol : solve::log_protocols()) append_item(offered, ", ", protocol.name);
  CHECK(offered == "Raft, OmniPaxos, Multi-Paxos, VR");
}

TEST_CASE("solve logs: an impossible state casts doubt on the other answers") {
  const Solution solution = solved({.text = "S1: 1 3\nS2: 2 3\nS3: 1"});
  CHECK(solution.answers[0].verdict == "No");
  CHECK(solution.answers[0].reason.starts_with("Log Matching"));
  CHECK(says(solution.answers[1].details.at(0), "may not hold"));
  // Index 2 would be safe without index 1, and a proposer could send y although x is chosen.
  CHECK(solution.answers[2].verdict == "Not answered");
  const Solution paxos = solved({QuestionKind::paxos, "A: p1 a1x p2 a2y\nB: p1 a1x\nC: p2"});
  CHECK(paxos.answers[1].verdict == "x is chosen");
  CHECK(paxos.answers[2].verdict == "Not answered");
  CHECK(solution.answers[1].runs.empty());
}

TEST_CASE("solve logs: OmniPaxos's own terms are read, and the log with the highest acceptedRnd is adopted") {
  const auto omnipaxos = [](const char* text) { return solved({.text = text, .protocol = "omnipaxos"}); };
  for (const char* text :
       {"A: va=[x, y, z], na=1, ld=1\nB: va=[x, w], na=2, ld=1\nC: va=[x], na=1, ld=0",
        "A: log=[x,y,z] acceptedRnd=1 decidedIdx=1\nB: acceptedRnd 2 decidedIdx 1 [x, w]\nC: [x] acceptedRnd "
        "1",
        "Server | n_a | v_a | l_d\nA | 1 | <x,y,z> | 1\nB | 2 | <x,w> | 1\nC | 1 | <x> | 0"}) {
    CAPTURE(std::string(text));
    const Solution solution = omnipaxos(text);
    CHECK(solution.plain == std::vector<std::string>{"A: 1:x 1:y 1:z accepted 1 decidedIdx 1",
                                                     "B: 1:x 2:w accepted 2 decidedIdx 1",
                                                     "C: 1:x accepted 1"});
    CHECK(solution.answers[0].verdict == "Yes");
    CHECK(solution.answers.at(3).verdict == "That of A or B, depending on the quorum");
    CHECK(
        solution.answers[3].details ==
        std::vector<std::string>{"It adopts the log of A (ballot 1, length 3) from {A, C}.",
                                 "It adopts the log of B (ballot 2, length 2) from one of {A, B}, {B, C}."});
  }
  CHECK(omnipaxos("A: 1 1 1\nB: 1 acceptedRnd 2\nC: 1 down").answers[3].verdict == "That of B");
  CHECK(omnipaxos("A: va=[5,3] na=1\nB: va=[] na=0 ld=0").plain ==
        std::vector<std::string>{"A: 1:c5 1:c3 accepted 1", "B: empty"});
  CHECK(omnipaxos("A: [x, y] na=1 ld=2\nB: [x] na=1\nC: [x] na=1")
            .answers[0]
            .reason.starts_with("Agreement: A has decided index 2."));
  CHECK(solved({.text = "Ld: 1 1\nF1: 1"}).plain.at(0) == "Ld: 1 1");
  CHECK(!solve::solve_question({.text = "A: 1 decidedIdx 1"}, solve::Depth::questions));
  CHECK(!solve::solve_question({.text = "A: 1 decidedIdx 2", .protocol = "omnipaxos"},
                               solve::Depth::questions));
}

TEST_CASE("solve logs: logs that need a leader without entries are not called impossible") {
  const solve::Question question{QuestionKind::logs, "A: 1 1\nB: 1 1\nC: 1 2"};
  const solve::Answer answer = solved(question).answers[0];
  CHECK(answer.verdict == "Only if a term above 2 has begun");
  CHECK(says(answer.details.at(0), "the answer is No. Leader Completeness"));
  CHECK(solve::find_run(question, answer.runs.at(0).claim));
  CHECK(solved({QuestionKind::logs, "A: 1 1 term 2\nB: 1 1 term 2\nC: 1 2"}).answers[0].verdict == "No");
}

TEST_CASE("solve logs and Paxos: an error names its line") {
  const auto error = [](const solve::Question& question) {
    const Result<Solution> solution = solve::solve_question(question, solve::Depth::questions);
    return solution ? "" : solution.error().text;
  };
  CHECK(error({.text = "S1: 1\n\nS2: 1 - 2"}) ==
        "line 3: a log in Raft cannot have a hole, but S2's has one at index 2");
  CHECK(
      error({.text = "S1: 1\nS2: 1 voted S3"}).starts_with("line 2: S2 voted for a server that has no line"));
  CHECK(error({QuestionKind::paxos, "A1: (1, x)\nA2: 5"}).starts_with("line 2: say what A2 has promised"));
  CHECK(error({.text = " \n"}).starts_with("type a line"));
  CHECK(error({.text = "A: 1", .protocol = "pbft"}).starts_with("logs cannot be typed"));
}

/// Returns what was understood, or the error.
std::string reading_of(const solve::Question& question) {
  const Result<Solution> solution = solve::solve_question(question, solve::Depth::questions);
  return solution ? solution->understood : solution.error().text;
}

TEST_CASE("solve logs: last entries are not mistaken for logs of two entries") {
  for (const char* text :
       {"A (2, 6)\nB (4, 5)\nC (2, 8)", "S1: (1,4), S2: (1,6), S3: down", "A: [2, 6]\nB: [4, 5]",
        "N1\t20\t4\nN2\t21\t5\nN3\t3\t3", "A: last term 2, last index 6", "A: lastLogTerm=2",
        "A: last term 2\nB: last term 4", "| Server | Last log term | Last log index |\n| A | 2 | 6 |",
        "The last entries\nA 2 6\nB 4 5"})
    CHECK_MESSAGE(reading_of({.text = text}).starts_with("line 1: this may give only each server's last"),
                  std::string(text));
  for (const char* text :
       {"A: 1 2\nB: 2 1", "A: [1, 1]\nB: [1, 2]", "A: (1, 2)\nB: (1, 2, 2)", "A: (1,1) (2,1)\nB: (1,1) (2,2)",
        "A: <1,1>\nB: <1,2>", "A: 1.2 2.1\nB: 1.2 2.1", "Is the last entry safe?\nA: 1 1 2\nB: 1 1",
        "Is the last entry safe?\nA: 1 2\nB: 1 2"})
    CHECK_MESSAGE(reading_of({.text = text}).starts_with("2 servers"), std::string(text));
  CHECK(reading_of({.text = "A: 2 1\nB: 3 1", .protocol = "multipaxos"}).starts_with("2 servers"));
}

TEST_CASE("solve Paxos: labelled states need no names, and an error names the line at fault") {
  const auto reading = [](const char* text) { return reading_of({QuestionKind::paxos, text}); };
  for (const char* text : {"(n=6, v=\"x\"), none, (n=3, v=\"y\")", "(v=x, n=6)\n(v=y, n=3)\nempty",
                           "(np=6, na=6, va=x), (np=3, na=3, va=y), empty"})
    CHECK(reading(text) == "3 acceptors, ballots 3 to 6, values x and y");
  CHECK(reading("A: accepted y in ballot (4, 2)\nB: nothing").starts_with("line 1: either number"));
  CHECK(reading("A: value y\nB: nothing").starts_with("line 1: write A's value with its ballot"));
}

TEST_CASE("solve Paxos: a value that only later ballots hide may be chosen already") {
  const auto verdict = [](const char* text) {
    return solved({QuestionKind::paxos, text}).answers[1].verdict;
  };
  CHECK(verdict("(1, x), (1, x), empty") == "x is chosen");
  CHECK(verdict("(1, x), (2, x), empty") == "None for certain; only x can be");
  CHECK(verdict("(1, x), (1, x), empty, empty") == "None yet; only x can be");
  CHECK(verdict("(1, x), (2, y), empty") == "None yet; x or y can still be");
  CHECK(verdict("(1, x), empty, empty") == "None yet; any value can still be");
}

TEST_CASE("solve logs: a single log needs no name") {
  for (const char* text : {"2 2 5 4", "[2, 2, 5, 4]\n", "Log: 2 2 5 4", "index 1 2 3 4\nterm  2 2 5 4",
                           "| Index | 1 | 2 | 3 | 4 |\n| Term | 2 | 2 | 5 | 4 |"}) {
    const Solution solution = solved({.text = text});
    CHECK(solution.answers[0].reason.ends_with("4 follows 5 at index 4."));
    CHECK(solution.warning.starts_with("A was read as the whole cluster"));
  }
  CHECK(solved({.text = "2 2 5"}).answers[0].verdict == "Yes");
  for (const char* text : {"1 2\n1 1", "index 1 2 4\nterm 1 1 2", "S1: 1\nterm 2\nterm 3", "pear", "(3) 1 1"})
    CHECK_MESSAGE(!solve::solve_question({.text = text}, solve::Depth::questions), std::string(text));
}

TEST_CASE("solve Paxos: acceptances that later steps replace still count") {
  const auto verdicts = [](const char* text) {
    const Result<Solution> solution =
        solve::solve_question({QuestionKind::paxos, text}, solve::Depth::answers);
    return solution ? concat(solution->answers[0].verdict, "; ", solution->answers[1].verdict)
                    : solution.error().text;
  };
  for (const char* text :
       {"A: p4 a4vA p7 a7vB\nB: p4 a4vA\nC: p7 a7vB", "A: P4.2 A4.2vA P4.3 A4.3vB\nB: P4.2 A4.2vA\nC: P4.3",
        "A: prepare(4), accept(4, vA), prepare(7), accept(7, 5)\nB: promise(4) accept(4, vA)\nC: prepare 7"})
    CHECK(verdicts(text) == "No; vA is chosen");
  CHECK(verdicts("A: p4 a4x p7 a7x\nB: p4 a4x\nC: p7") == "Yes; x is chosen");
  CHECK(verdicts("A: p4 a4x p7\nB: p4 p7 a7x\nC:") == "Yes; None yet; only x can be");
  CHECK(verdicts("A: p1 a1x\nB:\nC:").starts_with("No;"));
  CHECK(verdicts("A: p4 a4x\nB: p4 p7 a4x\nC: p7").starts_with("line 2: 'a4x' follows a higher promise"));
  CHECK(verdicts("A: p4 a4x\nB: (4, x)").starts_with("line 2: write what B has accepted as a step"));
}

TEST_CASE("solve Paxos: typed steps agree with an enumeration of quorums") {
  Rng rng(72);
  size_t counts[2] = {};
  for (uint64_t round = 0; round < effort(40'000, 4'000, 600); ++round) {
    const size_t acceptors = 3 + rng.below(3);
    std::vector<std::string> lines(acceptors), value_in = {""};
    Terms accepted(acceptors);
    bool is_possible = true;
    std::string chosen, text;
    for (uint32_t ballot = 1; ballot <= 3; ++ballot) {
      const std::string value = value_in.emplace_back(rng.below(2) == 0 ? "x" : "y");
      const auto promisers = static_cast<uint32_t>(1 | rng.below(32) | rng.below(32));
      const auto takers = static_cast<uint32_t>(rng.below(1U << acceptors));
      bool is_allowed = takers == 0;
      for (const uint32_t quorum : quorums(acceptors, ~promisers)) {
        const uint32_t highest = accepted[best_in(quorum, accepted)[0]];
        is_allowed |= highest == 0 || value_in[highest] == value;
      }
      is_possible &= is_allowed;
      if (chosen.empty() && count_of(takers) > acceptors / 2) chosen = value;
      for (size_t i = 0; i < acceptors; ++i) {
        if ((promisers >> i & 1U) != 0) lines[i] += concat(" p", ballot);
        if ((takers >> i & 1U) == 0) continue;
        lines[i] += concat(" a", ballot, value);
        accepted[i] = ballot;
      }
    }
    for (size_t i = 0; i < acceptors; ++i) text += concat("S", i + 1, ":", lines[i], "\n");
    INFO(text);
    const Solution solution = solved({QuestionKind::paxos, text});
    CHECK(solution.answers[0].verdict == (is_possible ? "Yes" : "No"));
    CHECK(solution.answers[1].verdict.starts_with(chosen.empty() ? "None yet" : chosen + " is chosen"));
    ++counts[is_possible ? 1 : 0];
  }
  CHECK(std::min(counts[0], counts[1]) > 100);
}

TEST_CASE("solve logs: winners and safe entries agree with an enumeration of quorums, and the runs replay") {
  Rng rng(70);
  size_t runs = 0;
  for (uint64_t round = 0; round < effort(40'000, 4'000, 1'200); ++round) {
    const std::string protocol = solve::log_protocols()[round % 4].id;
    const bool has_slots = protocol == "multipaxos";
    const size_t servers = 1 + rng.below(6);
    std::vector<Terms> logs = random_history(rng, servers, 3, protocol != "raft");
    const auto down = static_cast<uint32_t>(rng.below(64) & rng.below(64));
    std::string text;
    std::vector<std::pair<uint32_t, size_t>> ranks;
    for (size_t i = 0; i < servers; ++i) {
      text += concat("S", i + 1, ":");
      for (uint32_t& term : logs[i]) {
        if (has_slots && rng.below(5) == 0) term = 0;
        text += term == 0 ? " -" : concat(" ", term);
      }
      text +=
          concat(round % 5 == 0 ? concat(" term ", 3 + rng.below(3)) : "", (down >> i & 1U) == 0 ? "\n"
                                                                           : logs[i].empty() ? " empty down\n"
                                                                                             : " down\n");
      ranks.emplace_back(logs[i].empty() ? 0 : logs[i].back(), logs[i].size());
    }
    INFO(concat(protocol, "\n", text));
    const solve::Question question{.text = text, .protocol = protocol};
    const Solution solution = solved(question);

    uint32_t winners = 0, shown = 0;
    for (const uint32_t quorum : quorums(servers, down))
      for (const size_t best : best_in(quorum, ranks)) winners |= has_slots ? quorum : 1U << best;
    for (size_t i = 0; i < servers; ++i) {
      if (solution.answers[1].evidence.notes.at(i).tone == AnswerTone::yes) shown |= 1U << i;
      if (solution.answers.size() > 3)
        CHECK(says(solution.answers[3].verdict, concat("S", i + 1)) == ((winners >> i & 1U) != 0));
      if (protocol == "raft")
        CHECK(says(solution.answers[1].verdict, concat("S", i + 1)) == ((winners >> i & 1U) != 0));
    }
    CHECK(shown == winners);

    REQUIRE(solution.answers[2].evidence.marks.size() == solution.diagram.items.size());
    for (const solve::ItemMark& mark : solution.answers[2].evidence.marks) {
      const solve::DiagramItem& item = solution.diagram.items[mark.item];
      Terms slot;
      for (const Terms& log : logs) slot.push_back(item.begin < log.size() ? log[item.begin] : 0);
      bool kept = false, lost = false;
      for (const uint32_t quorum : quorums(servers, 0))
        for (const size_t best : has_slots ? best_in(quorum, slot) : best_in(quorum, ranks))
          (slot[best] == slot[item.row] ? kept : lost) = true;
      CHECK(mark.tone == (!kept ? AnswerTone::no : lost ? AnswerTone::maybe : AnswerTone::yes));
    }
    if (round % 7 == 0)
      runs += check_runs(question, solution.answers[1]) + check_runs(question, solution.answers[2]);
  }
  CHECK(runs > 200);
}

TEST_CASE("solve logs: the safety answer has a caveat whenever single entries would change it") {
  Rng rng(73);
  size_t changed = 0;
  for (uint64_t round = 0; round < effort(2'000, 400, 200); ++round) {
    const size_t servers = 5 + round % 5;
    std::vector<Terms> logs = random_history(rng, servers, 6, false);
    // Few random states depend on a half-repaired follower, so some begin like one that does.
    if (round % 2 == 0) {
      logs = {{1, 2, 2, 4}, {1, 2, 2, 4}, {1, 2, 5}, {1, 3}, {1}};
      while (logs.size() < servers) logs.push_back(Terms(logs[rng.below(5)]));
      Terms& one = logs[rng.below(servers)];
      if (one.back() > 2) one.insert(one.end(), rng.below(3), Terms::value_type{one.back()});
    }
    std::string text;
    for (size_t i = 0; i < servers; ++i) text += line_of(i, logs[i]) + "; ";
    INFO(text);
    const ExamAnswers whole = answers_of(*typed("raft", servers, text));
    const ExamAnswers single = answers_of(*typed("raft", servers, text, "message_entries = 1\n"));
    if (whole.safe_up_to == single.safe_up_to) continue;
    ++changed;
    CHECK(says(solved({.text = text}).answers[2].details.back(), "If it carried only one"));
  }
  CHECK(changed > 20);
}

TEST_CASE("solve Paxos: values and proposals agree with an enumeration of quorums, and the runs replay") {
  Rng rng(71);
  size_t runs = 0;
  for (uint64_t round = 0; round < effort(40'000, 4'000, 1'200); ++round) {
    const size_t acceptors = 1 + rng.below(6);
    const auto down = static_cast<uint32_t>(rng.below(64) & rng.below(64));
    std::vector<std::string> value_in = {"any"};  // By ballot. Without one, a proposer is free.
    while (value_in.size() < 4) value_in.push_back(concat("v", rng.below(3)));
    Terms ballots;
    std::string text;
    for (size_t i = 0; i < acceptors; ++i) {
      const uint32_t ballot = ballots.emplace_back(rng.below(4));
      text += concat("A", i + 1, ": ", round % 3 == 0 ? concat("promised ", ballot + rng.below(3), " ") : "",
                     ballot == 0 ? "empty" : concat("(", ballot, ", ", value_in[ballot], ")"),
                     (down >> i & 1U) != 0 ? " down\n" : "\n");
    }
    INFO(text);
    const solve::Question question{QuestionKind::paxos, text};
    const Solution solution = solved(question);
    const solve::Answer &chosen = solution.answers[1], &next = solution.answers[2];

    Names possible, proposed, decided;
    for (const uint32_t quorum : quorums(acceptors, 0)) {
      const std::vector<size_t> best = best_in(quorum, ballots);
      const std::string& value = value_in[ballots[best[0]]];
      possible.insert(value);
      if (best.size() == count_of(quorum) && value != "any") decided.insert(value);
      if ((quorum & down) != 0) continue;
      proposed.insert(value);
      std::string members;
      for (const ServerId id : servers_in(quorum)) append_item(members, ", ", "A", id);
      for (const std::string& line : next.details)
        if (says(line, "promises from") && !says(line, " more."))
          CHECK(says(line, concat("{", members, "}")) == says(line, value));
    }
    CHECK(chosen.verdict.ends_with("is chosen") == !decided.empty());
    const bool is_contradictory = !decided.empty() && !proposed.empty() && proposed != decided;
    const Names expected = !decided.empty() ? decided : possible.contains("any") ? Names{"any"} : possible;
    for (const std::string value : {"v0", "v1", "v2", "any"}) {
      const std::string word = value == "any" ? "ny value" : value;
      CHECK(says(chosen.verdict, word) == expected.contains(value));
      CHECK(says(next.verdict, word) == (proposed.contains(value) && !is_contradictory));
    }
    if (round % 7 == 0) runs += check_runs(question, chosen) + check_runs(question, next);
  }
  CHECK(runs > 100);
}

}  // namespace paxoscope::test::solve_servers_test
