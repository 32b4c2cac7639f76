// Whether typed logs of Raft, OmniPaxos and VR can occur, and the runs that produce them.
#include <algorithm>
#include <array>
#include <bit>
#include <vector>

#include "engine/answers/origins.h"
#include "feasibility/log_feasibility.h"
#include "protocols.h"
#include "tests/textbook/typed_state.h"
#include "world/initial_logs.h"

namespace paxoscope::test::log_origin_test {

using Kind = LogVerdict::Kind;
using typed_state::source_of;

constexpr const char* kProtocols[] = {"raft", "omnipaxos", "vr"};

Scenario typed(const std::string& protocol, size_t servers, const std::string& logs,
               const std::string& more = "") {
  return load(source_of(protocol, servers, logs, more));
}

LogVerdict verdict_on(const Scenario& scenario) {
  return judge_initial_logs(scenario.world, find_protocol(scenario.protocols[0])->info());
}

std::string text_of(const Scenario& scenario) {
  std::string text = scenario.protocols[0];
  for (const InitialLog& log : scenario.world.initial_logs) append_item(text, ", ", format_initial_log(log));
  return text;
}

std::vector<Epoch> entries_of(const World& world, ServerId id) {
  ServerView view;
  world.host(id)->storage().describe({1, 100}, view);
  std::vector<Epoch> entries;
  entries.reserve(view.cells.size());
  for (const LogCell& cell : view.cells) entries.push_back(cell.epoch);
  return entries;
}

/// Plays the offered run as the lab does, compares its end with the typed state, and returns its length.
size_t check_origin(const Scenario& scenario) {
  INFO(text_of(scenario));
  const Result<ProofRun> origin = find_log_origin(scenario);
  REQUIRE_MESSAGE(origin, origin.error().text);
  REQUIRE_FALSE(has_initial_state(origin->scenario.world));
  const auto run = start(origin->scenario, 7);
  REQUIRE(run->branches().play("origin", origin->moves));
  const World& world = run->world();
  CHECK(run->violations().empty());
  CHECK(world.flight_count() == 0);
  const bool is_raft = scenario.protocols[0].starts_with("raft");
  for (const InitialLog& log : scenario.world.initial_logs) {
    const World::Host& host = *world.host(log.server);
    std::vector<uint32_t> terms;
    for (const Epoch& epoch : entries_of(world, log.server))
      terms.push_back(static_cast<uint32_t>(epoch.number));
    CHECK(terms == log.terms);
    CHECK((host.status == ServerStatus::down) == log.is_down);
    const Epoch promised = host.storage().facts().promised;
    if (log.term > 0U) CHECK(promised.number == *log.term);
    if (log.voted_for) CHECK(promised.owner == *log.voted_for);
    if (!is_raft && (log.accepted != 0 || !terms.empty()))
      CHECK(host.storage().accepted().ballot.number == (log.accepted != 0 ? log.accepted : terms.back()));
  }
  return origin->moves.size();
}

/// Lists every state that leaders can leave, term by term. A state has 12 bits for each server: three entries
/// of three bits, with the first in the lowest, and above them the ballot in which the log was accepted.
struct BruteForce {
  std::string protocol;
  uint32_t servers = 3;
  uint32_t max_length = 3;
  std::vector<uint32_t> last_terms = {};  ///< The highest term that each server may enter.

  static uint32_t get(uint64_t state, uint32_t server) { return state >> (12 * server) & 07777; }
  static uint64_t with(uint64_t state, uint32_t server, uint32_t log) {
    return (state & ~(uint64_t{07777} << (12 * server))) | uint64_t{log} << (12 * server);
  }
  static uint32_t length(uint32_t log) { return (static_cast<uint32_t>(std::bit_width(log & 0777)) + 2) / 3; }
  static uint32_t cut(uint32_t log, uint32_t count) { return log & ((1U << (3 * count)) - 1); }
  static uint32_t last(uint32_t log) { return length(log) == 0 ? 0 : (log & 0777) >> (3 * length(log) - 3); }
  static uint32_t rank(uint32_t log) { return std::max(log >> 9, last(log)) * 4 + length(log); }
  static void remove_duplicates(std::vector<uint64_t>& states) {
    std::sort(states.begin(), states.end());
    states.erase(std::unique(states.begin(), states.end()), states.end());
  }

  /// Adds the states after `leader` has won `term` and appended entries.
  void elect(uint64_t state, uint32_t term, uint32_t leader, std::vector<uint64_t>& out) const {
    const bool is_raft = protocol == "raft";
    for (uint32_t holder = 0; holder < servers; ++holder) {
      const uint32_t base = get(state, holder);
      if (is_raft ? holder != leader : last_terms[holder] < term || rank(get(state, leader)) > rank(base))
        continue;
      uint32_t votes = 0;
      for (uint32_t voter = 0; voter < servers; ++voter)
        votes += last_terms[voter] >= term && rank(get(state, voter)) <= rank(base);
      uint32_t log = (base & 0777) | (is_raft ? 0 : term << 9);
      for (uint32_t size = length(base); 2 * votes > servers && size <= max_length; ++size) {
        out.push_back(with(state, leader, log));
        log |= term << (3 * size);
      }
    }
  }

  /// Adds the states in which `follower` has received some of the leader's log.
  void copy(uint32_t term, uint32_t leader, uint32_t follower, std::vector<uint64_t>& states) const {
    for (size_t i = states.size(); i-- > 0;) {
      const uint32_t log = get(states[i], leader), own = get(states[i], follower);
      for (uint32_t size = 0; size <= length(log); ++size) {
        if (protocol == "raft" && cut(own, size) != cut(log, size))
          states.push_back(with(states[i], follower, cut(log, size)));
        if (protocol != "raft" && (size == length(log) || last(cut(log, size + 1)) == term))
          states.push_back(with(states[i], follower, cut(log, size) | term << 9));
      }
    }
    remove_duplicates(states);
  }

  [[nodiscard]] std::vector<uint64_t> states() const {
    // VR's servers start in view 1.
    std::vector<uint64_t> all = {protocol == "vr" ? 010001000100010001000U >> (12 * (5 - servers)) : 0};
    for (uint32_t term = 1; term <= *std::max_element(last_terms.begin(), last_terms.end()); ++term) {
      const size_t before = all.size();
      for (uint32_t leader = 0; leader < servers; ++leader) {
        if (last_terms[leader] < term || (protocol == "vr" && leader != (term - 1) % servers)) continue;
        std::vector<uint64_t> next;
        for (size_t i = 0; i < before; ++i) elect(all[i], term, leader, next);
        remove_duplicates(next);
        for (uint32_t follower = 0; follower < servers; ++follower)
          if (follower != leader && last_terms[follower] >= term) copy(term, leader, follower, next);
        all.insert(all.end(), next.begin(), next.end());
      }
      remove_duplicates(all);
    }
    return all;
  }
};

struct Tally {
  std::array<uint64_t, 3> counts = {};

  Kind add(Kind kind) {
    ++counts[static_cast<size_t>(kind)];
    return kind;
  }
  [[nodiscard]] std::string text() const {
    return concat(counts[0], " possible, ", counts[1], " impossible, ", counts[2], " unknown");
  }
};

/// Judges reachable states, and states in which some logs come from other reachable states.
void compare_with(const BruteForce& model, Rng& rng, Tally& tally) {
  const std::vector<uint64_t> reachable = model.states();
  Scenario scenario = typed(model.protocol, model.servers, "A: 1");
  for (uint64_t round = 0; round < effort(3000, 300, 150); ++round) {
    uint64_t state = reachable[rng.below(reachable.size())];
    for (uint64_t changes = rng.below(3); changes > 0; --changes) {
      const auto server = static_cast<uint32_t>(rng.below(model.servers));
      const uint32_t log = BruteForce::get(rng.below(4) == 0 ? reachable[rng.below(reachable.size())] : state,
                                           static_cast<uint32_t>(rng.below(model.servers)));
      if (BruteForce::rank(log) / 4 <= model.last_terms[server]) state = BruteForce::with(state, server, log);
    }
    scenario.world.initial_logs.clear();
    for (uint32_t server = 0; server < model.servers; ++server) {
      const uint32_t bits = BruteForce::get(state, server);
      InitialLog log{.server = server + 1, .term = model.last_terms[server], .accepted = bits >> 9};
      for (uint32_t i = 0; i < BruteForce::length(bits); ++i) log.terms.push_back(bits >> (3 * i) & 7);
      scenario.world.initial_logs.push_back(log);
    }
    const LogVerdict verdict = verdict_on(scenario);
    const bool is_reachable = std::binary_search(reachable.begin(), reachable.end(), state);
    if (tally.add(verdict.kind) == Kind::unknown) continue;
    CHECK_MESSAGE((verdict.kind == Kind::possible) == is_reachable, text_of(scenario), ": ", verdict.text);
    if (verdict.kind == Kind::possible && round % 10 == 0) check_origin(scenario);
  }
}

TEST_CASE("log origin: the verdict agrees with a brute-force search") {
  Rng rng(70);
  for (const char* protocol : kProtocols) {
    Tally tally;
    for (const BruteForce& model : std::initializer_list<BruteForce>{{protocol, 3, 3, {3, 3, 3}},
                                                                     {protocol, 3, 3, {4, 4, 4}},
                                                                     {protocol, 3, 2, {6, 6, 6}},
                                                                     {protocol, 3, 3, {5, 2, 5}},
                                                                     {protocol, 3, 3, {3, 4, 4}},
                                                                     {protocol, 4, 2, {4, 4, 3, 4}},
                                                                     {protocol, 5, 2, {3, 3, 3, 3, 3}},
                                                                     {protocol, 5, 2, {4, 1, 4, 4, 2}}})
      compare_with(model, rng, tally);
    INFO(std::string(protocol), ": ", tally.text());
    CHECK(tally.counts[1] * 10 > tally.counts[0]);
    CHECK(tally.counts[2] * 50 < tally.counts[0]);
    if (effort(1, 1, 0) != 0) MESSAGE(tally.text());
  }
}

/// Returns what a user would type for this moment. OmniPaxos can have several ballots with one number, so its
/// ballots are numbered in their order.
std::vector<InitialLog> read_state(const World& world, const std::string& protocol, Rng& rng) {
  std::vector<Epoch> ballots;
  for (const World::Host& host : world.hosts()) {
    for (const Epoch& epoch : entries_of(world, host.id)) ballots.push_back(epoch);
    ballots.push_back(host.storage().facts().promised);
    ballots.push_back(host.storage().accepted().ballot);
  }
  std::sort(ballots.begin(), ballots.end());
  ballots.erase(std::unique(ballots.begin(), ballots.end()), ballots.end());
  const auto number = [&](const Epoch& epoch) {
    uint64_t shifted = epoch.number;
    for (size_t i = 1; protocol == "omnipaxos" && i < ballots.size() && ballots[i] <= epoch; ++i)
      shifted += ballots[i].number == ballots[i - 1].number;
    return static_cast<uint32_t>(shifted);
  };
  const bool has_votes = protocol == "raft" && rng.below(2) == 0;
  std::vector<InitialLog> logs;
  for (const World::Host& host : world.hosts()) {
    const Epoch promised = host.storage().facts().promised;
    InitialLog log{.server = host.id, .term = number(promised), .is_down = host.status == ServerStatus::down};
    for (const Epoch& epoch : entries_of(world, host.id)) log.terms.push_back(number(epoch));
    if (has_votes && promised.number != 0) log.voted_for = promised.owner;
    if (protocol != "raft") log.accepted = number(host.storage().accepted().ballot);
    logs.push_back(log);
  }
  return logs;
}

void act_at_random(World& world, Rng& rng) {
  const auto id = static_cast<ServerId>(1 + rng.below(world.hosts().size()));
  const World::Host& host = *world.host(id);
  const std::vector<const World::Flight*> flights = world.flights();
  const uint64_t choice = rng.below(100);
  Action action{.kind = ActionKind::fire, .a = id, .text = world.protocol().info().timers[1]};
  if (host.status == ServerStatus::down)
    action = {.kind = ActionKind::restart, .a = id};
  else if (choice < 2)
    action = {.kind = ActionKind::crash, .a = id};
  else if (choice < (world.traits().has_ballot_election ? 9 : 5) || flights.empty())
    action.text = choice % 3 == 0 ? action.text : "election";
  else if (choice < 25 && host.facts.leads && host.facts.length < 8)
    action = {.kind = ActionKind::propose, .a = id, .text = "x"};
  else
    action = {.kind = rng.below(5) == 0 ? ActionKind::drop : ActionKind::deliver,
              .message_id = flights[rng.below(std::min<size_t>(flights.size(), 6))]->info.id};
  (void)world.perform(action);
}

TEST_CASE("log origin: no state of a random run is impossible, and a run is found for it") {
  for (const char* protocol : kProtocols) {
    Tally tally;
    for (uint64_t seed = 1; seed <= effort(600, 60, 30); ++seed) {
      Rng rng(seed);
      Scenario scenario = typed(protocol, 3 + seed % 3, "A: 1");
      WorldConfig config = scenario.world;
      config.initial_logs.clear();
      config.message_entries = seed % 2;
      World world(*find_protocol(protocol), config, {}, seed);
      for (int moment = 1; moment <= 12; ++moment) {
        for (int step = 0; step < 30; ++step) act_at_random(world, rng);
        scenario.world.initial_logs = read_state(world, protocol, rng);
        const LogVerdict verdict = verdict_on(scenario);
        const Kind kind = tally.add(verdict.lacks_run ? Kind::unknown : verdict.kind);
        CHECK_MESSAGE(kind != Kind::impossible, text_of(scenario), ": ", verdict.text);
        if (kind == Kind::possible && (seed + static_cast<uint64_t>(moment)) % 6 == 0) check_origin(scenario);
      }
    }
    INFO(std::string(protocol), ": ", tally.text());
    CHECK(tally.counts[2] * 20 < tally.counts[0]);
    if (effort(1, 1, 0) != 0) MESSAGE(tally.text());
  }
}

constexpr char kFigure7[] =
    "leader: 1 1 1 4 4 5 5 6 6 6 term 8, a: 1 1 1 4 4 5 5 6 6, b: 1 1 1 4, c: 1 1 1 4 4 5 5 6 6 6 6, "
    "d: 1 1 1 4 4 5 5 6 6 6 7 7, e: 1 1 1 4 4 4 4, f: 1 1 1 2 2 2 3 3 3 3 3";
constexpr char kFiveServers[] = "S1: 1 1 2 2 2 2, S2: 1 1 2, S3: 1 1 2 4, S4: 1 1 3 3, S5: 1 1 2 4 4";

TEST_CASE("log origin: states of exam size get short runs") {
  for (const Scenario& scenario : {
           typed("raft", 7, kFigure7),
           typed("omnipaxos", 7, kFigure7),
           typed("raft", 5, "S1: 1 2, S2: 1 2, S3: 1, S4: 1, S5: 1 3"),
           typed("raft", 5, "S1: 1 2 4, S2: 1 2, S3: 1 2, S4: 1, S5: 1 3"),
           typed("raft", 5, "S1: 1 3 term 5, S2: 1 3, S3: 1 3, S4: 1 3, S5: 1 3"),
           typed("raft-both", 5, "S1: 1 2 4, S2: 1 2 4, S3: 1 2 4, S4: 1, S5: 1 3"),
           typed("raft", 3, "A: 1 1 term 3, B: 1 1, C: 1 2"),
           typed("raft", 3, "A: 1 term 90 voted none, B: 1 term 90 voted C, C: 1"),
           typed("raft", 3, "A: 1 1, B: 1, C: 1 term 1", "[[server]]\nname = \"C\"\nlearner = true\n"),
           typed("raft", 1, "A: 1 3 term 5"),
           typed("raft", 3, "A: term 0"),
           typed("omnipaxos", 3, "A: 1, B: 2, C: 3"),
           typed("omnipaxos", 5, "A: 1 1, B: 1 1, C: 1 1, D: 1 2", "read_quorum = 2\nwrite_quorum = 4\n"),
           typed("vr", 5, "A: 1 1 1, B: 1 2 2, C: 1 2 8, D: 1 2 accepted 8, E: 1 2"),
       })
    CHECK(check_origin(scenario) < 500);

  Scenario scenario = typed("raft", 5, kFiveServers);
  scenario.world.initial_logs[4].is_down = true;
  CHECK(check_origin(scenario) < 120);
  CHECK(verdict_on(scenario).text ==
        "S1 leads terms 1 and 2; S4 leads term 3; S5 leads term 4. S5 wins term 4 with votes from S2 and S3");
  CHECK(find_log_origin(scenario)->scenario.world.initial_logs[4].name == "S5");
  CHECK(find_log_origin(typed("omnipaxos", 3, "A: 999")).error().text.starts_with("the run would take more"));
}

TEST_CASE("log origin: a leader that leaves no entry can make a server vote for an older log") {
  // Server E led term 2, and must lose its entry in term 3 before it can vote in term 4.
  check_origin(typed("raft", 5, "A: 1 4, B: term 4, C: term 3, D: 2 term 2 voted E, E: 1 4"));
  // Here only an entry of term 1 that no log has any more can replace E's entry of term 3.
  check_origin(typed(
      "raft", 7, "A: 1 2 5, B: 1 2 5, C: term 4, D: 1 2 3 term 3 voted E, E: 1 2 5, F: term 4, G: term 5"));
}

TEST_CASE("log origin: the reply to a delayed request brings a server into a term without a vote") {
  // Server C stands in term 1 and loses, takes A's entry, and then hears of term 2 from A's refusal.
  const Scenario scenario =
      typed("raft", 3, "A: 1 term 2 voted A, B: term 1 voted A, C: 1 term 2 voted none");
  CHECK(verdict_on(scenario).kind == Kind::possible);
  CHECK(verdict_on(scenario).lacks_run);
  CHECK_FALSE(find_log_origin(scenario));
  // No term precedes the first, and B would grant A's request.
  CHECK(verdict_on(typed("raft", 2, "A: term 1 voted A, B: term 1 voted none")).kind != Kind::possible);
}

TEST_CASE("log origin: a plan stays as it was found if simplifying it would break a typed vote") {
  check_origin(typed("raft", 5, "A: term 3 voted none, B: 1, C:, D: 1 term 3 voted D, E: 1 2"));
}

TEST_CASE("log origin: an impossible state names the typed servers, and any assumption that matters") {
  CHECK(
      verdict_on(typed("raft", 3, "S1: 1 1, S2: 1 1, S3: 1 2")).text ==
      "Leader Completeness: term 2 begins at index 2, but S1 and S2 already had more up-to-date logs, so its "
      "leader had no quorum. This assumes that no term above 2 has begun");
  CHECK(verdict_on(typed("raft", 3, "S1: 1 1 term 2, S2: 1 1 term 2, S3: 1 2")).text.ends_with("no quorum"));
  CHECK(verdict_on(typed("vr", 3, "S1: 1 2, S2: 1")).text.find("but S2 does not") != std::string::npos);
  CHECK(verdict_on(typed("omnipaxos", 3, "S1: 1 2, S2: 1 1 2")).text.ends_with("mean the same ballot"));
  CHECK(verdict_on(typed("raft", 3, "S1: 1, S2: 2, S3: 3")).text.starts_with("Leader Completeness"));
  CHECK(verdict_on(typed("omnipaxos", 5, "A: 1 2 4, B: 1 2, C: 1 2, D: 1 2, E: 1 3"))
            .text.ends_with("was last accepted in the ballot of its last entry"));
  CHECK(verdict_on(typed("raft", 3, "S1: term 1 voted none, S2: term 0, S3: term 0"))
            .text.starts_with("Candidacy"));
}

}  // namespace paxoscope::test::log_origin_test
