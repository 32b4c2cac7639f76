#include "ui/screens/author/soft_wrap.h"

#include <algorithm>

#include "ui/kit/glyphs/line_breaks.h"

namespace paxoscope::ui {

bool wraps_by_insertion(std::string_view text) {
  // All scripts without spaces take at least three bytes per character.
  return std::any_of(text.begin(), text.end(),
                     [](char byte) { return static_cast<unsigned char>(byte) >= 0xE0; });
}

std::string soft_wrap(std::string_view text, const std::function<bool(std::string_view)>& fits) {
  const bool inserts = wraps_by_insertion(text);
  std::string wrapped;
  size_t line = 0;        // Where the present line starts.
  size_t last_break = 0;  // The last position at which another line could start.
  for (size_t at = 0, next = 0; at < text.size(); at = next) {
    for (next = at + 1; next < text.size() && (static_cast<unsigned char>(text[next]) & 0xC0U) == 0x80;)
      ++next;
    if (at == line || text[at] == ' ') continue;
    if (text[at - 1] == ' ' || breaks_without_space(text, at)) last_break = at;
    if (fits(text.substr(line, next - line))) continue;
    if (last_break <= line && !inserts) continue;  // A single word is longer than the line.
    const size_t start = last_break > line ? last_break : at;
    wrapped += text.substr(line, start - line - (inserts ? 0 : 1));
    wrapped += '\n';
    line = start;
  }
  return wrapped.append(text.substr(line));
}

std::string soft_unwrap(std::string_view wrapped, bool inserted) {
  std::string text(wrapped);
  if (inserted)
    std::erase(text, '\n');
  else
    std::replace(text.begin(), text.end(), '\n', ' ');
  return text;
}

size_t wrapped_position(std::string_view wrapped, size_t position) {
  if (!wraps_by_insertion(wrapped)) return std::min(position, wrapped.size());
  size_t at = 0;
  for (; at < wrapped.size() && position > 0; ++at) position -= wrapped[at] == '\n' ? 0 : 1;
  return at;
}

}  // namespace paxoscope::ui
