#include "ui/book/comparison_page.h"

#include "base/text.h"
#include "engine/export/xml_text.h"
#include "exam/marked_html.h"
#include "ui/book/book_texts.h"

namespace paxoscope::ui::book {
namespace {

/// Returns the aspect's table. It scrolls sideways on a phone, so it takes the keyboard's focus.
std::string aspect_table_html(const Aspect& aspect, std::string_view column_headings) {
  if (aspect.table.empty()) return "";
  std::string rows;
  for (const std::vector<std::string_view>& row : aspect.table) {
    rows += concat("<tr><th scope=\"row\">", marked_html(row.front()), "</th>");
    for (const std::string_view cell : std::span(row).subspan(1))
      rows += concat("<td>", marked_html(cell), "</td>");
    rows += "</tr>\n";
  }
  return concat("<section class=\"wide\" tabindex=\"0\" aria-labelledby=\"", aspect.id,
                "\"><table>\n<thead><tr><td></td>", column_headings, "</tr></thead>\n<tbody>\n", rows,
                "</tbody></table></section>\n");
}

Result<std::string> aspect_html(const Aspect& aspect) {
  std::string headings, cards;
  for (const Approach& approach : aspect.approaches) {
    const reference::Page* sheet = reference::find_page(approach.protocol);
    const BuiltinScenario* lesson = find_builtin(approach.lesson);
    if (sheet == nullptr || (lesson == nullptr && !approach.lesson.empty()))
      return fail(concat("comparison.toml, [", aspect.id, "]: ",
                         quote(sheet == nullptr ? approach.protocol : approach.lesson), " is unknown"));
    headings +=
        concat("<th scope=\"col\">", link_html(reference_file(*sheet), xml_escaped(sheet->title)), "</th>");
    cards += concat("<div><dt>", xml_escaped(sheet->title), "</dt><dd>", marked_html(approach.text), "</dd>");
    if (lesson != nullptr)
      cards += concat(
          "<dd>",
          link_html(app_url(lesson_hash(*lesson)), "Run: " + xml_escaped(lesson->title), "class=\"run\""),
          "</dd>");
    cards += "</div>\n";
  }
  return concat("<h2 id=\"", aspect.id, "\">", xml_escaped(aspect.title), "</h2>\n<p>",
                marked_html(aspect.introduction), "</p>\n", aspect_table_html(aspect, headings),
                "<dl class=\"approaches\">\n", cards, "</dl>\n");
}

}  // namespace

Result<Page> comparison_page() {
  constexpr char kTitle[] = "Raft, Multi-Paxos, VR and OmniPaxos compared";
  constexpr char kDescription[] =
      "All four protocols replicate a log through a leader, and tolerate the crash of a minority of the "
      "servers. "
      "They differ mainly in who may become leader, and in how a new leader gets the entries that it must "
      "keep.";
  std::string html = concat("<h1>", kTitle, "</h1>\n<p class=\"lead\">", kDescription, "</p>\n");
  const std::span<const Aspect> aspects = comparison();
  for (const Aspect& aspect : aspects) {
    const Result<std::string> section = aspect_html(aspect);
    if (!section) return tl::unexpected<Error>(section.error());
    html += *section;
  }
  html += concat("<p>The ", link_html("../atlas.html", "partition atlas"),
                 " shows which networks stall each protocol.</p>\n<h2 id=\"sources\">Sources</h2>\n<ul>\n");
  for (const Approach& approach : aspects.front().approaches)
    html += concat("<li>", xml_escaped(reference::find_page(approach.protocol)->source), "</li>\n");
  return Page{
      .file = kComparisonFile, .title = kTitle, .description = kDescription, .main = html + "</ul>\n"};
}

}  // namespace paxoscope::ui::book
