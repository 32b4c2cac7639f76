#include <algorithm>
#include <cctype>

#include "history/readers/event.h"

namespace paxoscope::histories {

namespace {

bool starts_with_tag(std::string_view text) {
  return text.size() > 1 && text[0] == '#' &&
         (text[1] == ':' || std::isalpha(static_cast<unsigned char>(text[1])) != 0);
}

/// Skips what may precede a value in EDN: blanks, commas, comments and tags.
void skip_to_value(std::string_view& text) {
  while (!text.empty()) {
    size_t length = 0;
    if (is_blank(text[0]) || text[0] == ',') length = 1;
    if (text[0] == ';') length = text.find('\n');
    if (starts_with_tag(text)) length = text.find_first_of(" \t\n{[(");
    if (length == 0) return;
    text.remove_prefix(std::min(length, text.size()));
  }
}

}  // namespace

Format detect_format(TextInput& input) {
  for (bool in_comment = false; input.peek() != TextInput::kEnd; input.get()) {
    in_comment = input.peek() == ';' || (in_comment && input.peek() != '\n');
    if (!in_comment && !is_blank(input.peek())) break;
  }
  std::string_view text = input.lookahead(size_t{1} << 20);
  skip_to_value(text);
  const bool in_collection = text.starts_with('[') || text.starts_with('(');
  if (in_collection) text.remove_prefix(1);
  skip_to_value(text);
  if (text.starts_with("#_")) return Format::edn;
  // A log line may start with a bracket too, as in "[main] INFO", but no map follows it.
  if (!text.starts_with('{')) return Format::log_text;
  text.remove_prefix(1);
  skip_to_value(text);
  if (text.starts_with(':') || text.starts_with("#_")) return Format::edn;
  return in_collection ? Format::json_array : Format::json_lines;
}

}  // namespace paxoscope::histories
