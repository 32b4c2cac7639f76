#include "ui/screens/solve/solve_screen.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "engine/file/server_marks.h"
#include "engine/run/run.h"
#include "solve/question_link.h"
#include "solve/solution_runs.h"
#include "ui/chrome/navigation.h"
#include "ui/screens/solve/answer_card.h"
#include "ui/screens/solve/examples.h"
#include "view/describe_text.h"
#include "work/line_archive.h"

namespace paxoscope::ui {
namespace {

/// Returns whether the text is already in the plain notation, apart from its spacing.
bool is_typed_plainly(std::string text, const std::vector<std::string>& plain) {
  std::string lines;
  for (const std::string& line : plain) lines += line;
  for (std::string* compared : {&text, &lines})
    std::erase_if(*compared, [](char c) { return c == ' ' || c == '\n'; });
  return text == lines;
}

void draw_understanding(Form& form, const std::string& text, const solve::Solution& solution) {
  form.paragraph(concat("✓ ", solution.understood), ink.text);
  for (const notation::SkippedText& skipped : solution.skipped)
    form.paragraph(concat("Skipped on line ", skipped.line, ": ", skipped.text), ink.accent);
  if (!solution.warning.empty()) form.paragraph(concat(capital(solution.warning), "."), ink.accent);
  if (is_typed_plainly(text, solution.plain)) return;
  form.paragraph("The answers are about this reading:", ink.text2);
  form.listing("Understood as", solution.plain);
}

bool is_own_question(const solve::Question& question) {
  for (const QuestionExample& example : kQuestionTabs[static_cast<size_t>(question.kind)].examples)
    if (question.text == example.text) return false;
  return !question.text.empty();
}

constexpr std::string_view kSolveMemoFormat = "solve memo 1";

}  // namespace

void SolveScreen::replace_question(std::string text, std::string protocol, bool is_stored) {
  tab().state.ask(
      {.kind = kind_, .text = std::move(text), .protocol = std::move(protocol), .is_stored = is_stored});
  run_failure_.clear();
}

void SolveScreen::set_question_aside() {
  // Typing empties this place. So if it holds another text, the present one came from a link.
  solve::Question& displaced = tab().displaced;
  if (is_own_question(question()) && (displaced.text.empty() || displaced.text == question().text))
    displaced = question();
}

std::string SolveScreen::memo() const {
  LineWriter writer;
  writer.text(kSolveMemoFormat);
  bool has_own_text = false;
  for (const Tab& each : tabs_) {
    for (const solve::Question* question : {&each.state.question(), &each.displaced}) {
      writer.text(question->text);
      writer.text(question->protocol);
      writer.number(question->is_stored);
      has_own_text |= is_own_question(*question);
    }
  }
  return has_own_text ? std::move(writer.written) : "";
}

void SolveScreen::recall(std::string_view memo) {
  LineReader reader(memo);
  if (reader.line() != kSolveMemoFormat) return;
  // For each tab, the shown one and the displaced one.
  std::vector<solve::Question> questions(2 * tabs_.size());
  for (size_t i = 0; i < questions.size(); ++i) {
    questions[i].kind = static_cast<solve::QuestionKind>(i / 2);
    reader.text(questions[i].text);
    reader.text(questions[i].protocol);
    reader.number(questions[i].is_stored);
  }
  if (reader.failed) return;
  for (size_t i = 0; i < tabs_.size(); ++i) {
    tabs_[i].was_opened = !questions[2 * i].text.empty();
    tabs_[i].state.ask(std::move(questions[2 * i]));
    tabs_[i].displaced = std::move(questions[2 * i + 1]);
  }
}

void SolveScreen::open(const solve::Question& question) {
  kind_ = question.kind;
  pan_ = 0;
  run_failure_.clear();
  if (!question.text.empty()) {
    set_question_aside();
    replace_question(question.text, question.protocol, question.is_stored);
  } else if (!tab().was_opened) {
    replace_question(kQuestionTabs[static_cast<size_t>(kind_)].examples[0].text, question.protocol);
  } else if (!question.protocol.empty()) {
    replace_question(tab().state.question().text, question.protocol);
  }
  tab().was_opened = true;
}

void SolveScreen::set_text(std::string text) {
  if (text == question().text) return;
  tab().displaced.text.clear();
  replace_question(std::move(text), question().protocol);
  const QuestionState& state = tab().state;
  shell_.semantics.say(state.error().empty() ? state.solution().understood : state.error());
}

std::unique_ptr<Run> SolveScreen::start_run(std::string_view claim) {
  const auto give_up = [&](const Error& error) {
    run_failure_ = concat("Cannot show this run: ", error.text, ".");
    shell_.semantics.say(run_failure_);
    return nullptr;
  };
  const Result<ProofRun> proof = solve::find_run(question(), claim);
  if (!proof) return give_up(proof.error());
  Result<std::unique_ptr<Run>> run = Run::create(proof->scenario, {});
  if (!run) return give_up(run.error());
  if (!proof->moves.empty())
    if (const Result<void> played =
            (*run)->branches().play(named_claim(claim, (*run)->names()), proof->moves);
        !played)
      return give_up(played.error());
  return std::move(*run);
}

void SolveScreen::draw_page(Context& context, const Rect& area) {
  if (!tab().was_opened) open({kind_});
  if (area.width() < px(900)) {
    Form form(context, editor_scroll_, area, 720);
    draw_editor(context, form, 8);
    draw_solution(context, form, px(300));
    return draw_examples(context, form);
  }
  const Rect panel{area.min, {area.min.x + px(388), area.max.y}};
  canvas().AddRectFilled(panel.min, panel.max, ink.bg1);
  hairline(canvas(), {panel.max.x, panel.min.y}, panel.max, ink.line);
  {
    Form form(context, editor_scroll_, panel, 348);
    const float lines =
        (area.height() / scale() - 660) / 22;  // The rest is for the reading and the examples.
    draw_editor(context, form, static_cast<size_t>(std::clamp(lines, 6.0f, 16.0f)));
    draw_examples(context, form);
  }
  const Rect rest{{panel.max.x + px(12), area.min.y}, {area.max.x - px(12), area.max.y}};
  Form form(context, solution_scroll_, rest, 1100);
  draw_solution(context, form, area.height() - px(356));
}

void SolveScreen::draw_tabs(Context& context, Form& form) {
  const Rect row = form.row(px(44));
  form.space(12);
  hairline(canvas(), {row.min.x, row.max.y - px(1)}, {row.max.x, row.max.y - px(1)}, ink.line);
  float spare = std::min(row.width(), px(400)), x = row.min.x;
  for (const QuestionTab& entry : kQuestionTabs) spare -= text_width(Font::semibold, 16, entry.title);
  for (size_t i = 0; i < std::size(kQuestionTabs); ++i) {
    const char* title = kQuestionTabs[i].title;
    const float width = std::floor(text_width(Font::semibold, 16, title) + spare / std::size(kQuestionTabs));
    const Rect rect{{x, row.min.y}, {x + width, row.max.y}};
    x += width;
    const bool is_current = static_cast<size_t>(kind_) == i;
    text(canvas(), rect.middle(), Align::centre, is_current ? Font::semibold : Font::regular, 16,
         is_current || hovered(rect) ? ink.text : ink.text2, title);
    if (is_current) canvas().AddRectFilled({rect.min.x, rect.max.y - px(2)}, rect.max, ink.accent);
    form.follow_focus(title, rect);
    if (!hot_area(context, title, rect, title, "", SemanticRole::tab, is_current ? 1 : 0)) continue;
    ImGui::SetWindowFocus(nullptr);  // An active text box would keep the other tab's text.
    open({static_cast<solve::QuestionKind>(i)});
  }
}

void SolveScreen::draw_editor(Context& context, Form& form, size_t lines) {
  form.title("Solve an exam question");
  draw_tabs(context, form);
  if (kind_ == solve::QuestionKind::logs) {
    std::string id;  // Empty for the first protocol, which is the default.
    bool is_first = true;
    for (const solve::LogProtocol& protocol : solve::log_protocols()) {
      id = std::exchange(is_first, false) ? "" : protocol.id;
      if (form.choice("Protocol", protocol.name,
                      question().protocol == id || question().protocol == protocol.id))
        replace_question(question().text, id);
    }
  }
  form.paragraph(kQuestionTabs[static_cast<size_t>(kind_)].hint, ink.text2);
  const bool is_covered = shell_.searching || shell_.bar.help_open || shell_.bar.menu != TopMenu::none;
  std::string text = question().text;
  std::vector<uint32_t> skipped_lines;
  if (tab().state.error().empty())
    for (const notation::SkippedText& skipped : tab().state.solution().skipped)
      skipped_lines.push_back(skipped.line);
  // The box grows with the text, so that the marks of skipped lines stay beside them.
  constexpr size_t kMaxLines = 40;
  lines = std::clamp(static_cast<size_t>(std::count(text.begin(), text.end(), '\n')) + 1, lines, kMaxLines);
  form.text_area("Your question", text, lines,
                 is_covered                   ? TextEditor::none
                 : shell_.platform.edits_text ? TextEditor::platform
                                              : TextEditor::imgui,
                 skipped_lines);
  set_text(std::move(text));

  const QuestionState& state = tab().state;
  if (question().text.empty()) return form.paragraph("Type or paste a question, or choose an example.");
  if (!state.error().empty()) return form.paragraph(concat(capital(state.error()), "."), ink.danger);
  draw_understanding(form, question().text, state.solution());
}

void SolveScreen::draw_examples(Context& context, Form& form) {
  form.space(8);
  if (form.action("What can I type?", ButtonStyle::filled)) ask_share(context, ShareKind::manual, "notation");
  if (form.action("Copy link", ButtonStyle::filled, question().text.size() <= solve::kMaxQuestionBytes))
    ask_share(context, ShareKind::question_link, solve::question_link(question()));
  form.heading("Examples");
  for (const QuestionExample& example : kQuestionTabs[static_cast<size_t>(kind_)].examples) {
    if (!form.action(example.title)) continue;
    set_question_aside();
    replace_question(example.text, "");
  }
  const solve::Question& displaced = tab().displaced;
  if (!displaced.text.empty() && displaced.text != question().text && form.action("Back to my text"))
    replace_question(displaced.text, displaced.protocol, displaced.is_stored);
}

void SolveScreen::draw_solution(Context& context, Form& form, float diagram_height) {
  QuestionState& state = tab().state;
  if (question().text.empty()) return;
  context.semantics.add("solution", SemanticRole::heading, "Diagram and answers", "", form.row(0));
  const solve::Answer* asked = state.selected_answer();
  solve::Evidence evidence;
  if (asked != nullptr && state.is_revealed(state.selected())) evidence = asked->evidence;
  // Timestamps that have been revealed stay while the user looks at another answer.
  for (size_t i = 0; asked != nullptr && i < state.solution().answers.size(); ++i)
    if (state.is_revealed(i) && evidence.timestamps.empty())
      evidence.timestamps = state.solution().answers[i].evidence.timestamps;
  if (kind_ == solve::QuestionKind::clocks) {
    constexpr const char* kStampNames[] = {"Lamport", "Vector", "Both"};
    for (size_t i = 0; i < std::size(kStampNames) && !evidence.timestamps.empty(); ++i)
      if (form.choice("Timestamps", kStampNames[i], static_cast<size_t>(stamps_) == i))
        stamps_ = static_cast<Stamps>(i);
    for (solve::Timestamp& stamp : evidence.timestamps) {
      if (stamps_ == Stamps::lamport) stamp.vector.clear();
      if (stamps_ == Stamps::vector) stamp.lamport.clear();
    }
  }

  const Rect top = form.row(0);
  const DrawnDiagram drawn =
      draw_question_diagram(context, {top.min, {top.max.x, top.min.y + diagram_height}},
                            {kind_, state.solution().diagram, evidence, asked}, pan_);
  const Rect diagram = form.row(drawn.height);
  form.space(12);
  draw_pan_controls(form, diagram, drawn.overflow);
  if (asked == nullptr) {  // The diagram is that of an earlier text.
    const Rect faded = grown(diagram, px(4));
    return canvas().AddRectFilled(faded.min, faded.max, with_alpha(ink.bg0, 0.6f));
  }
  for (size_t i = 0; i < state.solution().answers.size(); ++i)
    draw_answer_card(context, form, state, i, drawn, run_failure_);
  if (drawn.pressed) state.pick_event(*drawn.pressed);
}

void SolveScreen::draw_pan_controls(Form& form, const Rect& diagram, float overflow) {
  const ImGuiIO& io = ImGui::GetIO();
  if (hovered(diagram)) pan_ -= io.MouseWheelH * px(40);
  if (io.MouseDown[0] && !io.MouseClicked[0] && diagram.contains(io.MouseClickedPos[0]))
    pan_ -= io.MouseDelta.x;
  if (overflow > 0) {
    if (form.action("← Earlier", ButtonStyle::outline, pan_ > 0)) pan_ -= diagram.width() / 2;
    if (form.action("Later →", ButtonStyle::outline, pan_ < overflow)) pan_ += diagram.width() / 2;
  }
  pan_ = std::round(std::clamp(pan_, 0.0f, overflow));
}

HelpWords SolveScreen::help(const Frame& frame) const {
  return {PageScreen::help(frame).keys, "Solving a question",
          "Type or paste a question, and check that the picture shows what you meant. Work out each answer "
          "before you reveal it. The selected answer draws its evidence on the picture."};
}

}  // namespace paxoscope::ui
