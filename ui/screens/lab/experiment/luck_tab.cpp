#include <algorithm>
#include <optional>
#include <string>

#include "analysis/experiment/odds_text.h"
#include "base/text.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/frame_work.h"
#include "ui/screens/lab/experiment/experiment_tabs.h"
#include "ui/screens/lab/experiment/tab_column.h"

namespace paxoscope::ui {
namespace {

void draw_odds(Context& context, TabColumn& column, LuckTool& tool) {
  const Odds& odds = tool.odds();
  const uint64_t event = context.frame.run->event();
  bool& shows_all = context.memory.of<bool>("all odds");
  const size_t all = odds.steps().size(), compact = compact_step_count(column.width());
  OddsChart chart{odds, telling_steps(odds, shows_all ? all : std::min(all, compact))};
  for (size_t step = 0; step < odds.steps().size(); ++step)
    if (odds.steps()[step].event == event) chart.selected = step;
  const Rect area = column.row(odds_chart_height(column.width(), chart.steps.size(), 1));
  if (const std::optional<size_t> step = draw_odds_chart(area, chart, column.chart_button()))
    ask(context, cmd::ShowStoryStep{odds.steps()[*step].event});
  column.space(6);
  if (odds.is_running()) {
    if (column.progress(concat("Playing future ", odds.finished_runs() + 1, " of ", odds.runs()),
                        odds.finished_runs(), odds.runs()))
      tool.stop();
    return;
  }
  Rect row = column.button_row();
  if (const std::optional<size_t> step = tool.parting_step(event);
      step && column.flow_button(row, {.word = "Watch a run that ends otherwise",
                                       .icon = icon::play,
                                       .value = "It parts after: " + odds.steps()[*step].label,
                                       .style = ButtonStyle::primary}))
    ask(context, cmd::EditExperiment{cmd::EditExperiment::Kind::watch_future, static_cast<int64_t>(*step)});
  if ((tool.is_stopped() || odds.runs() < more_futures(odds.runs())) &&
      column.flow_button(
          row,
          {.word = tool.is_stopped() ? "Continue" : concat("Play ", more_futures(odds.runs()), " futures")}))
    tool.resume();
  if (all > compact &&
      column.flow_button(row,
                         {.word = concat("All ", all, " steps"), .selected = shows_all, .toggles = true})) {
    shows_all = !shows_all;
    context.animating = true;
  }
}

void draw_changes(Context& context, TabColumn& column, LuckTool& tool) {
  const ChangeSearch* search = tool.search();
  if (search == nullptr) return;
  column.heading("What would have changed it?");
  for (size_t i = 0; i < search->changes().size(); ++i) {
    const std::string claim = change_text(*search, search->changes()[i]),
                      evidence = change_evidence(*search, search->changes()[i]);
    const auto write = [&](Canvas* list, ImVec2 at) {
      const float width = column.width() - px(20);
      const float height = wrapped_text(list, at, width, {Font::semibold, 14, 20, ink.text}, claim);
      return height +
             wrapped_text(list, {at.x, at.y + height}, width, {Font::regular, 13, 18, ink.text2}, evidence);
    };
    const Rect card = column.row(write(nullptr, {}) + px(12));
    if (column.card(concat("experiment change ", i), card, claim, evidence + " Press to make this edit."))
      ask(context, cmd::EditExperiment{cmd::EditExperiment::Kind::open_change, static_cast<int64_t>(i)});
    write(&canvas(), {card.min.x + px(10), card.min.y + px(6)});
    column.space(4);
  }
  if (!search->is_running())
    column.text(search_summary(*search), {13, 18, ink.body, 6, 4});
  else if (!tool.is_stopped() && !tool.odds().is_running() &&
           column.progress(concat("Playing edit ", search->tried_edits() + 1), search->percent_done(), 100))
    tool.stop();
}

}  // namespace

void draw_luck_tab(Context& context, const Rect& area, ExperimentEditor& editor) {
  LuckTool& tool = editor.luck();
  TabColumn column(context, "luck", area);
  if (tool.questions().empty())
    return column.text("There is nothing to ask yet. Propose a write, crash a server or cut a link.",
                       {14, 20, ink.text2, 8, 4});
  const bool was_playing_futures = tool.odds().is_running();
  context.animating |= tool.is_running();
  work_for_one_frame([&] { return tool.advance(); });
  const Odds& odds = tool.odds();
  const bool has_answer = !odds.is_running() && odds.finished_runs() > 0;
  if (has_answer && was_playing_futures) context.semantics.say(odds_headline(odds, 0));
  draw_odds(context, column, tool);
  draw_changes(context, column, tool);
  if (has_answer)
    column.text(concat(odds_headline(odds, 0), " ", odds_reason(odds, 0), " ", odds_method(odds, 0)),
                {13, 18, ink.text2, 0, 4});
  context.animating |= tool.is_running();
}

}  // namespace paxoscope::ui
