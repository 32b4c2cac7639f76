// Every step of every protocol has a headline and reasons that fit the lab, and that agree with the state.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>

#include "base/text.h"
#include "engine/file/writer.h"
#include "protocols.h"
#include "swarm/swarm.h"
#include "tests/lab/fixture.h"
#include "tests/text.h"
#include "world/optimizations.h"

namespace paxoscope::step_sentences_test {

// In characters. A long headline takes the first line of the reasons.
constexpr size_t kHeadlineLine = 70;
constexpr size_t kReasonsLine = 105;

/// Reads the sentences of runs, and collects what is wrong with them.
class Proofreader {
 public:
  /// Reads up to `steps` steps. Most are state changes, and every eighth is whatever event comes next.
  void read(Run& run, const std::string& name, uint64_t steps) {
    for (uint64_t step = 0; step < steps; ++step) {
      read_event(run, name);
      if (!(step % 8 != 0 && run.step(StepUnit::change)) && !run.seek(run.event() + 1)) break;
    }
  }

  void report() const {
    for (const auto& problem : problems_) FAIL_CHECK(concat(problem.first, ": ", problem.second));
    CHECK(long_headlines_ * 10 < headlines_);
  }
  size_t new_epochs() const { return new_epochs_; }
  size_t stop_signs() const { return stop_signs_; }
  size_t cancellations() const { return cancellations_; }

 private:
  void read_event(Run& run, const std::string& name) {
    const Observation seen = run.observe({1, 0});
    const EventView& event = seen.event;
    place_ = concat(name, ", event ", event.number, ": ", event.title, " / ", event.reasons);
    check_form(event);
    if (event.number == 0) return;
    const std::vector<ExecutedLine> lines = run.code().executed_lines();
    const World after = run.world();
    run.seek(event.number - 1);
    const World before = run.world();
    run.seek(event.number);

    const bool broken =
        std::any_of(lines.begin(), lines.end(), [](const auto& line) { return line.would_change; });
    require(includes(event.reasons, "disabled rule") == broken,
            "a disabled rule is named exactly if it mattered");
    if (after.switches().bits() != 0)
      require(!includes(event.reasons, "later leader can") && !includes(event.reasons, "future leader"),
              "nothing is guaranteed while a rule is disabled");
    const World::Host* was = before.host(after.touched());
    const World::Host* is = after.host(after.touched());
    if (was == nullptr || is == nullptr || !was->server || !is->server) return;
    if (event.kind == EventKind::delivery)
      require(!includes(event.reasons, "causes no change"), "the protocol explains every message");
    if (was->facts.decided != is->facts.decided || was->facts.length != is->facts.length)
      require(!includes(event.title, " ignores ") && !includes(event.title, "nothing new"),
              "a change is not denied");
    check_announcements(seen, lines, *was, *is);
  }

  void check_form(const EventView& event) {
    const size_t headline = character_count(event.title);
    ++headlines_;
    if (headline > kHeadlineLine) ++long_headlines_;
    require(event.title.ends_with('.') && event.reasons.ends_with('.'), "both are whole sentences");
    require(headline <= 2 * kHeadlineLine, "the headline fits");
    require(character_count(event.reasons.substr(0, event.reasons.find(". "))) <= 2 * kReasonsLine,
            "the deciding sentence fits");
    const std::string text = concat(" ", event.title, " ", event.reasons);
    for (const char* leftover :
         {"{", "}", " [", "  ", " .", " ,", "..", "…", " –", " null", " -1", " entry 0"})
      require(!includes(text, leftover), concat("no \"", leftover, "\" is left"));
  }

  void check_announcements(const Observation& seen, const std::vector<ExecutedLine>& lines,
                           const World::Host& was, const World::Host& is) {
    const std::string& title = seen.event.title;
    const auto ran = [&](std::string_view id) {
      return std::any_of(lines.begin(), lines.end(), [&](const ExecutedLine& line) { return line.id == id; });
    };
    const bool sealed = ran("seal.seal") || ran("join.on");
    const Epoch& epoch = is.facts.promised;
    const bool changed =
        epoch.is_term ? epoch.number != was.facts.promised.number : epoch != was.facts.promised;
    const std::string_view word = seen.words.epoch;
    if (changed && epoch && !sealed && (word == "ballot" || word == "term" || word == "view")) {
      ++new_epochs_;
      require(includes(title, concat(word, " ", epoch_label(epoch))) ||
                  includes(title, "ballot to " + epoch_label(epoch)),
              "a new ballot, term or view is announced");
    }
    if (ran("seal.seal")) {
      ++stop_signs_;
      require(includes(title, "stop-sign"), "a stop-sign is announced");
    }
    const auto is_cancelled_now = [&](const FutureView& future) {
      return future.state == FutureState::cancelled && future.settled_event == seen.event.number;
    };
    const auto cancelled = std::count_if(seen.futures.begin(), seen.futures.end(), is_cancelled_now);
    if (cancelled == 0) return;
    ++cancellations_;
    const std::string& command =
        std::find_if(seen.futures.begin(), seen.futures.end(), is_cancelled_now)->command;
    require(includes(title, "cancel") &&
                (cancelled > 1 || includes(title, command) || includes(title, "reconfiguration")),
            "a cancelled future is announced");
  }

  void require(bool holds, const std::string& rule) {
    if (!holds) problems_.try_emplace(rule, place_);
  }

  std::string place_;
  std::map<std::string, std::string> problems_;  ///< By rule: its first violation.
  size_t headlines_ = 0;
  size_t long_headlines_ = 0;
  size_t new_epochs_ = 0;
  size_t stop_signs_ = 0;
  size_t cancellations_ = 0;
};

void read_fuzzed(Proofreader& reader, const Protocol<Command>& protocol, uint64_t seed, const char* profile) {
  auto drawn = draw_case(seed, profile, draw_options(protocol.info()));
  REQUIRE(drawn.has_value());
  drawn->liveness = false;
  const SwarmResult played = play_case(protocol, *drawn, {});
  Scenario scenario = scenario_of(*drawn, played, protocol.info().id, {});
  scenario.duration_us = played.simulated_us;
  reader.read(*test::start(scenario, seed), concat("seed ", seed, " of ", profile), effort(1500, 400, 200));
}

TEST_CASE("sentences: every step of a randomized run is explained") {
  for (const auto* protocol : protocols()) {
    SUBCASE(protocol->info().id) {
      Proofreader reader;
      for (uint64_t seed = 1; seed <= effort(24, 4, 2); ++seed) {
        read_fuzzed(reader, *protocol, seed, "default");
        if (has_textbook_mode(protocol->info())) read_fuzzed(reader, *protocol, seed, "optimizations");
      }
      reader.report();
    }
  }
}

TEST_CASE("sentences: new ballots, stop-signs and cancelled futures are announced by name") {
  Proofreader reader;
  for (const char* id :
       {"replace-one", "remove-leader", "cancelled", "resubmit", "figure-8", "vr-view-change"})
    reader.read(*test::start(test::load_file(id)), id, 250);
  reader.report();
  CHECK(reader.new_epochs() > 10);
  CHECK(reader.stop_signs() > 3);
  CHECK(reader.cancellations() > 0);
}

TEST_CASE("sentences: they stay true while a rule is disabled") {
  Proofreader reader;
  for (const auto& file : std::filesystem::directory_iterator(source_path("scenarios/broken"))) {
    if (file.path().extension() != ".toml") continue;
    const std::string id = "broken/" + file.path().stem().string();
    reader.read(*test::start(test::load_file(id)), id, effort(600, 60, 30));
  }
  reader.report();
}

// --- Exact sentences

std::unique_ptr<Run> start_five(const std::string& protocol, const std::string& cluster,
                                std::vector<std::string> switches_off = {}) {
  const std::string text = "title = \"Five\"\nprotocols = [\"" + protocol +
                           "\"]\nduration = \"20s\"\n[cluster]\nservers = 5\n" + cluster;
  return test::start(test::load(text), 1, std::move(switches_off));
}

/// Performs the actions, and then plays for `then_us`.
void act(Run& run, std::initializer_list<const char*> actions, TimeUs then_us = 0) {
  for (const char* action : actions) REQUIRE_MESSAGE(run.perform(test::action(action)).has_value(), action);
  if (then_us != 0) run.run_until(run.now_us() + then_us);
}

/// Plays until the next step that executes `line` and whose headline begins with `beginning`.
EventView step_to(Run& run, const std::string& line, std::string_view beginning = "") {
  while (true) {
    REQUIRE_MESSAGE(run.step(Stop(StepUnit::line, line)), line);
    EventView event = run.observe({}).event;
    if (event.title.starts_with(beginning)) return event;
  }
}

std::string values_of(const EventView& event) {
  std::string text;
  for (const Field& value : event.deciding_values) text += concat(value.name, " ", value.value.text, "; ");
  return text;
}

constexpr const char* kFiveLogs = R"(election_timeout = "10s"
logs = ["A: 1 1 3", "B: 1 1 3", "C: 1 1 2", "D: 1 1", "E: 1"]
)";

TEST_CASE("sentences: Raft refuses a vote and repairs a log") {
  const auto run = start_five("raft", kFiveLogs);
  act(*run, {"fire C election"});
  CHECK(run->observe({}).event.title == "C times out and becomes a candidate for term 4.");
  const EventView vote = step_to(*run, "vote.log-term.then");
  CHECK(vote.title.ends_with(" refuses its vote: C's log is less up-to-date."));
  CHECK(vote.title.starts_with("Now in term 4, "));
  CHECK(vote.reasons.starts_with("C's last term is 2, but " + server_label(vote.server) + "'s is 3."));

  const EventView repair = step_to(*run, "ack.back", "B");
  CHECK(repair.title == "B refused, so C lowers nextIndex[B] from 4 to 3 and tries again.");
  CHECK(
      repair.reasons ==
      "C expected term 2 at index 3, but B's entry there has term 3. The new AppendEntries starts one entry "
      "earlier: it follows index 2, where both logs have term 1.");
  CHECK(values_of(repair) == "previous nextIndex 4; nextIndex 3; prevLogIndex 3; ");
}

TEST_CASE("sentences: without the election restriction, a vote is not said to be deserved") {
  const auto run = start_five("raft", kFiveLogs, {"R2.uptodate"});
  act(*run, {"fire C election"});
  CHECK(step_to(*run, "vote.grant", "A").reasons ==
        "C's log ends at index 3 with term 2, and A's at index 3 with term 3. If the disabled rule were in "
        "force, A "
        "would have refused. A had not voted in this term.");
}

TEST_CASE("sentences: a Raft leader sends a follower the entry that it lacks") {
  const auto run = start_five("raft", R"(election_timeout = "10s"
logs = ["A: 1", "B: 1", "C: 1", "D: 1", "E: 1"]
)",
                              {"R5.noop"});
  act(*run, {"fire A election"}, 200'000);
  act(*run, {"partition A,B|C,D,E", "propose A x=1"}, 200'000);
  act(*run, {"crash A", "restart A", "heal A-C", "fire A election"});
  const EventView repair = step_to(*run, "ack.back");
  CHECK(repair.title == "C refused, so A lowers nextIndex[C] to 2 and sends it x=1.");
  CHECK(repair.reasons == "C has no entry at index 2. So far x=1, from term 2, is on A and B only.");
}

TEST_CASE("sentences: a read that times out is not blamed on what is committed") {
  const auto run = test::start(test::load_file("lines/raft-lost-read"));
  const std::string reasons = step_to(*run, "read.give-up").reasons;
  CHECK_MESSAGE(reasons.find("so the read fails") != std::string::npos, reasons);
  CHECK_MESSAGE(reasons.find("rules out") == std::string::npos, reasons);
}

TEST_CASE("sentences: OmniPaxos cancels a minority's proposal") {
  const auto run = start_five("omnipaxos", "first_leader = \"A\"\n");
  act(*run, {"retry off"}, 500'000);
  act(*run, {"propose C x=0"}, 200'000);
  act(*run, {"partition A,B|C,D,E", "propose A x=1"}, 2'000'000);
  act(*run, {"propose D y=2"}, 200'000);
  act(*run, {"heal A-E"});
  const EventView event = step_to(*run, "cancel.on");
  CHECK(event.title == "A adopts E's log, which lacks x=1, and cancels that proposal.");
  CHECK(
      event.reasons.starts_with("Just before this step, only A and B held x=1, while C, D and E had decided "
                                "y=2 at the same index. B still "
                                "holds x=1, until E's AcceptSync reaches it too."));
}

TEST_CASE("sentences: a removed server does not claim to retry its cancelled proposal") {
  const auto run = start_five("omnipaxos", "first_leader = \"A\"\nmembers = [\"A\", \"B\", \"C\"]\n");
  act(*run, {"retry on"}, 500'000);
  act(*run, {"reconfigure A,B,D", "propose C y=2"});
  CHECK(step_to(*run, "cancel.on").title ==
        "C decides the stop-sign and leaves the cluster. It cancels y=2.");
}

TEST_CASE("sentences: a cancelled stop-sign is called the reconfiguration") {
  const auto run = start_five("omnipaxos", "first_leader = \"A\"\nmembers = [\"A\", \"B\", \"C\"]\n");
  act(*run, {"retry off"}, 500'000);
  act(*run, {"partition A|B,C,D,E", "reconfigure A,B,D"}, 2'000'000);
  act(*run, {"crash C", "heal all"});
  CHECK(step_to(*run, "cancel.on").title == "A cancels the reconfiguration.");
}

TEST_CASE("sentences: a Rejected that arrives after its proposal has settled leaves nothing pending") {
  const auto run = test::start(test::load_file("lines/omnipaxos-late-rejection"));
  const EventView stale = step_to(*run, "rejected.on");
  CHECK(stale.title == "B ignores A's Rejected.");
  CHECK(stale.reasons == "It concerns ballot 1·A, in which none of B's own proposals is waiting.");
}

TEST_CASE("sentences: the initial state, faults and messages delivered by name") {
  const auto run = start_five("raft", "election_timeout = \"10s\"\n");
  const auto title_after = [&](const char* action) {
    act(*run, {action});
    return run->observe({}).event.title;
  };
  CHECK(run->observe({}).event.title == "The run starts with 5 servers.");
  CHECK(title_after("crash E") == "Server E crashes.");
  CHECK(title_after("fire A election") == "A times out and becomes a candidate for term 1.");
  CHECK(title_after("deliver RequestVote A>B") == "B votes for A in term 1.");
  CHECK(title_after("lose RequestVote A>C") == "A's RequestVote to C is dropped.");
  CHECK(title_after("deliver RequestVote A>E") == "A's RequestVote is lost, because E is down.");
  CHECK(title_after("partition A,B|C,D,E") == "The network is partitioned: A, B | C, D, E.");
}

TEST_CASE("sentences: they do not depend on the part of the log that is shown") {
  const auto run = test::start(test::load_file("figure-7"));
  for (int step = 0; step < 60 && run->step(StepUnit::change); ++step) {
    const EventView whole = run->observe({1, 32}).event, none = run->observe({40, 0}).event;
    CHECK(whole.title == none.title);
    CHECK(whole.reasons == none.reasons);
  }
}

}  // namespace paxoscope::step_sentences_test
