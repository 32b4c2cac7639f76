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

}  // namespace

void AssignmentResults::draw(Context& context, Form& form, PageScroll& scroll,
                             const assignment::Assignment* just_set) {
  if (is_marking() && book_->advance(kReplayedActionsPerFrame)) context.semantics.say(book_->summary());
  draw_input(context, form, just_set);
  if (!has_codes()) return;
  form.heading(concat("Results: ", original_title(book_->assignment())));
  if (is_marking()) {
    context.animating = true;
    return draw_marking_progress(context, form, *book_);
  }
  form.paragraph(book_->summary());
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
  form.heading("Hand-in codes");
  form.paragraph(concat("Paste e-mails or spreadsheet rows that contain the codes, up to 1 MB at a time and ",
                        grading::kMaxStudents,
                        " codes in all. Nothing is uploaded or saved, so export the table before you close "
                        "Paxoscope. To mark a folder of files from an LMS, run the command paxoscope mark."));
  form.text_box("Paste hand-in codes", pasted_, {.lines = 4});
  if (form.action("Mark the codes", ButtonStyle::primary)) {
    auto report = choose_book(just_set).and_then([&] { return book_->read_codes(pasted_); });
    outcome_.report(context, std::move(report), grading::CodeKind::hand_in, "code", pasted_);
  }
  if (form.action("Export as CSV", ButtonStyle::outline, has_codes() && !is_marking()))
    ask_share(context, ShareKind::results_csv, book_->csv());
  draw_clear(form);
  outcome_.draw(context, form, book_ ? &book_->ledger() : nullptr);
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
  using assignment::Outcome;
  const bool narrow = form.width() < px(600);
  const float height = px(narrow || phone() ? 52 : 36);
  const auto cells_of = [](const Rect& row) { return Rect{row.min, {row.max.x - px(72), row.max.y}}; };
  const Rect header = form.row(height);
  rounded_rect(canvas(), header, px(6), ink.bg2, 0, 0);
  draw_marked_cells(cells_of(header), narrow, {"Student", "Goal", "Moves", "Identical solution"},
                    Font::semibold, ink.text);
  size_t number = 0;
  for (const assignment::MarkedCode& code : book_->marked()) {
    const bool identical = code.identical_group != 0;
    const MarkedCells cells{student_label(code), outcome_label(code.outcome), concat(code.moves),
                            identical ? concat("Group ", code.identical_group) : ""};
    const Rect row = form.row(height);
    context.semantics.add(
        concat("hand-in ", ++number), SemanticRole::text, cells.student,
        concat(cells.goal, ", ", quantity(code.moves, "move"),
               identical ? concat(", identical solution (group ", code.identical_group, ")") : ""),
        cells_of(row));
    const std::string key = concat("open hand-in ", number);
    const Rect open{{row.max.x - px(68), row.min.y + px(4)}, {row.max.x - px(4), row.max.y - px(4)}};
    scroll.follow_focus(context, key, open);
    if (button(context, key, open, ButtonStyle::outline, concat("Open: ", cells.student), "Open", nullptr))
      ask(context, cmd::ReviewHandIn{replayable_code(code), format_assignment(book_->assignment())});
    if (form.visible(row)) {
      const ImU32 colour = code.outcome == Outcome::reached   ? ink.ok
                           : code.outcome == Outcome::invalid ? ink.danger
                                                              : ink.text2;
      draw_marked_cells(cells_of(row), narrow, cells, Font::regular, colour);
      if (number > 1) hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
    }
    if (code.outcome == Outcome::invalid) form.paragraph(code.detail, ink.danger);
    if (code.attempt == 1) continue;
    if (const std::string note = book_->ledger().origin_note(number - 1); !note.empty())
      form.paragraph(note, ink.text2);
  }
  form.space(8);
}

}  // namespace paxoscope::ui
