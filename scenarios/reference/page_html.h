// Printable copies of the reference pages.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/reference/pages.h"

namespace paxoscope::reference {

/// A share request for a printable page is this prefix followed by the page's ID: "reference-raft".
inline constexpr std::string_view kSharePrefix = "reference-";

/// Returns `page` as a self-contained HTML document, laid out in two columns for paper.
std::string page_html(const Page& page);

}  // namespace paxoscope::reference
