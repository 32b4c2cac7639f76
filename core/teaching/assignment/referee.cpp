#include "assignment/referee.h"

#include <algorithm>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/run/simulation.h"
#include "engine/run/verdicts.h"
#include "protocols.h"
#include "replica/protocol_kind.h"
#include "view/describe_text.h"

namespace paxoscope::assignment {
namespace {

constexpr uint32_t kSampledVariants = 24;

/// The simulator fires any timer on request, but the screen offers only those that are running.
bool fires_stopped_timer(const World& world, const Action& action) {
  const World::Host* host = world.host(action.a);
  if (action.kind != ActionKind::fire || host == nullptr || !host->server) return false;
  ServerView view;
  host->server->describe({1, 0}, view);
  return std::none_of(view.timers.begin(), view.timers.end(),
                      [&](const TimerView& timer) { return timer.id == action.text; });
}

/// Names a committed command in whose place a server has committed another, after a space; or nothing.
std::string lost_entry_sentence(const World& world, const Checker& checker) {
  if (!world.kind().elects_leaders) return {};
  for (const World::Host& host : world.hosts()) {
    for (LogIndex index = 1; host.server && index <= std::min(host.facts.decided, checker.chosen_length());
         ++index) {
      const Command* held = host.storage().at(index);
      const Command& lost = checker.chosen_command(index);
      if (held != nullptr && held->label() != lost.label())
        return concat(" The lost entry is ", entry_words(lost), ".");
    }
  }
  return {};
}

/// Returns the checker's account of the violation that `claim` asks for, after a space; or an empty text.
std::string violation_evidence(const Expectation& claim, const World& world, const Checker& checker) {
  if (claim.kind != Expectation::Kind::violated) return {};
  for (const Violation& violation : checker.violations())
    if (claim.name.empty() || claim.name == violation.check)
      return concat(" ", capital(violation.text), ".", lost_entry_sentence(world, checker));
  return {};
}

}  // namespace

void Usage::add(const Action& action) {
  ++actions;
  moves += action.kind == ActionKind::drop ? 0 : 1;
  crashes += action.kind == ActionKind::crash ? 1 : 0;
  proposals += action.kind == ActionKind::propose ? 1 : 0;
}

Result<void> check_move(const Assignment& assignment, const Usage& used, const World& world,
                        const Action& action) {
  // An amount would choose a proposal's ballot, and a hold would let time pass.
  if (!assignment.permits(action.kind) || action.amount != 0 || action.hold_us != 0)
    return fail(concat("This assignment does not permit ", quote(format_action(action)), "."));
  Usage after = used;
  after.add(action);
  const auto exceeded = [](const std::string& limit) {
    return fail(concat("This assignment allows at most ", limit, "."));
  };
  if (after.moves > assignment.max_moves) return exceeded(quantity(assignment.max_moves, "move"));
  if (after.crashes > assignment.max_crashes)
    return exceeded(quantity(assignment.max_crashes, "crash", "crashes"));
  if (after.proposals > kMaxProposals) return exceeded(quantity(kMaxProposals, "proposal"));
  if (after.actions > kMaxActions) return exceeded(concat(kMaxActions, " actions, including drops"));
  if (fires_stopped_timer(world, action))
    return fail(concat("Server ", server_label(action.a), " has no running ", quote(action.text), " timer."));
  return {};
}

Referee::Referee(Variant variant) : variant_(std::move(variant)) {
  const Protocol<Command>* protocol = find_protocol(variant_.assignment.protocol);
  PAXO_ASSERT(protocol != nullptr);
  const Result<SwitchSet> switches = disabled_rules(protocol->info(), variant_.scenario, {});
  PAXO_ASSERT(switches.has_value());
  state_ = std::make_unique<RunState>(*protocol, variant_.scenario, *switches, RunOptions().seed, Side::left);
  play_initial_event(*state_, variant_.scenario, nullptr);
}

Referee::~Referee() = default;

const World& Referee::world() const {
  return state_->world;
}

Result<std::unique_ptr<Referee>> Referee::create(Variant variant) {
  std::unique_ptr<Referee> referee(new Referee(std::move(variant)));
  RunState& state = *referee->state_;
  const Scenario& scenario = referee->variant_.scenario;
  for (uint64_t move = 1; move <= referee->variant_.start_event(); ++move) {
    play_event(state, scenario, scenario.duration_us, {}, [](RunRecorder&) { return false; });
    if (!state.director.errors().empty())
      return fail(concat("Opening move ", move, ": ", state.director.errors().front(), "."));
  }
  referee->judge_goal();
  if (referee->status_.reached)
    return fail("The goal already holds before the first move. Change the goal or the starting state.");
  return referee;
}

Result<void> Referee::play(const Action& action) {
  Result<void> result = check_move(variant_.assignment, status_.used, world(), action);
  if (!result) return result;
  Action timed = action;
  timed.hold_us = kMoveUs;
  // With an end time of -1, neither the script nor the simulator can act in place of an impossible move.
  play_event(*state_, variant_.scenario, -1, {}, [&](RunRecorder& recorder) {
    result = act_on_world(*state_, timed, recorder, EventKind::action);
    return result.has_value();
  });
  if (!result) return impossible_move(result.error());
  status_.used.add(action);
  if (!status_.reached) judge_goal();
  return {};
}

void Referee::judge_goal() {
  const RunFacts facts = run_facts(*state_, variant_.scenario, false);
  std::string achieved, missing, evidence;
  for (const Expectation& claim : variant_.goal) {
    std::string& clauses = evaluate(claim, variant_.scenario, facts).held ? achieved : missing;
    append_item(clauses, " and ", claim.text);
    evidence += violation_evidence(claim, world(), state_->checker);
  }
  status_.reached = missing.empty();
  if (status_.reached) status_.moves_to_goal = status_.used.moves;
  status_.sentence =
      status_.reached ? concat("After ", quantity(status_.used.moves, "move"), ", ", achieved, ".", evidence)
                      : concat("The goal still needs a state in which ", missing, ".");
}

tl::unexpected<Error> impossible_move(const Error& reason) {
  return fail(concat("This move is impossible: ", reason.text, "."));
}

Result<GoalStatus> judge(const Variant& variant, std::span<const Action> moves) {
  const auto referee = Referee::create(variant);
  if (!referee) return tl::unexpected<Error>(referee.error());
  for (const Action& move : moves)
    if (const auto played = (*referee)->play(move); !played) return tl::unexpected<Error>(played.error());
  return (*referee)->status();
}

Result<void> check_assignment(const Assignment& assignment) {
  for (uint32_t number = 0; number <= (assignment.has_variants ? kSampledVariants : 0); ++number) {
    const auto referee = make_variant(assignment, number).and_then(Referee::create);
    if (referee) continue;
    if (number == 0) return tl::unexpected<Error>(referee.error());
    return fail(concat("This assignment depends on the servers' names, so turn off its variants. Variant ",
                       number, " cannot start. ", referee.error().text));
  }
  return {};
}

}  // namespace paxoscope::assignment
