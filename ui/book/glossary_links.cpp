#include "ui/book/glossary_links.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "engine/export/xml_text.h"
#include "exam/marked_html.h"
#include "reference/glossary.h"
#include "reference/page_html.h"
#include "ui/book/page_frame.h"

namespace paxoscope::ui::book {
namespace {

std::string term_html(std::string_view term, std::string_view text) {
  return link_html("glossary.html#" + reference::anchor_of(term), text, "class=\"term\"");
}

}  // namespace

std::string GlossaryLinks::linked_html(std::string_view text) {
  const std::string html = marked_html(text);
  std::string linked;
  int open_elements = 0;
  for (size_t at = 0, end = 0; at < html.size(); at = end) {
    end = at + 1;
    if (html[at] == '<') {
      open_elements += html[end] == '/' ? -1 : 1;
      end = html.find('>', at) + 1;
    }
    while (is_ascii_letter(html[at]) && (is_ascii_letter(html[end]) || html[end] == '-')) ++end;
    const std::string word = html.substr(at, end - at);
    const GlossaryTerm* term = open_elements == 0 ? explain(ascii_lowercase(word), protocol_) : nullptr;
    linked += term != nullptr && linked_.insert(term->term).second ? term_html(term->term, word) : word;
  }
  return linked;
}

std::string GlossaryLinks::list_html() const {
  std::string links;
  for (const std::string_view term : linked_) links += " " + term_html(term, xml_escaped(term));
  return links.empty() ? "" : concat("<p class=\"terms\"><strong>In the glossary</strong>", links, "</p>\n");
}

}  // namespace paxoscope::ui::book
