#include "ui/screens/lab/lab_debugger.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "analysis/story/story.h"
#include "base/overloaded.h"
#include "base/sort_items.h"
#include "base/text.h"
#include "engine/debug/breakpoints.h"
#include "engine/debug/counterexample.h"
#include "engine/debug/counterexample_script.h"
#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"
#include "engine/recording/event_store.h"
#include "engine/run/run.h"
#include "ui/views/tools/algorithm/code_listing.h"
#include "view/server_names.h"

namespace paxoscope::ui {
namespace {

/// A search that the platform cannot run in the background gets this much of each frame.
constexpr auto kSearchTimePerFrame = std::chrono::milliseconds(12);

std::string skipped_actions_notice(const Run& run, const std::vector<SkippedAction>& skipped) {
  const SkippedAction& first = skipped.front();
  return concat(skipped.size() == 1
                    ? "One of your actions does not apply on this branch: "
                    : concat(skipped.size(), " of your actions do not apply on this branch. The first is: "),
                describe_action(first.action, run.scenario().world.names), " at ", time_label(first.time_us),
                " (", first.reason, ").");
}

}  // namespace

struct LabDebugger::ActiveSearch {
  explicit ActiveSearch(const CounterexampleQuery& asked) : query(asked), local(asked) {}

  CounterexampleQuery query;
  CounterexamplePoll background;  ///< Unset if the platform has none, or if it has failed.
  CounterexampleSearch local;     ///< Advances only without a background search.
  CounterexampleProgress progress;
};

LabDebugger::LabDebugger(Shell& shell, LabRuns& runs, RunPlayer& player, Workspace& workspace,
                         std::vector<Stop>& breakpoints, std::function<void()> show_run)
    : shell_(shell),
      runs_(runs),
      player_(player),
      workspace_(workspace),
      breakpoints_(breakpoints),
      show_run_(std::move(show_run)) {
  state_.breakpoints = &breakpoints_;
}

LabDebugger::~LabDebugger() = default;

void LabDebugger::reset() {
  end_search();
  state_.diagnosis.reset();
  state_.requested_line.clear();
  state_.watched.reset();
  rules_.reset();
  last_event_ = player_.source() != nullptr ? player_.source()->event() : 0;
}

bool LabDebugger::update(bool playing) {
  state_.can_trap = static_cast<bool>(shell_.platform.trap);
  state_.has_source = static_cast<bool>(shell_.platform.use_source_line);
  const RunSource* source = player_.source();
  if (source == nullptr) return false;
  const bool ran_forward = std::exchange(stepped_, false) || playing;
  const bool moved = std::exchange(last_event_, source->event()) < source->event();
  if ((std::exchange(rewound_, false) || (ran_forward && moved)) && source->at_pause()) report_breakpoint();
  const Run* run = player_.simulator();
  if (run == nullptr) return false;
  if (std::vector<std::string> rules = disabled_switches(*run); rules != rules_) {
    rules_ = std::move(rules);
    end_search();  // It was about other rules.
    diagnosis_due_ = true;
  }
  update_diagnosis(*run);
  return search_ && advance_search();
}

void LabDebugger::observe(const Command& command) {
  if (player_.source() == nullptr) return;
  if (is_command<cmd::Step, cmd::ToEnd>(command)) {
    last_event_ = player_.source()->event();
    stepped_ = true;
  }
  if (const auto* back = command_if<cmd::StepBack>(command))
    rewound_ = back->until.unit == StepUnit::breakpoint;
  if (is_command<cmd::Play>(command) && player_.playback().shown_us() >= player_.end_us())
    last_event_ = 0;  // Playback starts over.
}

void LabDebugger::apply(const DebugCommand& command) {
  const bool is_for_any_run = std::holds_alternative<cmd::ToggleBreakpoint>(command) ||
                              std::holds_alternative<cmd::AddBreakpoint>(command) ||
                              std::holds_alternative<cmd::Watch>(command) ||
                              std::holds_alternative<cmd::FindWatched>(command);
  if (!is_for_any_run && player_.simulator() == nullptr)
    return shell_.notice.show_error("That needs a simulated run.");
  std::visit(Overloaded{
                 [&](const cmd::ToggleRule& rule) { toggle_rule(rule.switch_id); },
                 [&](const cmd::ToggleBreakpoint& breakpoint) { toggle_breakpoint(breakpoint.stop); },
                 [&](const cmd::AddBreakpoint& add) { add_typed_breakpoint(add.text); },
                 [&](const cmd::Watch& chosen) { watch(chosen.stop); },
                 [&](const cmd::FindWatched& find) { find_watched(find.backwards); },
                 [&](const cmd::UseSourceLine& line) { shell_.platform.use_source_line(line); },
                 [&](const cmd::ToggleTrap&) { state_.traps = !state_.traps; },
                 [&](const cmd::FindCounterexample& find) { start_search(find.switch_id); },
                 [&](const cmd::CancelCounterexample&) { end_search(); },
                 [&](const cmd::ShowCodeLine& line) { show_line(line.id); },
             },
             command);
}

// --- Rules

void LabDebugger::toggle_rule(const std::string& switch_id) {
  shell_.notice.dismiss();
  player_.play(false);
  if (const auto prepared = make_rules_editable(switch_id); !prepared)
    return shell_.notice.show_error(prepared.error().text);
  Run& run = *player_.simulator();
  std::vector<std::string> switches_off = run.options().switches_off;
  const bool enables = std::erase(switches_off, switch_id) > 0;
  if (!enables) switches_off.push_back(switch_id);
  const std::string rule = switch_title(run, Listing::textbook, switch_id);
  const auto skipped =
      run.branch_with_rules(std::move(switches_off), concat(enables ? "with " : "without ", rule));
  if (!skipped) return shell_.notice.show_error(skipped.error().text);
  player_.follow_run();
  shell_.semantics.say(
      concat(switch_id, enables ? " enabled" : " disabled", ". The run was replayed on a new branch."));
  if (!skipped->empty()) shell_.notice.add_notice(skipped_actions_notice(run, *skipped));
}

/// Replaces the run by a copy if it is a lesson's, which must not change, or if its scenario itself disables
/// the rule. In the copy, the options disable that rule.
Result<void> LabDebugger::make_rules_editable(const std::string& switch_id) {
  const Run& run = *player_.simulator();
  Scenario scenario = run.scenario();
  RunOptions options = current_options(run);
  const bool in_scenario = std::erase(scenario.switches_off, switch_id) > 0;
  if (!in_scenario && runs_.borrowed() == nullptr) return {};
  if (in_scenario) {
    scenario.id.clear();  // Links must carry its text, because it differs from the built-in scenario.
    const std::string source = write_scenario(scenario).value_or("");
    if (!scenario.edited_source.empty()) scenario.edited_source = source;
    if (const auto valid = load_scenario(source, "the scenario"); !valid)
      return fail(concat("This scenario works only without ", switch_id, ". With it, ", valid.error().text));
    std::erase(options.switches_off, switch_id);
    options.switches_off.push_back(switch_id);
  }
  auto copy = Run::create(scenario, options);
  if (!copy) return tl::unexpected<Error>(copy.error());
  if (auto loaded = (*copy)->load_journal(run.journal()); !loaded) return loaded;
  (*copy)->seek(run.event());
  runs_.replace_with_copy(std::move(*copy));
  show_run_();
  show_line(switch_id);
  return {};
}

void LabDebugger::show_line(const std::string& name) {
  const Run& run = *player_.simulator();
  const CodeLine* line = find_code_line(run, state_.listing(run), name);
  if (line == nullptr)
    return shell_.notice.add_notice(concat("This variant's pseudo-code has no line for ", name, "."));
  state_.requested_line = line->id;
  ++state_.line_requests;
  workspace_.show_panel(PanelId::algorithm);
}

// --- Breakpoints

Result<void> LabDebugger::add_breakpoint(std::string_view text) {
  const Recording* recording = player_.source() != nullptr ? player_.source()->recording() : nullptr;
  if (player_.simulator() == nullptr && recording == nullptr)
    return fail("breakpoints need a simulated run or a recording");
  const auto stop = recording != nullptr ? parse_breakpoint(text, *recording)
                                         : parse_breakpoint(text, *player_.simulator());
  if (!stop) return tl::unexpected<Error>(stop.error());
  std::erase(breakpoints_, *stop);
  breakpoints_.push_back(*stop);
  if (stop->unit == StepUnit::watch) state_.watched = *stop;
  player_.source()->pause_at(breakpoints_);
  return {};
}

void LabDebugger::toggle_breakpoint(const std::string& text) {
  const auto stop = parse_stop(text);
  if (!stop) return;
  if (std::erase(breakpoints_, *stop) == 0) breakpoints_.push_back(*stop);
  player_.source()->pause_at(breakpoints_);
}

void LabDebugger::add_typed_breakpoint(const std::string& text) {
  shell_.notice.dismiss();
  if (const Result<void> added = add_breakpoint(text); !added)
    return shell_.notice.show_error(added.error().text);
  state_.watched = breakpoints_.back();
}

void LabDebugger::watch(const std::string& text) {
  const Result<Stop> stop = parse_stop(text);
  state_.watched = stop ? std::optional(*stop) : std::nullopt;
}

void LabDebugger::find_watched(bool backwards) {
  if (!state_.watched) return;
  const RunSource& source = *player_.source();
  const std::optional<uint64_t> event = source.recording() != nullptr
                                            ? source.recording()->find(*state_.watched, backwards)
                                            : source.simulator()->find(*state_.watched, backwards);
  player_.apply(cmd::SeekEvent{event.value_or(source.event())}, shell_);
  shell_.notice.add_notice(
      event ? concat("Event ", *event, ". ", reason_for(*state_.watched))
            : concat("There is no such event ", backwards ? "before" : "after", " this one."));
}

std::string LabDebugger::reason_for(const Stop& stop) const {
  if (const Recording* recording = player_.source()->recording())
    return recording->store().meets(stop, recording->event()) ? breakpoint_reason(stop, *recording) : "";
  const Run& run = *player_.simulator();
  return run.stepper().meets(stop, run.event()) ? breakpoint_reason(stop, run, state_.listing(run)) : "";
}

void LabDebugger::report_breakpoint() {
  for (const Stop& breakpoint : breakpoints_) {
    const std::string reason = reason_for(breakpoint);
    if (reason.empty()) continue;
    const std::string message = concat("Breakpoint at event ", player_.source()->event(), ". ", reason);
    shell_.notice.add_notice(message);
    if (breakpoint.unit == StepUnit::line) show_line(breakpoint.message);
    // Whether an event meets a breakpoint is known only afterwards, so the debugger gets a repeat of it.
    if (const Run* run = player_.simulator(); run != nullptr && state_.can_trap && state_.traps)
      run->simulation().repeat_event([&] { shell_.platform.trap(message); });
    return;
  }
}

// --- Counterexamples

void LabDebugger::start_search(const std::string& switch_id) {
  end_search();
  const Run& run = *player_.simulator();
  CounterexampleQuery query{run.options().protocol, disabled_switches(run)};
  query.mode = {run.scenario().world.textbook, run.scenario().world.optimizations};
  sort_items(query.switches_off,
             [&](const std::string& a, const std::string& b) { return a == switch_id && b != switch_id; });
  search_ = std::make_unique<ActiveSearch>(query);
  if (shell_.platform.find_counterexample) search_->background = shell_.platform.find_counterexample(query);
  state_.searching = true;
  shell_.semantics.say("Searching for a counterexample.");
}

/// Returns whether the search needs another frame. A background search wakes the App itself.
bool LabDebugger::advance_search() {
  ActiveSearch& search = *search_;
  if (search.background && !search.background(search.progress)) search.background = nullptr;
  if (!search.background) {
    const auto deadline = std::chrono::steady_clock::now() + kSearchTimePerFrame;
    while (search.local.advance() && std::chrono::steady_clock::now() < deadline) continue;
    search.progress = search.local.progress();
  }
  state_.explored_states = search.progress.states;
  if (search.progress.status == SearchStatus::searching) return !search.background;

  const std::unique_ptr<ActiveSearch> ended = std::move(search_);
  end_search();
  if (ended->progress.status == SearchStatus::found) {
    open_counterexample(ended->progress, ended->query);
  } else {
    state_.inconclusive = ended->progress.bounds;
    shell_.semantics.say("Inconclusive. " + state_.inconclusive);
  }
  return true;
}

void LabDebugger::end_search() {
  search_.reset();
  state_.searching = false;
  state_.explored_states = 0;
  state_.inconclusive.clear();
}

bool LabDebugger::open_known_counterexample(const std::string& protocol, const std::string& switch_id) {
  // With a limit of one state, the search skips the model checker and plays only built-in runs.
  const CounterexampleQuery query{protocol, {switch_id}, 1};
  CounterexampleSearch search(query);
  while (search.advance()) continue;
  if (search.progress().status != SearchStatus::found) return false;
  open_counterexample(search.progress(), query);
  return true;
}

uint64_t counterexample_opening(const Run& run) {
  const SubjectCatalogue* catalogue = run.simulation().protocol().info().subjects;
  if (catalogue == nullptr || run.scenario().topic != kCounterexampleTopic || !run.journal().empty())
    return 0;
  Story story(run.simulation(), *catalogue);
  story.advance();
  return lead_in_event(story);
}

void LabDebugger::open_counterexample(const CounterexampleProgress& found, const CounterexampleQuery& query) {
  auto scenario = load_scenario(found.scenario, "counterexample");
  if (!scenario) return shell_.notice.show_error(scenario.error().text);
  scenario->id.clear();
  // Only a series carries over. Other names, such as P1 and A1, may state roles that do not apply here.
  if (const Run* open = runs_.current();
      open != nullptr && !name_continuing(open->scenario().world.names, 0).empty())
    scenario->world.names = resize_server_names(open->scenario().world.names, scenario->world.servers.back());
  auto run = Run::create(
      *scenario, {.protocol = query.protocol, .seed = found.seed, .switches_off = query.switches_off});
  if (!run) return shell_.notice.show_error(run.error().text);
  (*run)->run_to_end();                 // The timeline shows only what has been computed.
  (*run)->seek_time((*run)->end_us());  // That has paused at the first violation.
  (*run)->seek(counterexample_opening(**run));
  const char* way_back = runs_.current() != nullptr ? " Undo restores the previous run." : "";
  runs_.replace_undoably(std::move(*run));
  show_run_();
  workspace_.show_panel(PanelId::script);
  diagnosis_due_ = true;
  update_diagnosis(*player_.simulator());
  const std::string invariant = state_.diagnosis ? state_.diagnosis->invariant : "";
  shell_.semantics.say(concat("Found a counterexample", invariant.empty() ? "" : " that violates ", invariant,
                              ". Its steps are in the Script tab.", way_back));
}

/// Diagnoses a copy, so that the run stays where it is. A counterexample may also have come from a link.
void LabDebugger::update_diagnosis(const Run& run) {
  if (run.scenario().topic != kCounterexampleTopic || !run.journal().empty()) {
    state_.diagnosis.reset();
    diagnosis_due_ = true;
  } else if (std::exchange(diagnosis_due_, false)) {
    RunOptions options = run.options();
    options.right = RightSide{kNobody};
    const auto copy = Run::create(run.scenario(), options);
    if (!copy) return;
    const Diagnosis& diagnosis = state_.diagnosis.emplace(diagnose(**copy));
    undelivered_.clear();
    if (diagnosis.invariant.empty()) return;
    (*copy)->seek(std::max(diagnosis.last_event, diagnosis.damage_event));
    const Observation last = (*copy)->observe({1, 1});
    for (const MessageView& message : last.messages) undelivered_.push_back(message.id);
  }
}

void LabDebugger::remove_forgotten_messages(Observation& seen) const {
  std::erase_if(seen.messages, [&](const MessageView& message) {
    return message.sent_us + kCounterexampleStepUs <= seen.event.time_us &&
           std::find(undelivered_.begin(), undelivered_.end(), message.id) != undelivered_.end();
  });
}

}  // namespace paxoscope::ui
