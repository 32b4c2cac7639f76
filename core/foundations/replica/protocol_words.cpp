#include "replica/protocol_words.h"

#include <utility>

#include "base/ascii.h"

namespace paxoscope {
namespace {

/// Returns the length of the client's command that `text` begins with, as in key=value or `get key`, or 0. A command is the
/// user's text, so its words are not translated.
size_t command_length(std::string_view text) {
  if (text.starts_with('`')) return text.find('`', 1) + 1;
  const std::string_view word = text.substr(0, text.find(' '));
  return word.find('=') == std::string_view::npos ? 0 : word.size();
}

}  // namespace

std::string ProtocolWords::say(std::string_view sentence) const {
  constexpr ProtocolWords kWritten;
  // The papers say "commit index", but "decided index".
  const std::string index = std::string(std::string_view(final) == "committed" ? decide : final) + " index";
  const std::pair<std::string_view, std::string_view> words[] = {
      {"decided index", index},
      {kWritten.epoch, epoch}, {kWritten.final, final}, {kWritten.decide, decide}, {kWritten.stored, stored}, {kWritten.promise, promise}};
  std::string said;
  for (size_t i = 0; i < sentence.size();) {
    const bool begins = i == 0 || !is_ascii_letter(sentence[i - 1]);
    size_t length = begins ? command_length(sentence.substr(i)) : 0;
    said += sentence.substr(i, length);
    for (const auto& [written, own] : words) {
      if (length != 0) break;
      const std::string_view here = sentence.substr(i, written.size());
      if (!begins || here.size() < written.size() || (here[0] | 0x20) != written[0] || here.substr(1) != written.substr(1)) continue;
      said += own;
      said[said.size() - own.size()] = static_cast<char>(own[0] - (written[0] - here[0]));  // a capital stays one
      length = written.size();
      break;  // "decided" also begins with "decide"
    }
    if (length == 0) {  // No replacement begins inside a word, so the rest of it is copied at once.
      for (length = 1; i + length < sentence.size() && is_ascii_letter(sentence[i + length - 1]);) ++length;
      said += sentence.substr(i, length);
    }
    i += length;
  }
  return said;
}

}  // namespace paxoscope
