// Servers that are typed as down, and the notations for acceptors.
#include "engine/file/writer.h"
#include "notation/translator/log_reader.h"
#include "tests/textbook/typed_state.h"

namespace paxoscope::test::typed_acceptors_test {

using namespace typed_state;
using Forms = std::initializer_list<std::pair<const char*, const char*>>;

/// A way of reading: as Solve and Setup do, or as a scenario file does.
struct Reader {
  StateSubject subject = StateSubject::logs;
  bool is_typed = false;
};
constexpr Reader kNewLogs{StateSubject::logs, true}, kNewAcceptors{StateSubject::acceptors, true};

ParsedLogs parse(std::string_view text, Reader reader) {
  LogReading reading;
  if (reader.is_typed) return read_typed_state(text, reader.subject, reading);
  std::vector<std::string_view> lines;
  while (!text.empty()) lines.push_back(take_until(text, '\n'));
  return read_stored_state(lines, reader.subject, reading);
}

/// Returns the logs as they are written, or the error. What is written must mean the same in a file.
std::string written(std::string_view text, Reader reader) {
  const ParsedLogs parsed = parse(text, reader);
  if (!parsed.error.empty()) return concat("line ", parsed.error_line + 1, ": ", parsed.error);
  std::string lines;
  for (const InitialLog& log : parsed.logs) append_item(lines, "\n", format_initial_log(log, parsed.logs));
  CHECK_MESSAGE(parse(lines, {}).logs == parsed.logs, text);
  std::replace(lines.begin(), lines.end(), '\n', '|');
  return lines;
}

TEST_CASE("typed servers: a server can be down, and Figure 7 needs no colons") {
  for (const auto& form : Forms{{"S4: 1 3\nS5: 1 4 down", "S4: 1 3|S5: 1 4 down"},
                                {"A: 1 (crashed), B: 1 term 2 voted B failed, C: OFFLINE",
                                 "A: 1 down|B: 1 term 2 voted B down|C: down"},
                                {"S1: [1, 1]\nS2: 1\nS1 is down.", "S1: 1 1 down|S2: 1"},
                                {"A: down accepted 2", "A: down accepted 2"},
                                {"S1 (down): 1\nS2 (leader): 1", "S1: 1 down|S2: 1"},
                                {"Server,1,2,Notes\nA,1,1,crashed\nB,1,,slow", "A: 1 1 down|B: 1"},
                                {"leader 1 1 4\n(a) 1 1\n(b) 1", "leader: 1 1 4|A: 1 1|B: 1"},
                                {"leader for term 8: 1 4\n(a) 1", "leader: 1 4 term 8|A: 1"}})
    CHECK(written(form.first, kNewLogs) == form.second);
  CHECK(written("A: 1\ndown: B", kNewLogs).starts_with("line 2: write 'down' at the end"));
  CHECK(written("A: 1\nB: 1\nA and B are down", kNewLogs) == "A: 1 down|B: 1 down");
  CHECK(parse("S1 (not down): 1", kNewLogs).warning.starts_with("'down' could be a remark"));
}

TEST_CASE("typed servers: saved text keeps its meaning") {
  for (const auto& form : Forms{{"S1 (down): 1", "S1: 1"},
                                {"down: 1, failed: 1:down (2, crashed)", "down: 1|failed: 1 2"},
                                {"A: accepted 3 down", "A: accepted 3 value down"},
                                {"index 1 2 4\nA: 1 1 2", "A: 1 1 2"},
                                {"Marks: 5\nA - [1] 2\nB - 1", "Marks: 5|A: - 1 2|B: - 1"},
                                {"A: (2, x)", "A: 2"}})
    CHECK(written(form.first, {}) == form.second);
  CHECK(parse("S1 (down): 1", {}).warning.starts_with("'down' could be a remark"));

  CHECK(parse("A: [1, 1] 3", {}).warning.ends_with("'A: 1 1 3' or 'A: 1 1 term 3' (the first is assumed)"));

  constexpr const char* kPieces[] = {"A", "B:", "S1", "(",  ")",          "[",        "]",    ",", "2",
                                     "0", "x",  "-",  "\n", "promised 3", "accepted", "none", "p3"};
  Rng rng(70);
  int compared = 0;
  for (uint64_t round = 0; round < effort(200'000, 20'000, 3'000); ++round) {
    std::string text = rng.below(2) == 0 ? "C: " : "";
    for (uint64_t i = rng.below(6); i > 0; --i) text += concat(kPieces[rng.below(std::size(kPieces))], " ");
    const ParsedLogs saved = parse(text, {}), acceptors = parse(text, {StateSubject::acceptors});
    const auto has_log = [](const InitialLog& log) {
      return log.value.empty() && (!log.terms.empty() || log.accepted != 0);
    };
    if (!saved.error.empty() || saved.logs.empty() ||
        std::any_of(saved.logs.begin(), saved.logs.end(), has_log))
      continue;
    CHECK_MESSAGE(acceptors.logs == saved.logs, text);
    ++compared;
  }
  CHECK(compared > 300);
}

TEST_CASE("typed acceptors: the forms that exams print are read") {
  constexpr char kThree[] = "A: accepted 20 value x|B:|C: accepted 22 value y";
  for (const char* text :
       {"A: (20, x)\nB: ⊥\nC: ⟨22, y⟩", "(20, x), empty, (22, y).", "[(x, 20), null, (y, 22)]",
        "A: accepted x in proposal 20\nB:\nC: (22, y)", "(20,x)\n-\n(22,y)",
        "Acceptors: (20, x), (), and <22, y>", "A (x, 20)\nB (⊥, ⊥)\nC 22 y",
        "A: (20, x), B: (-1, null), C: (22, y)", "Acceptor State\nA: (n=20, v=x)\nB nothing\nC (22, y)",
        "A | B | C\n(20, x) | - | (22, y)", "A: n_a=20, v_a=x\nB: n_a=-1, v_a=null\nC: v_a = y, n_a = 22"})
    CHECK_MESSAGE(written(text, kNewAcceptors) == kThree, std::string(text));
  for (const char* text :
       {"A: (5, 3, x)", "A: (3, x, 5)", "A: n_h=5 n_a=3 v_a=x", "A: maxBal = 5, maxVBal = 3, maxVal = x",
        "A: (5, (3, x))", "A: promised 5, (3, x)", "n_p=5, n_a=3, v_a=x",
        "A: minProposal=5 acceptedProposal=3 acceptedValue=x", "Acceptor,Promised,Accepted\nA,5,\"(3, x)\""})
    CHECK_MESSAGE(written(text, kNewAcceptors) == "A: promised 5 accepted 3 value x", std::string(text));
  for (const auto& form : Forms{{"A1: (3, 7) down", "A1: accepted 3 value 7 down"},
                                {"(5, 0, ⊥), (4, null) down, (0, 0)", "A: term 5|B: term 4 down|C:"},
                                {"[empty, empty, empty]", "A:|B:|C:"},
                                {"A: p2 a2vA", "A: promised 2 accepted 2 value vA"},
                                {"A (rack 2): (3.1, B)", "A: accepted 31 value B"}})
    CHECK(written(form.first, kNewAcceptors) == form.second);
  CHECK(parse("A: (3, 7)", kNewAcceptors).warning == "'(3, 7)' was read as value 7 accepted in ballot 3");
  CHECK(parse("A: (3, x), B: (5, (3, x))", kNewAcceptors).warning.empty());
}

TEST_CASE("typed acceptors: text with two meanings is refused") {
  for (const auto& bad : Forms{{"A: (5, 3, 7)", "unclear what each number"},
                               {"A: (3, 5, x)", "unclear what each number"},
                               {"A: ((3, 1), B)", "unclear what each number"},
                               {"A: ⊥\nB: (0, x)", "line 2: ballots count from 1"},
                               {"A: (1, x) (2, y)", "type only the last"},
                               {"A: 22 (20, x)", "with its ballot"},
                               {"P1 -> A1, A2: prepare(4)", "or in Solve 'Q -> A1, A2: prepare(1)'"},
                               {"A: (20, x) P1", "'P1' is neither"},
                               {"- (20, x)\n- (22, y)", "must begin with its acceptor"},
                               {"(20, x),, (22, y)", "must begin with its acceptor"}})
    CHECK_MESSAGE(written(bad.first, kNewAcceptors).find(bad.second) != std::string::npos,
                  std::string(bad.first));
}

TEST_CASE("typed servers: a scenario starts with them crashed, and they restart with their state") {
  for (const std::string protocol : {"raft", "omnipaxos", "multipaxos", "vr", "paxos"}) {
    CAPTURE(protocol);
    const auto run =
        typed(protocol, 3, protocol == "paxos" ? "A: (1, x) down, B: (1, x)" : "A: 1 down, B: 1");
    CHECK(load(*write_scenario(run->scenario())).world.initial_logs == run->scenario().world.initial_logs);
    CHECK(run->world().host(1)->status == ServerStatus::down);
    for (const World::Flight* flight : run->world().flights()) CHECK(flight->info.from != 1);
    run->run_until(400'000);
    CHECK(run->world().host(1)->status == ServerStatus::down);
    REQUIRE(run->perform(action("restart A")));
    CHECK(run->world().host(1)->storage().identity(1) == run->world().host(2)->storage().identity(1));
    run->run_until(1'000'000);
    CHECK(run->violations().empty());
  }
}

}  // namespace paxoscope::test::typed_acceptors_test
