#include "node/store/resp.h"

#include <algorithm>
#include <charconv>

#include "base/ascii.h"

namespace paxoscope::resp {

namespace {

constexpr std::string_view kLineEnd = "\r\n";
constexpr const char* kTooLong = "command is too large; the limits are 1024 arguments and 4 MiB";

/// Goes through the bytes of one command; `parsed` says where that ended.
struct CommandReader {
  std::string_view bytes;
  size_t at = 0;
  Parsed parsed = {};

  bool stop(Parsed::State state, size_t so_many, const char* reason) {
    parsed = {state, so_many, reason};
    return false;
  }
  bool wrong(const char* reason) { return stop(Parsed::State::wrong, 0, reason); }
  /// False: `count` more bytes are not there yet.
  bool has(size_t count) { return bytes.size() - at >= count || stop(Parsed::State::partial, at + count, ""); }

  /// "*3\r\n": the number behind `mark`.
  bool count(char mark, size_t most, const char* expected, size_t& value) {
    return short_count(mark, most, value) || any_count(mark, most, expected, value);
  }
  /// Reads a complete, valid line of a few digits in one pass. Returns false, and reads nothing, for any other input.
  bool short_count(char mark, size_t most, size_t& value) {
    constexpr size_t kMaxDigits = 7;
    if (at == bytes.size() || bytes[at] != mark) return false;
    const size_t limit = std::min(at + 1 + kMaxDigits, bytes.size());
    size_t next = at + 1, number = 0;
    for (; next < limit && bytes[next] >= '0' && bytes[next] <= '9'; ++next) number = 10 * number + static_cast<size_t>(bytes[next] - '0');
    if (next == at + 1 || bytes.size() - next < 2 || bytes[next] != '\r' || bytes[next + 1] != '\n' || number > most) return false;
    value = number;
    at = next + kLineEnd.size();
    return true;
  }
  bool any_count(char mark, size_t most, const char* expected, size_t& value) {
    constexpr size_t kShortest = 4, kLongest = 16;
    if (at < bytes.size() && bytes[at] != mark) return wrong(expected);
    if (!has(kShortest)) return false;
    const std::string_view line = bytes.substr(at + 1, kLongest);
    const size_t digits = line.find('\r');
    if (digits == std::string_view::npos && line.size() < kLongest) return has(line.size() + 2);
    if (digits == std::string_view::npos || digits == 0) return wrong(expected);
    const auto [end, error] = std::from_chars(line.data(), line.data() + digits, value);
    if (error != std::errc() || end != line.data() + digits) return wrong(expected);
    if (value > most) return wrong(kTooLong);
    at += 1 + digits;
    return line_end();
  }
  bool line_end() {
    if (!has(kLineEnd.size())) return false;
    if (bytes[at] != '\r' || bytes[at + 1] != '\n') return wrong("expected CRLF at the end of a line");
    at += kLineEnd.size();
    return true;
  }
  bool word(std::string_view& word) {
    size_t size = 0;
    const size_t room = kMostCommandBytes - std::min(at, kMostCommandBytes);
    if (!count('$', room, "expected '$' and the length of an argument", size)) return false;
    if (!has(size + kLineEnd.size())) return false;
    word = bytes.substr(at, size);
    at += size;
    return line_end();
  }
};

/// Returns the size of a line such as "$12\r\n".
size_t header_bytes(size_t count) {
  size_t digits = 1;
  for (; count >= 10; count /= 10) ++digits;
  return 1 + digits + kLineEnd.size();
}

/// One element of a RESP2 reply: a scalar, or the header of an array.
struct ReplyToken {
  std::string_view bytes;
  size_t children = 0;  ///< For an array: the number of replies that follow.
};

/// Removes the first token from the non-empty `replies`.
ReplyToken take_token(std::string_view& replies) {
  const size_t line = std::min(replies.find(kLineEnd), replies.size());
  size_t length = 0;
  const bool has_length = line > 1 && std::from_chars(replies.data() + 1, replies.data() + line, length).ec == std::errc();
  const size_t payload = has_length && replies.front() == '$' ? length + kLineEnd.size() : 0;
  const ReplyToken token{replies.substr(0, line + kLineEnd.size() + payload), replies.front() == '*' ? length : 0};
  replies.remove_prefix(token.bytes.size());
  return token;
}

}  // namespace

Parsed read_command(std::string_view bytes, std::vector<std::string_view>& words) {
  words.clear();
  CommandReader reader{bytes};
  size_t count = 0;
  if (!reader.count('*', kMostWords, "expected '*' and the number of arguments", count)) return reader.parsed;
  for (; count > 0; --count)
    if (!reader.word(words.emplace_back())) return reader.parsed;
  return {Parsed::State::whole, reader.at, ""};
}

std::string command(Words words) {
  std::string bytes;
  append_command(words, bytes);
  return bytes;
}

void append_command(Words words, std::string& out) {
  size_t size = header_bytes(words.size());
  for (const std::string_view word : words) size += header_bytes(word.size()) + word.size() + kLineEnd.size();
  out.resize(out.size() + size);
  char* const end = out.data() + out.size();
  char* next = end - size;
  const auto put = [&](std::string_view bytes) { next = std::copy(bytes.begin(), bytes.end(), next); };
  const auto put_header = [&](char mark, size_t count) {
    *next++ = mark;
    next = std::to_chars(next, end, count).ptr;
    put(kLineEnd);
  };
  put_header('*', words.size());
  for (const std::string_view word : words) {
    put_header('$', word.size());
    put(word);
    put(kLineEnd);
  }
}

bool equals_keyword(std::string_view word, std::string_view keyword) {
  return std::equal(word.begin(), word.end(), keyword.begin(), keyword.end(),
                    [](char a, char b) { return ascii_lower(a) == ascii_lower(b); });
}

std::string lower_case(std::string_view word) {
  return ascii_lowercase(word);
}

std::string error_reply(std::string_view line) {
  std::string reply;
  Replies(reply).error(line);
  return reply;
}

std::string_view take_reply(std::string_view& replies) {
  const std::string_view all = replies;
  for (size_t missing = 1; missing > 0 && !replies.empty(); --missing) missing += take_token(replies).children;
  return all.substr(0, all.size() - replies.size());
}

void Replies::status(std::string_view text) { line('+', text); }
void Replies::error(std::string_view text) { line('-', text); }
void Replies::number(int64_t value) { head(':', value); }
void Replies::text(std::string_view bytes) {
  const size_t framed = header_bytes(bytes.size()) + bytes.size() + kLineEnd.size();
  if (size() + framed > room_) {
    measured_ += framed;
    return;
  }
  // Otherwise the line end would double the memory of a reply that is one large value.
  if (out_.empty()) out_.reserve(framed);
  head('$', static_cast<int64_t>(bytes.size()));
  out_.append(bytes).append(kLineEnd);
}
void Replies::null() { out_ += version_ == 3 ? "_\r\n" : "$-1\r\n"; }
void Replies::null_list() { out_ += version_ == 3 ? "_\r\n" : "*-1\r\n"; }
void Replies::list(size_t count) { head('*', static_cast<int64_t>(count)); }
void Replies::map(size_t pairs) {
  if (version_ == 3)
    head('%', static_cast<int64_t>(pairs));
  else
    list(2 * pairs);
}

void Replies::copy(std::string_view reply) {
  while (!reply.empty()) {
    const std::string_view token = take_token(reply).bytes;
    if (token == "$-1\r\n")
      null();
    else if (token == "*-1\r\n")
      null_list();
    else
      out_ += token;
  }
}

void Replies::head(char mark, int64_t value) {
  char digits[24];
  char* const end = std::to_chars(digits, digits + sizeof digits, value).ptr;
  (out_ += mark).append(digits, end).append(kLineEnd);
}

/// What a client sent may stand in it, so line breaks must not.
void Replies::line(char mark, std::string_view text) {
  out_ += mark;
  for (const char c : text) out_ += c == '\r' || c == '\n' ? ' ' : c;
  out_ += kLineEnd;
}

}  // namespace paxoscope::resp
