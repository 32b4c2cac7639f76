// Runs that start from typed logs, for the tests of their answers.
#pragma once

#include <string>
#include <vector>

#include "base/rng.h"
#include "base/text.h"
#include "engine/answers/answer_sheet.h"
#include "engine/answers/running_servers.h"
#include "engine/run/proof_branch.h"
#include "tests/lab/fixture.h"

namespace paxoscope::test::typed_state {

using Terms = std::vector<uint32_t>;

/// `more` continues the [cluster] table.
inline std::string source_of(const std::string& protocol, size_t servers, const std::string& logs,
                             const std::string& more = "", bool textbook = true) {
  return concat("title = \"Typed\"\nprotocols = [\"", protocol,
                "\"]\nduration = \"60s\"\n[options]\ntextbook = ", textbook ? "true" : "false",
                "\n[cluster]\nservers = ", servers, "\nlogs = \"", logs, "\"\n", more);
}

inline std::unique_ptr<Run> typed(const std::string& protocol, size_t servers, const std::string& logs,
                                  const std::string& more = "", bool textbook = true) {
  return start(load(source_of(protocol, servers, logs, more, textbook)));
}

inline ExamAnswers answers_of(const Run& run) {
  Result<ExamAnswers> answers = exam_answers(run.world(), run.simulation().state().chosen);
  REQUIRE_MESSAGE(answers, answers.error().text);
  return std::move(*answers);
}

inline std::string line_of(size_t position, const Terms& log) {
  std::string text = server_label(static_cast<ServerId>(position + 1)) + ":";
  for (const uint32_t term : log) text += concat(" ", term);
  return text;
}

/// Returns the logs after a few leaders with a majority have each reached some followers. With `whole`, a
/// follower that is reached receives all the old entries and at least one of the leader's own.
inline std::vector<Terms> random_history(Rng& rng, size_t servers, uint32_t terms, bool whole) {
  std::vector<Terms> logs(servers);
  const auto end_of = [](const Terms& log) { return std::pair(log.empty() ? 0 : log.back(), log.size()); };
  for (uint32_t term = 1; term <= terms; ++term) {
    const auto can_win = [&](const Terms& one) {
      return 2 * static_cast<size_t>(
                     std::count_if(logs.begin(), logs.end(),
                                   [&](const Terms& voter) { return end_of(voter) <= end_of(one); })) >
             servers;
    };
    size_t leader = rng.below(servers);
    while (!can_win(logs[leader])) leader = rng.below(servers);
    const size_t old = logs[leader].size();
    logs[leader].insert(logs[leader].end(), whole || rng.below(5) != 0 ? 1 + rng.below(3) / 2 : 0, term);
    const uint64_t reach = 1 + rng.below(3);
    for (Terms& follower : logs) {
      if (&follower == &logs[leader] || rng.below(6) >= reach || logs[leader].empty()) continue;
      Terms sent = logs[leader];
      const size_t least = whole ? old + 1 : 1;
      if (rng.below(2) == 0) sent.resize(least + rng.below(sent.size() + 1 - least));
      if (sent.size() > follower.size() || !std::equal(sent.begin(), sent.end(), follower.begin()))
        follower = sent;
    }
  }
  return logs;
}

/// Opens the proof of `text` as a branch, checks on the run itself that it ends as claimed, and removes it.
inline void check_proof(Run& run, const ExamAnswers& answers, const std::string& text) {
  CAPTURE(text);
  const Result<Moves> moves = proof_for_run(run.simulation(), answers, text);
  REQUIRE_MESSAGE(moves, moves.error().text);
  const AnswerClaim claim = *parse_answer_claim(text);
  const uint64_t before = run.state_hash();
  const ExamAnswers running = answers_without_restarts(run.world(), answers);
  REQUIRE(run.branches().play(text, *moves));
  const World& world = run.world();
  if (claim.kind == AnswerKind::can_win || claim.kind == AnswerKind::log_adopted) {
    const ServerId id = *parse_server(claim.names[0]);
    CHECK(world.host(id)->facts.leads > answers.holdings.of(id).rank.epoch);
    if (answers.holdings.rule == RecoveryRule::by_votes)
      CHECK(world.host(id)->facts.leads.number ==
            (contains(winners_of(running), id) ? running : answers).candidacy_of(id)->earliest.term);
    for (LogIndex i = answers.holdings.base + 1;
         claim.kind == AnswerKind::log_adopted && i <= answers.holdings.of(id).rank.length; ++i)
      CHECK(world.host(id)->storage().identity(i) == answers.holdings.of(id).at(i).identity);
  } else if (claim.kind == AnswerKind::entry_lost || claim.kind == AnswerKind::entry_committed) {
    int holders = 0, committers = 0;
    for (const ServerId id : servers_in(answers.holdings.voters)) {
      const World::Host& host = *world.host(id);
      if (host.storage().identity(claim.index) != answers.entry(claim.index, claim.term)->entry.identity)
        continue;
      ++holders;
      committers += host.facts.decided >= claim.index;
    }
    CHECK((claim.kind == AnswerKind::entry_lost ? holders == 0 : committers > 0));
  } else {
    const ChosenLog& chosen = run.simulation().state().chosen;
    REQUIRE(chosen.length() == 1);
    const std::string value(world.host(first_of(chosen.at(1).by))->storage().at(1)->label());
    CHECK((claim.kind == AnswerKind::any_value ? answers.value(value) == nullptr : value == claim.names[0]));
  }
  REQUIRE(run.branches().remove(run.branches().current()));
  CHECK(run.state_hash() == before);
}

/// Checks every proof that the answers offer, and returns their number.
inline size_t check_proofs(Run& run, const ExamAnswers& answers) {
  size_t count = 0;
  for (const AnswerSection& section : write_answer_sheet(run.world(), answers).sections)
    for (const AnswerRow& row : section.rows)
      for (const ProofOffer& offer : row.proofs) {
        check_proof(run, answers, offer.claim);
        ++count;
      }
  return count;
}

}  // namespace paxoscope::test::typed_state
