#include "history/readers/edn_parser.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <utility>

#include "base/sort_items.h"
#include "base/utf8.h"

namespace paxoscope::histories {

namespace {

bool is_closer(int c) {
  return c == ')' || c == ']' || c == '}';
}

bool ends_token(int c) {
  return c == TextInput::kEnd || is_blank(c) || is_closer(c) || c == ',' || c == '(' || c == '[' ||
         c == '{' || c == '"' || c == ';';
}

/// The value of a number, keyword, symbol or constant.
Value value_of_token(std::string token) {
  if (token == "nil") return nullptr;
  if (token == "true" || token == "false") return token == "true";
  const size_t sign = token[0] == '+' || token[0] == '-' ? 1 : 0;
  if (token.size() == sign || std::isdigit(static_cast<unsigned char>(token[sign])) == 0)
    return make_atom(token);
  if (token[0] == '+') token.erase(0, 1);
  if (token.back() == 'N' || token.back() == 'M') token.pop_back();
  int64_t integer = 0;
  const char* last = token.data() + token.size();
  const auto parsed = std::from_chars(token.data(), last, integer);
  if (parsed.ptr == last && parsed.ec == std::errc()) return integer;
  if (Value number = parse_json_value(token); number.is_number()) return number;
  return make_atom(token);
}

}  // namespace

Result<int> EdnParser::skip_to_value() {
  if (!skip(0)) return fail(error_);
  return input_.peek();
}

Result<Value> EdnParser::parse() {
  if (!skip(0)) return fail(error_);
  start_ = input_.offset();
  Value value;
  if (!parse_value(value, 1)) return fail(error_);
  return Result<Value>(tl::in_place, std::move(value));
}

bool EdnParser::reject(std::string reason) {
  error_ = std::move(reason);
  return false;
}

bool EdnParser::within_limit() {
  return input_.offset() - start_ <= kMaxEventBytes || reject(event_too_large_message());
}

bool EdnParser::skip(uint32_t depth) {
  while (true) {
    const int c = input_.peek();
    if (is_blank(c) || c == ',') {
      input_.get();
      continue;
    }
    if (c == ';') {
      while (input_.peek() != '\n' && input_.peek() != TextInput::kEnd) input_.get();
      continue;
    }
    if (c != '#' && c != '^') return true;
    if (depth == 0) start_ = input_.offset();
    const std::string_view ahead = input_.lookahead(2);
    const int second = ahead.size() == 2 ? static_cast<unsigned char>(ahead[1]) : ' ';
    if (c == '^' || second == '_') {  // Metadata, or a discarded value.
      input_.get();
      if (c == '#') input_.get();
      Value ignored;
      if (!parse_value(ignored, depth + 1)) return false;
    } else if (second == ':' || std::isalpha(second) != 0) {  // A map's namespace, or a tag.
      tag_.clear();
      if (!append_token(tag_)) return false;
    } else {
      return true;
    }
  }
}

bool EdnParser::parse_value(Value& value, uint32_t depth) {
  if (depth > kMaxNesting) return reject(nested_too_deeply_message());
  if (!skip(depth) || !within_limit()) return false;
  const std::string tag = std::exchange(tag_, {});
  const int c = input_.get();
  if (c == TextInput::kEnd) return reject("the input ends inside an EDN value; is the file truncated?");
  if (is_closer(c))
    return reject("unexpected " + quote(std::string(1, static_cast<char>(c))) + " in an EDN value");
  if (c == '{') return parse_map(value, depth);
  if (c == '#') return parse_dispatch(value, depth);
  if (c == '[' || c == '(') {
    value = Value::array();
    return parse_elements(c == '[' ? ']' : ')', value.get_ref<Value::array_t&>(), depth);
  }
  if (c == '"') {
    value = "";
    if (!parse_string(value.get_ref<std::string&>())) return false;
    if (!tag.empty()) value = make_atom(concat(tag, " \"", text_of(value), "\""));
    return true;
  }
  std::string token(1, static_cast<char>(c));
  // A character literal may name a delimiter, as in \( or \".
  if (c == '\\' && input_.peek() != TextInput::kEnd) token += static_cast<char>(input_.get());
  if (!append_token(token)) return false;
  value = value_of_token(std::move(token));
  return true;
}

bool EdnParser::parse_elements(int closer, Value::array_t& elements, uint32_t depth) {
  while (skip(depth)) {
    if (input_.peek() == closer) {
      input_.get();
      return true;
    }
    if (!parse_value(elements.emplace_back(), depth + 1)) return false;
  }
  return false;
}

bool EdnParser::parse_map(Value& value, uint32_t depth) {
  Value::array_t elements;
  if (!parse_elements('}', elements, depth)) return false;
  if (elements.size() % 2 != 0) return reject("an EDN map has a key without a value");
  value = Value::object();
  Value::array_t entries;
  for (size_t i = 0; i < elements.size(); i += 2) {
    Value& key = elements[i];
    // An object's keys are strings, in which :a, "a" and a would be equal. Only an event's fields may be.
    const bool is_keyword = key.is_binary() && text_of(key).starts_with(':');
    if (!is_keyword && (depth > 1 || !has_text(key))) {
      entries.push_back(Value::array({std::move(key), std::move(elements[i + 1])}));
      continue;
    }
    std::string name(text_of(key));
    if (name.starts_with(':')) name.erase(0, 1);
    value[name] = std::move(elements[i + 1]);
  }
  sort_items(entries);
  if (!entries.empty()) value["#entries"] = std::move(entries);
  return true;
}

/// Parses what follows a '#' that is neither a tag nor a discard.
bool EdnParser::parse_dispatch(Value& value, uint32_t depth) {
  const int c = input_.peek();
  if (c == '{') {
    input_.get();
    Value::array_t elements;
    if (!parse_elements('}', elements, depth)) return false;
    sort_items(elements);
    value["#set"] = std::move(elements);
    return true;
  }
  if (c == '"') tag_ = "#";  // A regular expression.
  if (c == '"' || c == '[' || c == '(') return parse_value(value, depth + 1);
  std::string token = "#";
  if (c == '<') {  // Clojure before 1.7 prints a Java object as #<Class description>.
    for (int open = 0; input_.peek() != TextInput::kEnd && (open > 0 || token.size() == 1);) {
      if (!within_limit()) return false;
      token += static_cast<char>(input_.get());
      open += static_cast<int>(token.back() == '<') - static_cast<int>(token.back() == '>');
    }
  } else if (!append_token(token)) {
    return false;
  }
  value = make_atom(token);
  return true;
}

bool EdnParser::parse_string(std::string& text) {
  while (within_limit()) {
    const int c = input_.get();
    if (c == '"') return true;
    if (c == TextInput::kEnd) return reject("the input ends inside a string; is the file truncated?");
    if (c != '\\')
      text += static_cast<char>(c);
    else if (!parse_escape(text))
      return false;
  }
  return false;
}

bool EdnParser::parse_escape(std::string& text) {
  const int c = input_.get();
  if (c != 'u') {
    const size_t known = std::string_view("tnrbf").find(static_cast<char>(c));
    text += known == std::string_view::npos ? static_cast<char>(c) : "\t\n\r\b\f"[known];
    return true;
  }
  uint32_t code = 0;
  if (!parse_code_unit(code)) return false;
  if (code >= 0xd800 && code < 0xdc00 && input_.lookahead(2) == "\\u") {
    input_.get();
    input_.get();
    uint32_t low = 0;
    if (!parse_code_unit(low)) return false;
    if (low >= 0xdc00 && low < 0xe000) code = 0x10000 + ((code - 0xd800) << 10) + (low - 0xdc00);
  }
  if (!is_code_point(code)) return reject("a string contains an unpaired UTF-16 surrogate");
  char bytes[4];
  text.append(bytes, encode_utf8(code, bytes));
  return true;
}

bool EdnParser::parse_code_unit(uint32_t& code) {
  const std::string_view digits = input_.lookahead(4);
  const char* end = std::from_chars(digits.data(), digits.data() + digits.size(), code, 16).ptr;
  if (end - digits.data() != 4) return reject("\\u must be followed by four hexadecimal digits");
  for (int i = 0; i < 4; ++i) input_.get();
  return true;
}

bool EdnParser::append_token(std::string& token) {
  while (!ends_token(input_.peek())) {
    if (!within_limit()) return false;
    token += static_cast<char>(input_.get());
  }
  return true;
}

}  // namespace paxoscope::histories
