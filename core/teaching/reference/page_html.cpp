#include "reference/page_html.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "engine/export/xml_text.h"

namespace paxoscope::reference {
namespace {

constexpr char kPrintStyle[] = R"(
@page { margin: 12mm }
body { font: 15px/1.4 system-ui, sans-serif; color: #1b232c; background: #fff; max-width: 76em; margin: 2em auto; padding: 0 1em }
main, .textbook dl { columns: 26em 2; column-gap: 2em }
.difference dt, .difference dd { display: block; font-weight: normal }
h1 { font-size: 1.8em; margin: 0 }
h2 { font-size: 1.15em; margin: 0 0 .3em; padding-top: .7em; border-bottom: 1px solid; break-after: avoid }
p, dl { margin: .3em 0 }
dl > div { margin: .3em 0; break-inside: avoid }
dt { display: inline; font-weight: 600; margin-right: .5em }
dd { display: inline; margin: 0 }
small { display: block; color: #505d6a; font-size: .9em }
.code dt, .code dd { display: block }
.code table { border-collapse: collapse; width: 100%; font: .9em/1.35 ui-monospace, monospace }
.code td { padding: 0; white-space: pre; vertical-align: top }
.code td:first-child, .code td:last-child { color: #505d6a; text-align: right; width: 2em; padding-right: .8em }
.code .comment { font-family: system-ui, sans-serif; font-style: italic; color: #505d6a; white-space: normal }
@media print { body { font-size: 8pt; line-height: 1.25; max-width: none; margin: 0; padding: 0 } }
@media print { .code table { line-height: 1.15 } }
@media print { .textbook { break-after: page } .textbook dl { columns: var(--columns); column-gap: 1em; font-size: var(--size) } }
@media print { .textbook table { font-size: 1em; line-height: 1.2 } .textbook td:last-child { display: none } .textbook dl > div { margin: 0 0 .6em } }
)";

std::string html_element(std::string_view tag, std::string_view text) {
  return text.empty() ? "" : concat("<", tag, ">", xml_escaped(text), "</", tag, ">");
}

/// Returns a table with a line's number, text and rule code in each row, or nothing if there are no lines.
std::string code_html(const std::vector<CodeLine>& lines) {
  if (lines.empty()) return "";
  std::string html = "<table>\n";
  for (const CodeLine& line : lines) {
    const bool comment = line.kind == CodeLineKind::comment;
    html += concat("<tr><td>", comment ? std::string() : concat(line.number),
                   comment ? "</td><td class=\"comment\">" : "</td><td>", std::string(line.indent, ' '),
                   xml_escaped(line.text), "</td><td>", xml_escaped(line.rule), "</td></tr>\n");
  }
  return html + "</table>";
}

}  // namespace

std::string anchor_of(std::string_view title) {
  std::string anchor;
  for (const char letter : ascii_lowercase(title)) {
    if (is_ascii_letter(letter) || is_ascii_digit(letter))
      anchor += letter;
    else if (!anchor.empty() && !anchor.ends_with('-'))
      anchor += '-';
  }
  if (anchor.ends_with('-')) anchor.pop_back();
  return anchor;
}

std::string section_html(const Section& section) {
  const bool has_code = section.kind == SectionKind::pseudo_code || section.kind == SectionKind::textbook;
  std::string html = concat(html_element("h2", section.title), html_element("small", section.note),
                            has_code                                   ? "\n<dl class=\"code\">\n"
                            : section.kind == SectionKind::differences ? "\n<dl class=\"difference\">\n"
                                                                       : "\n<dl>\n");
  for (const Row& row : section.rows)
    html += concat(
        section.kind == SectionKind::terms ? concat("<div id=\"", anchor_of(row.name), "\">") : "<div>",
        html_element("dt", row.heading.empty() ? row.name : concat(row.name, " ", row.heading)), " <dd>",
        xml_escaped(row.text), code_html(row.code), html_element("small", row.detail), "</dd></div>\n");
  return html + "</dl>\n";
}

TextbookPageLayout textbook_page_layout(const Section& section) {
  // In tenths of a point. The height is what a Letter page has under the header. The sizes are the largest at
  // which 40 characters and a line number fit a column of an A4 page.
  constexpr size_t kHeight = 6100, kMaxSizeInTwoColumns = 95, kMaxSizeInThreeColumns = 65;
  size_t rows = 0, longest = 0;
  for (const Row& row : section.rows) {
    const size_t own = row.code.size() + (row.detail.empty() ? 2 : 3);  // With its title and the gap.
    rows += own;
    longest = std::max(longest, own);
  }
  // A handler is never split, so a column may end up to one handler early.
  const auto size_in = [&](size_t columns) { return kHeight * 10 / 12 / (rows / columns + longest / 2 + 1); };
  if (size_in(2) > kMaxSizeInThreeColumns) return {2, std::min(size_in(2), kMaxSizeInTwoColumns)};
  return {3, std::min(size_in(3), kMaxSizeInThreeColumns)};
}

std::string page_html(const Page& page) {
  std::string html = concat(
      "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n",
      html_element("title", page.title + " · Paxoscope reference"), "\n<style>", kPrintStyle, "</style>\n");
  html += concat("<header>", html_element("h1", page.title), html_element("p", page.summary),
                 html_element("small", page.source), "</header>\n");
  for (const Section& section : page.sections) {
    if (section.kind != SectionKind::textbook) continue;
    const TextbookPageLayout layout = textbook_page_layout(section);
    html += concat("<style>.textbook { --columns: ", layout.columns, "; --size: ", layout.font_size / 10, ".",
                   layout.font_size % 10, "pt }</style>\n<section class=\"textbook\">\n",
                   section_html(section), "</section>\n");
  }
  html += "<main>\n";
  for (const Section& section : page.sections)
    if (section.kind != SectionKind::textbook) html += section_html(section);
  return html + "</main>\n</html>\n";
}

}  // namespace paxoscope::reference
