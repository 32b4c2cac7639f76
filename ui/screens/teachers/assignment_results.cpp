#include "ui/screens/teachers/assignment_results.h"

#include "base/quantity.h"
#include "ui/chrome/navigation.h"

namespace paxoscope::ui {
namespace {

/// Keeps the marking's share of a frame to a few milliseconds.
constexpr size_t kReplayedActionsPerFrame = 300;

void draw_marking_progress(Context& context, Form& form, const assignment::Markbook& book) {
  const std::string progress = concat(book.marked().size(), " of ", book.size());
  const Rect row = form.row(px(40));
  text({row.min.x, row.min.y + px(10)}, Font::regular, 14, ink.text,
       concat("Replaying the codes: ", progress));
  const Rect bar{{row.min.x, row.min.y + px(26)}, {row.max.x, row.min.y + px(32)}};
  const float share = static_cast<float>(book.marked().size()) / static_cast<float>(book.size());
  canvas().AddRectFilled(bar.min, bar.max, ink.bg3, px(3));
  canvas().AddRectFilled(bar.min, {bar.min.x + bar.width() * share, bar.max.y}, ink.accent, px(3));
  context.semantics.add("marking progress", SemanticRole::text, "Replaying the codes", progress, row);
}

struct MarkedCells {
  std::string student, goal, moves, identical;
};

/// Draws the cells on one line, or with the student on a line of their own if `area` is narrow.
void draw_marked_cells(const Rect& area, bool narrow, const MarkedCells& cells, Font face,
                       ImU32 goal_colour) {
  const float left = area.min.x + px(8), offset = narrow ? px(10) : 0;
  const float goal_x = narrow ? left : area.max.x - px(340), y = area.middle().y + offset;
  elided_text({left, y - 2 * offset}, face, 14, ink.text, cells.student,
              (narrow ? area.max.x : goal_x) - left - px(8));
  text({goal_x, y}, Font::semibold, 13, goal_colour, cells.goal);
  text({goal_x + px(narrow ? 92 : 120), y}, face, 13, ink.text, cells.moves);
  text({goal_x + px(narrow ? 148 : 200), y}, face, 13, ink.text, cells.identical);
}

/// Draws its headings when it is created. It lives for one frame.
class MarksTable {
 public:
  MarksTable(Context& context, Form& form, PageScroll& scroll, const assignment::Assignment& task)
      : context_(context), form_(form), scroll_(scroll), task_(task), narrow_(form.width() < px(600)) {
    const Rect header = next_row();
    rounded_rect(canvas(), header, px(6), ink.bg2, 0, 0);
    draw_marked_cells(cells_of(header), narrow_, {"Student", "Goal", "Moves", "Identical solution"},
                      Font::semibold, ink.text);
  }

  /// `code` is null for a student who has none.
  void draw_row(std::string student, const char* goal, const assignment::MarkedCode* code,
                const std::string& note) {
    using assignment::Outcome;
    const Outcome outcome = code != nullptr ? code->outcome : Outcome::not_reached;
    MarkedCells cells{std::move(student), goal, "", ""};
    std::string spoken = goal;
    if (code != nullptr) {
      cells.moves = concat(code->moves);
      spoken += concat(", ", quantity(code->moves, "move"));
    }
    if (code != nullptr && code->identical_group != 0) {
      cells.identical = concat("Group ", code->identical_group);
      spoken += concat(", identical solution (group ", code->identical_group, ")");
    }
    const Rect row = next_row();
    context_.semantics.add(concat("hand-in ", ++rows_), SemanticRole::text, cells.student, spoken,
                           cells_of(row));
    if (code != nullptr) draw_open_button(row, cells.student, *code);
    if (form_.visible(row)) {
      const ImU32 colour = outcome == Outcome::reached   ? ink.ok
                           : outcome == Outcome::invalid ? ink.danger
                                                         : ink.text2;
      draw_marked_cells(cells_of(row), narrow_, cells, Font::regular, colour);
      if (rows_ > 1) hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
    }
    if (outcome == Outcome::invalid) form_.paragraph(code->detail, ink.danger);
    if (!note.empty()) form_.paragraph(note, ink.text2);
  }

 private:
  Rect next_row() { return form_.row(px(narrow_ || phone() ? 52 : 36)); }
  static Rect cells_of(const Rect& row) { return {row.min, {row.max.x - px(72), row.max.y}}; }

  void draw_open_button(const Rect& row, const std::string& student, const assignment::MarkedCode& code) {
    const std::string key = concat("open hand-in ", rows_);
    const Rect open{{row.max.x - px(68), row.min.y + px(4)}, {row.max.x - px(4), row.max.y - px(4)}};
    scroll_.follow_focus(context_, key, open);
    if (button(context_, key, open, ButtonStyle::outline, concat("Open: ", student), "Open", nullptr))
      ask(context_, cmd::ReviewHandIn{replayable_code(code), format_assignment(task_)});
  }

  Context& context_;
  Form& form_;
  PageScroll& scroll_;
  const assignment::Assignment& task_;
  const bool narrow_;
  size_t rows_ = 0;
};

}  // namespace

void AssignmentResults::draw(Context& context, Form& form, PageScroll& scroll,
                             const assignment::Assignment* just_set) {
  const bool has_finished = is_marking() && book_->advance(kReplayedActionsPerFrame);
  draw_input(context, form, just_set);
  if (has_codes() && !is_marking() && !by_student_ && class_list_ && !class_list_->empty())
    by_student_ = match_class(*book_, *class_list_);
  if (!has_codes()) return;
  form.heading(concat("Results: ", original_title(book_->assignment())));
  if (is_marking()) {
    context.animating = true;
    return draw_marking_progress(context, form, *book_);
  }
  const std::string summary = by_student_ ? class_summary(*book_, *by_student_) : book_->summary();
  if (has_finished) context.semantics.say(summary);
  form.paragraph(summary);
  draw_table(context, form, scroll);
  form.paragraph(
      "Identical solutions have the same moves, apart from the variants' names for the servers. Short tasks "
      "have few "
      "solutions, so a match does not prove copying.",
      ink.text2);
}

void AssignmentResults::draw_input(Context& context, Form& form, const assignment::Assignment* just_set) {
  form.heading("Assignment");
  form.paragraph(
      just_set == nullptr || has_codes()
          ? "Paste the link that you gave your students. Every code is replayed against that assignment."
          : concat("Paste the link that you gave your students, or leave this empty to mark “",
                   original_title(*just_set), "”."));
  form.text_box("Paste the assignment's link", link_, {.max_bytes = 2 * assignment::kMaxAssignmentBytes});
  draw_class_list(form);
  form.heading("Hand-in codes");
  form.paragraph(concat("Paste e-mails or spreadsheet rows that contain the codes, up to 1 MB at a time and ",
                        grading::kMaxStudents,
                        " codes in all. Nothing is uploaded or saved, so export the table before you close "
                        "Paxoscope. To mark a folder of files from an LMS, run the command paxoscope mark."));
  const std::string before = pasted_;
  form.text_box("Paste hand-in codes", pasted_, {.lines = 4});
  if (pasted_ != before) is_exported_ = false;
  if (form.action("Mark the codes", ButtonStyle::primary)) {
    auto report = choose_book(just_set).and_then([&] { return book_->read_codes(pasted_); });
    outcome_.report(context, std::move(report), grading::CodeKind::hand_in, "code", pasted_);
    by_student_.reset();
    is_exported_ = false;
  }
  if (form.action("Export as CSV", ButtonStyle::outline, can_export()))
    ask_share(context, ShareKind::results_csv, csv());
  draw_clear(form);
  outcome_.draw(context, form, book_ ? &book_->ledger() : nullptr);
}

void AssignmentResults::draw_class_list(Form& form) {
  form.heading("Class list (optional)");
  form.paragraph(
      "Paste one name per line, or the rows of a spreadsheet. Every student then gets exactly one row.");
  const std::string before = class_text_;
  form.text_box("Paste the class list", class_text_, {.lines = 3});
  if (class_text_ != before) {
    class_list_ = grading::has_content(class_text_) ? grading::read_class_list(class_text_)
                                                    : std::vector<grading::ListedStudent>();
    by_student_.reset();
    is_exported_ = false;
  }
  if (!class_list_) return form.paragraph(class_list_.error().text, ink.danger);
  if (!class_list_->empty())
    form.paragraph(concat("✓ ", quantity(class_list_->size(), "student"), ", beginning with ",
                          class_list_->front().name),
                   ink.text);
}

void AssignmentResults::draw_clear(Form& form) {
  if (!confirming_clear_) {
    const bool has_rows = has_codes() || (book_ && !book_->ledger().entries().empty());
    confirming_clear_ = form.action("Clear the table", ButtonStyle::outline, has_rows);
    return;
  }
  if (form.action("Keep the table")) confirming_clear_ = false;
  if (!form.action(concat("Remove ", quantity(book_->size(), "result")))) return;
  book_.reset();
  by_student_.reset();
  outcome_ = {};
  confirming_clear_ = false;
}

Result<void> AssignmentResults::choose_book(const assignment::Assignment* just_set) {
  if (link_.empty() && has_codes()) return {};
  if (link_.empty() && just_set == nullptr) return fail("Paste the assignment's link first.");
  const auto chosen = link_.empty() ? *just_set : assignment::find_assignment(link_);
  if (auto valid = chosen.and_then(assignment::check_assignment); !valid) return valid;
  if (book_ && format_assignment(book_->assignment()) == format_assignment(*chosen)) return {};
  if (has_codes())
    return fail("The table holds the results of another assignment. Export it and clear it first.");
  book_.emplace(*chosen);
  return {};
}

void AssignmentResults::draw_table(Context& context, Form& form, PageScroll& scroll) const {
  MarksTable table(context, form, scroll, book_->assignment());
  if (by_student_) {
    for (const auto* rows : {&by_student_->students, &by_student_->unmatched}) {
      if (rows == &by_student_->unmatched && !rows->empty()) form.heading("Not on the class list");
      for (const assignment::ClassRow& row : *rows)
        table.draw_row(student_label(row.student), goal_label(*book_, row),
                       row.code ? &book_->rows()[*row.code] : nullptr, row.note);
    }
  } else {
    for (size_t at = 0; at < book_->size(); ++at) {
      const assignment::MarkedCode& code = book_->rows()[at];
      table.draw_row(student_label(code), outcome_label(code.outcome), &code,
                     code.attempt == 1 ? "" : book_->ledger().origin_note(at));
    }
  }
  form.space(8);
}

}  // namespace paxoscope::ui
