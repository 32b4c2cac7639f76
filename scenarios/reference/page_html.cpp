#include "scenarios/reference/page_html.h"

#include "base/text.h"
#include "scenarios/export/xml_text.h"

namespace paxoscope::reference {
namespace {

constexpr char kPrintStyle[] = R"(
@page { margin: 12mm }
body { font: 15px/1.4 system-ui, sans-serif; color: #1b232c; background: #fff; max-width: 76em; margin: 2em auto; padding: 0 1em }
main { columns: 26em 2; column-gap: 2em }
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
                   comment ? "<td class=\"comment\">" : "<td>", std::string(line.indent, ' '),
                   xml_escaped(line.text), "<td>", xml_escaped(line.rule), "\n");
  }
  return html + "</table>";
}

}  // namespace

std::string page_html(const Page& page) {
  std::string html = concat(
      "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n",
      html_element("title", page.title + " · Paxoscope reference"), "\n<style>", kPrintStyle, "</style>\n");
  html += concat("<header>", html_element("h1", page.title), html_element("p", page.summary),
                 html_element("small", page.source), "</header>\n<main>\n");
  for (const Section& section : page.sections) {
    html += concat(html_element("h2", section.title), html_element("small", section.note),
                   section.kind == SectionKind::pseudo_code ? "\n<dl class=\"code\">\n" : "\n<dl>\n");
    for (const Row& row : section.rows)
      html += concat("<div>",
                     html_element("dt", row.heading.empty() ? row.name : concat(row.name, " ", row.heading)),
                     " <dd>", xml_escaped(row.text), code_html(row.code), html_element("small", row.detail),
                     "</dd></div>\n");
    html += "</dl>\n";
  }
  return html + "</main>\n</html>\n";
}

}  // namespace paxoscope::reference
