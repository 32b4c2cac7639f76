// Clean-up of the shadow log (F8): settled shadow entries leave memory although the log is never trimmed.
#include "tests/simulator/world_bench.h"

namespace test_cleanup {

using namespace paxoscope;
using namespace paxoscope::bench;
using namespace paxoscope::omnipaxos;

namespace {

constexpr Ballot kFirst{1, 0, 1};
constexpr Ballot kSecond{2, 0, 2};

AttemptLog log_of(std::initializer_list<Attempt> attempts) {
  AttemptLog log;
  for (const Attempt& attempt : attempts) log.append(attempt);
  return log;
}

/// Returns each entry's proposer as a letter, and a dot for a released one.
std::string proposers_in(const AttemptLog& log) {
  std::string text;
  for (LogIndex index = 1; index <= log.length(); ++index)
    text += log.at(index).proposer == 0 ? "." : server_label(log.at(index).proposer);
  return text;
}

const AttemptLog& attempts_at(const Watched& run, ServerId id) {
  return storage_of(run.world.host(id)->storage()).attempts;
}

}  // namespace

TEST_SUITE("shadow-log clean-up") {
  TEST_CASE("only a decided mark of the same proposer releases an entry, and only below the mark") {
    const AttemptLog whole = log_of({{2, 1, 1, kFirst, 1},
                                     {3, 1, 1, kFirst, 1},
                                     {2, 1, 2, kFirst, 1},
                                     {2, 1, 3, kSecond, 2},
                                     {3, 1, 2, kSecond, 2}});
    for (const auto& [decided, expected] : {std::pair{3, "BCBBC"}, {4, ".CBBC"}, {5, "..BBC"}}) {
      AttemptLog log = whole;
      release_settled(log, 0, static_cast<LogIndex>(decided));
      CHECK(proposers_in(log) == expected);
      CHECK(log.at(1).tag == kFirst);
      CHECK(log.at(4).counter == 3);
    }
  }

  TEST_CASE("a mark splits a run, and a newer incarnation releases the older one") {
    AttemptLog log = log_of({{2, 1, 1, kFirst, 1},
                             {2, 1, 2, kFirst, 1},
                             {2, 1, 3, kFirst, 1},
                             {3, 1, 7, kFirst, 7},
                             {2, 1, 4, kFirst, 3},
                             {3, 2, 1, kFirst, 1}});
    release_settled(log, 0, 6);
    CHECK(proposers_in(log) == "..B.BC");
    CHECK(log.at(3).counter == 3);
    log.truncate(1);
    CHECK(proposers_in(log) == ".");
  }

  TEST_CASE("memory does not grow with settled entries, and the stored changes reproduce the storage") {
    Watched run(small_world(3, 1));
    const Protocol<Command>& protocol = run.world.protocol();
    auto stored = protocol.empty();
    auto written = protocol.empty();
    uint64_t most_runs = 0;
    while (run.checker.chosen_length() < 600) {
      REQUIRE(run.step());
      for (ServerId id = 1; id <= 3; ++id) most_runs = std::max(most_runs, attempts_at(run, id).run_count());
      if (run.world.touched() != 2) continue;
      const Durable<Command>& now = run.world.host(2)->storage();
      REQUIRE(stored->apply(now.changes(*written)));
      written = now.copy();
    }
    CHECK(most_runs < 30);
    CHECK(stored->bytes() == written->bytes());
    CHECK(run.world.host(2)->storage().facts().gone == 0);
    CHECK_MESSAGE(!run.checker.violated(), run.what());
  }

  TEST_CASE("a proposer that was cut off still finds its entry after the others have cleaned up") {
    WorldConfig config = small_world(3, 1);
    config.clients.pop_back();
    config.resubmit = false;
    Watched run(config);
    run.run_to(5);
    run.act("cut A>C,B>C");
    run.act("propose C w=7");
    run.run_to(40);
    CHECK(proposers_in(attempts_at(run, 1)).find("...C...") != std::string::npos);
    run.act("heal all");
    run.run_to(60);
    CHECK(run.world.host(3)->futures.empty());
    CHECK(run.world.futures().count(paxoscope::FutureState::cancelled) == 0);
    CHECK_MESSAGE(!run.checker.violated(), run.what());
  }

  TEST_CASE("a new member and a restarted server continue from a log with released entries") {
    WorldConfig config = small_world(4, 1);
    config.members = {1, 2, 3};
    config.clients.resize(2);
    Watched run(config);
    run.run_to(15);
    run.act("crash B");
    run.act("restart B");
    run.act("reconfigure A,B,D");
    run.run_to(40);
    CHECK(run.server(4).configuration() == 2);
    CHECK(run.server(4).decided_index() > 100);
    for (const ServerId id : {1, 2, 4}) CHECK(attempts_at(run, id).run_count() < 30);
    CHECK_MESSAGE(!run.checker.violated(), run.what());
  }
}

}  // namespace test_cleanup
