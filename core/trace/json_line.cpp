#include "trace/json_line.h"

#include <cmath>
#include <cstdlib>

#include "base/text.h"
#include "base/utf8.h"
#include "base/words.h"
#include "trace/limits.h"

namespace paxoscope::traces {
namespace {

constexpr std::string_view kEscapeLetters = "\"\\/bfnrt", kEscapedCharacters = "\"\\/\b\f\n\r\t";

/// Reads the four hexadecimal digits at the start of `text`.
std::optional<uint32_t> code_unit(std::string_view text) {
  return text.size() < 4 ? std::nullopt : parse_integer<uint32_t>(text.substr(0, 4), 16);
}

}  // namespace

const JsonValue& JsonValue::operator[](std::string_view name) const {
  static const JsonValue kAbsent{};
  if (type == JsonType::object)
    for (const JsonValue& member : *this)
      if (member.key == name) {
        member.looked_up = true;
        return member;
      }
  return kAbsent;
}

std::optional<uint64_t> JsonValue::whole_number() const {
  if (type != JsonType::number && type != JsonType::string) return {};
  return parse_integer<uint64_t>(text.ends_with(".0") ? text.substr(0, text.size() - 2) : text);
}

std::optional<int64_t> JsonValue::scaled(double factor, int64_t limit) const {
  const auto whole = whole_number();
  if (!whole && type != JsonType::number) return {};
  const double number =
      factor * (whole ? static_cast<double>(*whole) : std::strtod(std::string(text).c_str(), nullptr));
  if (std::abs(number) > static_cast<double>(limit)) return {};
  return std::llround(number);
}

std::string unescape_json(std::string_view text) {
  std::string plain;
  for (size_t escape = text.find('\\'); escape != std::string_view::npos; escape = text.find('\\')) {
    plain += text.substr(0, escape);
    const char letter = text[escape + 1];
    text.remove_prefix(escape + 2);
    if (letter != 'u') {
      plain += kEscapedCharacters[kEscapeLetters.find(letter)];
      continue;
    }
    uint32_t code = code_unit(text).value_or(0);
    text.remove_prefix(4);
    const uint32_t low = text.starts_with("\\u") ? code_unit(text.substr(2)).value_or(0) : 0;
    if (code >> 10U == 0x36 && low >> 10U == 0x37) {
      code = 0x10000 + ((code & 0x3ffU) << 10U) + (low & 0x3ffU);
      text.remove_prefix(6);
    }
    char bytes[4];
    plain.append(bytes, encode_utf8(code, bytes));
  }
  return plain += text;
}

Result<const JsonValue*> JsonLineParser::parse(std::string_view line) {
  line_ = line;
  position_ = 0;
  values_.clear();
  is_too_deep_ = false;
  skip_space();
  if (!line_.substr(position_).starts_with('{')) return fail("expected one JSON object per line");
  if (parse_value({}, 0) && position_ == line_.size()) return values_.data();
  if (values_.size() == kMaxJsonValues)
    return fail(concat("a line may have at most ", kMaxJsonValues, " values"));
  if (is_too_deep_) return fail(concat("values may be nested at most ", kMaxJsonDepth, " levels deep"));
  if (position_ >= line_.size()) return fail("the line ends before its JSON object does");
  if (line_[position_ - 1] == '\r') return fail("lines must end with LF or CRLF, not with CR alone");
  return fail(concat("invalid JSON at column ", position_ + 1, ": ", quote(line_.substr(position_, 16))));
}

bool JsonLineParser::parse_value(std::string_view key, int depth) {
  skip_space();
  is_too_deep_ = depth > kMaxJsonDepth;
  if (position_ == line_.size() || is_too_deep_ || values_.size() == kMaxJsonValues) return false;
  const size_t index = values_.size(), start = position_;
  values_.emplace_back();
  JsonValue value;
  value.key = key;
  const char first = line_[position_];
  if (first == '"') {
    value.type = JsonType::string;
    if (!parse_string(value.text)) return false;
  } else if (first == '{' || first == '[') {
    value.type = first == '{' ? JsonType::object : JsonType::array;
    ++position_;
    if (!parse_children(first == '{' ? '}' : ']', depth)) return false;
  } else {
    value.type = first == 'n'                   ? JsonType::null
                 : first == 't' || first == 'f' ? JsonType::boolean
                                                : JsonType::number;
    if (!(value.type == JsonType::number ? parse_number() : take("null") || take("true") || take("false")))
      return false;
    value.text = line_.substr(start, position_ - start);
  }
  value.size = static_cast<uint32_t>(values_.size() - index);
  values_[index] = value;
  skip_space();
  return true;
}

bool JsonLineParser::parse_children(char closing, int depth) {
  skip_space();
  if (take({&closing, 1})) return true;
  do {
    std::string_view key;
    if (closing == '}') {
      skip_space();
      if (!parse_string(key)) return false;
      skip_space();
      if (!take(":")) return false;
    }
    if (!parse_value(key, depth + 1)) return false;
  } while (take(","));
  return take({&closing, 1});
}

bool JsonLineParser::parse_string(std::string_view& text) {
  if (!take("\"")) return false;
  for (const size_t start = position_; position_ < line_.size(); ++position_) {
    const char character = line_[position_];
    if (character == '"') {
      text = line_.substr(start, position_++ - start);
      return true;
    }
    if (static_cast<unsigned char>(character) < 0x20) return false;
    if (character != '\\') continue;
    if (++position_ == line_.size()) return false;
    const bool valid = line_[position_] == 'u'
                           ? code_unit(line_.substr(position_ + 1)).has_value()
                           : kEscapeLetters.find(line_[position_]) != std::string_view::npos;
    if (!valid) return false;
  }
  return false;
}

bool JsonLineParser::parse_number() {
  take("-");
  if (!take_digits() || (take(".") && !take_digits())) return false;
  if (!take("e") && !take("E")) return true;
  if (!take("+")) take("-");
  return take_digits();
}

bool JsonLineParser::take(std::string_view word) {
  if (position_ == line_.size() || line_[position_] != word[0]) return false;
  if (word.size() > 1 && !line_.substr(position_).starts_with(word)) return false;
  position_ += word.size();
  return true;
}

bool JsonLineParser::take_digits() {
  const size_t start = position_;
  while (position_ < line_.size() && line_[position_] >= '0' && line_[position_] <= '9') ++position_;
  return position_ > start;
}

void JsonLineParser::skip_space() {
  while (position_ < line_.size() &&
         (line_[position_] == ' ' || line_[position_] == '\t' || line_[position_] == '\r'))
    ++position_;
}

}  // namespace paxoscope::traces
