#include "solve/translator/clock_statements.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "notation/titled_names.h"
#include "notation/vocabulary.h"
#include "solve/translator/clock_ranges.h"

namespace paxoscope::solve::clocks {
namespace {

using notation::kProcessTitles;
using notation::Line;
using notation::Token;
using notation::TokenKind;
using Names = std::vector<std::string_view>;

constexpr uint64_t kMaxNumber = 999'999;
constexpr size_t kMaxNameBytes = 24;
constexpr std::string_view kOrderWords = "order ordering sequence";

constexpr std::pair<Kind, std::string_view> kVocabulary[] = {
    {kSend, "send sends sent sending snd broadcast broadcasts bcast multicast multicasts"},
    {kReceive, "receive receives received receiving receipt reception recv rcv rec recieve recieves"},
    {kLocal, "local internal compute computes"},
    {kEventNoun, "event step operation computation action instruction"},
    {kMessagesNoun, "messages"},
    {kHas, "has executes performs does experiences runs"},
    {kTo, "to"},
    {kFrom, "from"},
    {kAt, "at on in @"},
    {kAll, "all everyone everybody others each every both"},
    {kAfter, "after through"},
    {kArrow, "->"},
    {kBackArrow, "<-"},
    {kStart, "start starts starting begin begins initial initially initialized initialised"},
    {kIncrement,
     "increment increments incremented incrementing increases ticks rate adds advance advances count counts"},
    {kCompare,
     "compare concurrent before happen happens happened precede precedes causally related relation "
     "relationship || -/-> ≺"},
    {kCut, "cut cuts frontier snapshot consistent inconsistent"},
    {kAsk,
     "what which whether how why give list determine assign calculate find show write state draw label "
     "indicate identify explain"},
    {kTruth, "true false hold holds pairs statements questions check"},
    {kCondition, "if assuming given"},
    {kSeparator, ", ; & and then - -- --- ---- -----"},
    {kOpen, "( [ { <"},
    {kClose, ") ] } >"},
    {kColon, ":"},
    {kEquals, "= :="},
    {kOther, "no not never nothing or but while until twice except lost as so do we"},
    {kFiller,
     "the an is are was it its of by for with be that there this these following follows order other "
     "message msg events process processes node nodes clock clocks time times timestamp timestamps value "
     "values lamport logical scalar vector vectors respectively suppose assume let finally next later first "
     "defined goes transits note hint example rule rules null global corresponding ' \""},
};

Kind kind_of(const Token& token) {
  for (const auto& [kind, words] : kVocabulary)
    if (token.is(words)) return kind;
  if (token.kind != TokenKind::word || token.text.size() > kMaxNameBytes) return kOther;
  const std::string& text = token.text;
  size_t letters = 0, capitals = 0;
  for (const char c : text) {
    letters += is_ascii_letter(c) || (c & 0xc0) == 0xc0 ? 1 : 0;
    capitals += c != ascii_lower(c) ? 1 : 0;
  }
  // Two capitals make an abbreviation, such as a course's code.
  return capitals < 2 && (letters <= 2 || is_ascii_digit(text.back())) ? kName : kWord;
}

bool take_number(const Token& token, std::vector<uint32_t>& numbers) {
  std::optional<uint64_t> number = read_number(token.text, kMaxNumber);
  std::string_view names = "zero one two three four five";
  for (uint64_t value = 0; !names.empty(); ++value)
    if (token.is(take_until(names, ' '))) number = value;
  if (token.is("zeros zeroes")) number = 0;
  if (number) numbers.push_back(static_cast<uint32_t>(*number));
  return number.has_value();
}

/// Reads "[0,3]" or "(0 3)". Returns the position after it, or 0 if no vector begins at `at`.
size_t take_vector(const Line& line, size_t at, std::vector<uint32_t>& numbers) {
  if (!line[at].is("( [ { <")) return 0;
  const bool is_square = line[at].is("[");
  for (++at; take_number(line[at], numbers);) at += line[at + 1].is(", ;") ? 2 : 1;
  if (numbers.size() >= (is_square ? 1U : 2U) && line[at].is(") ] } >")) return at + 1;
  numbers.clear();
  return 0;
}

/// Returns whether the "a" at `at` is the article, rather than the name of an event or a process.
bool is_article(const Line& line, size_t at) {
  const Token& next = line[at + 1];
  const Kind kind = kind_of(next);
  if (line[at].end - line[at].begin > 1) return false;  // It was typed as "A's".
  if (next.is("message msg process node lamport vector logical clock relation cut global snapshot") ||
      (kind == kCut && line[at + 2].is("cut global snapshot state")))
    return true;
  // Compare "Is c, d a possible order?" with "Is the order c d a possible?".
  if (next.is("possible valid legal")) return line[at + 2].kind == TokenKind::word;
  if (kind == kWord) return !line[at - 1].is("does did can must and with before after compare , -> ||");
  if (kind == kEventNoun || kind == kLocal || next.is("send receive broadcast"))
    return line[at - 1].is("is has executes performs does") ||
           (kind != kEventNoun && kind_of(line[at + 2]) == kEventNoun);
  return false;
}

/// Returns the number of tokens in an enumerator such as "3.", "(b)" or "Step 2:" at `at`.
size_t enumerator_length(const Line& line, size_t at) {
  const bool has_title = line[at].is("question problem exercise part figure step task");
  const size_t label = at + (has_title || line[at].is("(") ? 1 : 0);
  const bool is_number = line[label].kind == TokenKind::number;
  if (!is_number && (line[label].kind != TokenKind::word || line[label].text.size() > 1) &&
      !line[label].is("ii iii iv vi"))
    return 0;
  // A letter and a full stop that end the line are more likely an event.
  if (line[label + 1].is(")") || (line[label + 1].is(".") && label + 2 < line.tokens.size()) ||
      ((is_number || has_title) && line[label + 1].is(":")))
    return label + 2 - at;
  return has_title && (is_number || label + 1 == line.tokens.size()) ? 2 : 0;
}

void add_word(Statement& statement, Word word) {
  if (word.kind == kFiller && statement.has(kAssignment) && is_ascii_letter(word.text[0]) &&
      !notation::is_listed(word.text, kProcessTitles) && !notation::is_listed(word.text, "events null a the"))
    append_item(statement.dropped_name, " ", word.text);
  if (word.kind == kFiller || (statement.words.empty() && (word.kind & (kSeparator | kColon | kAt)) != 0))
    return;
  if (word.kind == kSeparator && statement.ends_with(kSeparator)) return;
  if (word.kind == kColon && statement.ends_with(kHas) && !statement.has(kStart)) return;
  statement.words.push_back(std::move(word));
}

bool contains(const Names& names, const Token& token) {
  return std::find(names.begin(), names.end(), token.text) != names.end();
}

bool is_quoted(const Line& line, size_t at) {
  return line[at].kind != TokenKind::mark && line[at].text.size() <= kMaxNameBytes && line[at - 1].is("\"") &&
         line[at + 1].is("\"");
}

/// Adds what is quoted in a line such as `"Ann": a "start"` or `a sends "hello" to b`, but not in a sentence.
void add_quoted_names(const Line& line, Names& names) {
  Names quoted;
  for (size_t at = 0; at < line.tokens.size(); ++at) {
    if (is_quoted(line, at))
      quoted.emplace_back(line[at].text);
    else if (line[at].kind == TokenKind::word && (kind_of(line[at]) & (kName | kSend | kTo)) == 0 &&
             !line[at + 1].is(":") && !line[at].is("nobody"))
      return;
  }
  names.insert(names.end(), quoted.begin(), quoted.end());
}

std::string short_name(const Token& title, const Token& name) {
  if (name.kind != TokenKind::number) return name.text;
  return concat(title.is("message")  ? "m"
                : title.is("event")  ? "e"
                : title.is("client") ? "C"
                                     : "P",
                name.text);
}

/// Returns the numbers and the ordinary words that name events, as in "P1: 1 2 3" and "Bob: ask pay".
Names find_unusual_names(const std::vector<Line>& lines) {
  Names arrow_ends, names;
  for (const Line& line : lines)
    for (size_t at = 0; at < line.tokens.size(); ++at)
      if (line[at - 1].text == "->" || line[at + 1].text == "->") arrow_ends.emplace_back(line[at].text);
  for (const Line& line : lines) {
    const size_t head = line[0].is(kProcessTitles) && !line[1].is(":") ? 1 : 0;
    const std::string& name = line[head].text;
    const bool is_process = head == 1 || is_numbered(name, 'p') || (name.size() == 1 && is_capitalized(name));
    if (!line[head + 1].is(":") || (!is_process && kind_of(line[0]) != kWord && kind_of(line[0]) != kName))
      continue;
    const size_t before = names.size();
    size_t numbers = 0, short_names = 0;
    bool is_list = true, has_message = false;
    for (size_t at = head + 2; is_list && at < line.tokens.size(); ++at) {
      const Token& token = line[at];
      const Kind kind = kind_of(token);
      const bool is_number = token.kind == TokenKind::number && token.text.size() <= kMaxNameBytes;
      if (is_number || kind == kWord || kind == kStart || kind == kAsk) {
        names.emplace_back(token.text);
        numbers += is_number ? 1 : 0;
        has_message = has_message || contains(arrow_ends, token);
      } else {
        short_names += kind == kName ? 1 : 0;
        is_list = kind == kName || kind == kSeparator || (kind == kArrow && is_process);
      }
    }
    // A heading such as "Topic: causal broadcast" and a remark such as "P2: idle" look much the same.
    const size_t count = names.size() - before;
    if (!is_list || (numbers != 0 && numbers != count + short_names) ||
        !(has_message || (is_process && short_names == 0 && count > 1)))
      names.resize(before);
  }
  for (const Line& line : lines) add_quoted_names(line, names);
  return names;
}

/// Classifies the word that begins at `at`, and returns the position after it.
size_t read_word(const Line& line, size_t at, const Names& names, Statement& statement) {
  const Token &token = line[at], &next = line[at + 1];
  Word word{kind_of(token), token.text};
  Kind& kind = word.kind;
  size_t end = at + 1;
  // Where numbers name the events, only a starting clock has other numbers.
  const bool may_be_name = !statement.has(kStart) && !next.is("processes");
  if ((may_be_name || is_quoted(line, at)) && contains(names, token)) {
    kind = kName;
  } else if (may_be_name && (kind == kOpen || kind == kEventNoun) && contains(names, next)) {
    // The name is no part of a vector or of "event 3".
  } else if (const size_t after = take_vector(line, at, word.numbers)) {
    kind = kVector;
    end = after;
  } else if (take_number(token, word.numbers)) {
    kind = next.is("processes nodes servers clocks") ? kFiller : kNumber;
  } else if ((token.is(kProcessTitles) || token.is("message event")) && next.kind == TokenKind::number) {
    kind = kName;
    word.text = short_name(token, next);
    ++end;
  } else if (kind == kName && next.is(is_ascii_digit(token.text.back()) ? ". ," : ".") &&
             !line[at + 2].is_spaced && line[at + 2].kind == TokenKind::number) {
    end += 2;
    word.text = line.text(at, end);
  } else if (token.is("s r") && next.is("(") && !next.is_spaced) {
    kind = token.is("s") ? kSend : kReceive;
    word.text = token.is("s") ? "send" : "receive";
  } else if ((token.is("a") && is_article(line, at) && !contains(names, next)) ||
             (token.is(kProcessTitles) && kind_of(next) == kName)) {
    kind = kFiller;
  } else if (statement.has(kVector) && !line[at - 1].is("as") && !next.is(", :") &&
             (token.is("follow follows") || (token.is("later") && next.is("than ?")))) {
    kind = kAfter;
    word.text = "after";
    end += next.is("than") ? 1 : 0;
  } else if (token.is("reads") && line[at - 1].is("clock")) {
    kind = kStart;
  } else if (statement.words.empty() && token.is("is are does did do was were can compute") &&
             !line[at - 1].is("there messages events clocks") && !next.is(", ;") && !next.text.empty()) {
    kind = kAsk;
  } else if (!next.is_spaced && (kind == kAsk         ? next.is("(")
                                 : kind == kBackArrow ? next.is(">")
                                                      : token.is("-") && next.kind == TokenKind::number)) {
    // These begin an operation such as "write(x)", the arrow "<->", and a negative number.
    kind = kOther;
  } else if (kind == kName) {
    // The tokenizer has joined "send_m1".
    for (std::string_view verbs = "send snd receive recv rcv"; !verbs.empty();) {
      const std::string_view verb = take_until(verbs, ' ');
      if (!ascii_lowercase(token.text).starts_with(verb)) continue;
      std::string name =
          concat(is_ascii_digit(token.text[verb.size()]) ? "m" : "", token.text.substr(verb.size()));
      if (!is_message_name(name)) continue;
      add_word(statement, {verb[0] == 's' ? kSend : kReceive, std::string(verb)});
      word.text.swap(name);
    }
  }
  if (token.is(kOrderWords) && kind != kName) {
    statement.begins_with_order |= statement.words.empty() && (at == 0 || !line[at - 1].is("in"));
    statement.mentions_order = true;
  }
  add_word(statement, std::move(word));
  return end;
}

std::string_view stem_of(std::string_view name) {
  return name.substr(0, name.find_last_not_of("0123456789") + 1);
}

}  // namespace

size_t Statement::find(Kinds kinds, size_t first) const {
  while (first < size() && !is(first, kinds)) ++first;
  return std::min(first, size());
}

bool Statement::mentions(std::string_view listed) const {
  return std::any_of(words.begin(), words.end(),
                     [&](const Word& word) { return notation::is_listed(word.text, listed); });
}

bool Statement::reverses_order(size_t first, size_t end) const {
  // After a "<", a ">" closes a bracket.
  for (size_t at = first; at < end; ++at)
    if (is(at, kBackArrow | kAfter) || words[at].text == "≥" || (words[at].text == ">" && !mentions("<")))
      return true;
  return false;
}

bool Statement::matches(std::initializer_list<Kinds> phrase, size_t first) const {
  return std::all_of(phrase.begin(), phrase.end(), [&](Kinds kinds) { return is(first++, kinds); });
}

void Statement::drop(Kinds kinds) {
  std::erase_if(words, [kinds](const Word& word) { return (word.kind & kinds) != 0; });
}

Result<std::vector<Statement>> split_statements(std::string_view text,
                                                std::vector<notation::SkippedText>& skipped) {
  std::vector<Statement> statements;
  bool lists_starts = false;  // The lines since "Initial clocks:" have each been like "P1: 3".
  uint32_t part = 0;
  std::vector<Line> lines = notation::tokenize(text);
  for (Line& line : lines)
    for (Token& token : line.tokens)
      if (token.text.ends_with("'s")) token.text.resize(token.text.size() - 2);
  separate_titled_names(lines, short_name);
  if (const Result<void> expanded = expand_ranges(lines); !expanded)
    return tl::unexpected<Error>(expanded.error());
  const Names names = find_unusual_names(lines);
  for (const Line& line : lines) {
    for (size_t at = 0; at < line.tokens.size();) {
      Statement statement{.line = line.number, .part = part};
      const size_t first = at;
      statement.has_question_label = line[at].is(notation::kQuestionLabels) &&
                                     (line[at + 1].is(":") || enumerator_length(line, at) != 0);
      if (statement.has_question_label && line[at + 1].is(":")) at += 2;
      while (const size_t length = enumerator_length(line, at)) at += length;
      statement.has_enumerator = at > first;
      part += at > first && at == line.tokens.size() ? 1 : 0;
      for (bool has_ended = false; !has_ended && at < line.tokens.size();) {
        // A process's line may follow other text, as it does when a PDF has lost its line breaks.
        if (is_numbered(line[at].text, 'p') && line[at + 1].is(":") && !statement.words.empty() &&
            !statement.ends_with(kTo | kFrom | kArrow | kAt) && !statement.has(kStart | kCut))
          break;
        if (line[at].text == "There" && !statement.words.empty()) break;
        statement.is_question = line[at].is("?");
        has_ended = statement.is_question || (line[at].is(".") && line[at + 1].is_spaced);
        at = has_ended ? at + 1 : read_word(line, at, names, statement);
      }
      statement.is_question = statement.is_question || statement.has(kAsk);
      statement.text = line.text(first, at);
      if (lists_starts && statement.is(0, kAnyName) && statement.is(1, kAssignment) &&
          statement.is(2, kNumber | kVector)) {
        statement.words.insert(statement.words.begin(), Word{kStart});
      } else {
        lists_starts = statement.has(kStart) && statement.ends_with(kColon);
      }
      if (statement.words.empty() && statement.has_question_label) statement.words.push_back({kTruth});
      // A title such as "Vector clocks" has only fillers.
      if (statement.words.empty() &&
          std::any_of(statement.text.begin(), statement.text.end(), is_ascii_alphanumeric))
        add_skipped(skipped, line.number, statement.text);
      if (!statement.words.empty()) statements.push_back(std::move(statement));
    }
  }
  return statements;
}

std::string as_name(const std::string& name) {
  const std::vector<Line> lines = notation::tokenize(name);
  const bool is_one_token = lines.size() == 1 && lines[0].tokens.size() == 1;
  return is_one_token && kind_of(lines[0][0]) != kName ? concat("\"", name, "\"") : name;
}

bool is_numbered(std::string_view name, char letter) {
  return name.size() > 1 && ascii_lower(name[0]) == letter &&
         name.find_first_not_of("0123456789", 1) == std::string_view::npos;
}

bool is_message_name(std::string_view name) {
  const std::string_view stem = name.substr(0, name.find_first_of("0123456789'"));
  return equal_ignoring_case(stem, "m") || equal_ignoring_case(stem, "msg");
}

bool is_capitalized(std::string_view name) {
  return name[0] != ascii_lower(name[0]);
}

bool resemble(std::string_view a, std::string_view b) {
  if (is_ascii_digit(a.back()) || is_ascii_digit(b.back()))
    return is_ascii_digit(a.back()) && is_ascii_digit(b.back()) && stem_of(a) == stem_of(b);
  return is_capitalized(a) == is_capitalized(b) && (a.size() == 1) == (b.size() == 1);
}

}  // namespace paxoscope::solve::clocks
