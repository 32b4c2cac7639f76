// Answer keys against runs in which no timeout is fired, and against what their questions state.
#include <doctest/doctest.h>

#include <algorithm>
#include <regex>

#include "base/text.h"
#include "exam/exam.h"
#include "tests/effort.h"
#include "world/world.h"

namespace paxoscope::exam {
namespace {

/// Calls `check` with seeded questions of every level, in and out of textbook mode.
template <class Check>
void for_seeded_questions(uint32_t kind, uint64_t count, Check check) {
  for (const bool textbook : {true, false}) {
    for (const Level level : kLevels) {
      for (uint64_t seed = 7282; seed < 7282 + count; ++seed) {
        INFO(plan_id({{kind}, seed, 1, true, level, textbook}));
        check(make_question(kind, seed, level, textbook));
      }
    }
  }
}

void run_unforced_until(World& world, TimeUs end_us) {
  while (world.next_event_us() >= 0 && world.next_event_us() <= end_us && world.step()) continue;
}

/// Lets `timeouts` election timeouts pass from the question's moment. From the `settling`-th on, it sends a
/// write to every leader. Returns the leaders that decide theirs.
ServerSet unforced_deciders(const Question& question, int settling, int timeouts) {
  const std::unique_ptr<Run> run = open(question.at);
  World world = run->world();
  ServerSet deciders = 0;
  for (int elapsed = 0; elapsed < timeouts; ++elapsed) {
    run_unforced_until(world, run->now_us() + (elapsed + 1) * run->scenario().world.election_timeout_us);
    for (const World::Host& host : world.hosts()) {
      if (elapsed < settling || host.status != ServerStatus::up || !host.facts.leads) continue;
      World trial = world;
      REQUIRE(trial.perform(*parse_action(concat("propose ", server_label(host.id), " z=1"))));
      run_unforced_until(trial, trial.now_us() + 500'000);
      if (trial.host(host.id)->facts.decided > host.facts.length) deciders |= server_bit(host.id);
    }
  }
  return deciders;
}

/// Returns the servers that the right options name.
ServerSet servers_in_key(const Question& question) {
  const std::regex letter(R"(\b[A-I]\b)");
  ServerSet named = 0;
  for (const Option& option : question.options) {
    if (!option.right) continue;
    for (std::sregex_iterator match(option.words.begin(), option.words.end(), letter), end; match != end;
         ++match)
      named |= server_bit(static_cast<ServerId>(match->str()[0] - 'A' + 1));
  }
  return named;
}

void check_deciders_match_key(const Question& question, int settling, int timeouts) {
  const ServerSet deciders = unforced_deciders(question, settling, timeouts), key = servers_in_key(question);
  CHECK((deciders & ~key) == 0);
  CHECK((deciders != 0) == (key != 0));
}

}  // namespace

TEST_SUITE("exam") {
  TEST_CASE("unforced: in a partition, only the groups of the key commit, and one of them does") {
    for_seeded_questions(10, effort(200, 20, 8),
                         [](const Question& question) { check_deciders_match_key(question, 0, 30); });
  }

  TEST_CASE("unforced: Raft elects only servers that the key names") {
    for_seeded_questions(1, effort(100, 10, 2),
                         [](const Question& question) { check_deciders_match_key(question, 0, 12); });
  }

  TEST_CASE("unforced: ballot leader election ends with the key's leader") {
    for_seeded_questions(11, effort(100, 10, 4),
                         [](const Question& question) { check_deciders_match_key(question, 10, 12); });
  }

  TEST_CASE("unforced: a commit index follows from the acknowledgements that the question states") {
    for_seeded_questions(8, effort(100, 10, 3), [](const Question& question) {
      const std::string statement = question.text + question.detail;
      const std::regex acknowledgement(R"(acknowledge[sd] entries up to index (\d+))");
      std::vector<LogIndex> acknowledged;
      for (std::sregex_iterator match(statement.begin(), statement.end(), acknowledgement), end; match != end;
           ++match)
        acknowledged.push_back(std::stoul((*match)[1]));
      // With the leader, two followers are a majority of the five servers.
      const LogIndex index = acknowledged.size() < 2 ? 0 : std::min(acknowledged[0], acknowledged[1]);
      std::string expected = "No further than before";
      const Observation seen = open(question.at)->observe({1, 64});
      for (const ServerView& server : seen.servers)
        if (server.role == Role::leader && index > server.decided_index &&
            server.cells.at(index - 1).epoch.number == server.epoch.number)
          expected = concat("Up to index ", index);
      for (const Option& option : question.options) CHECK(option.right == (option.words == expected));
    });
  }

  TEST_CASE("unforced: the runs behind the keys on termination and reconfiguration fire no timeout") {
    for (const uint32_t kind : {22U, 25U, 26U})
      for_seeded_questions(kind, effort(20, 4, 1), [](const Question& question) {
        REQUIRE(!question.proofs.empty());
        for (const Proof& proof : question.proofs)
          for (const JournalEntry& entry : proof.until.journal) CHECK(entry.action.kind != ActionKind::fire);
      });
  }

  TEST_CASE("unforced: an acceptance that a later one has replaced is stated if the key counts it") {
    const Question question = make_question(4, 331, Level::easy, true);
    REQUIRE(question.options.front().right);
    CHECK(question.detail.find("Earlier, ") != std::string::npos);
  }

  TEST_CASE("unforced: followers that hear a leader over one-way links elect nobody") {
    const Question question = make_question(10, 7282, Level::hard, true);
    REQUIRE(question.options.size() == 3);
    CHECK(question.options[1].words == "C, D, E and G");
    CHECK(is_correct(question, 1U << 2));
  }
}

}  // namespace paxoscope::exam
