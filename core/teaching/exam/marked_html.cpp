#include "exam/marked_html.h"

#include <algorithm>

#include "engine/export/xml_text.h"

namespace paxoscope {

std::string marked_html(std::string_view text) {
  std::string html;
  bool bold = false;
  while (!text.empty()) {
    if (text.starts_with("**")) {
      bold = !bold;
      html += bold ? "<b>" : "</b>";
      text.remove_prefix(2);
    } else if (text.front() == '`') {
      const size_t end = std::min(text.find('`', 1), text.size());
      html += "<code>" + xml_escaped(text.substr(1, end - 1)) + "</code>";
      text.remove_prefix(std::min(end + 1, text.size()));
    } else {
      // Everything up to the next mark is escaped at once, so that no UTF-8 sequence is split.
      const size_t end = std::min(text.find_first_of("*`", 1), text.size());
      html += xml_escaped(text.substr(0, end));
      text.remove_prefix(end);
    }
  }
  return bold ? html + "</b>" : html;
}

}  // namespace paxoscope
