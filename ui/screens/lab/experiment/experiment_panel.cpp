#include "ui/screens/lab/experiment/experiment_panel.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <vector>

#include "ui/chrome/wrapped_text.h"
#include "ui/screens/lab/experiment/experiment_tabs.h"
#include "ui/screens/lab/experiment/tab_column.h"

namespace paxoscope::ui {
namespace {

using ExperimentTab = ExperimentEditor::Tab;

/// Returns where they end.
float draw_experiment_tabs(Context& context, const Rect& row, ExperimentEditor& editor) {
  constexpr const char* kNames[] = {"Actions", "Was it luck?", "Vary"};
  float left = row.min.x;
  for (size_t i = 0; i < std::size(kNames); ++i) {
    const bool is_open = editor.tab() == static_cast<ExperimentTab>(i);
    const Rect rect{{left, row.min.y},
                    {left + text_width(Font::semibold, 15, kNames[i]) + px(24), row.max.y}};
    if (hot_area(context, kNames[i], rect, kNames[i], "", SemanticRole::tab, is_open ? 1 : 0)) {
      editor.open_tab(static_cast<ExperimentTab>(i));
      context.animating = true;
    }
    text(canvas(), rect.middle(), Align::centre, is_open ? Font::semibold : Font::regular, 15,
         is_open || hovered(rect) ? ink.text : ink.text2, kNames[i]);
    if (is_open)
      canvas().AddRectFilled({rect.min.x + px(8), rect.max.y - px(2)}, {rect.max.x - px(8), rect.max.y},
                             ink.accent);
    left = rect.max.x;
  }
  return left;
}

/// Draws the button at the right end of `row`, and returns where its menu opens.
ImVec2 draw_question_button(Context& context, const Rect& row, const LuckTool& tool, bool& is_open) {
  const std::string question =
      question_text(tool.questions()[tool.question()], tool.odds().experiment().phrases);
  const std::string word = shortened(Font::regular, 14, question, row.width() - px(48));
  const BarButton look{.word = word, .label = "Question", .value = question, .opens_menu = true};
  const Rect rect{{std::max(row.min.x, row.max.x - bar_button_width(look)), row.min.y}, row.max};
  if (bar_button(context, "experiment question", rect, look)) is_open = context.animating = true;
  return {rect.min.x, rect.max.y + px(4)};
}

void draw_question_menu(Context& context, ImVec2 corner, ExperimentEditor& editor, bool& is_open) {
  const LuckTool& tool = editor.luck();
  std::vector<MenuEntry> entries;
  for (const StoryOutcome& question : tool.questions())
    entries.push_back({.label = question_text(question, tool.odds().experiment().phrases),
                       .checked = entries.size() == tool.question()});
  const int chosen =
      popup_menu(context, "experiment questions", corner, {{0, 0}, ImGui::GetIO().DisplaySize}, "", entries);
  if (chosen == kMenuOpen) return;
  if (chosen >= 0) editor.ask(static_cast<size_t>(chosen));
  is_open = false;
  context.animating = true;
}

}  // namespace

void draw_experiment_panel(Context& context, const Rect& area, ExperimentEditor& editor) {
  const Rect card = phone() ? area : grown(area, -px(8));
  rounded_rect(canvas(), card, px(phone() ? 0 : 8), ink.bg1, ink.line, px(1));
  const float height = TabColumn::control_height();
  const Rect head{{card.min.x + px(4), card.min.y + px(6)},
                  {card.max.x - px(8), card.min.y + px(6) + height}};
  context.semantics.add("Experiment", SemanticRole::heading, "Experiment", "", head);
  const ExperimentTab tab = editor.tab();
  const float tabs_end = draw_experiment_tabs(context, head, editor);
  const Rect close{{head.max.x - height, head.min.y}, head.max};
  if (bar_button(context, "close experiment", close,
                 {.icon = icon::times, .label = "Close the experiment", .style = ButtonStyle::plain}))
    ask(context, cmd::ShowExperiment{false});
  Rect body{{card.min.x + px(1), head.max.y + px(4)}, {card.max.x - px(1), card.max.y - px(1)}};
  if (tab == ExperimentTab::actions) return draw_actions_tab(context, body, editor);
  if (!editor.has_experiment() || tab != editor.tab()) return void(context.animating = true);
  // A comparison has no headline above the panel.
  if (const ToldStep* verdict = editor.verdict();
      verdict != nullptr && context.frame.run->beside() != nullptr) {
    const std::string words = "On the left: " + verdict->headline;
    const float bottom =
        body.min.y + wrapped_text(&canvas(), {body.min.x + px(12), body.min.y}, body.width() - px(24),
                                  {Font::semibold, 15, 22, ink.text}, words);
    context.semantics.add("experiment verdict", SemanticRole::text, words, "",
                          {body.min, {body.max.x, bottom}});
    body.min.y = bottom + px(4);
  }
  if (tab == ExperimentTab::vary) return draw_vary_tab(context, body, editor);
  if (editor.luck().questions().empty()) return draw_luck_tab(context, body, editor);

  Rect row{{tabs_end + px(8), head.min.y}, {close.min.x - px(6), head.max.y}};
  if (row.width() < px(240)) {
    row = {{body.min.x + px(12), body.min.y}, {body.max.x - px(12), body.min.y + height}};
    body.min.y = row.max.y + px(2);
  }
  bool& has_menu = context.memory.of<bool>("experiment question menu");
  // The menu appears in the next frame, so that the click that opens it does not close it.
  const bool had_menu = has_menu;
  const ImVec2 corner = draw_question_button(context, row, editor.luck(), has_menu);
  draw_luck_tab(context, body, editor);
  if (had_menu) draw_question_menu(context, corner, editor, has_menu);
}

}  // namespace paxoscope::ui
