#include "reference/search_topics.h"

#include "reference/text_match.h"

namespace paxoscope::reference {

std::string_view uncovered_topic(std::string_view query) {
  const NormalizedText text(query);
  for (const std::string_view row : uncovered_topics()) {
    const std::vector<std::string_view> names = split_list(row, ',');
    for (const std::string_view name : names)
      if (!text.find(NormalizedText(name), false).empty()) return names.front();
  }
  return {};
}

}  // namespace paxoscope::reference
