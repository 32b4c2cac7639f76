#include "base/json_parser.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <iterator>
#include <nlohmann/json.hpp>

#include "base/ascii.h"
#include "base/assert.h"
#include "base/decode_text.h"
#include "base/plain_line.h"
#include "base/text.h"
#include "base/utf8.h"
#include "base/words.h"

namespace paxoscope {
namespace {

constexpr std::string_view kJsonBlanks = " \t\r";

/// An iterator whose position stays visible while the library advances it, because the library does not say
/// where a value ends.
struct JsonCursor {
  using iterator_category = std::input_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = char;

  const char** position;

  char operator*() const { return **position; }
  JsonCursor& operator++() {
    ++*position;
    return *this;
  }
  bool operator==(const JsonCursor& other) const { return *position == *other.position; }
};

/// Returns the cause in one of the library's messages, without its position and its quotation of the input.
std::string json_error_cause(std::string_view message) {
  constexpr size_t kMaxCauseBytes = 120;
  message = message.substr(0, message.find("; last read"));
  for (const std::string_view prefix_end : {"] ", " - "})
    if (const size_t found = message.find(prefix_end); found != std::string_view::npos)
      message.remove_prefix(found + prefix_end.size());
  return plain_line(message.substr(0, kMaxCauseBytes));
}

/// Escapes U+FFFD instead of each half of a surrogate pair that stands alone, which the library would refuse.
std::string replace_lone_surrogates(std::string json) {
  constexpr size_t kEscapeBytes = 6;
  const auto code_unit_at = [&json](size_t at) -> uint32_t {
    const std::string_view escape = std::string_view(json).substr(at, kEscapeBytes);
    return escape.starts_with("\\u") ? parse_integer<uint32_t>(escape.substr(2), 16).value_or(0) : 0;
  };
  for (size_t at = json.find('\\'); at != std::string::npos; at = json.find('\\', at + 2)) {
    const uint32_t code = code_unit_at(at);
    if (is_code_point(code)) continue;
    if (code < 0xdc00 && (code_unit_at(at + kEscapeBytes) & 0xfc00U) == 0xdc00)
      at += kEscapeBytes;
    else
      json.replace(at, kEscapeBytes, "\\ufffd");
  }
  return json;
}

}  // namespace

/// The handler of the library's SAX interface. A method returns false to stop the parser.
class JsonParser::Builder {
 public:
  Builder(JsonParser& parser, std::string_view text) : parser_(parser), text_(text), position_(text.data()) {
    parser_.values_.clear();
    parser_.open_.clear();
    // No text grows when it is decoded, so the buffer never moves during a parse.
    if (parser_.texts_.size() < text.size()) parser_.texts_.resize(text.size());
  }

  Result<const JsonValue*> run() {
    const char* end = text_.data() + text_.size();
    if (!nlohmann::json::sax_parse(JsonCursor{&position_}, JsonCursor{&end}, this,
                                   nlohmann::json::input_format_t::json, /*strict=*/false))
      return tl::unexpected<Error>(std::move(error_));
    // The library reads the byte after a number, if there is one.
    if (parser_.values_.front().type == JsonType::number && !is_ascii_digit(position_[-1])) --position_;
    return parser_.values_.data();
  }
  [[nodiscard]] size_t consumed() const { return static_cast<size_t>(position_ - text_.data()); }

  bool null() { return add(JsonType::null, "null"); }
  bool boolean(bool value) { return add(JsonType::boolean, value ? "true" : "false"); }
  bool number_integer(int64_t value) { return add_integer(value); }
  bool number_unsigned(uint64_t value) { return add_integer(value); }
  /// An integer beyond 64 bits arrives here too, and keeps its digits.
  bool number_float(double /*value*/, const std::string& text) { return add(JsonType::number, keep(text)); }
  bool string(const std::string& text) { return add(JsonType::string, keep(text)); }
  static bool binary(const nlohmann::json::binary_t& /*bytes*/) { return false; }  // JSON has none.
  bool key(const std::string& text) {
    key_ = keep(text);
    return true;
  }
  bool start_object(size_t /*size*/) { return open(JsonType::object); }
  bool start_array(size_t /*size*/) { return open(JsonType::array); }
  bool end_object() { return close(); }
  bool end_array() { return close(); }
  /// `bytes_read` counts the end of the input as a byte.
  bool parse_error(size_t bytes_read, const std::string& /*token*/, const nlohmann::json::exception& error) {
    position_ = text_.data() + std::min(bytes_read - 1, text_.size());
    error_ = {json_error_cause(error.what()), bytes_read > text_.size() ? kJsonEndsEarly : kJsonSyntaxError};
    return false;
  }

 private:
  std::string_view keep(std::string_view text) {
    PAXO_ASSERT(kept_ + text.size() <= parser_.texts_.size());
    char* const copy = parser_.texts_.data() + kept_;
    kept_ += text.copy(copy, text.size());
    return {copy, text.size()};
  }

  bool add(JsonType type, std::string_view text) {
    if (parser_.values_.size() == parser_.limits_.max_values) {
      error_ = {concat("there are more than ", parser_.limits_.max_values, " JSON values")};
      return false;
    }
    parser_.values_.push_back({.type = type, .key = std::exchange(key_, {}), .text = text});
    return true;
  }

  template <class Integer>
  bool add_integer(Integer value) {
    std::array<char, 20> digits{};
    const char* const end = std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr;
    return add(JsonType::number, keep({digits.data(), static_cast<size_t>(end - digits.data())}));
  }

  bool open(JsonType type) {
    if (parser_.open_.size() == parser_.limits_.max_depth) {
      error_ = {concat("values are nested more than ", parser_.limits_.max_depth, " levels deep")};
      return false;
    }
    parser_.open_.push_back(static_cast<uint32_t>(parser_.values_.size()));
    return add(type, {});
  }

  bool close() {
    const uint32_t start = parser_.open_.back();
    parser_.open_.pop_back();
    parser_.values_[start].size = static_cast<uint32_t>(parser_.values_.size()) - start;
    return true;
  }

  JsonParser& parser_;
  std::string_view text_;
  const char* position_;  ///< After the last byte that the library has read.
  size_t kept_ = 0;
  std::string_view key_;
  Error error_;
};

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

Result<const JsonValue*> JsonParser::parse_prefix(std::string_view& text) {
  Builder builder(*this, text);
  Result<const JsonValue*> value = builder.run();
  text.remove_prefix(builder.consumed());
  return value;
}

Result<const JsonValue*> JsonParser::parse_line(std::string_view bytes) {
  const std::string text = replace_lone_surrogates(replace_invalid_utf8(bytes));
  const std::string_view line = text;
  std::string_view rest = line.substr(std::min(line.find_first_not_of(kJsonBlanks), line.size()));
  if (!rest.starts_with('{')) return fail("expected one JSON object per line");
  const auto invalid = [&](std::string_view cause) {
    return fail(concat("invalid JSON at column ", line.size() - rest.size() + 1, ": ", cause));
  };
  Result<const JsonValue*> object = parse_prefix(rest);
  if (!object) {
    if (object.error().id == kJsonEndsEarly) return fail("the line ends before its JSON object does");
    if (object.error().id == kJsonSyntaxError) return invalid(object.error().text);
    return object;
  }
  const size_t blanks = rest.find_first_not_of(kJsonBlanks);
  if (blanks == std::string_view::npos) return object;
  if (rest.find('\r') < blanks) return fail("lines must end with LF or CRLF, not with CR alone");
  rest.remove_prefix(blanks);
  return invalid(concat("unexpected ", plain_line(quote(rest)), " after the object"));
}

}  // namespace paxoscope
