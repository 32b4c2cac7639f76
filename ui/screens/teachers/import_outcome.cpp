#include "ui/screens/teachers/import_outcome.h"

#include "base/quantity.h"
#include "base/text.h"

namespace paxoscope::ui {
namespace {

constexpr size_t kInitiallyListedEntries = 12;

std::string summarize_import(const grading::ImportReport& report, std::string_view result_noun) {
  std::string summary = concat("Added ", quantity(report.added, result_noun), ".");
  if (report.duplicates > 0) summary += concat(" Skipped ", quantity(report.duplicates, "duplicate"), ".");
  if (report.rejected_codes + report.rejected_rows == 0) return summary;
  summary += " Rejected ";
  if (report.rejected_codes > 0)
    summary += concat(quantity(report.rejected_codes, "code"), report.rejected_rows > 0 ? " and " : "");
  if (report.rejected_rows > 0) summary += concat(quantity(report.rejected_rows, "row"), " without a code");
  return summary + ", which you can correct in the box.";
}

void draw_unmarked_entry(Context& context, Form& form, const grading::UnmarkedEntry& entry, size_t number) {
  const char* status = status_label(entry.status);
  const Rect row = form.row(px(28));
  context.semantics.add(concat("not marked ", number), SemanticRole::text, status, entry.label, row);
  if (form.visible(row)) {
    const float y = row.min.y + px(16), label_x = row.min.x + px(80);
    hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
    text({row.min.x, y}, Font::semibold, 13, entry.is_problem() ? ink.danger : ink.text2, status);
    elided_text({label_x, y}, Font::regular, 14, entry.is_problem() ? ink.text : ink.text2, entry.label,
                row.max.x - label_x);
  }
  form.paragraph(entry.message(), ink.text2);
}

}  // namespace

void ImportOutcome::report(Context& context, Result<grading::ImportReport> report, grading::CodeKind kind,
                           std::string_view result_noun, std::string& pasted) {
  failed_ = !report || !report->found_codes();
  if (failed_) {
    summary_ = !report ? report.error().text
                       : concat("The text has no ", code_noun(kind), ". A code begins with ",
                                kind == grading::CodeKind::hand_in ? "PXA." : "PX, or with the exam's ID.");
  } else {
    summary_ = summarize_import(*report, result_noun);
    pasted = std::move(report->rejected_text);
  }
  context.semantics.say(summary_);
}

void ImportOutcome::draw(Context& context, Form& form, const grading::ImportLedger* ledger) {
  if (!summary_.empty()) form.paragraph(summary_, failed_ ? ink.danger : ink.body);
  if (ledger == nullptr || ledger->entries().empty()) return;
  const size_t entries = ledger->entries().size();
  form.heading("Not marked");
  size_t drawn = 0;
  for (const bool problems : {true, false})
    for (const grading::UnmarkedEntry& entry : ledger->entries())
      if (entry.is_problem() == problems && (showing_all_ || drawn < kInitiallyListedEntries))
        draw_unmarked_entry(context, form, entry, ++drawn);
  if (entries > kInitiallyListedEntries &&
      form.action(showing_all_ ? "Show fewer" : concat("Show all ", entries)))
    showing_all_ = !showing_all_;
}

}  // namespace paxoscope::ui
