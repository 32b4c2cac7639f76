#include "ui/book/page_frame.h"

#include <algorithm>

#include "base/text.h"
#include "engine/export/xml_text.h"
#include "engine/run/run_inputs.h"
#include "reference/page_html.h"

namespace paxoscope::ui::book {
namespace {

constexpr char kHeadStart[] = R"html(<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<link rel="stylesheet" href="book.css">
<link rel="stylesheet" href="figures.css" media="screen and (prefers-color-scheme: dark)">
<link rel="icon" href="../icon.svg" type="image/svg+xml">
<meta property="og:type" content="article">
<meta property="og:site_name" content="Paxoscope">
)html";

std::string meta_html(std::string_view attribute, std::string_view name, std::string_view content) {
  return concat("<meta ", attribute, "=\"", name, "\" content=\"", xml_escaped(content), "\">\n");
}

std::string head_html(const Page& page, std::string_view site_url) {
  std::string html = concat(
      kHeadStart, "<title>", xml_escaped(page.title), " | Paxoscope</title>\n",
      meta_html("name", "description", page.description), meta_html("property", "og:title", page.title),
      meta_html("property", "og:description", page.description),
      meta_html("name", "twitter:card", site_url.empty() ? "summary" : "summary_large_image"));
  if (!site_url.empty()) {
    const std::string url = concat(site_url, "book/", page.file);
    html += concat("<link rel=\"canonical\" href=\"", xml_escaped(url), "\">\n",
                   meta_html("property", "og:url", url),
                   meta_html("property", "og:image", concat(site_url, "docs/main.png")));
  }
  return html + "</head>\n";
}

std::string bar_html(const Page& page) {
  return concat(
      "<header>\n",
      link_html(app_url(""), "<img src=\"../icon.svg\" alt=\"\" width=\"28\" height=\"28\">Paxoscope",
                "class=\"brand\""),
      "\n<nav aria-label=\"Site\">", link_html("index.html", "Course"), link_html(app_url("#lab"), "Lab"),
      link_html(app_url("#practice"), "Practice"), link_html(app_url("#solve"), "Solve"),
      link_html("index.html#reference", "Reference"), link_html("../docs/index.html", "Manual"), "</nav>\n",
      link_html(app_url(page.action_hash), xml_escaped(page.action), "class=\"run\""), "\n</header>\n");
}

std::string contents_html(const Page& page) {
  const auto item = [&](const std::string& url, std::string_view title) {
    return "<li>" + link_html(url, xml_escaped(title), url == page.file ? "aria-current=\"page\"" : "");
  };
  std::string html = "<ul>\n";
  for (const Track& track : course_tracks()) {
    html += item("index.html#" + reference::anchor_of(track.title), track.title);
    if (track.title == page.track) {
      html += "\n<ol>\n";
      for (const BuiltinScenario* lesson : track.lessons)
        html += item(lesson_file(*lesson), lesson->title) + "</li>\n";
      html += "</ol>";
    }
    html += "</li>\n";
  }
  return concat(html, "</ul>\n<ul>\n", item("index.html", "All lessons"), "</li>\n",
                item("index.html#reference", "Protocols"), "</li>\n",
                item(kComparisonFile, "Protocols compared"), "</li>\n", item("glossary.html", "Glossary"),
                "</li>\n</ul>\n");
}

}  // namespace

std::vector<Track> course_tracks() {
  std::vector<Track> tracks;
  for (const BuiltinScenario& scenario : all_builtins()) {
    if (scenario.minutes == 0) continue;
    auto track = std::find_if(tracks.begin(), tracks.end(),
                              [&](const Track& known) { return known.title == scenario.topic; });
    if (track == tracks.end()) track = tracks.insert(track, {scenario.topic, {}});
    track->lessons.push_back(&scenario);
  }
  return tracks;
}

std::string link_html(std::string_view url, std::string_view text, std::string_view attributes) {
  return concat("<a href=\"", xml_escaped(url), "\"", attributes.empty() ? "" : " ", attributes, ">", text,
                "</a>");
}

std::string app_url(std::string_view hash) {
  return concat("../index.html", hash);
}

std::string lesson_file(const BuiltinScenario& lesson) {
  return concat(lesson.id, ".html");
}

std::string lesson_hash(const BuiltinScenario& lesson) {
  return concat(link_start(), lesson.id, "/", lesson.protocol);
}

bool is_protocol(const reference::Page& page) {
  return page.id != reference::kGlossaryPage && page.id != reference::kInvariantsPage;
}

std::string reference_file(const reference::Page& page) {
  return concat(is_protocol(page) ? "protocol-" : "", page.id, ".html");
}

std::string document_html(const Page& page, std::string_view site_url) {
  // A style sheet cannot open a <details> element, so wide screens have a copy of the contents outside it.
  const std::string contents = contents_html(page);
  return concat(head_html(page, site_url), "<body>\n", bar_html(page),
                "<nav aria-label=\"Contents\" class=\"contents\">\n<details><summary>Contents</summary>\n",
                contents, "</details>\n<div>\n", contents, "</div>\n</nav>\n<main>\n", page.main,
                "</main>\n</body>\n</html>\n");
}

}  // namespace paxoscope::ui::book
