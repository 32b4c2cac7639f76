#include "ui/screens/lab/lab_runs.h"

#include <algorithm>
#include <utility>

#include "analysis/experiment/action_track.h"
#include "analysis/story/demonstrations.h"
#include "base/text.h"
#include "base/words.h"
#include "engine/file/ignored_settings.h"
#include "engine/file/setup_edit.h"
#include "engine/file/warnings.h"
#include "engine/run/comparable_scenario.h"
#include "engine/run/experiment_file.h"
#include "engine/run/place_text.h"
#include "protocols.h"
#include "scenarios/builtin.h"
#include "ui/kit/view.h"
#include "ui/screens/common/simulated_source.h"
#include "ui/views/tools/setup/ready_setups.h"

namespace paxoscope::ui {
namespace {

/// Removes the disabled rules that the chosen protocol does not have, and returns a sentence that names them.
std::string drop_foreign_rules(RunOptions& options) {
  const auto* protocol = find_protocol(options.protocol);
  std::string dropped;
  std::erase_if(options.switches_off, [&](const std::string& rule) {
    SwitchSet unused;
    if (protocol == nullptr || protocol->info().turn_off(rule, unused)) return false;
    append_item(dropped, ", ", rule);
    return true;
  });
  return dropped.empty() ? ""
                         : concat(protocol_name(options.protocol), " has no rule ", dropped, " to disable. ");
}

/// Replays the journal of `previous` in `fresh`, at the same times, and says how that went.
std::string replay_actions(Run& fresh, Run& previous) {
  const size_t total = previous.journal().size();
  const std::vector<SkippedAction> skipped = fresh.replay_actions_of(previous);
  // An action on several numbered messages has no form for another run, so it is not even tried.
  if (skipped.empty() && fresh.journal().size() < total)
    return concat("Replayed ", fresh.journal().size(), " of your ", total, " actions. ");
  if (skipped.empty())
    return total == 1 ? "Replayed your action. " : concat("Replayed your ", total, " actions. ");
  const SkippedAction& first = skipped.front();
  return concat(total == 1
                    ? "Could not replay your action: "
                    : concat("Replayed ", total - skipped.size(), " of your ", total, " actions. Skipped: "),
                describe_action(first.action, fresh.scenario().world.names), " (", first.reason, ")",
                skipped.size() > 1 ? concat(", and ", skipped.size() - 1, " more") : "", ". ");
}

/// Returns the scenario of `run` without the steps that were the user's actions.
Result<Scenario> without_user_steps(const Run& run) {
  if (!has_steps_by(run.scenario(), StepAuthor::user)) return run.scenario();
  PlacedActions actions = place_actions(run.simulation());
  remove_actions(actions, [](const PlacedAction& one) { return one.step.author == StepAuthor::user; });
  // The lab's start is recognized by its text.
  for (PlacedAction& placed : actions)
    if (placed.step.author == StepAuthor::setup && run.scenario().topic == kDemonstrationTopic)
      placed.step.author = StepAuthor::none;
  return with_script(run.scenario(), actions);
}

std::vector<Action> scripted_actions(const Scenario& scenario) {
  std::vector<Action> actions;
  for (const ScenarioStep& step : scenario.steps)
    if (step.author != StepAuthor::user)
      actions.insert(actions.end(), step.actions.begin(), step.actions.end());
  return actions;
}

/// Moves `run` as far past the last of its `actions` that `previous` has passed as that is past its own.
void seek_same_place(Run& run, const PlacedActions& actions, const Run& previous,
                     const PlacedActions& earlier) {
  TimeUs time_us = previous.now_us();
  for (size_t back = std::min(actions.size(), earlier.size()); back > 0; --back) {
    const PlacedAction &before = earlier[earlier.size() - back], &now = actions[actions.size() - back];
    if (before.time_us >= 0 && now.time_us >= 0 && before.after_event < previous.event())
      time_us = now.time_us + previous.now_us() - before.time_us;
  }
  run.seek_time(time_us);
}

/// Replaces `started` with a run in which the user's actions of `previous` have their places, and says how
/// that went. Beside a script that would lose something as a list of places, they have their times.
Result<void> carry_actions_over(Run& previous, std::unique_ptr<Run>& started, std::string& notice) {
  const Run& fresh = *started;
  if (!has_steps_by(previous.scenario(), StepAuthor::user) &&
      (has_sided_steps(fresh.scenario()) || is_narrated(fresh.scenario(), true))) {
    notice += replay_actions(*started, previous);
    return {};
  }
  const PlacedActions earlier = place_actions(previous.simulation());
  PlacedActions actions = earlier;
  adapt_actions(actions, previous.scenario().world, fresh.scenario().world);
  if (scripted_actions(fresh.scenario()) != scripted_actions(previous.scenario())) {
    remove_actions(actions, [](const PlacedAction& one) { return one.step.author != StepAuthor::user; });
    const PlacedActions script = place_actions(fresh.simulation(), {.keeps_script_times = true});
    actions.insert(actions.begin(), script.begin(), script.end());
  }
  auto run = with_script(fresh.scenario(), actions).and_then([&](const Scenario& scenario) {
    return run_like(fresh, scenario, true);
  });
  if (!run)
    return fail(concat("Your actions cannot be carried over: ", run.error().text,
                       ". Start over without them first."));
  actions = place_actions((*run)->simulation());
  const std::string failure = failure_text(actions, (*run)->names());
  const size_t total = user_actions(previous).size();
  notice += !failure.empty() ? failure + " "
            : total == 1     ? "Your action has kept its place. "
                             : concat("Your ", total, " actions have kept their places. ");
  seek_same_place(**run, actions, previous, earlier);
  started = std::move(*run);
  return {};
}

/// Returns `run` at the same event and with all its branches, in a scenario that differs only in its names.
Result<std::unique_ptr<Run>> renamed_run(const Run& run, const Scenario& renamed) {
  auto copy = Run::create(renamed, current_options(run));
  if (!copy) return copy;
  if (const auto loaded = (*copy)->load_journal(run.journal()); !loaded)
    return tl::unexpected<Error>(loaded.error());
  (*copy)->seek(run.event());
  (*copy)->branches().restore(run.branches().all(), run.branches().current());
  return copy;
}

}  // namespace

std::unique_ptr<RunSource> LabRuns::source() const {
  if (own_) return std::make_unique<SimulatedSource>(*own_);
  if (borrowed_) return std::make_unique<SimulatedSource>(borrowed_->run);
  return nullptr;
}

void LabRuns::set(std::unique_ptr<Run> run) {
  borrowed_.reset();
  own_ = std::move(run);
}

void LabRuns::keep_current(std::vector<JournalEntry> successor_actions) {
  if (own_ && has_user_actions(*own_)) {
    previous_.push(std::move(own_), std::move(successor_actions));
  } else if (borrowed_ && !current()->journal().empty()) {
    if (auto kept = copy(current()->options()))
      previous_.push(std::move(*kept), std::move(successor_actions));
  }
}

void LabRuns::replace(std::unique_ptr<Run> run) {
  ++openings_;
  keep_current({});
  set(std::move(run));
}

void LabRuns::replace_with_copy(std::unique_ptr<Run> run) {
  ++openings_;
  if (own_ && (own_->branches().size() > 1 || own_->beside() != nullptr)) keep_current({});
  set(std::move(run));
}

void LabRuns::replace_undoably(std::unique_ptr<Run> run) {
  ++openings_;
  if (own_)
    previous_.push(std::move(own_), run->journal());
  else
    keep_current(run->journal());
  set(std::move(run));
}

void LabRuns::replace_with_edited(std::unique_ptr<Run> run) {
  if (own_)
    previous_.push(std::move(own_), run->journal());
  else if (auto kept = copy(current()->options()))
    previous_.push(std::move(*kept), run->journal());
  set(std::move(run));
}

void LabRuns::borrow(BorrowedRun lesson) {
  ++openings_;
  if (!borrowed_) replace(nullptr);
  borrowed_ = std::move(lesson);
}

void LabRuns::end_borrowing(bool keep_actions) {
  if (!borrowed_) return;
  ++openings_;
  std::unique_ptr<Run> kept;
  if (keep_actions && !current()->journal().empty())
    if (auto copied = copy(current()->options())) kept = std::move(*copied);
  set(std::move(kept));
}

Result<std::unique_ptr<Run>> LabRuns::copy(const RunOptions& options) const {
  auto run = Run::create(current()->scenario(), options);
  if (!run) return run;
  if (const auto loaded = (*run)->load_journal(current()->journal()); !loaded)
    return tl::unexpected<Error>(loaded.error());
  (*run)->seek(current()->event());
  return run;
}

Result<std::string> LabRuns::start_over(RunOptions options, bool replay) {
  std::string notice = drop_foreign_rules(options);
  Scenario scenario;
  if (const Result<void> done = put(without_user_steps(*current()), scenario); !done)
    return fail(done.error().text);
  if (const Demonstration* demonstration = find_demonstration(scenario)) {
    if (options.servers == 0) options.servers = static_cast<uint32_t>(scenario.world.servers.size());
    scenario = demonstration_scenario(*demonstration, options);
    options.servers = 0;
  }
  auto fresh = Run::create(scenario_for_protocol(scenario, options.protocol), options);
  const bool has_actions = !user_actions(*current()).empty();
  if (!fresh) return tl::unexpected<Error>(fresh.error());
  if (replay && has_actions)
    if (const Result<void> done = carry_actions_over(*current(), *fresh, notice); !done)
      return fail(done.error().text);
  if (own_ ? has_user_actions(*own_) : has_actions) notice += "Undo restores the previous run.";
  keep_current((*fresh)->journal());
  set(std::move(*fresh));
  return notice;
}

Result<std::string> LabRuns::apply_setup(const std::string& source) {
  const auto scenario = load_edited_scenario(source, current()->scenario().id);
  if (!scenario) return tl::unexpected<Error>(scenario.error());
  if (source == kTwoProposersLab) {
    auto lab = Run::create(*scenario, {});
    if (!lab) return tl::unexpected<Error>(lab.error());
    (*lab)->seek(kTwoProposersStart);
    replace_undoably(std::move(*lab));
    return "";
  }
  if (scenario->world.names != current()->scenario().world.names &&
      renamed_source(current()->scenario(), scenario->world.names).value_or("") == source) {
    auto renamed = renamed_run(*current(), *scenario);
    if (!renamed) return tl::unexpected<Error>(renamed.error());
    set(std::move(*renamed));
    return "";
  }
  RunOptions options = current_options(*current());
  options.protocol = scenario->protocols.front();
  options.servers = 0;
  std::string notice = drop_foreign_rules(options);
  auto fresh = Run::create(*scenario, options);
  if (!fresh) return tl::unexpected<Error>(fresh.error());
  // New logs pose a new problem, to which the old actions do not belong.
  const bool new_logs = has_new_logs(current()->scenario().world, scenario->world);
  if (const bool has_actions = !user_actions(*current()).empty(); has_actions && new_logs) {
    notice += "Started from the new logs, without your earlier actions. Undo restores them.";
  } else if (has_actions) {
    if (const Result<void> done = carry_actions_over(*current(), *fresh, notice); !done)
      return fail(done.error().text);
    (*fresh)->seek(0);
  }
  replace_with_edited(std::move(*fresh));
  return notice;
}

Result<std::string> LabRuns::compare_with(const RightSide& right, bool expects_clients) {
  const auto scenario = comparable_scenario(*own_, right.protocol, expects_clients);
  if (!scenario) return tl::unexpected<Error>(scenario.error());
  if (!*scenario) return own_->stand_beside(right).map([] { return std::string(); });
  RunOptions options = own_->options();
  options.servers = 0;  // The scenario has that size already.
  options.right = right;
  auto fresh = Run::create(**scenario, options);
  if (!fresh) return tl::unexpected<Error>(fresh.error());
  std::string notice;
  const size_t journaled = own_->journal().size();
  if (user_actions(**fresh).size() + journaled > user_actions(*own_).size() || journaled == 0) {
    (*fresh)->seek_time(own_->now_us());  // The script has taken over the journal.
  } else if (std::string replayed = replay_actions(**fresh, *own_); (*fresh)->journal().size() != journaled) {
    notice = std::move(replayed);
  }
  if (is_narrated(own_->scenario(), false) && !is_narrated(**scenario, false))
    notice += "The script now goes by each side's own story, without its questions and expectations. ";
  if (own_->branches().size() > 1) notice += "Only the current branch is compared. ";
  if (!notice.empty()) notice += "Undo restores the previous run.";
  replace_with_edited(std::move(*fresh));
  return notice;
}

bool LabRuns::restore_previous() {
  if (previous_.top() == nullptr) return false;
  ++openings_;
  const bool untouched = previous_.undo_restores(*current()) && current()->branches().size() == 1;
  std::unique_ptr<Run> restored = previous_.pop();
  if (!untouched) keep_current({});
  set(std::move(restored));
  return true;
}

RunOptions current_options(const Run& run) {
  RunOptions options = run.options();
  options.right.reset();
  if (const Run* right = run.beside())
    options.right =
        RightSide{right->options().protocol, right->options().switches_off, right->options().seed};
  else if (run.scenario().right)
    options.right = RightSide{kNobody};
  return options;
}

std::string run_warnings(const Run& run) {
  constexpr size_t kMaxListed = 4;
  Scenario scenario = run.scenario();
  const Run* right = run.beside();
  // A scenario for several protocols deliberately sets keys that only some of them use. A link to an edited
  // built-in scenario inherits such keys, but not the ID.
  if (is_written_for(scenario, run.options().protocol) &&
      (right == nullptr || is_written_for(scenario, right->options().protocol))) {
    const BuiltinScenario* builtin = find_builtin(scenario.id);
    if (builtin != nullptr && builtin->title == scenario.title) return {};
    for (const Run* side : {&run, right})
      if (side != nullptr && scenario.protocols.size() > 1)
        scenario.world =
            without_ignored_settings(scenario.world, find_protocol(side->options().protocol)->info());
  }
  // The empty lab turns this off, and Setup does not show it. A protocol that ignores it never resubmits
  // anyway.
  scenario.world.resubmit = true;
  scenario.right.reset();
  if (right != nullptr) scenario.right = RightSide{right->options().protocol, right->options().switches_off};
  // Whether the initial logs are possible is a question, whose answer Setup and Answers reveal.
  const std::vector<std::string> warnings = scenario_warnings(scenario, run.options().protocol, false);
  std::string message;
  for (size_t i = 0; i < std::min(warnings.size(), kMaxListed); ++i)
    message += concat(i == 0 ? "" : " ", "Warning: ", warnings[i], ".");
  if (warnings.size() > kMaxListed)
    message +=
        concat(" Save the scenario and use 'paxoscope run' to list all ", warnings.size(), " warnings.");
  return message;
}

}  // namespace paxoscope::ui
