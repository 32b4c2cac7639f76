#include "analysis/experiment/experiment_edit.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "engine/run/experiment_script.h"
#include "engine/run/place_text.h"

namespace paxoscope {
namespace {

using SmallEdit = ExperimentEdit::Kind;

/// Returns the time since the action before.
TimeUs gap_before(const PlacedActions& actions, size_t position) {
  return actions[position].time_us - (position == 0 ? 0 : actions[position - 1].time_us);
}

void add_moves(const ScriptedExperiment& experiment, size_t position, std::vector<ExperimentEdit>& edits) {
  constexpr TimeUs kMaxTimeouts = 8;
  const TimeUs max_us = kMaxTimeouts * experiment.scenario.world.election_timeout_us;
  const TimeUs gap_us = std::min(gap_before(experiment.actions, position), max_us);
  for (TimeUs delay_us = kSmallestMoveUs; delay_us <= max_us; delay_us *= 2)
    edits.push_back({SmallEdit::later, position, delay_us});
  for (TimeUs delay_us = kSmallestMoveUs; delay_us / 2 < gap_us && gap_us >= kSmallestMoveUs; delay_us *= 2)
    edits.push_back({SmallEdit::earlier, position, std::min(delay_us, gap_us)});
}

/// `before` and `after` are the worlds around the action. There are no edits unless it cuts links.
void add_link_edits(const World& before, const World& after, size_t position,
                    std::vector<ExperimentEdit>& edits) {
  std::vector<LinkEnds> cut, up;
  bool only_cuts = true;
  for (const ServerId a : before.config().servers)
    for (const ServerId b : before.config().servers) {
      if (a >= b) continue;
      const auto is_up = [&](const World& world) { return world.link(a, b).up && world.link(b, a).up; };
      const auto is_cut = [&](const World& world) { return !world.link(a, b).up && !world.link(b, a).up; };
      if (is_up(after)) up.push_back({a, b});
      if (is_up(before) && is_cut(after))
        cut.push_back({a, b});
      else
        only_cuts &=
            before.link(a, b).up == after.link(a, b).up && before.link(b, a).up == after.link(b, a).up;
    }
  if (cut.empty()) return;
  for (const LinkEnds& link : up)
    edits.push_back({SmallEdit::cut_link,
                     position,
                     0,
                     link.a,
                     link.b,
                     {.kind = ActionKind::cut, .a = link.a, .b = link.b}});
  for (size_t i = 0; only_cuts && cut.size() > 1 && i < cut.size(); ++i) {
    std::vector<LinkEnds> others = cut;
    others.erase(others.begin() + static_cast<ptrdiff_t>(i));
    Action action{.kind = ActionKind::cut, .a = others.front().a, .b = others.front().b};
    action.more.assign(others.begin() + 1, others.end());
    edits.push_back({SmallEdit::spare_link, position, 0, cut[i].a, cut[i].b, std::move(action)});
  }
}

void move_action(PlacedActions& actions, size_t position, TimeUs by_us) {
  ScenarioStep& step = actions[position].step;
  const bool has_landmark = step.when.kind != ConditionKind::none && step.when.kind != ConditionKind::rest;
  const TimeUs then_us = std::max<TimeUs>(step.then_us, 0) + by_us;
  if (has_landmark && then_us >= 0) {
    step.then_us = then_us;
    step.after_events = 0;
    return;
  }
  copy_place({}, step);
  step.after_us = gap_before(actions, position) + by_us;
}

}  // namespace

std::vector<ExperimentEdit> small_edits(const ScriptedExperiment& experiment) {
  std::vector<ExperimentEdit> omissions, edits, crashes;
  OutcomeRun run(experiment, experiment.scenario);
  bool is_first = true;
  for (size_t position = 0; position < experiment.actions.size(); ++position) {
    const PlacedAction& placed = experiment.actions[position];
    if (!placed.is_listed() || placed.step.is_off || !placed.failure.empty()) continue;
    omissions.push_back({SmallEdit::leave_out, position});
    // The later actions would move with the first.
    if (!std::exchange(is_first, false)) add_moves(experiment, position, edits);
    int64_t budget = INT64_MAX;
    run.play_to(placed.after_event - placed.pauses, budget);
    const World before = run.world();
    run.play_to(before.event() + 1, budget);
    add_link_edits(before, run.world(), position, edits);
    for (const ServerId id : run.world().config().servers)
      if (run.world().host(id)->status != ServerStatus::down)
        crashes.push_back({SmallEdit::crash, position, 0, id, 0, {.kind = ActionKind::crash, .a = id}});
  }
  omissions.insert(omissions.end(), edits.begin(), edits.end());
  omissions.insert(omissions.end(), crashes.rbegin(), crashes.rend());
  return omissions;
}

PlacedActions edited_actions(PlacedActions actions, const ExperimentEdit& edit) {
  if (edit.kind == SmallEdit::none) return actions;
  name_messages(actions,
                edit.position + (edit.kind == SmallEdit::earlier || edit.kind == SmallEdit::later ? 0 : 1));
  PlacedAction& placed = actions[edit.position];
  if (edit.kind == SmallEdit::leave_out) {
    placed.step.is_off = true;
  } else if (edit.kind == SmallEdit::earlier || edit.kind == SmallEdit::later) {
    move_action(actions, edit.position, edit.kind == SmallEdit::later ? edit.delay_us : -edit.delay_us);
  } else if (edit.kind == SmallEdit::spare_link) {
    placed.step.actions = {edit.action};
    placed.cut.reset();
  } else {
    placed.step.actions.push_back(edit.action);
    placed.cut.reset();
  }
  if (edit.kind == SmallEdit::cut_link) keep_links_cut(actions);
  return actions;
}

std::string quoted_action(const ScriptedExperiment& experiment, size_t position) {
  const PlacedAction& placed = experiment.actions[position];
  const auto alike = std::count_if(
      experiment.actions.begin(), experiment.actions.end(),
      [&](const PlacedAction& one) { return one.is_listed() && one.action() == placed.action(); });
  return concat("“", action_label(placed.action(), experiment.phrases.names), "”",
                alike > 1 ? concat(" (action ", placed.number, ")") : "");
}

std::string edit_text(const ExperimentEdit& edit, const ScriptedExperiment& experiment) {
  const std::string action = quoted_action(experiment, edit.position);
  const auto link = [&] {
    return concat("the link ", experiment.phrases.name(edit.a), "–", experiment.phrases.name(edit.b));
  };
  switch (edit.kind) {
    case SmallEdit::earlier:
    case SmallEdit::later: {
      // The next action waits as long as before, so it moves too unless it has a landmark or a time.
      const PlacedActions& all = experiment.actions;
      const auto next =
          std::find_if(all.begin() + static_cast<ptrdiff_t>(edit.position) + 1, all.end(),
                       [](const PlacedAction& one) { return one.is_listed() && !one.step.is_off; });
      const bool follows =
          next != all.end() && next->step.when.kind == ConditionKind::none && next->step.at_us < 0;
      return concat(action, follows ? ", and what follows it, comes " : " comes ", delay_text(edit.delay_us),
                    edit.kind == SmallEdit::later ? " later" : " earlier");
    }
    case SmallEdit::spare_link:
      return concat(action, " spares ", link());
    case SmallEdit::cut_link:
      return concat(action, " also cuts ", link());
    case SmallEdit::crash:
      return concat("server ", experiment.phrases.name(edit.a), " crashes right after ", action);
    default:
      return action + " is left out";
  }
}

}  // namespace paxoscope
