#include "ui/screens/lab/experiment/experiment_editor.h"

#include <algorithm>
#include <utility>

#include "analysis/experiment/odds_text.h"
#include "base/text.h"
#include "engine/run/experiment_script.h"
#include "engine/run/place_text.h"

namespace paxoscope::ui {

void ExperimentEditor::open(std::optional<uint64_t> event) {
  is_open_ = true;
  if (event) open_tab(Tab::actions);
  wanted_event_ = event;
  replaced_.reset();
}

void ExperimentEditor::close() {
  *this = {};
}

void ExperimentEditor::detach() {
  journal_.reset();
  before_.reset();
  verdict_.reset();
  luck_.reset();
  asked_events_.reset();
}

void ExperimentEditor::open_tab(Tab tab) {
  tab_ = tab;
  verdict_.reset();
  asked_events_.reset();
  replaced_.reset();
}

void ExperimentEditor::ask(size_t question) {
  luck_->ask(question);
  question_ = luck_->questions()[question];
  asked_events_.reset();
}

void ExperimentEditor::select(std::optional<size_t> position) {
  selected_ = position;
  replaced_.reset();
  track_.reset();
}

void ExperimentEditor::refresh(const StoryPlayer& player, const SideNames& names) {
  if (!is_open_) return;
  const Run& run = *player.run();
  if (std::exchange(has_replaced_, false)) replaced_.reset();
  if (journal_ != run.journal()) {
    if (journal_) detach();
    journal_ = run.journal();
    actions_ = place_actions(run.simulation());
    track_.reset();
    columns_.clear();
  }
  if (const std::optional<uint64_t> event = std::exchange(wanted_event_, {}))
    for (size_t i = 0; i < actions_.size(); ++i)
      if (actions_[i].after_event + 1 == event && !actions_[i].step.is_off) select(i);
  if (selected_ && (*selected_ >= actions_.size() || !actions_[*selected_].is_listed())) select({});
  if (selected_ && !track_)
    if (Result<ActionTrack> track = ActionTrack::create(run, actions_, *selected_))
      track_ = std::move(*track);
  if (verdict_ && player.events() != verdict_events_) verdict_.reset();
  if (luck_ && tab_ != Tab::actions) describe_answer(player);
  if (!columns_.empty() || !player.is_complete()) return;
  experiment_ = std::make_unique<ScriptedExperiment>(player.story());
  luck_ = std::make_unique<LuckTool>(*experiment_, player.story(), question_);
  if (!vary_) vary_ = std::make_unique<VaryTool>();
  vary_->follow(run, *experiment_);
  columns_.push_back({player.sides() == 2 ? names[0] : "Now", experiment_->outcomes, experiment_->phrases});
  if (player.sides() == 2) {
    const ScriptedExperiment right(player.story(1));
    columns_.push_back({names[1], right.outcomes, right.phrases});
  }
  if (before_ && player.sides() == 1) describe_edit(player);
}

void ExperimentEditor::describe_answer(const StoryPlayer& player) {
  verdict_.reset();
  if (!asked_events_) asked_events_ = player.events();
  if (asked_events_ != player.events()) return;
  verdict_events_ = player.events();
  if (tab_ == Tab::luck && !luck_->questions().empty()) {
    const Odds& odds = luck_->odds();
    verdict_ =
        odds.is_running() || odds.finished_runs() == 0
            ? ToldStep{question_text(odds.questions().front(), experiment_->phrases), odds_method(odds, 0)}
            : ToldStep{odds_headline(odds, 0), concat(odds_reason(odds, 0), " ", odds_method(odds, 0))};
  }
  if (tab_ != Tab::vary || vary_->is_visiting() || vary_->curve().finished_seeds() == 0) return;
  const CurveChart chart = vary_->chart();
  auto [headline, reason] =
      curve_findings(chart.points, vary_->protocols().front(), chart.measure, vary_->asked().phrases);
  append_sentences(reason, "Press a point to watch its runs.");
  verdict_ = {std::move(headline), std::move(reason)};
}

void ExperimentEditor::describe_edit(const StoryPlayer& player) {
  std::vector<std::string> sentences = describe_changes(*before_, columns_[0].outcomes, columns_[0].phrases);
  if (sentences.empty()) sentences.emplace_back("The outcome is the same.");
  ToldStep& told = verdict_.emplace(ToldStep{sentences.front()});
  if (const std::string failure = failure_text(actions_, columns_[0].phrases.names); !failure.empty())
    told = {"Not every action was performed.", failure};
  else
    sentences.erase(sentences.begin());
  for (const std::string& sentence : sentences) append_sentences(told.reason, sentence);
  verdict_events_ = player.events();
  columns_.insert(columns_.begin(), {"Before your edit", *before_, columns_[0].phrases});
}

Result<Scenario> ExperimentEditor::edited(const Run& run, const cmd::EditExperiment& edit) {
  using Kind = cmd::EditExperiment::Kind;
  Scenario scenario = run.scenario();
  if (edit.kind == Kind::open_change) {
    const ExperimentEdit change = luck_->search()->changes()[static_cast<size_t>(edit.value)].edit;
    open_tab(Tab::actions);
    select(change.position);
    return with_script(std::move(scenario), edited_actions(experiment_->actions, change));
  }
  PlacedActions actions = actions_;
  if (edit.kind == Kind::scale_timeout || edit.kind == Kind::scale_latency) {
    WorldConfig& world = scenario.world;
    if (edit.kind == Kind::scale_timeout)
      set_election_timeout(world, world.election_timeout_us * edit.value / 100);
    else
      set_usual_latency(world, usual_latency_us(world) * edit.value / 100);
    adapt_actions(actions, run.scenario().world, scenario.world);
    return with_script(std::move(scenario), actions);
  }
  if (!selected_ || !track_) return fail("this action cannot be changed");
  const size_t position = *selected_;
  name_messages(actions, position + (edit.kind == Kind::toggle_off ? 1 : 0));
  PlacedAction& placed = actions[position];
  if (edit.kind == Kind::remove) {
    remove_action(actions, position);
    select({});
  } else if (edit.kind == Kind::toggle_off) {
    placed.step.is_off = !placed.step.is_off;
  } else if (edit.kind == Kind::move_to_stop) {
    copy_place(track_->place_at(track_->stops()[static_cast<size_t>(edit.value)]), placed.step);
  } else {
    copy_place(track_->place_at(placed.time_us + edit.value), placed.step);
  }
  if (edit.kind == Kind::remove || edit.kind == Kind::toggle_off) keep_links_cut(actions);
  return with_script(std::move(scenario), actions);
}

Result<Scenario> ExperimentEditor::with_replacement(const Run& run, const Action& action,
                                                    bool joins_previous) {
  if (!joins_previous) {
    name_messages(actions_, *replaced_);
    actions_[*replaced_].step.actions.clear();
    actions_[*replaced_].cut.reset();
  }
  ScenarioStep& step = actions_[*replaced_].step;
  step.actions.push_back(action);
  step.author = StepAuthor::user;
  step.is_off = false;
  keep_links_cut(actions_);
  has_replaced_ = true;
  journal_.reset();  // The list is no longer that of the run.
  return with_script(run.scenario(), actions_);
}

}  // namespace paxoscope::ui
