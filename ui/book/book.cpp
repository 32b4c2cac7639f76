#include "ui/book/book.h"

#include <utility>

#include "base/text.h"
#include "engine/export/xml_text.h"
#include "reference/page_html.h"
#include "ui/book/comparison_page.h"
#include "ui/book/lesson_page.h"

namespace paxoscope::ui::book {
namespace {

Page reference_page(const reference::Page& source) {
  std::string html = concat("<h1>", xml_escaped(source.title), "</h1>\n<p class=\"lead\">",
                            xml_escaped(source.summary), "</p>\n");
  if (!source.source.empty()) html += concat("<p class=\"place\">", xml_escaped(source.source), "</p>\n");
  for (const reference::Section& section : source.sections)
    html += concat("<section class=\"reference\">\n", reference::section_html(section), "</section>\n");
  return {.file = reference_file(source),
          .title = concat(source.title, is_protocol(source) ? ": pseudo-code, messages and rules"
                                                            : " of distributed consensus"),
          .description = source.summary,
          .main = html,
          .action_hash = "#reference"};
}

Page contents_page(const Page& compared) {
  constexpr char kDescription[] =
      "A course on distributed consensus, with figures from real runs of Raft, Paxos, OmniPaxos and PBFT. "
      "Each lesson takes a few minutes, and you can run any step in the simulator.";
  const auto item = [](const std::string& file, std::string_view title, std::string_view note) {
    return concat("<li>", link_html(file, xml_escaped(title)), " <small>", xml_escaped(note),
                  "</small></li>\n");
  };
  std::string html =
      concat("<h1>Distributed consensus, step by step</h1>\n<p class=\"lead\">", kDescription, "</p>\n");
  for (const Track& track : course_tracks()) {
    html += concat("<h2 id=\"", reference::anchor_of(track.title), "\">", xml_escaped(track.title),
                   "</h2>\n<ol class=\"pages\">\n");
    for (const BuiltinScenario* lesson : track.lessons)
      html += item(lesson_file(*lesson), lesson->title, lesson->question);
    html += "</ol>\n";
  }
  html += "<h2 id=\"reference\">Reference</h2>\n<ul class=\"pages\">\n";
  html += item(compared.file, compared.title, compared.description);
  for (const reference::Page& page : reference::pages())
    html += item(reference_file(page), page.title, page.summary);
  return {.file = "index.html",
          .title = "Distributed consensus, step by step: Raft, Paxos and PBFT",
          .description = kDescription,
          .main = html + "</ul>\n",
          .action_hash = "#course"};
}

std::string sitemap(const std::vector<File>& pages, std::string_view site_url) {
  const auto entry = [site_url](std::string_view path) {
    return concat("<url><loc>", xml_escaped(site_url), path, "</loc></url>\n");
  };
  std::string xml = concat("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n",
                           "<urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n", entry(""),
                           entry("docs/index.html"));
  for (const File& page : pages) xml += entry(page.path);
  return xml + "</urlset>\n";
}

}  // namespace

Result<std::vector<File>> write_book(std::string site_url) {
  if (!site_url.empty() && !site_url.ends_with('/')) site_url += '/';
  std::vector<File> files;
  const auto add = [&](const Page& page) {
    files.push_back({"book/" + page.file, document_html(page, site_url)});
  };
  const Result<Page> compared = comparison_page();
  if (!compared) return tl::unexpected<Error>(compared.error());
  add(contents_page(*compared));
  add(*compared);
  ThemedFigures figures;
  for (const Track& track : course_tracks()) {
    for (const BuiltinScenario* lesson : track.lessons) {
      const Result<Page> page = lesson_page(*lesson, figures);
      if (!page) return tl::unexpected<Error>(page.error());
      add(*page);
    }
  }
  for (const reference::Page& page : reference::pages()) add(reference_page(page));
  if (!site_url.empty()) files.push_back({"sitemap.xml", sitemap(files, site_url)});
  files.push_back({"book/figures.css", figures.style_sheet()});
  return files;
}

}  // namespace paxoscope::ui::book
