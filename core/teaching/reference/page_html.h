// Printable copies of the reference pages.
#pragma once

#include <string>
#include <string_view>

#include "reference/pages.h"

namespace paxoscope::reference {

/// A share request for a printable page is this prefix followed by the page's ID: "reference-raft".
inline constexpr std::string_view kSharePrefix = "reference-";

/// How the textbook section is set so that it fits one A4 or Letter page.
struct TextbookPageLayout {
  size_t columns = 2;
  size_t font_size = 0;  ///< In tenths of a point.
};
TextbookPageLayout textbook_page_layout(const Section& section);

/// Returns the id that a title has in an HTML page: "election-timeout".
std::string anchor_of(std::string_view title);
/// Returns a section's heading and rows. Each term of the glossary has its anchor_of() as its id.
std::string section_html(const Section& section);

/// Returns `page` as a self-contained HTML document, laid out in two columns for paper. Its textbook section
/// has the first printed page to itself.
std::string page_html(const Page& page);

}  // namespace paxoscope::reference
