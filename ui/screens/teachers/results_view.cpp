#include "ui/screens/teachers/results_view.h"

#include <algorithm>
#include <map>

#include "base/quantity.h"
#include "base/text.h"
#include "ui/chrome/navigation.h"
#include "ui/screens/lesson/parts.h"

namespace paxoscope::ui {
namespace {

/// Each step takes a few milliseconds at most, so the page stays responsive while it marks.
constexpr int kMarkingStepsPerFrame = 8;

/// The horizontal positions of the table's columns. A narrow table has no column per question.
struct ResultColumns {
  float name;
  float name_width;
  float marks;
  float mark_pitch;  ///< 0 if the marks are not shown.
  float score;       ///< This and the following are right edges.
  float percent;
  float outcome;
};

ResultColumns result_columns(const Rect& row, size_t questions) {
  ResultColumns columns{};
  columns.name = row.min.x + px(8);
  columns.outcome = row.max.x - px(8);
  columns.percent = columns.outcome - px(64);
  columns.score = columns.percent - px(52);
  const float marks_end = columns.score - px(64);
  const float pitch = std::min(px(28), (marks_end - columns.name - px(160)) / static_cast<float>(questions));
  columns.mark_pitch = pitch >= px(17) ? pitch : 0;
  columns.marks = marks_end - columns.mark_pitch * static_cast<float>(questions);
  columns.name_width = columns.marks - columns.name - px(4);
  return columns;
}

ImVec2 mark_centre(const ResultColumns& columns, size_t question, float y) {
  return {columns.marks + columns.mark_pitch * (static_cast<float>(question) + 0.5f), y};
}

void draw_result_mark(ImVec2 centre, grading::Mark mark) {
  if (mark == grading::Mark::correct) tick(canvas(), centre, ink.ok);
  if (mark == grading::Mark::incorrect) cross(canvas(), centre, px(3), ink.danger, line_width(1.6f));
  if (mark == grading::Mark::unanswered)
    hairline(canvas(), {centre.x - px(3), centre.y}, {centre.x + px(3), centre.y}, ink.text3);
}

void draw_result_header(const Rect& row, const ResultColumns& columns, size_t questions, bool has_outcome) {
  const float y = row.middle().y;
  rounded_rect(canvas(), row, px(6), ink.bg2, 0, 0);
  text({columns.name, y}, Font::semibold, 12, ink.text2, "Name");
  for (size_t i = 0; columns.mark_pitch > 0 && i < questions; ++i)
    text(canvas(), mark_centre(columns, i, y), Align::centre, Font::regular, 11, ink.text2, concat(i + 1));
  text(canvas(), {columns.score, y}, Align::right, Font::semibold, 12, ink.text2, "Correct");
  text(canvas(), {columns.percent, y}, Align::right, Font::semibold, 12, ink.text2, "Score");
  if (has_outcome)
    text(canvas(), {columns.outcome, y}, Align::right, Font::semibold, 12, ink.text2, "Result");
}

std::string summarize_class(const grading::Gradebook& gradebook) {
  const grading::Assignment& assignment = gradebook.assignment();
  const size_t students = gradebook.students().size();
  size_t correct = 0;
  size_t passed = 0;
  for (const grading::Submission& student : gradebook.students()) {
    const size_t score = gradebook.correct_answers(student);
    correct += score;
    passed += grading::passes(assignment, score).value_or(false) ? 1 : 0;
  }
  return concat(
      quantity(students, "student"), ", mean score ",
      grading::percent(correct, students * assignment.plan.count), "%",
      assignment.pass_mark ? concat(", ", passed, " passed (pass mark ", *assignment.pass_mark, "%).") : ".");
}

}  // namespace

void ResultsView::draw(Context& context, Form& form) {
  draw_input(context, form);
  if (gradebook_.students().empty()) return;
  for (int i = 0; i < kMarkingStepsPerFrame; ++i) gradebook_.advance();
  form.heading("Students");
  if (!gradebook_.ready()) {
    form.paragraph("Marking the answers…");
    if (gradebook_.assignment().individual)
      form.paragraph(concat("Marked ", gradebook_.marked(), " of ",
                            quantity(gradebook_.students().size(), "student"), "."),
                     ink.text2);
    context.animating = true;
    return;
  }
  form.paragraph(summarize_class(gradebook_));
  draw_students(context, form);
  draw_questions(context, form);
  form.code("Exam ID", grading::assignment_id(gradebook_.assignment()));
}

void ResultsView::draw_input(Context& context, Form& form) {
  form.heading("Result codes");
  form.paragraph(
      concat("Paste e-mails or spreadsheet rows that contain the codes, up to 1 MB at a time and ",
             grading::kMaxStudents,
             " students in all. Nothing is uploaded or saved, so export the table before you close "
             "Paxoscope."));
  const std::string before = pasted_;
  form.text_box("Paste result codes", pasted_, {.lines = 5});
  if (pasted_ != before) is_exported_ = false;
  if (form.action("Import the codes", ButtonStyle::primary)) {
    outcome_.report(context, gradebook_.read_codes(pasted_), grading::CodeKind::result, "result", pasted_);
    is_exported_ = false;
  }
  if (form.action("Export as CSV", ButtonStyle::outline, gradebook_.ready()))
    ask_share(context, ShareKind::results_csv, gradebook_.csv());
  if (!confirming_clear_) {
    const bool has_rows = !gradebook_.students().empty() || !gradebook_.ledger().entries().empty();
    confirming_clear_ = form.action("Clear the table", ButtonStyle::outline, has_rows);
  } else {
    if (form.action("Keep the table")) confirming_clear_ = false;
    if (form.action(concat("Remove ", quantity(gradebook_.students().size(), "result")))) {
      gradebook_ = {};
      outcome_ = {};
      confirming_clear_ = false;
    }
  }
  outcome_.draw(context, form, &gradebook_.ledger());
}

void ResultsView::draw_students(Context& context, Form& form) const {
  const grading::Assignment& assignment = gradebook_.assignment();
  const size_t questions = assignment.plan.count;
  const Rect header = form.row(px(28));
  const ResultColumns columns = result_columns(header, questions);
  draw_result_header(header, columns, questions, assignment.pass_mark.has_value());
  std::map<std::string_view, size_t> results_by_student;
  size_t number = 0;
  for (const grading::Submission& student : gradebook_.students()) {
    const size_t repeat = ++results_by_student[student.number.empty() ? student.name : student.number];
    const std::string name = student.name.empty() ? concat("No name (", repeat, ")")
                             : repeat > 1         ? concat(student.name, " (result ", repeat, ")")
                                                  : student.name;
    const size_t correct = gradebook_.correct_answers(student);
    const std::string score = concat(correct, " of ", questions);
    const std::string share = concat(grading::percent(correct, questions), "%");
    const std::string_view outcome = grading::outcome_label(assignment, correct);
    const Rect row = form.row(px(assignment.asks_number ? 44 : 32));
    context.semantics.add(
        concat("student ", ++number), SemanticRole::text, name,
        concat(student.number.empty() ? "" : concat("student number ", student.number, ", "), score,
               " correct, ", share, outcome.empty() ? "" : ", ", outcome),
        row);
    if (repeat > 1 && !student.name.empty())
      if (const std::string note = gradebook_.ledger().origin_note(number - 1); !note.empty())
        form.paragraph(note, ink.text2);
    if (!form.visible(row)) continue;
    const float y = row.middle().y;
    elided_text({columns.name, y - px(assignment.asks_number ? 8 : 0)}, Font::regular, 14, ink.text, name,
                columns.name_width);
    if (assignment.asks_number)
      elided_text({columns.name, y + px(10)}, Font::regular, 12, ink.text2, student.number,
                  columns.name_width);
    for (size_t i = 0; columns.mark_pitch > 0 && i < questions; ++i)
      draw_result_mark(mark_centre(columns, i, y), gradebook_.mark(student, i));
    text(canvas(), {columns.score, y}, Align::right, Font::regular, 13, ink.text, score);
    text(canvas(), {columns.percent, y}, Align::right, Font::regular, 13, ink.text, share);
    text(canvas(), {columns.outcome, y}, Align::right, Font::semibold, 13,
         grading::passes(assignment, correct).value_or(false) ? ink.ok : ink.danger, outcome);
    hairline(canvas(), {row.min.x, row.max.y}, row.max, ink.line);
  }
  form.space(8);
}

void ResultsView::draw_questions(Context& context, Form& form) const {
  const size_t students = gradebook_.students().size();
  const bool individual = gradebook_.assignment().individual;
  form.heading("Questions");
  if (individual)
    form.paragraph(
        "Each student had their own questions. Questions with the same number are of the same kind and "
        "level.",
        ink.text2);
  for (size_t i = 0; i < gradebook_.questions().size(); ++i) {
    const exam::Question& question = gradebook_.questions()[i];
    const grading::QuestionStatistics statistics = gradebook_.statistics(i);
    const uint32_t share = grading::percent(statistics.correct, students);
    const std::string name = concat("Question ", i + 1);
    const std::string counts =
        concat(statistics.correct, " of ", students, " correct (", share, "%)",
               statistics.unanswered > 0 ? concat(", ", statistics.unanswered, " unanswered") : "");
    const Rect row = form.row(px(34));
    const float y = row.min.y + px(10);
    text({row.min.x, y}, Font::semibold, 14, ink.text, name);
    text(canvas(), {row.max.x, y}, Align::right, Font::regular, 13, ink.text, counts);
    const Rect bar{{row.min.x, y + px(13)}, {row.max.x, y + px(17)}};
    canvas().AddRectFilled(bar.min, bar.max, ink.bg3, px(2));
    if (share > 0) {
      const float end = bar.min.x + bar.width() * static_cast<float>(share) / 100;
      canvas().AddRectFilled(bar.min, {end, bar.max.y}, ink.ok, px(2));
    }
    context.semantics.add(name, SemanticRole::text, name, counts, row);
    const exam::Kind& kind = *exam::find_kind(question.kind);
    std::string detail = concat(kind.name, ": ", individual ? kind.asks : spoken(question.text));
    if (statistics.common_mistake_count > 0) {
      detail += concat(" Most common wrong answer: ", spoken(statistics.common_mistake), " (",
                       quantity(statistics.common_mistake_count, "student"), ").");
    }
    form.paragraph(detail, ink.text2);
    form.space(4);
  }
}

}  // namespace paxoscope::ui
