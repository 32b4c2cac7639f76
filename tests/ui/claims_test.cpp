// The test of truth for labels and badges. Each mark of an observation is read together with the words that
// explain it, and what those words claim is checked against the simulator's global state and the Answers
// solver. Words that this file does not know fail the test, so a new wording must be given its meaning here.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "base/text.h"
#include "engine/answers/answers.h"
#include "engine/debug/diagnosis.h"
#include "engine/run/run.h"
#include "engine/run/run_inputs.h"
#include "kinds/kinds.h"
#include "protocols.h"
#include "scenarios/builtin.h"
#include "tests/files.h"
#include "tests/required.h"
#include "ui/views/cluster/message_label.h"
#include "ui/views/logs/entry_claims.h"
#include "ui/views/logs/log_view.h"
#include "view/state_table.h"

namespace paxoscope::ui::claims_test {

/// The claims that have been checked, and the first counterexample to each false one.
struct Findings {
  std::map<std::string, int> checked;
  std::map<std::string, std::string> false_claims;

  [[nodiscard]] std::string report() const {
    std::string all;
    for (const auto& [claim, example] : false_claims) all += concat("\n", claim, ": ", example);
    return all;
  }
};

/// Checks the claims of one moment of a run.
class Audit {
 public:
  /// `solves`: the Answers solver is asked too, where it applies.
  Audit(const Run& run, bool solves, Findings& findings)
      : run_(run),
        world_(run.world()),
        state_(run.simulation().state()),
        seen_(run.observe({1, 32})),
        frame_{{run.scenario(), lesson_}, seen_, run.timeline()},
        findings_(findings) {
    frame_.run = &run;
    keeps_rules_ = disabled_switches(run_).empty() && !state_.checker.violated();
    if (!solves || !keeps_rules_ || world_.marked() != 0) return;
    if (Result<ExamAnswers> answers = exam_answers(world_, state_.chosen); answers && answers->complete)
      answers_ = std::move(*answers);
  }

  void check_all() {
    check_safe_badge();
    for (const MessageView& message : seen_.messages) check_tick(message);
    if (kind_of(seen_).elects_leaders) {
      const std::string bar = bar_meaning(frame_);
      const ServerView* leader = undisputed_leader(seen_);
      for (const ServerView& server : seen_.servers) {
        if (!is_correct(server.id)) continue;
        check_crown(server);
        for (const LogCell& cell : server.cells) {
          if (identity(server.id, cell.index) == 0) continue;
          if (is_decided(server, cell)) check_bar(bar, server, cell);
          // The lab compares with the leader, and lessons with what is committed.
          check_conflict(leader, server, cell);
          if (leader != nullptr) check_conflict(nullptr, server, cell);
        }
      }
    }
    if (kind_of(seen_).elects_leaders || seen_.decides_one_value)
      for (const ChosenView& chosen : seen_.chosen) check_chosen(chosen);
    if (seen_.decides_one_value) check_acceptor_table();
  }

 private:
  void expect(const std::string& claim, bool holds, ServerId server = 0, LogIndex index = 0) {
    ++findings_.checked[claim];
    if (holds) return;
    const std::string key = concat(claim, " (", seen_.protocol, keeps_rules_ ? ")" : ", with a broken rule)");
    findings_.false_claims.try_emplace(
        key, concat(run_.scenario().id, " without [", switches_text(disabled_switches(run_)), "], seed ",
                    run_.options().seed, ", event ", run_.event(), ", server ", server_label(server),
                    ", index ", index, ": ", seen_.event.title));
  }

  [[nodiscard]] bool is_correct(ServerId id) const { return !contains(world_.marked(), id); }
  [[nodiscard]] uint64_t identity(ServerId id, LogIndex index) const {
    return world_.host(id)->storage().identity(index);
  }
  [[nodiscard]] static LogIndex decided_by(const World::Host& host) {
    return host.server ? host.facts.decided : host.storage().facts().decided;
  }
  [[nodiscard]] bool is_chosen(LogIndex index, uint64_t entry) const {
    const ChosenLog& chosen = state_.chosen;
    return index <= chosen.length() && chosen.at(index).by != 0 &&
           (chosen.at(index).identity == entry || chosen.at(index).identity == 0);
  }
  /// Returns what the solver says of a server's entry, or null.
  [[nodiscard]] const EntryFate* fate(ServerId id, LogIndex index) const {
    if (!answers_) return nullptr;
    for (const EntryFate& one : answers_->entries)
      if (one.index == index && contains(one.holders, id)) return &one;
    return nullptr;
  }
  /// Returns whether some correct server has decided an entry other than `entry` at this index.
  [[nodiscard]] bool is_other_decided(LogIndex index, uint64_t entry) const {
    return std::any_of(world_.hosts().begin(), world_.hosts().end(), [&](const World::Host& host) {
      const uint64_t own = host.storage().identity(index);
      return is_correct(host.id) && decided_by(host) >= index && own != 0 && own != entry;
    });
  }
  [[nodiscard]] bool lacks(ServerId leader, LogIndex index, uint64_t entry) const {
    return index > world_.host(leader)->storage().facts().gone && identity(leader, index) != entry;
  }

  void check_safe_badge() {
    const bool safe =
        std::all_of(seen_.checks.begin(), seen_.checks.end(), [](const CheckView& c) { return c.holds; });
    expect("safe: no violation", safe == !state_.checker.violated());
    if (!safe || !seen_.has_log) return;
    for (const ServerView& server : seen_.servers) {
      for (const LogCell& cell : server.cells) {
        const uint64_t entry = identity(server.id, cell.index);
        if (is_correct(server.id) && entry != 0 && cell.index <= server.decided_index)
          expect("safe: decided entries agree", !is_other_decided(cell.index, entry), server.id, cell.index);
      }
    }
  }

  void check_tick(const MessageView& message) {
    if (!has_decision_tick(message) || !kind_of(seen_).elects_leaders || !keeps_rules_ ||
        world_.marked() != 0)
      return;
    expect("announces committed entries", state_.chosen.length() > 0, message.from);
  }

  void check_crown(const ServerView& server) {
    if (server.status == ServerStatus::down) return;
    const Epoch& leads = world_.host(server.id)->facts.leads;
    const bool superseded =
        std::any_of(world_.hosts().begin(), world_.hosts().end(), [&](const World::Host& host) {
          const Epoch& other = host.facts.leads;
          return host.server && other && is_correct(host.id) &&
                 std::pair(other.configuration, other.number) > std::pair(leads.configuration, leads.number);
        });
    if (server.role == Role::leader) {
      expect("leader: it leads", static_cast<bool>(leads), server.id);
      expect("leader: no later one exists", !leads || !superseded, server.id);
    } else if (leads && world_.marked() == 0) {
      // A leader is old as soon as another server prepares a higher ballot.
      const auto is_ahead = [&](const World::Host& host) {
        return (host.server ? host.facts.promised : host.storage().facts().promised) > leads;
      };
      expect("old leader",
             server.role == Role::old_leader &&
                 std::any_of(world_.hosts().begin(), world_.hosts().end(), is_ahead),
             server.id);
    }
  }

  void check_bar(const std::string& words, const ServerView& server, const LogCell& cell) {
    const bool believes = cell.index <= decided_by(*world_.host(server.id)) || cell.fetched_from != 0 ||
                          cell.phase == AgreementPhase::committed;
    if (words == concat("believed to be ", seen_.words.final))
      return expect("believed to be committed", believes, server.id, cell.index);
    if (words != concat("known to be ", seen_.words.final)) return expect("unknown words: " + words, false);
    expect("known to be committed", is_chosen(cell.index, identity(server.id, cell.index)), server.id,
           cell.index);
    if (const EntryFate* solved = fate(server.id, cell.index))
      expect("known to be committed: it is safe", solved->is_safe(), server.id, cell.index);
  }

  void check_conflict(const ServerView* leader, const ServerView& server, const LogCell& cell) {
    const bool marked = is_in_conflict(seen_, leader, server, cell);
    const std::string words = conflict_meaning(seen_, leader);
    const uint64_t entry = identity(server.id, cell.index);
    const EntryFate* solved = fate(server.id, cell.index);
    const auto holds = [&](const char* claim, bool is_true) {
      expect(claim, is_true, server.id, cell.index);
    };
    if (words == "may be overwritten") {
      if (solved != nullptr) holds("may be overwritten", marked == solved->lost_by.has_value());
    } else if (leader != nullptr &&
               words == concat(seen_.words.leader, " ", server_label(leader->id), " lacks it")) {
      const bool lacking = lacks(leader->id, cell.index, entry);
      if (marked) holds("the named leader lacks it", lacking);
      if (keeps_rules_ && !is_decided(server, cell))
        holds("whatever the leader lacks is marked", marked || !lacking);
      if (keeps_rules_ && is_decided(server, cell)) holds("no false alarm about a committed entry", !marked);
    } else if (words == concat("a ", seen_.words.leader, " lacks it")) {
      const auto leads_without = [&](const ServerView& one) {
        return one.role == Role::leader && lacks(one.id, cell.index, entry);
      };
      if (marked)
        holds("a leader lacks it", std::any_of(seen_.servers.begin(), seen_.servers.end(), leads_without));
    } else if (words == concat("conflicts with a ", seen_.words.final, " entry")) {
      if (marked) holds("conflicts with a committed entry", is_other_decided(cell.index, entry));
      if (marked && solved != nullptr)
        holds("conflicts with a committed entry: it is lost", !solved->kept_by);
    } else {
      expect("unknown words: " + words, false);
    }
  }

  void check_chosen(const ChosenView& chosen) {
    if (!keeps_rules_) return;
    const LogIndex index = chosen.cell.index;
    const uint64_t entry = state_.chosen.at(index).identity;
    if (entry != 0) expect("chosen: nothing else is decided", !is_other_decided(index, entry), 0, index);
    if (!answers_) return;
    for (const EntryFate& solved : answers_->entries)
      if (solved.index == index && solved.entry.identity == entry)
        expect("chosen: it is safe", solved.is_safe(), 0, index);
  }

  void check_acceptor_table() {
    constexpr size_t kAcceptedValueColumn = 2;
    const StateTable table = kind_of(seen_).state_table(seen_);
    for (const StateTable::LegendEntry& legend : table.legend) {
      for (const StateTable::Row& row : table.rows) {
        const World::Host& host = *world_.host(row.server);
        for (size_t column = 0; column < row.cells.size(); ++column) {
          const StateTable::Cell& cell = row.cells[column];
          if (cell.style != legend.style) continue;
          const bool shows_chosen = !seen_.chosen.empty() && cell.text == seen_.chosen.front().cell.label;
          const std::map<std::string, bool> meanings = {
              {"promised or accepted", host.storage().facts().promised || host.storage().facts().length > 0},
              {"learned by this server", decided_by(host) == 1},
              {"known to be chosen", shows_chosen},
              {"may still change", column != kAcceptedValueColumn || !shows_chosen}};
          const auto meaning = meanings.find(legend.meaning);
          expect(legend.meaning, meaning != meanings.end() && meaning->second, row.server);
        }
      }
    }
  }

  const Run& run_;
  const World& world_;
  const RunState& state_;
  const std::vector<LessonStep> lesson_;
  const Observation seen_;
  Frame frame_;
  Findings& findings_;
  bool keeps_rules_ = true;
  std::optional<ExamAnswers> answers_;
};

void audit_steps(const Scenario& scenario, const RunOptions& options, Findings& findings) {
  const std::unique_ptr<Run> run = required(Run::create(scenario, options));
  do {
    Audit(*run, true, findings).check_all();
    if (run->beside() != nullptr) Audit(*run->beside(), true, findings).check_all();
  } while (run->step(StepUnit::narration));
}

/// Plays random faults and proposals, and audits the events that follow each.
void audit_random_run(const ProtocolInfo& protocol, const RunOptions& options, int actions,
                      Findings& findings) {
  const uint32_t servers = protocol.traits.signs_messages ? 4 : options.seed % 2 == 0 ? 3 : 5;
  const std::string toml =
      concat("title = 'Random'\nprotocols = ['", protocol.id, "']\nduration = '1min'\n",
             "[cluster]\nservers = ", servers, "\n[network]\nlatency = ['2ms', '12ms']\n");
  const std::unique_ptr<Run> run = required(Run::create(required(load_scenario(toml, "random")), options));
  std::mt19937_64 random(options.seed);
  for (int number = 1; number <= actions; ++number) {
    const auto any_server = [&] { return server_label(static_cast<ServerId>(1 + random() % servers)); };
    const std::string server = any_server();
    std::string leader = any_server();
    for (const World::Host& host : run->world().hosts())
      if (host.server && host.facts.leads) leader = server_label(host.id);
    const std::string proposal = concat("propose ", leader, " x=", number);
    const std::string timeout = concat("fire ", server, " election");
    const std::vector<std::string> choices[] = {{proposal},
                                                {proposal},
                                                {timeout},
                                                {"heal all"},
                                                {"crash " + server},
                                                {"restart " + server},
                                                {"restart " + server, "heal all"},
                                                {"heal all", "isolate " + leader, proposal, timeout}};
    // An action that does not apply, such as restarting a running server, is skipped.
    for (const std::string& action : choices[random() % std::size(choices)])
      (void)run->perform(required(parse_action(action)));
    for (int look = 0; look < 3; ++look) {
      run->run_until(run->now_us() + static_cast<TimeUs>(random() % 40'000));
      Audit(*run, look == 0 && number % 4 == 0, findings).check_all();
    }
  }
}

TEST_CASE("truth: the labels at every step of every lesson, also without the lesson's rule") {
  Findings findings;
  for (const BuiltinScenario& builtin : all_builtins()) {
    if (builtin.minutes == 0) continue;
    const Scenario scenario = required(load_scenario(builtin.toml, builtin.id));
    audit_steps(scenario, {}, findings);
    if (scenario.lesson && !scenario.lesson->rule_switch.empty())
      audit_steps(scenario, {.protocol = "", .switches_off = {scenario.lesson->rule_switch}}, findings);
  }
  CHECK(findings.report() == "");
  for (const char* claim :
       {"known to be committed: it is safe", "believed to be committed", "the named leader lacks it",
        "conflicts with a committed entry", "chosen: it is safe", "learned by this server", "old leader",
        "announces committed entries"})
    CHECK_MESSAGE(findings.checked[claim] > 0, std::string(claim));
}

TEST_CASE("truth: the labels in randomized runs") {
  Findings findings;
  for (const auto* protocol : protocols())
    for (uint64_t seed = 1; seed <= 4; ++seed)
      audit_random_run(protocol->info(), {.protocol = protocol->info().id, .seed = seed, .switches_off = {}},
                       30, findings);
  CHECK(findings.report() == "");
  CHECK(findings.checked["the named leader lacks it"] > 0);
}

TEST_CASE("truth: the labels with each rule disabled, in a randomized run and in its counterexample") {
  Findings findings;
  std::map<std::string, bool> tried;
  uint64_t seed = 0;
  for (const auto* protocol : protocols()) {
    const ProtocolInfo& info = protocol->info();
    for (const SwitchInfo& rule : info.switches) {
      if (!tried.try_emplace(rule.id).second) continue;
      audit_random_run(info, {.protocol = info.id, .seed = ++seed, .switches_off = {rule.id}}, 6, findings);
      const std::string path = concat("scenarios/broken/", rule.id, ".toml");
      if (!std::filesystem::exists(source_path(path))) continue;
      const std::unique_ptr<Run> run =
          required(Run::create(required(load_scenario(source_text(path), rule.id)), {}));
      // Playing pauses at the first violation, and its consequences follow.
      run->run_to_end();
      for (int look = 0; look < 6; ++look) {
        Audit(*run, false, findings).check_all();
        if (!run->step(StepUnit::change)) break;
      }
    }
  }
  CHECK(findings.report() == "");
  CHECK(findings.checked["a leader lacks it"] > 0);
}

TEST_CASE("truth: a leader stays an old leader after its successor has crashed") {
  for (const auto& [protocol, role] : {std::pair("raft", "Old leader"), std::pair("multipaxos", "Old leader"),
                                       std::pair("vr", "Old primary")}) {
    const std::string toml = concat("title = 't'\nprotocols = ['", protocol, "']\nduration = '1min'\n");
    INFO(toml);
    const std::unique_ptr<Run> run = required(Run::create(required(load_scenario(toml, "t")), {}));
    const auto leader_but = [&](ServerId other) {
      for (const World::Host& host : run->world().hosts())
        if (host.id != other && host.facts.leads) return host.id;
      return ServerId{0};
    };
    run->run_until(3'000'000);
    const ServerId first = leader_but(0);
    REQUIRE(run->perform(required(parse_action("isolate " + server_label(first)))));
    run->run_until(6'000'000);
    const ServerId second = leader_but(first);
    REQUIRE(run->perform(required(parse_action("crash " + server_label(second)))));
    CHECK(run->observe({}).servers[first - 1].role_text == role);
  }
}

TEST_CASE("truth: acceptors that hold different values in one ballot have not chosen either") {
  // Without S1.server, two proposers use the same ballot.
  const std::unique_ptr<Run> run =
      required(Run::create(required(load_scenario(source_text("scenarios/broken/S1.server.toml"), "t")), {}));
  const ChosenLog* chosen = nullptr;
  do {
    REQUIRE(run->step(StepUnit::change));
    chosen = &run->simulation().state().chosen;
  } while (chosen->length() == 0);
  for (const ServerId id : servers_in(chosen->at(1).by))
    CHECK(run->world().host(id)->storage().identity(1) == chosen->at(1).identity);
}

}  // namespace paxoscope::ui::claims_test
