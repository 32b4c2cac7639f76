#include "node/store/inline_command.h"

#include <algorithm>
#include <charconv>

namespace paxoscope::resp {

namespace {

constexpr std::string_view kBlanks = " \t\r\n\v\f";

bool is_blank(char c) {
  return kBlanks.find(c) != std::string_view::npos;
}

Parsed protocol_error(const char* reason) {
  return {Parsed::State::wrong, 0, reason};
}

/// Returns true for a request line with any method ("DEL /x HTTP/1.1"), a POST, or a header line.
/// `line` has no blanks at either end.
bool is_http_line(std::string_view line) {
  const std::string_view first = line.substr(0, line.find_first_of(kBlanks));
  const std::string_view last = line.substr(line.find_last_of(kBlanks) + 1);
  return equals_keyword(last.substr(0, 5), "HTTP/") || equals_keyword(first, "POST") ||
         equals_keyword(first.substr(0, 5), "HOST:") || first.ends_with(':');
}

/// Removes the escape sequence that follows a backslash from the non-empty `rest`, and returns its byte.
char take_escape(std::string_view& rest) {
  unsigned char byte = 0;
  if (rest.size() >= 3 && rest[0] == 'x' &&
      std::from_chars(rest.data() + 1, rest.data() + 3, byte, 16).ptr == rest.data() + 3) {
    rest.remove_prefix(3);
    return static_cast<char>(byte);
  }
  const char letter = rest.front();
  rest.remove_prefix(1);
  const size_t known = std::string_view("nrtba").find(letter);
  return known == std::string_view::npos ? letter : "\n\r\t\b\a"[known];
}

/// Moves the first word of `rest` into `word`. Returns false if a quote is left open, or is closed in the
/// middle of the word. Double quotes allow C escapes; single quotes allow only \'.
bool take_inline_word(std::string_view& rest, std::string& word) {
  char open_quote = 0;
  while (!rest.empty()) {
    const char c = rest.front();
    rest.remove_prefix(1);
    if (open_quote == 0) {
      if (is_blank(c)) return true;
      if (c == '"' || c == '\'')
        open_quote = c;
      else
        word += c;
    } else if (c == open_quote) {
      return rest.empty() || is_blank(rest.front());
    } else if (c == '\\' && !rest.empty() && (open_quote == '"' || rest.front() == '\'')) {
      word += take_escape(rest);
    } else {
      word += c;
    }
  }
  return open_quote == 0;
}

std::string_view without_leading_blanks(std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(kBlanks), text.size()));
}

}  // namespace

Parsed read_request(std::string_view bytes, std::vector<std::string_view>& words,
                    std::vector<std::string>& storage) {
  words.clear();
  if (bytes.empty()) return {Parsed::State::partial, 1, ""};
  if (bytes.front() == '*') return read_command(bytes, words);

  const size_t newline = bytes.substr(0, kMaxInlineBytes).find('\n');
  std::string_view line = without_leading_blanks(bytes.substr(0, std::min(newline, kMaxInlineBytes)));
  // A TLS handshake can carry lines of text, so binary data must end the connection before they are reached.
  const std::string_view name = line.substr(0, line.find_first_of(kBlanks));
  if (std::any_of(name.begin(), name.end(), [](unsigned char c) { return c < 0x20; }))
    return protocol_error("received binary data; is the client using TLS on a plain-text port?");
  if (newline == std::string_view::npos) {
    if (bytes.size() >= kMaxInlineBytes) return protocol_error("too big inline request; the limit is 64 KiB");
    return {Parsed::State::partial, bytes.size() + 1, ""};
  }
  line = line.substr(0, line.find_last_not_of(kBlanks) + 1);
  if (is_http_line(line))
    return protocol_error("this port speaks the Redis protocol; send HTTP to the --page port");

  storage.clear();
  for (; !line.empty(); line = without_leading_blanks(line)) {
    if (storage.size() == kMostWords) return protocol_error("too many arguments; the limit is 1024");
    if (!take_inline_word(line, storage.emplace_back()))
      return protocol_error("unbalanced quotes in request");
  }
  words.assign(storage.begin(), storage.end());
  return {Parsed::State::whole, newline + 1, ""};
}

}  // namespace paxoscope::resp
