#include "world/toml_reader.h"

#include <algorithm>

#include "base/text.h"
#include "base/words.h"
#include "world/action.h"
#include "world/action_text.h"

namespace paxoscope {

namespace {

const char* type_name(const TomlNode& node) {
  constexpr const char* kNames[] = {"a table",   "an array", "a string", "an integer", "a decimal number",
                                    "true or false", "a date or time"};
  return kNames[static_cast<size_t>(node.type)];
}

constexpr char kRemoveQuotes[] = "; remove the quotes";

bool is_quoted_number(const TomlNode& node) {
  return node.is(TomlType::string) && !node.text.empty() && node.text.find_first_not_of("0123456789") == std::string_view::npos;
}

}  // namespace

void TomlReader::report(TomlPlace place, std::string text) { remember(place, std::move(text), false); }

void TomlReader::remember(TomlPlace place, std::string text, bool is_type_error) {
  const auto at = [](TomlPlace p) { return static_cast<uint64_t>(p.line) << 32 | p.column; };
  if (error_ && (is_type_error == is_type_error_ ? at(place) >= at(error_->place) : is_type_error_)) return;
  error_ = TomlError{place, std::move(text)};
  is_type_error_ = is_type_error;
}

void TomlReader::wrong_type(const TomlNode& node, std::string_view key, const char* wanted, const char* advice) {
  remember(node.place, concat("'", key, "' must be ", wanted, ", not ", type_name(node), advice), true);
}

void TomlReader::check_keys(const TomlNode& table, const char* where,
                            std::initializer_list<std::string_view> known) {
  for (const TomlNode& item : table) {
    const std::string_view name = item.key;
    if (std::find(known.begin(), known.end(), name) != known.end()) continue;
    std::string text = concat("unknown key ", quote(name), " ", where);
    const std::string_view close = nearest(name, std::vector<std::string_view>(known));
    if (!close.empty()) text += concat("; did you mean '", close, "'?");
    report(item.key_place, text);
  }
}

void TomlReader::require(const TomlNode& table, const char* where, std::string_view key) {
  if (!table.contains(key)) report(table, concat("'", key, "' is missing ", where));
}

const TomlNode* TomlReader::table(const TomlNode& parent, std::string_view key) {
  const TomlNode* node = parent.get(key);
  if (node == nullptr) return nullptr;
  if (node->is(TomlType::table)) return node;
  wrong_type(*node, key, concat("a table: [", key, "]").c_str());
  return nullptr;
}

std::vector<const TomlNode*> TomlReader::tables(const TomlNode& parent, std::string_view key, size_t max) {
  std::vector<const TomlNode*> found;
  const TomlNode* node = parent.get(key);
  if (node == nullptr) return found;
  const std::string wanted = concat("a list of tables: [[", key, "]]");
  if (!node->is(TomlType::array)) {
    wrong_type(*node, key, wanted.c_str());
    return found;
  }
  for (const TomlNode& item : *node) {
    if (!item.is(TomlType::table)) {
      wrong_type(item, key, wanted.c_str());
    } else if (found.size() == max) {
      report(item, concat("too many [[", key, "]] tables; the limit is ", max));
    } else {
      found.push_back(&item);
      continue;
    }
    break;
  }
  return found;
}

std::optional<TomlString> TomlReader::string(const TomlNode& table, std::string_view key) {
  const TomlNode* node = table.get(key);
  if (node == nullptr) return std::nullopt;
  if (node->is(TomlType::string)) return TomlString{node->text, node};
  wrong_type(*node, key, "a string");
  return std::nullopt;
}

std::vector<TomlString> TomlReader::strings(const TomlNode& table, std::string_view key, size_t max) {
  std::vector<TomlString> found;
  const TomlNode* node = table.get(key);
  if (node == nullptr) return found;
  if (node->is(TomlType::string)) return {TomlString{node->text, node}};
  if (!node->is(TomlType::array)) {
    wrong_type(*node, key, "a string or a list of strings");
    return found;
  }
  for (const TomlNode& item : *node) {
    if (!item.is(TomlType::string)) {
      wrong_type(item, key, "a list of strings");
      break;
    }
    if (found.size() == max) {
      report(item, concat("'", key, "' has more than ", max, " entries"));
      break;
    }
    found.push_back({item.text, &item});
  }
  return found;
}

std::vector<TomlString> TomlReader::server_names(const TomlNode& table, std::string_view key, size_t max) {
  const TomlNode* node = table.get(key);
  if (node == nullptr || !node->is(TomlType::string)) return strings(table, key, max);
  // One server is also the first, so "1" means the same as a count and as a name.
  const bool may_be_count = is_quoted_number(*node) && node->text != "1";
  if (!may_be_count && node->text.find_first_of(",; [") == std::string_view::npos) return strings(table, key, max);
  wrong_type(*node, key, "a list of servers", may_be_count ? "; name each one, as in [\"A\", \"B\"]" : "; quote each one, as in [\"A\", \"B\"]");
  return {};
}

void TomlReader::text(const TomlNode& table, std::string_view key, std::string& place, size_t max_bytes, bool lines) {
  const auto value = string(table, key);
  if (!value) return;
  if (value->text.size() > max_bytes)
    return report(*value->node, concat("'", key, "' is longer than ", max_bytes, " bytes"));
  for (char c : value->text) {
    const auto byte = static_cast<unsigned char>(c);
    if ((byte >= 0x20 && byte != 0x7f) || (lines && c == '\n')) continue;
    return report(*value->node, concat("'", key, "' contains a control character"));
  }
  place = value->text;
}

std::optional<int64_t> TomlReader::integer_of(const TomlNode& node, std::string_view key, int64_t min, int64_t max) {
  if (!node.is(TomlType::integer)) {
    wrong_type(node, key, "an integer", is_quoted_number(node) ? kRemoveQuotes : "");
    return std::nullopt;
  }
  if (node.number >= min && node.number <= max) return node.number;
  report(node, concat("'", key, "' must be between ", min, " and ", max, ", not ", node.number));
  return std::nullopt;
}

void TomlReader::integer(const TomlNode& table, std::string_view key, uint32_t& place, int64_t min, int64_t max) {
  const TomlNode* node = table.get(key);
  if (node != nullptr) place = static_cast<uint32_t>(integer_of(*node, key, min, max).value_or(place));
}

void TomlReader::boolean(const TomlNode& table, std::string_view key, bool& place) {
  const TomlNode* node = table.get(key);
  if (node == nullptr) return;
  const bool is_quoted = node->is(TomlType::string) && (node->text == "true" || node->text == "false");
  if (!node->is(TomlType::boolean)) return wrong_type(*node, key, "true or false", is_quoted ? kRemoveQuotes : "");
  place = node->number != 0;
}

std::optional<TimeUs> TomlReader::duration(const TomlString& value, TimeUs min_us, TimeUs max_us) {
  const auto us = take(parse_duration(value.text), *value.node);
  if (!us || (*us >= min_us && *us <= max_us)) return us;
  report(*value.node, concat(quote(value.text), " must be between ", action_text::duration_text(min_us), " and ",
                              action_text::duration_text(max_us)));
  return std::nullopt;
}

void TomlReader::duration(const TomlNode& table, std::string_view key, TimeUs& place, TimeUs min_us, TimeUs max_us) {
  const TomlNode* node = table.get(key);
  if (node == nullptr) return;
  if (!node->is(TomlType::string)) return wrong_type(*node, key, "a duration in quotes, like \"20ms\"");
  place = duration(TomlString{node->text, node}, min_us, max_us).value_or(place);
}

void TomlReader::permille(const TomlNode& table, std::string_view key, uint32_t& place) {
  const auto value = string(table, key);
  if (!value) return;
  if (const auto share = take(parse_permille(value->text), *value->node)) place = static_cast<uint32_t>(*share);
}

}  // namespace paxoscope
