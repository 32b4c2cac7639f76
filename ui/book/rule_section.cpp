#include "ui/book/rule_section.h"

#include <utility>

#include "base/text.h"
#include "engine/export/xml_text.h"
#include "exam/marked_html.h"
#include "reference/page_html.h"
#include "ui/book/page_frame.h"

namespace paxoscope::ui::book {
namespace {

using reference::SectionKind;

const reference::Row* find_sheet_row(const reference::Page* sheet, SectionKind kind, std::string_view name) {
  if (sheet == nullptr) return nullptr;
  for (const reference::Section& section : sheet->sections)
    for (const reference::Row& row : section.rows)
      if (section.kind == kind && row.name == name) return &row;
  return nullptr;
}

std::string labelled_paragraph(std::string_view label, const std::string& html) {
  return html.empty() ? "" : concat("<p><strong>", label, ".</strong> ", html, "</p>\n");
}

}  // namespace

Result<std::string> rule_section_html(const Chapter& chapter) {
  const reference::Page* sheet = reference::find_page(chapter.protocol);
  std::string points;
  for (const std::string_view point : chapter.statement)
    points += concat("<li>", marked_html(point), "</li>\n");
  std::string rules;
  reference::Section code{SectionKind::pseudo_code, "Pseudo-code", ""};
  for (const auto& [kind, names] :
       {std::pair{SectionKind::rules, &chapter.rules}, std::pair{SectionKind::textbook, &chapter.textbook},
        std::pair{SectionKind::pseudo_code, &chapter.handlers}}) {
    for (const std::string_view name : *names) {
      const reference::Row* row = find_sheet_row(sheet, kind, name);
      if (row == nullptr)
        return fail(concat("chapters.toml, [", chapter.id, "]: the sheet ", quote(chapter.protocol),
                           " has no ", quote(name)));
      if (kind == SectionKind::rules)
        rules += concat("<li><strong>", xml_escaped(row->heading), " (", xml_escaped(name), ").</strong> ",
                        xml_escaped(row->text), " <small>", xml_escaped(row->source), "</small></li>\n");
      else
        code.rows.push_back(*row);
    }
  }

  std::string html =
      concat("<section class=\"reference\" id=\"rule\">\n<h2>The complete rule</h2>\n<ul>\n", rules, points,
             "</ul>\n", labelled_paragraph("In practice", marked_html(chapter.practice)));
  if (!code.rows.empty()) html += reference::section_html(code);
  if (!chapter.code.empty())
    html += concat("<h2>Pseudo-code</h2>\n<pre><code>", xml_escaped(chapter.code), "</code></pre>\n");
  html += labelled_paragraph("Source", xml_escaped(chapter.source));
  if (sheet != nullptr)
    html += labelled_paragraph(
        "Reference",
        concat("The ", link_html(reference_file(*sheet), xml_escaped(sheet->title) + " reference sheet"),
               " explains every variable and message. It follows ", xml_escaped(sheet->source), "."));
  return html + "</section>\n";
}

}  // namespace paxoscope::ui::book
