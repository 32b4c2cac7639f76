#include "solve/translator/history_notation.h"

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"

namespace paxoscope::solve::history {
namespace {

using notation::is_listed;
using notation::Token;

constexpr std::string_view kWriteVerbs = "w wr write writes wrote put puts set sets store stores";
constexpr std::string_view kAppendVerbs = "append appends appended";
constexpr std::string_view kReadVerbs = "r rd read reads get gets load loads";
constexpr std::string_view kAcknowledgements = "ok void ack done";
constexpr std::string_view kConnectors =
    "= : -> := <- returns return returned returning and as gets yields sees";

bool is_dash(const Token& token) {
  return token.text.find_first_not_of('-') == std::string::npos ? !token.text.empty() : token.is("<- ->");
}

bool is_letter_and_number(const Token& token) {
  return is_word(token) && token.text.size() > 1 && number_in(token.text).size() + 1 == token.text.size();
}

/// Matches "Wx1", and "Wxa" and "Wx" for the usual three variables.
bool is_compact(const Token& token) {
  const std::string& text = token.text;
  if (text.size() < 2 || !is_listed(text.substr(0, 1), "w r") || !is_ascii_letter(text[1])) return false;
  return (text.size() > 2 && number_in(text).size() + 2 == text.size()) ||
         (text.size() <= 3 && text[0] < 'a' && is_listed(text.substr(1, 1), "x y z"));
}

bool opens_arguments(const Token& token) {
  return !token.is_spaced && token.is("( [");
}

/// Takes "2", "2.5ms" or "t2".
bool take_instant(Cursor& cursor, uint64_t& time, std::string& unit) {
  const Token& token = cursor.peek();
  std::string_view text = token.text;
  if (is_letter_and_number(token) && ascii_lower(text[0]) == 't')
    text.remove_prefix(1);
  else if (!is_number(token))
    return false;
  const std::optional<uint64_t> parsed = parse_time(text);
  if (!parsed) return false;
  time = *parsed;
  ++cursor.at;
  if (cursor.peek().text == "ms" || cursor.peek().text == "s") {
    if (!unit.empty() && unit != cursor.peek().text) return false;
    unit = (*cursor.line)[cursor.at++].text;
  }
  return true;
}

/// Takes what follows "R(x)": "1", "= 1" or "returns 1".
std::string take_result(Cursor& cursor, bool follows_bracket) {
  Cursor next = cursor;
  bool accepts_words = !next.peek().is_spaced;
  for (int i = 0; i < 3 && next.peek().is(kConnectors); ++i, ++next.at)
    accepts_words = follows_bracket || !is_word(next.peek());
  if (Cursor time = next; next.peek().is_spaced && take_time(time, false)) return {};
  std::string value = take_value(next, accepts_words);
  if (!value.empty()) cursor = next;
  return value;
}

/// Takes "(x,1)", "(x)1", "(1)" or "()=1". `operation.variable` is the x of "x.write", if there is one.
bool take_arguments(Cursor& cursor, OperationPhrase& operation) {
  ++cursor.at;
  const bool is_name = is_word(cursor.peek()) || cursor.peek().is("\" '");
  std::string first = take_value(cursor, true);
  const bool has_second = cursor.take(", ; = := <- : ->");
  if (has_second && !cursor.take("?")) operation.value = take_value(cursor, true);
  if (!cursor.take(") ]") || (has_second && (!is_name || first.empty()))) return false;
  if (!has_second && (first.empty() || (is_name && !is_nil(first))))
    operation.value = take_result(cursor, true);
  if (first.empty()) return true;
  if (!has_second && operation.value.empty() && (!is_name || is_nil(first) || !operation.variable.empty())) {
    operation.value = std::move(first);
    return true;
  }
  if (!operation.variable.empty()) operation.process = operation.variable;
  operation.variable = std::move(first);
  return true;
}

/// Takes what follows a verb without brackets: "1 to x", "1 from x", "x = 1", "x 1" or "1".
bool take_objects(Cursor& cursor, OperationPhrase& operation, bool is_set) {
  Cursor next = cursor;
  operation.value = take_value(next, false);
  if (!is_set && !operation.value.empty() && next.take("to into from") && is_word(next.peek()) &&
      next.peek().text.size() <= 2) {
    operation.variable = next.peek().text;
    cursor.at = next.at + 1;
    return true;
  }
  const Token& name = cursor.peek();
  if (is_word(name) && !is_nil(name.text) && (name.text.size() == 1 || cursor.peek(1).is("= := <- ->"))) {
    operation.variable = name.text;
    ++cursor.at;
    if (is_set) cursor.take("to");
  }
  operation.value = take_result(cursor, false);
  return !operation.value.empty();
}

bool take_call(Cursor& cursor, OperationPhrase& operation) {
  if (is_word(cursor.peek()) && cursor.peek(1).is(".") && !cursor.peek(2).is_spaced) {
    operation.variable = cursor.peek().text;
    cursor.at += 2;
  }
  const Token& word = cursor.peek();
  if (!is_word(word)) return false;
  ++cursor.at;
  std::string_view verb = word.text;
  const bool has_arguments = opens_arguments(cursor.peek());
  if (is_compact(word) && operation.variable.empty() && (!has_arguments || verb.size() == 2)) {
    operation = {ascii_lower(verb[0]) == 'w', Style::compact, word.text.substr(1, 1), word.text.substr(2)};
    if (has_arguments) return take_arguments(cursor, operation) && operation.process.empty();
    if (operation.value.empty()) operation.value = take_result(cursor, false);
    return true;
  }
  // The subscript of "setBalanceB(x,1)" names a replica, which does not matter.
  if (verb.substr(1).starts_with("etBalance")) verb = verb.substr(0, 3);
  operation.process = number_in(verb);
  verb.remove_suffix(operation.process.size());
  if (verb.ends_with('^')) verb.remove_suffix(1);
  operation.is_append = is_listed(verb, kAppendVerbs);
  operation.is_write = operation.is_append || is_listed(verb, kWriteVerbs);
  if (!operation.is_write && !is_listed(verb, kReadVerbs)) return false;
  if (verb.size() == 1) operation.style = Style::letter;
  if (has_arguments || cursor.peek().is("(")) return take_arguments(cursor, operation);
  return operation.process.empty() && operation.variable.empty() &&
         take_objects(cursor, operation, is_listed(verb, "set sets"));
}

}  // namespace

bool is_word(const Token& token) {
  return token.kind == notation::TokenKind::word;
}

bool is_number(const Token& token) {
  return token.kind == notation::TokenKind::number;
}

bool is_verb(const Token& token) {
  return token.text.size() > 1 && (token.is(kWriteVerbs) || token.is(kAppendVerbs) || token.is(kReadVerbs));
}

bool is_separator(const Token& token) {
  return token.is(", ; | || . .. [ ] ( ) < > { } + _ · ▶ ► then and") || is_dash(token);
}

bool is_nil(const std::string& value) {
  return is_listed(value, "nil null none ⊥ ∅ undefined empty");
}

bool is_missing_key(const std::string& value) {
  return is_listed(value, "keynotfound notfound nosuchkey nokey errnokey keyerror missing absent nothing");
}

std::string short_name(const Token& title, const Token& name) {
  return is_number(name) ? static_cast<char>(ascii_lower(title.text[0]) - 'a' + 'A') + name.text : name.text;
}

std::string_view number_in(std::string_view name) {
  return name.substr(name.find_last_not_of("0123456789") + 1);
}

std::string take_value(Cursor& cursor, bool accepts_words) {
  Cursor next = cursor;
  // These phrases are one value, like "KeyNotFound".
  if (next.take("key"); (next.take("not") && next.take("found")) ||
                        (next.take("no") && next.take("such") && next.take("key"))) {
    cursor = next;
    return "KeyNotFound";
  }
  next = cursor;
  const bool is_quoted = next.take("\" '");
  std::string value;
  if (next.peek().is("-") && is_number(next.peek(1)) && !next.peek(1).is_spaced) {
    value = "-";
    ++next.at;
  }
  const Token &token = next.peek(), &after = next.peek(1);
  const bool begins_phrase = (opens_arguments(after) && !is_number(next.peek(2))) || is_compact(token) ||
                             is_verb(token) || token.is(kAcknowledgements) ||
                             (token.is_spaced && after.is(": :=") && !is_number(next.peek(2)));
  if (is_number(token) || is_nil(token.text) || is_missing_key(token.text) || token.is("true false") ||
      (is_word(token) && (is_quoted || (!begins_phrase && (accepts_words || token.text.size() == 1))))) {
    value += token.text;
    ++next.at;
  } else if (is_quoted) {
    value = "NIL";
  }
  if (value.empty() || (is_quoted && !next.take("\" '"))) return {};
  cursor = next;
  return value;
}

std::optional<OperationPhrase> take_operation(Cursor& cursor) {
  Cursor next = cursor;
  OperationPhrase operation;
  const Token &first = cursor.peek(), &second = cursor.peek(1);
  if (is_number(first) && second.is("= <-")) {
    next.at += 2;
    if (!take_call(next, operation) || operation.is_write || !operation.value.empty()) return std::nullopt;
    operation.value = first.text;
  } else if (!take_call(next, operation)) {
    // A longer arrow belongs to a timeline.
    if (!is_word(first) || !second.is(":= <-") || second.end - second.begin > 2) return std::nullopt;
    next.at = cursor.at + 2;
    operation = {true, Style::assignment, first.text, take_value(next, true)};
    if (operation.value.empty()) return std::nullopt;
  }
  cursor = next;
  next.take(kConnectors);
  if (operation.is_write && next.take(kAcknowledgements)) cursor = next;
  return operation;
}

std::optional<TimePhrase> take_time(Cursor& cursor, bool accepts_bare_pair) {
  Cursor next = cursor;
  bool has_bracket = false, is_announced = false, needs_end = false;
  for (int i = 0; i < 5; ++i) {
    if (next.take("from between during start starts invoked"))
      is_announced = needs_end = true;
    else if (next.take("at time t @"))
      is_announced = true;
    else if (!has_bracket && next.take("[ ("))
      has_bracket = true;
    else if (!is_announced || !next.take("= :"))
      break;
  }
  TimePhrase time;
  const bool is_numeric = is_number(next.peek());
  if (!take_instant(next, time.start, time.unit)) return std::nullopt;
  Cursor range = next;
  bool is_linked = range.take("- -- .. -> to until");
  if (!is_linked) range.take(", ; | and");
  if (range.take("end ends finish returns returned")) is_linked = true;
  for (int i = 0; i < 3 && (is_linked || needs_end || has_bracket); ++i) range.take("at time t = :");
  if ((is_linked || has_bracket) && range.take("?")) {
    time.end = kUnknownEnd;
    next = range;
  } else if ((is_linked || has_bracket || needs_end || (accepts_bare_pair && is_numeric && !is_announced)) &&
             is_number(range.peek()) == is_numeric && take_instant(range, time.end, time.unit))
    next = range;
  else if (is_announced && !needs_end)
    time.end = time.start;
  else
    return std::nullopt;
  if (has_bracket && !next.take("] )")) return std::nullopt;
  cursor = next;
  return time;
}

std::optional<LabelPhrase> take_label(Cursor& cursor) {
  Cursor next = cursor;
  LabelPhrase label;
  const Token& noun = cursor.peek();
  const bool is_heading = next.take(
      "history execution schedule trace example case scenario question exercise problem answer solution "
      "order note hint time assumption");
  const bool has_noun = !is_heading && !cursor.peek(1).is(":") && next.take(notation::kProcessTitles);
  const Token& name = next.peek();
  if (is_heading) {
    if (next.peek(1).is(": =")) ++next.at;
  } else {
    if ((!is_word(name) && !(has_noun && is_number(name))) || name.is(kInitialWords)) return std::nullopt;
    label.name = short_name(noun, name);
    label.is_plain = is_number(name) || is_letter_and_number(name) ||
                     (name.text.size() == 1 && (has_noun || name.text[0] < 'a'));
    ++next.at;
  }
  label.has_colon = next.take(label.is_plain || is_heading ? ": =" : ":");
  if (!label.has_colon && (!label.is_plain || opens_arguments(next.peek()))) return std::nullopt;
  cursor = next;
  return label;
}

std::optional<TimePhrase> drawn_time(const notation::Line& line, size_t first, size_t last) {
  size_t left = first, right = last;
  while (left > 0 && is_dash(line[left - 1])) --left;
  while (is_dash(line[right])) ++right;
  // In "A: --|W(x)1|--", the dashes are outside the bars. A table's row begins with a bar.
  const bool is_on_axis = !line[0].is("|") && line[first - 1].is("|") && !line[first].is_spaced &&
                          (is_dash(line[first - 2]) || is_dash(line[last + 1]));
  if (left == first && right == last && !is_on_axis) return std::nullopt;
  if (left > 0 && line[left - 1].is("| || [") && line[right].is("| || ]"))
    return TimePhrase{line[left - 1].end - 1, line[right].begin};
  if (left < first && right > last && line[first - 1].is("<-") && line[last].is("->"))
    return TimePhrase{line[first - 1].begin, line[last].end - 1};
  return std::nullopt;
}

}  // namespace paxoscope::solve::history
