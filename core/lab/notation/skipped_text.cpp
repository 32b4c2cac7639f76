#include "notation/skipped_text.h"

#include <utility>

#include "base/text.h"

namespace paxoscope::notation {

void add_skipped(std::vector<SkippedText>& skipped, uint32_t line, std::string text) {
  auto place = skipped.end();
  while (place != skipped.begin() && place[-1].line > line) --place;
  if (!text.empty()) skipped.insert(place, {line, std::move(text)});
}

std::string describe_skipped(std::span<const SkippedText> skipped) {
  constexpr size_t kMaxListedLines = 6;
  std::string lines;
  size_t count = 0;
  for (size_t at = 0; at < skipped.size(); ++at) {
    if (at > 0 && skipped[at - 1].line == skipped[at].line) continue;
    append_item(lines, ", ", skipped[at].line);
    ++count;
  }
  if (count > kMaxListedLines) lines = concat(skipped.front().line, " to ", skipped.back().line);
  return count == 0 ? "" : concat("other text on line", count > 1 ? "s " : " ", lines, " was skipped");
}

}  // namespace paxoscope::notation
