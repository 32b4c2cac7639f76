// What a headline claims is true of the whole simulation: in lessons, in counterexamples and in randomized
// runs, also while rules are disabled. The claims are read from the text, as a student reads them.
#include <doctest/doctest.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/text.h"
#include "base/words.h"
#include "engine/debug/counterexample_script.h"
#include "engine/debug/diagnosis.h"
#include "engine/file/writer.h"
#include "protocols.h"
#include "swarm/swarm.h"
#include "tests/lab/fixture.h"
#include "tests/required.h"
#include "view/describe_text.h"
#include "world/optimizations.h"

namespace paxoscope::headline_truth_test {

/// Returns the text after the first of `phrases` that `text` contains.
std::optional<std::string_view> text_after(std::string_view text,
                                           std::initializer_list<std::string_view> phrases) {
  for (const std::string_view phrase : phrases)
    if (const size_t at = text.find(phrase); at != std::string_view::npos)
      return text.substr(at + phrase.size());
  return std::nullopt;
}

uint64_t leading_number(std::string_view text) {
  uint64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

struct IndexRange {
  LogIndex first = 0;
  LogIndex last = 0;
};

/// Reads "entry 3" or "slots 3–5" after one of `verbs`.
std::optional<IndexRange> range_after(std::string_view title, std::initializer_list<std::string_view> verbs) {
  std::string_view rest = text_after(title, verbs).value_or("");
  const std::string_view noun = take_until(rest, ' ');
  if (!noun.starts_with("entr") && !noun.starts_with("slot") && !noun.starts_with("operation"))
    return std::nullopt;
  const std::string_view numbers = take_until(rest, ' ');
  return IndexRange{leading_number(numbers), leading_number(text_after(numbers, {"–"}).value_or(numbers))};
}

/// Raft's election restriction compares logs by their last term, and then by their length.
using LogRank = std::pair<uint64_t, LogIndex>;

LogRank rank_of(const World::Host& host) {
  const DiskFacts facts = host.storage().facts();
  return {facts.last.number, facts.length};
}

/// Most events of a run are heartbeats that change nothing, and the usual run reads only a sample of those.
bool is_idle(const Simulation& simulation, uint64_t event) {
  for (const EventFlag flag : {kFlagChange, kFlagDecided, kFlagLeader, kFlagViolation})
    if (simulation.has_flag(event, flag)) return false;
  return event % effort(1, 1, 32) != 0;
}

/// Plays runs event by event, and compares each headline with the states before and after its event.
class FactChecker {
 public:
  /// Reads up to `last_event`, and on until the first `script_steps` steps of the scenario have been reached.
  void read(Run& run, const std::string& name, uint64_t last_event, size_t script_steps = 0) {
    run.seek(0);
    sender_ranks_.clear();
    protocol_ = run.options().protocol;
    for (uint64_t event = 1; run.now_us() <= run.end_us(); ++event) {
      const RunState before = run.simulation().state();
      if (event > last_event && before.director.reached().size() >= script_steps) break;
      run.step(StepUnit::event);
      if (run.event() != event) break;
      if (is_idle(run.simulation(), event)) continue;
      title_ = run.observe({1, 0}).event.title;
      place_ = concat(name, ", event ", event, ": ", title_);
      check_step(run, before, run.simulation().state());
    }
  }

  /// Fails for each kind of claim that was false, and for each of `expected` that no headline made.
  void report(std::initializer_list<const char*> expected) const {
    for (const auto& problem : problems_) FAIL_CHECK(concat(problem.first, ": ", problem.second));
    for (const char* claim : expected) CHECK_MESSAGE(claims_.contains(claim), concat("never seen: ", claim));
  }

 private:
  void check_step(const Run& run, const RunState& before, const RunState& after) {
    check_violations(run, before.checker, after.checker);
    // A violation moves the step's own sentences under the headline.
    is_headline_ = !says({" is violated: "});
    if (!is_headline_) title_ = run.observe({1, 0}).event.reasons;
    if (title_.starts_with("The evidence is event ")) return;  // Those are an earlier event's sentences.
    const World::Host* was = before.world.host(after.world.touched());
    const World::Host* is = after.world.host(after.world.touched());
    if (was == nullptr || is == nullptr || !is->server) return;
    check_adoption(run, *was, *is);
    check_vote(before.world, after.world, *was, *is);
    check_leadership(*was, *is);
    check_decision(after, *was, *is);
    check_choice(before, after, *is);
    if (says({"It applies its log"}))
      verify("applies", is->starts > 1 && says({concat("from index ", was->applied + 1, ".")}));
  }

  void check_violations(const Run& run, const Checker& before, const Checker& after) {
    const std::vector<Violation>& all = after.violations();
    if (all.size() == before.violations().size() && !says({"violat"})) return;
    const auto is_named = [&](const Violation& violation) {
      return says({invariant_title(violation.check, run.options().protocol)});
    };
    const auto added = all.begin() + static_cast<std::ptrdiff_t>(before.violations().size());
    verify("violation", says({"violat"}) && std::any_of(added, all.end(), is_named));
  }

  /// The log that a new OmniPaxos leader adopts, compared with the one that it had.
  void check_adoption(const Run& run, const World::Host& was, const World::Host& is) {
    const AcceptedLog own = was.storage().accepted();
    if (says({"keeps its own log"}))
      verify("own log", is.facts.length >= was.facts.length && is.storage().identity(was.facts.length) ==
                                                                   was.storage().identity(was.facts.length));
    if (!says({"adopts a more recent log", "adopts a longer but older log"})) return;
    for (const ExecutedLine& line : run.code().executed_lines()) {
      if (line.id != "adopt.phase") continue;
      Epoch ballot = line.operands[0].epoch;
      ballot.configuration = own.ballot.configuration;
      const auto length = static_cast<LogIndex>(line.operands[1].number);
      if (says({"more recent"}))
        verify("more recent", std::pair(ballot, length) > std::pair(own.ballot, own.length));
      else
        verify("older", ballot < own.ballot && length > own.length);
    }
  }

  /// A request describes the candidate's log as it was when the request left.
  void check_vote(const World& before, const World& after, const World::Host& was, const World::Host& is) {
    const std::vector<const World::Flight*> remaining = after.flights();
    for (const World::Flight* flight : remaining)
      if (flight->info.from == is.id && flight->info.sent_event == after.event())
        sender_ranks_.try_emplace(flight->info.id, rank_of(is));
    if (const auto candidate = text_after(title_, {" votes for ", " repeats its vote for "}))
      verify("vote", candidate->starts_with(server_label(is.storage().facts().promised.owner) + " "));
    if (!says({"less up-to-date"})) return;
    for (const World::Flight* flight : before.flights()) {
      const auto is_same = [&](const World::Flight* other) { return other->info.id == flight->info.id; };
      const auto rank = sender_ranks_.find(flight->info.id);
      if (rank != sender_ranks_.end() && std::none_of(remaining.begin(), remaining.end(), is_same))
        verify("less up-to-date", rank->second < rank_of(was));
    }
  }

  void check_leadership(const World::Host& was, const World::Host& is) {
    if (says({"becomes leader", "becomes the primary", "remains the leader", "has a quorum of promises"}))
      verify("leader", static_cast<bool>(is.facts.leads));
    if (says({"runs for leader", "elects itself", "and leads ballot"}))
      verify("elected", is.facts.promised.owner == is.id);
    if (says({"steps down"})) verify("steps down", !is.facts.leads);
    if (says({"steps down as leader"})) verify("was leader", static_cast<bool>(was.facts.leads));
    // A server knows only whom it follows, and another server may have taken over since.
    if (is_headline_ && says({" the leader, ", " the primary, "})) verify("the one leader", false);
  }

  /// "Commits", "decides" and "marks" report what one server does. "Learns that" also claims that it is
  /// right.
  void check_decision(const RunState& after, const World::Host& was, const World::Host& is) {
    std::optional<IndexRange> range =
        range_after(title_, {" commits ", " decides ", " marks ", " learns that "});
    if (after.world.traits().decides_one_value && says({" learns "}) && says({" is chosen"}))
      range = IndexRange{1, 1};
    if (!range) return;
    verify("decides", range->first == was.facts.decided + 1 && range->last == is.facts.decided);
    // Lost disks and too many traitors break a protocol that has all its rules. The headline then says so.
    if (!says({" learns "}) || (after.checker.violated() && after.world.switches().bits() == 0)) return;
    for (LogIndex index = range->first; index <= range->last; ++index) {
      const uint64_t identity = is.storage().identity(index);
      verify("committed", index <= after.chosen.length() &&
                              (identity == 0 || after.chosen.at(index).identity == identity));
    }
  }

  /// The step in which a Paxos value becomes chosen says so, and no other step does.
  void check_choice(const RunState& before, const RunState& after, const World::Host& is) {
    const auto is_new = [&](LogIndex index) {
      const bool was_chosen = index <= before.chosen.length() && before.chosen.at(index).by != 0;
      if (was_chosen || index > after.chosen.length()) return false;
      // Without unique ballots, the acceptors of one ballot may hold different values.
      const ChosenLog::Entry& entry = after.chosen.at(index);
      for (const World::Host& host : after.world.hosts()) {
        const Durable<Command>& disk = after.world.disk_of(host);
        if (contains(entry.by, host.id) && disk.accepted_in(index) == entry.ballot &&
            disk.identity(index) != entry.identity)
          return false;
      }
      return entry.by != 0;
    };
    if (says({"is now chosen"})) {
      const LogIndex index = leading_number(text_after(title_, {"Slot "}).value_or("1"));
      verify("now chosen", is_new(index));
    }
    if (after.world.traits().decides_one_value && is_new(1))
      verify("choice is announced", says({is.facts.decided == 0 ? "is now chosen" : "chosen"}));
  }

  bool says(std::initializer_list<std::string_view> phrases) const {
    return text_after(title_, phrases).has_value();
  }

  void verify(const std::string& claim, bool holds) {
    claims_.insert(claim);
    if (!holds) problems_.try_emplace(concat(protocol_, ", ", claim), place_);
  }

  std::string protocol_;
  std::string title_;
  bool is_headline_ = true;
  std::string place_;
  std::map<uint64_t, LogRank> sender_ranks_;     ///< By message ID.
  std::set<std::string> claims_;                 ///< The kinds of claim that were made.
  std::map<std::string, std::string> problems_;  ///< By protocol and kind of claim: the first false one.
};

std::vector<std::string> words_of(std::string_view text) {
  std::vector<std::string> words;
  while (!text.empty()) words.emplace_back(take_until(text, ' '));
  return words;
}

TEST_CASE("headlines: they are true in every lesson") {
  FactChecker checker;
  for (const std::string& id : test::scenario_ids("")) {
    const auto run = test::start(test::load_file(id));
    // The scenarios that are not lessons run for thousands of events, so the usual run reads only their
    // start.
    const bool reads_all = run->scenario().lesson || effort(1, 0, 0) == 1;
    checker.read(*run, id, reads_all ? 0 : effort(0, 400, 20), reads_all ? run->scenario().steps.size() : 0);
  }
  checker.report({"more recent", "own log", "less up-to-date", "vote", "leader", "elected", "steps down",
                  "decides", "committed", "now chosen", "choice is announced"});
}

TEST_CASE("headlines: they are true in every counterexample") {
  FactChecker checker;
  for (const CounterexampleScript& script : counterexample_scripts()) {
    const std::string protocol = words_of(script.protocols).front();
    const auto run = required(play_counterexample_script(
        script, {.protocol = protocol, .seed = 1, .switches_off = words_of(script.switches)}));
    checker.read(*run, concat(script.switches, " in ", protocol), run->event());
  }
  for (const std::string& id : some_of<std::string>(test::scenario_ids("broken/")))
    checker.read(*test::start(test::load_file(id)), id, effort(2'000, 200, 40));
  checker.report({"violation", "older", "applies", "leader", "decides"});
}

TEST_CASE("headlines: they are true in randomized runs, with every rule and without one") {
  FactChecker checker;
  for (const auto* protocol : protocols()) {
    const ProtocolInfo& info = protocol->info();
    for (uint64_t seed = 1; seed <= effort(60, 6, 2); ++seed) {
      const char* profile = seed % 4 >= 2 && has_textbook_mode(info) ? "optimizations" : "default";
      SwarmCase drawn = required(draw_case(seed, profile, draw_options(info)));
      drawn.liveness = false;
      SwitchSet switches;
      std::vector<std::string> switches_off;
      if (seed % 2 == 0 && !info.switches.empty()) {
        const size_t position = (seed / 2 * 7) % info.switches.size();
        switches.turn_off(static_cast<uint8_t>(position));
        switches_off.emplace_back(info.switches[position].id);
      }
      const SwarmResult played = play_case(*protocol, drawn, switches);
      Scenario scenario = scenario_of(drawn, played, info.id, switches_off);
      scenario.duration_us = played.simulated_us;
      checker.read(*test::start(scenario, seed), concat(info.id, ", seed ", seed), effort(1'500, 400, 200));
    }
  }
  checker.report({"leader", "decides", "committed"});
}

}  // namespace paxoscope::headline_truth_test
