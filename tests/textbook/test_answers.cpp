// The answers for particular states, the claims about them, and their proofs.
#include "engine/answers/trial.h"
#include "tests/textbook/typed_state.h"

namespace paxoscope::test::answers_test {

using namespace typed_state;

void check_claims(Run& run, std::initializer_list<const char*> claims) {
  for (const std::string text : claims) {
    const bool negated = text.starts_with("!");
    const auto claim = parse_expectation(text.substr(negated ? 1 : 0), 1);
    REQUIRE_MESSAGE(claim, claim.error().text);
    CHECK_MESSAGE(claim_holds(run, *claim) != negated, text);
  }
  check_proofs(run, answers_of(run));
}

std::string sheet_text(const Run& run) {
  const AnswerSheet sheet = write_answer_sheet(run.world(), answers_of(run));
  std::string text;
  for (const AnswerSection& section : sheet.sections) text += section.answer + "\n";
  for (const AnswerSection& section : sheet.sections)
    for (const AnswerRow& row : section.rows) {
      text += concat(row.subject, " ", row.verdict, ". ", row.reason, "\n");
      for (const AnswerDetail& detail : row.details) text += detail.text + "\n";
    }
  for (const auto* lines : {&sheet.warnings, &sheet.assumptions})
    for (const std::string& line : *lines) text += line + "\n";
  return text;
}

void check_says(const Run& run, const char* words) {
  CHECK_MESSAGE(sheet_text(run).find(words) != std::string::npos, std::string(words), " is not in\n",
                sheet_text(run));
}

void play(Run& run, std::initializer_list<const char*> actions) {
  for (const std::string text : actions) REQUIRE_MESSAGE(run.perform(action(text)), text);
}

TEST_CASE("answers: an entry on a majority can be lost, until the leader's own entry follows it") {
  const auto before = typed("raft", 5, "S1: 1 2 4, S2: 1 2, S3: 1 2, S4: 1, S5: 1 3");
  check_claims(*before,
               {"only S1,S2,S3,S5 can win", "S4 cannot win", "!S4 can win", "safe up to 1", "!safe up to 0",
                "!safe up to 2", "entry 1.1 is safe", "entry 2.2 can be lost", "entry 2.2 can be committed",
                "entry 2.3 can be committed", "S2 votes for S5", "S1 refuses S5", "logs are possible",
                "!entry 9.9 can be lost", "!entry 9.9 is safe"});
  check_says(*before, "S1 refuses: its last term is 4, and S5's is 3.");
  check_says(*before, "Stored on S1, S2 and S3, but a quorum is not enough.");
  check_claims(
      *typed("raft", 5, "S1: 1 2 4, S2: 1 2 4, S3: 1 2 4, S4: 1, S5: 1 3"),
      {"only A,B,C can win", "safe up to 3", "entry 2.3 cannot be committed", "entry 2.3 can be lost"});
}

TEST_CASE("answers: in an even cluster, half of the servers are enough to make an entry safe") {
  check_claims(*typed("raft", 4, "A: 1 1, B: 1 1, C: 1, D: 1"), {"only A,B can win", "safe up to 2"});
  check_claims(*typed("raft", 1, "A: 1"), {"A can win", "safe up to 1"});
}

TEST_CASE("answers: terms and votes delay a win, but do not prevent it") {
  const auto run = typed("raft", 3, "A: 1 term 1, B: 1 term 2 voted C, C: 1 term 700");
  check_claims(*run,
               {"A cannot win in term 2", "A can win in term 3", "B refuses A", "C can win in term 701"});
  check_says(
      *run,
      "B refuses: both last terms are 1, and both last indexes are 1, but it has voted for C in term 2.");
  check_says(*run, "but it is already in term 700.");
  check_claims(*typed("raft", 3, "A: 1 term 1, B: 1 term 900, C: 1 term 900"), {"A can win in term 900"});
  check_claims(*typed("raft-prevote", 3, "A: 1 term 1, B: 1 term 5, C: 1 term 5"),
               {"A cannot win in term 5", "A can win in term 6"});
}

TEST_CASE("answers: a half-repaired follower can elect a server that could not win before") {
  constexpr char kLogs[] = "A: 1 2 2 4, B: 1 2 2 4, C: 1 2 5, D: 1 3, E: 1 term 6";
  const auto whole = typed("raft", 5, kLogs);
  check_claims(*whole, {"only A,B,C can win", "safe up to 2", "entry 2.3 cannot be committed"});
  check_says(*whole, "a half-repaired follower could vote for D");
  for (const bool textbook : {true, false})
    check_claims(
        *typed("raft", 5, kLogs, "message_entries = 1\n", textbook),
        {"only A,B,C can win", "safe up to 1", "entry 2.3 can be committed", "entry 2.2 can be lost"});
}

TEST_CASE("answers: a deposed leader can still append, and then win") {
  const auto run = typed("raft", 3, "A: 1 1, B: 1, C: 1");
  play(*run, {"fire C election", "deliver RequestVote C>B", "deliver RequestVote reply B>C", "isolate C"});
  check_claims(*run, {"safe up to 1", "C can win in term 3"});
  play(*run,
       {"fire A election", "fire A election", "deliver RequestVote A>B", "deliver RequestVote reply B>A"});
  while (run->world().host(2)->facts.length < 2) REQUIRE(run->step(StepUnit::event));
  REQUIRE(run->world().host(3)->facts.leads);
  // Only A and B can win now, and both have entry 2.1. But C can append an entry of term 2.
  check_claims(*run, {"only A,B can win", "safe up to 1", "entry 2.1 can be lost"});
  check_says(*run, "If C carries on in its old term, then C can win without it.");
  play(*run, {"crash C"});
  check_claims(*run, {"safe up to 2"});
  check_says(*run, "C can restart");
}

TEST_CASE("answers: an entry that is not yet on disk can be lost") {
  const auto run = typed("raft", 3, "A: 1, B: 1, C: 1", "first_leader = \"A\"\n[disk]\nlatency = \"5ms\"\n");
  run->run_until(60'000);
  play(*run, {"isolate C", "propose A x=1"});
  while (run->world().host(2)->facts.length < 2) REQUIRE(run->step(StepUnit::event));
  check_claims(*run, {"only A,B can win", "safe up to 1", "entry 2.2 can be lost"});
  run->run_until(run->now_us() + 6'000);
  check_claims(*run, {"safe up to 2"});
}

TEST_CASE("answers: a leader adopts the most recent log, or the highest ballot in each slot") {
  for (const char* protocol : {"omnipaxos", "vr"}) {
    CAPTURE(protocol);
    check_claims(*typed(protocol, 3, "A: 1 1 1, B: 1 2, C: 1"),
                 {"C can win", "C's log cannot be adopted", "A's log can be adopted", "safe up to 1",
                  "entry 3.1 can be committed", "entry 2.2 can be lost"});
    check_claims(*typed(protocol, 3, "A: 1 1 1, B: 1 accepted 2, C: 1 accepted 2"),
                 {"A's log cannot be adopted", "entry 2.1 cannot be committed"});
  }
  check_claims(*typed("multipaxos", 3, "A: 1 1 1, B: 1 2, C: 1 2"),
               {"safe up to 2", "entry 2.1 cannot be committed", "entry 3.1 can be committed",
                "entry 3.1 can be lost"});
  check_claims(
      *typed("omnipaxos", 5, "A: 1 1, B: 1 1, C: 1, D: 1, E: 1", "read_quorum = 4\nwrite_quorum = 2\n"),
      {"safe up to 2"});
  check_claims(
      *typed("omnipaxos", 5, "A: 1 1, B: 1 1, C: 1 1, D: 1, E: 1", "read_quorum = 2\nwrite_quorum = 4\n"),
      {"safe up to 1"});
}

TEST_CASE("answers: a slot after a gap can be safe") {
  check_claims(*typed("multipaxos", 3, "A: 1 - 1, B: - - 1, C: - 1"),
               {"logs are possible", "safe up to 0", "entry 3.1 is safe", "entry 2.1 can be lost"});
}

TEST_CASE("answers: a server that is down neither votes nor wins, but claims allow for its restart") {
  const auto run = typed("raft", 3, "A: 1, B: 1 1, C: 1");
  play(*run, {"crash C"});
  check_claims(*run, {"only A,B,C can win"});
  check_says(*run,
             "B. A candidate needs 2 of 3 votes. C is down, and cannot win or vote. If C restarts, A and C "
             "can win too.");
  check_says(*run, "A cannot win. In term 2 it gets only its own vote. If C restarts, A can win term 2.");
  check_says(*run, "C cannot win. C is down.");
  check_says(*run, "This assumes that C may restart.");
  CHECK(sheet_text(*run).find("C grants") == std::string::npos);
  CHECK(sheet_text(*typed("raft", 3, "A: 1, B: 1 1, C: 1 down")) == sheet_text(*run));
}

TEST_CASE("answers: which values Paxos can still choose") {
  check_claims(*typed("paxos", 3, "A: accepted 1 x, B: accepted 2 y, C: promised 2"),
               {"no value is chosen", "only x,y can be chosen", "value z cannot be chosen",
                "!any value can be chosen"});
  check_claims(*typed("paxos", 3, "A: accepted 1 x, B: accepted 2 y, C: accepted 3 y"),
               {"only y can be chosen", "value y is not chosen", "value x cannot be chosen"});
  check_claims(*typed("paxos", 3, "A: accepted 2 y, B: accepted 2 y"),
               {"value y is chosen", "!no value is chosen"});
  const auto roles = typed("paxos", 5, "C: accepted 2 new, D: promised 7",
                           "proposers = [\"A\"]\nacceptors = [\"C\", \"D\", \"E\"]\nlearners = [\"B\"]\n");
  check_claims(*roles, {"any value can be chosen", "value z can be chosen", "!only new can be chosen"});
  check_proof(*roles, answers_of(*roles), "value z can be chosen");
}

TEST_CASE("answers: an impossible Paxos state is not presented as consistent") {
  const auto run = typed("paxos", 3, "A: accepted 2 x, B: accepted 4 y, C: accepted 2 x");
  CHECK(write_answer_sheet(run->world(), answers_of(*run))
            .sections.at(0)
            .answer.starts_with("No correct run reaches"));
  check_says(*run, "Value y would violate Agreement.");
  check_says(*run, "No run can produce the typed state");
}

TEST_CASE("answers: a proof is a branch whose actions can be undone") {
  const auto run = typed("raft", 3, "A: 1 1, B: 1, C: 1");
  const uint64_t initial = run->state_hash();
  const ExamAnswers answers = answers_of(*run);
  REQUIRE(run->branches().play("proof", *proof_for_run(run->simulation(), answers, "entry 2.1 can be lost")));
  CHECK(run->branches().size() == 2);
  CHECK(run->violations().empty());
  const auto replay = start(run->scenario());
  REQUIRE(replay->load_journal(run->journal()));
  replay->seek(run->event());
  CHECK(replay->state_hash() == run->state_hash());
  while (run->can_undo()) run->undo();
  CHECK(run->branches().size() == 1);
  CHECK(run->state_hash() == initial);
  CHECK_FALSE(run->branches().play("bad", {action("crash A"), action("crash A")}));
  CHECK(run->branches().size() == 1);
  for (const char* claim :
       {"entry 1.1 can be lost", "safe up to 1", "Z9 can win", "entry 7.7 can be lost", "nonsense"})
    CHECK_FALSE(proof_for_run(run->simulation(), answers, claim));
}

TEST_CASE("answers: a bad claim is refused when the scenario is loaded") {
  const auto error = [](const char* protocol, const char* claim) {
    const auto scenario =
        load_scenario(concat("expect = \"", claim, "\"\n", source_of(protocol, 3, "S1: term 1")), "x");
    return scenario ? "" : scenario.error().text;
  };
  CHECK(error("raft", "S3 can win").empty());
  for (const char* claim : {"safe up to", "safe up to -1", "entry 3 can be lost", "entry 0.1 is safe",
                            "A can fly", "only A, can win", "A can win in term 0"})
    CHECK_MESSAGE(error("raft", claim).find("expected a claim such as") != std::string::npos, claim);
  CHECK(error("raft", "S4 can win").find("there is no server 'S4'") != std::string::npos);
  CHECK(error("raft", "value x is chosen").find("applies to none") != std::string::npos);
  CHECK(error("vr", "B votes for A").find("applies to none") != std::string::npos);
  CHECK(error("register", "safe up to 1").find("applies to none") != std::string::npos);
}

TEST_CASE("answers: the built-in scenarios have answers, or a reason why not") {
  int answered = 0, reconfiguring = 0;
  for (const char* id :
       {"raft-replace-one", "replace-one", "raft-snapshot", "snapshot", "learner", "figure-8"}) {
    CAPTURE(id);
    const auto run = start(load_file(id));
    while (run->step(StepUnit::narration)) {
      const auto answers = exam_answers(run->world(), run->simulation().state().chosen);
      ++(answers ? answered : reconfiguring);
      if (!answers) continue;
      for (const World::Host& host : run->world().hosts())
        CHECK(answers->safe_up_to >= host.storage().facts().decided);
      CHECK_FALSE(sheet_text(*run).empty());
    }
  }
  CHECK(answered > 15);
  CHECK(reconfiguring > 0);
}

}  // namespace paxoscope::test::answers_test
