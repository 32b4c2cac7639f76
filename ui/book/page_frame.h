// What every page of the book has around its content: the head, the navigation bar and the table of contents.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/pages.h"
#include "scenarios/builtin.h"

namespace paxoscope::ui::book {

/// A group of lessons, in the order of the course.
struct Track {
  std::string_view title;
  std::vector<const BuiltinScenario*> lessons;
};
std::vector<Track> course_tracks();

/// All but `main` are plain text.
struct Page {
  std::string file;  ///< Its name in the book's directory.
  std::string title;
  std::string description;
  std::string main;  ///< HTML.
  std::string action = "Open the app";
  std::string action_hash = {};  ///< What the action opens in the app; empty for the home screen.
  std::string_view track = {};   ///< The track that the table of contents unfolds.
};

/// Returns a link. `text` is HTML.
std::string link_html(std::string_view url, std::string_view text, std::string_view attributes = {});
/// Returns the address of the app, relative to a page, with this hash.
std::string app_url(std::string_view hash);
std::string lesson_file(const BuiltinScenario& lesson);
/// Returns the hash that opens the lesson in the app.
std::string lesson_hash(const BuiltinScenario& lesson);
/// Returns whether `page` is a protocol's sheet.
bool is_protocol(const reference::Page& page);
std::string reference_file(const reference::Page& page);
inline constexpr char kComparisonFile[] = "comparison.html";

/// Returns the whole document. `site_url` is the site's address with its final slash, or empty if unknown.
std::string document_html(const Page& page, std::string_view site_url);

}  // namespace paxoscope::ui::book
