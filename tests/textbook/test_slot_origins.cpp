// Whether typed Paxos acceptors and Multi-Paxos logs can occur, and the runs that reach them.
#include <bit>
#include <set>

#include "engine/answers/origins.h"
#include "engine/file/writer.h"
#include "feasibility/acceptor_feasibility.h"
#include "feasibility/slot_feasibility.h"
#include "protocols.h"
#include "tests/textbook/typed_state.h"
#include "world/initial_logs.h"

namespace paxoscope::test::slot_origins_test {

using Verdict = LogVerdict::Kind;

Scenario typed(const char* protocol, size_t servers, const std::string& logs) {
  return load(typed_state::source_of(protocol, servers, logs));
}

bool has_log(const Scenario& scenario) {
  return scenario.protocols[0] != "paxos";
}

LogVerdict judge(const Scenario& scenario) {
  if (!has_log(scenario)) return judge_initial_acceptors(scenario.world);
  return judge_initial_slots(scenario.world, find_protocol(scenario.protocols[0])->info());
}

std::string text_of(const Scenario& scenario) {
  const WorldConfig& world = scenario.world;
  std::string text = concat(scenario.protocols[0], ", quorums ", world.read_quorum, "/", world.write_quorum);
  for (const InitialLog& log : world.initial_logs) text += "; " + format_initial_log(log);
  return text;
}

/// A ballot and a value. Ballot 0 is an empty slot.
using Cell = std::pair<uint32_t, uint32_t>;

Cell cell_of(const InitialLog& log, size_t slot) {
  if (slot >= log.terms.size() || log.terms[slot] == 0) return {};
  return {log.accepted != 0 ? log.accepted : log.terms[slot],
          log.value.empty() ? log.terms[slot] : static_cast<uint32_t>(log.value[0])};
}

/// Returns `servers` empty logs, now and then with flexible quorums.
Scenario random_cluster(Rng& rng, const char* protocol, uint32_t servers) {
  Scenario scenario;
  scenario.title = "Typed";
  scenario.protocols = {protocol};
  WorldConfig& world = scenario.world;
  for (ServerId id = 1; id <= servers; ++id) {
    world.servers.push_back(id);
    world.initial_logs.push_back({id});
  }
  if (rng.below(4) == 0) {
    world.write_quorum = 1 + static_cast<uint32_t>(rng.below(servers));
    world.read_quorum = servers + 1 - world.write_quorum;
  }
  return scenario;
}

Scenario random_state(Rng& rng, const char* protocol, uint32_t servers, uint32_t ballots, size_t slots) {
  Scenario scenario = random_cluster(rng, protocol, servers);
  const auto number = [&] { return static_cast<uint32_t>(rng.below(ballots + 1)); };
  const uint64_t values = rng.next();
  for (InitialLog& log : scenario.world.initial_logs) {
    for (size_t i = 0; i < slots; ++i) log.terms.push_back(slots > 1 && rng.below(3) == 0 ? 0 : number());
    while (!log.terms.empty() && log.terms.back() == 0) log.terms.pop_back();
    if (rng.below(4) == 0) log.term = number();
    log.is_down = rng.below(8) == 0;
    if (log.terms.empty()) continue;
    if (!has_log(scenario)) {
      log.value =
          std::string(1, "xyxz"[(rng.below(20) == 0 ? rng.next() : values >> (2 * log.terms[0])) % 4]);
      continue;
    }
    const uint32_t highest = *std::max_element(log.terms.begin(), log.terms.end());
    if (rng.below(8) == 0) log.accepted = std::max(highest, number());
    if (log.term) log.term = std::max({*log.term, highest, log.accepted});
  }
  return scenario;
}

/// Plays every ballot with every quorum, every typed value and every set of acceptors.
bool brute_force(const WorldConfig& world, uint32_t ballots, size_t slots) {
  const std::vector<InitialLog>& logs = world.initial_logs;
  const size_t n = logs.size();
  const size_t needed = world.read_quorum != 0 ? world.read_quorum : n / 2 + 1;
  using State = std::vector<Cell>;  // By slot, and then by server.
  std::set<State> states = {State(slots * n)};
  for (uint32_t ballot = 1; ballot <= ballots; ++ballot) {
    std::set<State> after;
    // Keeps a state unless it has missed or overwritten a typed proposal.
    const auto add_outcomes = [&](const auto& self, const State& state, uint32_t quorum, size_t slot) {
      if (slot == slots) {
        after.insert(state);
        return;
      }
      Cell highest;
      std::set<uint32_t> values;
      uint32_t must = 0, may = 0;
      for (size_t i = 0; i < n; ++i) {
        if ((quorum >> i & 1) != 0) highest = std::max(highest, state[slot * n + i]);
        const Cell goal = cell_of(logs[i], slot);
        if (goal.first != 0) values.insert(goal.second);
        must |= static_cast<uint32_t>(goal.first == ballot) << i;
        may |= static_cast<uint32_t>(goal.first >= ballot) << i;
      }
      if (must == 0) self(self, state, quorum, slot + 1);
      if (quorum == 0) return;
      if (highest.first != 0) values = {highest.second};
      for (const uint32_t value : values) {
        for (uint32_t accepters = may; accepters != 0; accepters = (accepters - 1) & may) {
          if ((accepters & must) != must) continue;
          State next = state;
          bool fits = true;
          for (size_t i = 0; i < n; ++i) {
            if ((accepters >> i & 1) != 0) next[slot * n + i] = {ballot, value};
            fits = fits && ((must >> i & 1) == 0 || cell_of(logs[i], slot).second == value);
          }
          if (fits) self(self, next, quorum, slot + 1);
        }
      }
    };
    for (uint32_t quorum = 0; quorum < 1U << n; ++quorum) {
      bool has_promised = quorum == 0 || static_cast<size_t>(std::popcount(quorum)) == needed;
      for (size_t i = 0; i < n; ++i)
        has_promised = has_promised && ((quorum >> i & 1) == 0 || logs[i].term.value_or(ballot) >= ballot);
      if (!has_promised) continue;
      for (const State& state : states) add_outcomes(add_outcomes, state, quorum, 0);
    }
    states = std::move(after);
  }
  return !states.empty();
}

/// Replays the state's run as the screen does, and returns its number of moves.
size_t check_origin(const Scenario& scenario) {
  INFO(text_of(scenario));
  const Result<ProofRun> origin = find_slot_origin(scenario);
  REQUIRE_MESSAGE(origin, origin.error().text);
  REQUIRE_FALSE(has_initial_state(origin->scenario.world));
  const auto run = start(origin->scenario, 7);
  REQUIRE(run->branches().play("origin", origin->moves));
  REQUIRE_MESSAGE(run->violations().empty(), run->violations().front().text);
  const World& world = run->world();
  const auto disk_of = [&](const InitialLog& log) { return &world.disk_of(*world.host(log.server)); };
  bool matches = true;
  for (const InitialLog& log : scenario.world.initial_logs) {
    const DiskFacts facts = disk_of(log)->facts();
    matches &= (world.host(log.server)->status == ServerStatus::down) == log.is_down;
    matches &= facts.promised.number == log.term.value_or(facts.promised.number);
    matches &= facts.length == log.terms.size();
    for (uint32_t i = 0; matches && i < log.terms.size(); ++i) {
      matches &= disk_of(log)->accepted_in(i + 1).number == cell_of(log, i).first;
      if (!matches || log.terms[i] == 0) continue;
      const std::string_view value = disk_of(log)->at(i + 1)->label();
      matches &= has_log(scenario) || value == log.value;
      for (const InitialLog& other : scenario.world.initial_logs)
        if (const Command* entry = disk_of(other)->at(i + 1); entry != nullptr && has_log(scenario))
          matches &= (entry->label() == value) == (cell_of(other, i).second == cell_of(log, i).second);
    }
  }
  REQUIRE(matches);
  return origin->moves.size();
}

TEST_CASE("slot origins: a run may need a ballot that has left no trace") {
  const auto state = [](int oldest) {
    return typed(
        "paxos", 5,
        concat("A1: accepted 20 x; A2:; A3: accepted 22 y; A4: accepted 20 x; A5: accepted ", oldest, " x"));
  };
  CHECK(judge(state(18)).text ==
        "A5 accepts (18, x); A3 accepts (19, y) after promises from A1, A2 and A3; A1 and A4 accept (20, x) "
        "after promises from A1, A4 and A5; A3 accepts (22, y) after promises from A2, A3 and A5");
  CHECK(check_origin(state(18)) < 40);
  CHECK(
      judge(typed("paxos", 3, "A: accepted 10 x; B: accepted 20 x; C: accepted 30 y")).text.find("(11, y)") !=
      std::string::npos);
  const Result<ProofRun> origin = find_slot_origin(state(18));
  CHECK(typed_name(load(*write_scenario(origin->scenario)).world.initial_logs, 2) == "A2");
}

TEST_CASE("slot origins: an impossible state names the rule, the ballots and the servers") {
  const auto text = [](const char* protocol, size_t servers, const char* logs) {
    const LogVerdict verdict = judge(typed(protocol, servers, logs));
    CHECK(verdict.kind == Verdict::impossible);
    return verdict.text;
  };
  const std::string assumption = ballots::kAssumesDifferentValues;
  CHECK(text("paxos", 3, "S1: accepted 1 x; S2: accepted 2 x; S3: accepted 3 y") ==
        "Value selection: S3 accepted (3, y), but every quorum of promises would have made ballot 3 adopt "
        "another value, because S1 accepted (1, x), and S2 accepted (2, x); a run would need another ballot "
        "between 1 and 2, but ballots are whole numbers");
  CHECK(text("paxos", 3, "A: promised 1 accepted 3 x; B: promised 2; C: promised 3") ==
        "Phase 1: A accepted (3, x), which needed 2 promises, but only C can have promised that ballot");
  CHECK(
      text("multipaxos", 3, "A: 1 1; B: 1 1; C: 1 2") ==
      "Uniform Agreement: at index 2, A and B accepted an entry in ballot 1, so that value was chosen, but C "
      "accepted an entry in ballot 2, which has a different value" +
          assumption);
  CHECK(text("multipaxos", 3, "A: 1; B: - 1; C: 2 2") ==
        "Value selection: one promise covers all slots, so the leader of ballot 2 would have had to adopt an "
        "older entry from at least one of A at index 1, and B at index 2" +
            assumption);
  CHECK(text("multipaxos", 3, "A: 3; B: promised 2; C: promised 1").ends_with("promised that ballot"));
}

TEST_CASE("slot origins: logs that only a leader outside the cluster could produce have no run") {
  const Scenario scenario = typed("multipaxos", 3, "A: - 1; B: - 1; C: - 1");
  const LogVerdict verdict = judge(scenario);
  CHECK(verdict.kind == Verdict::possible);
  CHECK(verdict.text == "Some proposer that is not an acceptor leads ballot 1 with promises from A and B");
  CHECK(verdict.lacks_run);
  CHECK_FALSE(find_slot_origin(scenario));
  CHECK(judge(typed("multipaxos", 3, "A: - 1; B: - 1; C:")).text ==
        "C leads ballot 1 with promises from A and C, but crashes before it has persisted its proposals");
}

TEST_CASE("slot origins: high ballots, long logs and separate roles fit into a run") {
  CHECK(check_origin(typed("paxos", 3, "A: accepted 3.1 x; B: accepted 5.3 y; C: promised 99.9")) < 30);
  CHECK(check_origin(typed("paxos", 1, "A:")) == 1);
  Scenario roles = typed("paxos", 4, "A: promised 5 accepted 999 x; B: accepted 2 y");
  roles.world.roles = {.proposers = 0b1000, .acceptors = 0b0111};
  roles.world.read_quorum = 1;
  roles.world.write_quorum = 3;
  check_origin(roles);
  for (const char* protocol : {"multipaxos", "multipaxos-quiet"}) {
    CHECK(check_origin(typed(protocol, 3, "A: 1 1 2; B: 1 1 2; C: 1 1 2")) < 60);
    check_origin(typed(protocol, 5, "A: 1 - 1; B: 1 - - 2; C: 1 2; D:; E: 1"));
    check_origin(typed(protocol, 3, "A: 22 101; B: 22 101; C: 22 - 103"));
  }
  std::string log;
  for (int index = 1; index <= 64; ++index) log += concat(" ", 1 + index / 16);
  check_origin(typed("multipaxos", 5, concat("A:", log, "; B:", log, "; C:", log, " promised 300")));
}

TEST_CASE("slot origins: the verdict agrees with a brute-force search, and its run replays") {
  Rng rng(3);
  for (const char* protocol : {"paxos", "multipaxos"}) {
    const bool is_log = protocol[0] == 'm';
    std::array<uint64_t, 3> counts = {};
    const uint64_t rounds = effort(30'000, 3'000, 1'400) / (is_log ? 2 : 1);
    for (uint64_t round = 0; round < rounds; ++round) {
      const uint32_t servers = round % 8 == 0 && !is_log ? 5 : 3 + static_cast<uint32_t>(round % 4 == 1);
      const uint32_t ballots = is_log ? 3 : 6 - static_cast<uint32_t>(servers == 5);
      const size_t slots = is_log ? 2 : 1;
      const Scenario scenario = random_state(rng, protocol, servers, ballots, slots);
      const LogVerdict verdict = judge(scenario);
      ++counts[static_cast<size_t>(verdict.lacks_run ? Verdict::unknown : verdict.kind)];
      if (verdict.kind == Verdict::unknown) continue;
      REQUIRE_MESSAGE((verdict.kind == Verdict::possible) == brute_force(scenario.world, ballots, slots),
                      text_of(scenario), ": ", verdict.text);
      if (verdict.kind == Verdict::possible && !verdict.lacks_run) check_origin(scenario);
    }
    MESSAGE(std::string(protocol), ": ", counts[0], " possible, ", counts[1], " impossible, ", counts[2],
            " unknown or without a run");
    CHECK(counts[0] > rounds / 10);
    CHECK(counts[1] > rounds / 10);
    CHECK(counts[2] <= (is_log ? rounds / 7 : 0));
  }
}

// Few small states depend on hidden ballots, so this picks out those of larger clusters that do.
TEST_CASE("slot origins: the search for hidden ballots agrees with a brute-force search") {
  constexpr uint32_t kBallots = 8;
  Rng rng(4);
  std::array<uint64_t, 2> counts = {};  // Impossible and possible.
  while (counts[0] + counts[1] < effort(1'000, 100, 25)) {
    const Scenario scenario =
        random_state(rng, "paxos", 4 + static_cast<uint32_t>(rng.below(2)), kBallots, 1);
    const ballots::Plan plan = plan_initial_acceptors(scenario.world);
    size_t hidden = 0;
    for (const ballots::PlannedBallot& ballot : plan.ballots)
      for (const ServerId id : servers_in(ballot.proposals[0].accepters))
        hidden += scenario.world.initial_logs[id - 1].terms[0] != ballot.number ? 1 : 0;
    if (hidden == 0 && !plan.verdict.text.starts_with("Value selection")) continue;
    ++counts[hidden != 0 ? 1 : 0];
    REQUIRE_MESSAGE(brute_force(scenario.world, kBallots, 1) == (hidden != 0), text_of(scenario));
    if (hidden != 0) check_origin(scenario);
  }
  MESSAGE(counts[1], " possible, ", counts[0], " impossible");
  CHECK(std::min(counts[0], counts[1]) > 1);
}

/// Types the servers' state, with the ballot 3·A as 31. Returns false if the notation cannot express it.
bool type_state(const World& world, Scenario& scenario, Rng& rng) {
  const auto number = [](const Epoch& epoch) {
    return static_cast<uint32_t>(epoch.number * 10 + epoch.owner);
  };
  for (InitialLog& log : scenario.world.initial_logs) {
    const Durable<Command>& disk = world.host(log.server)->storage();
    log = {log.server};
    std::set<uint32_t> ballots;
    bool was_adopted = false;
    for (LogIndex index = 1; index <= disk.facts().length; ++index) {
      const uint32_t own = number(disk.accepted_in(index));
      uint32_t& first = log.terms.emplace_back(own);
      if (own == 0) continue;
      ballots.insert(own);
      for (const World::Host& other : world.hosts())
        if (has_log(scenario) && other.storage().identity(index) == disk.identity(index))
          first = std::min(first, number(other.storage().accepted_in(index)));
      was_adopted = was_adopted || first != own;
    }
    if (was_adopted && ballots.size() > 1) return false;
    if (was_adopted) log.accepted = *ballots.begin();
    if (!has_log(scenario) && disk.facts().decided != 0) return false;
    if (!has_log(scenario) && !log.terms.empty()) log.value = disk.at(1)->label();
    if (rng.below(3) != 0) log.term = number(disk.facts().promised);
    if (has_log(scenario) && !ballots.empty() && log.term < *ballots.rbegin()) log.term.reset();
  }
  return true;
}

/// Starts a ballot, proposes, or delivers or loses any message. No Paxos server learns the chosen value,
/// because it would then show that one instead of the accepted one.
void act_at_random(World& world, Rng& rng, bool is_log) {
  const auto id = static_cast<ServerId>(1 + rng.below(world.hosts().size()));
  const std::vector<const World::Flight*> flights = world.flights();
  Action next{.kind = ActionKind::propose, .a = id, .text = std::string(1, "xyz"[rng.below(3)])};
  if (flights.empty() || rng.below(8 * world.hosts().size()) == 0) {
    const auto round = static_cast<int64_t>(world.host(id)->facts.promised.number + rng.below(2));
    if (!is_log) next.amount = std::max<int64_t>(round, 1);
    if (is_log && !(world.host(id)->facts.leads && rng.below(3) != 0))
      next = {.kind = ActionKind::fire, .a = id, .text = "election"};
  } else if (!is_log || !world.host(id)->facts.leads || rng.below(6) != 0) {
    const World::Flight& flight = *flights[rng.below(flights.size())];
    const MessageLabel label = world.protocol().label(flight.message);
    const bool is_lost =
        rng.below(type_of(label) == "Accept" ? 2 : 10) == 0 || (!is_log && type_of(label) == "Accepted");
    next = {.kind = is_lost ? ActionKind::drop : ActionKind::deliver, .message_id = flight.info.id};
  }
  (void)world.perform(next);
}

TEST_CASE("slot origins: no state of a random run is called impossible") {
  Rng rng(5);
  for (const char* protocol : {"paxos", "multipaxos"}) {
    std::array<uint64_t, 2> states = {}, unknown = {};  // With majorities, and with flexible quorums.
    for (uint64_t round = 0; round < effort(4'000, 400, 150); ++round) {
      Scenario scenario = random_cluster(rng, protocol, 3 + static_cast<uint32_t>(round % 3));
      scenario.world.textbook = rng.below(4) != 0;
      World world(*find_protocol(protocol), scenario.world, {}, round);
      for (int move = 1; move <= 240; ++move) {
        act_at_random(world, rng, has_log(scenario));
        if (move % 12 != 0 || !type_state(world, scenario, rng) || !has_initial_entries(scenario.world))
          continue;
        const LogVerdict verdict = judge(scenario);
        REQUIRE_MESSAGE(verdict.kind != Verdict::impossible, text_of(scenario), ": ", verdict.text);
        const size_t flexible = scenario.world.read_quorum != 0 ? 1 : 0;
        ++states[flexible];
        unknown[flexible] += verdict.kind == Verdict::unknown || verdict.lacks_run;
        if (verdict.kind == Verdict::possible && !verdict.lacks_run && move % 120 == 0)
          check_origin(scenario);
      }
    }
    MESSAGE(std::string(protocol), ": ", unknown[0], " of ", states[0],
            " states are unknown or have no run, and with flexible quorums ", unknown[1], " of ", states[1]);
    CHECK(states[0] > 500);
    CHECK(unknown[0] <= (protocol[0] == 'm' ? states[0] / 30 : 0));
    CHECK(unknown[1] <= (protocol[0] == 'm' ? states[1] / 2 : 0));
  }
}

TEST_CASE("slot origins: large clusters get a verdict within the bound") {
  Rng rng(9);
  uint64_t unknown = 0;
  const uint64_t rounds = effort(3'000, 300, 60);
  for (uint64_t round = 0; round < rounds; ++round) {
    Scenario scenario = random_cluster(rng, "paxos", 6 + static_cast<uint32_t>(round % 11));
    for (InitialLog& log : scenario.world.initial_logs) {
      log.terms = {static_cast<uint32_t>(rng.below(40) * 20 + log.server)};
      log.value = std::string(1, static_cast<char>('a' + rng.below(2 + round % 7)));
    }
    const Verdict kind = judge(scenario).kind;
    unknown += kind == Verdict::unknown;
    if (kind == Verdict::possible && scenario.world.servers.size() < kMaxServers) check_origin(scenario);
  }
  MESSAGE(unknown, " of ", rounds, " states of 6 to 16 acceptors are unknown");
  CHECK(unknown < rounds / 5);
}

}  // namespace paxoscope::test::slot_origins_test
