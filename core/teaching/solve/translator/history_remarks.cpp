// Reads the sentences around a history. They may set initial values; the rest is refused if it looks
// like an operation, and otherwise skipped with a warning.
#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "solve/translator/history_translator.h"

namespace paxoscope::solve::history {
namespace {

using notation::is_among;
using notation::Line;
using notation::Token;

/// The words of a sentence about initial values, besides its variables and values.
constexpr std::string_view kInitialValueWords =
    "start starts starting begin begins beginning default outset assume assumption let suppose that a an the "
    "and all both each every variable variables register registers value values memory location locations "
    "key keys item items object objects everything shared is are at to of with as be hold holds contain "
    "contains equal equals has have set";

bool contains(const Remark& remark, std::string_view words) {
  for (size_t at = remark.first; at < remark.last; ++at)
    if ((*remark.line)[at].is(words)) return true;
  return false;
}

bool is_call(const Line& line, size_t at) {
  return is_word(line[at]) && line[at + 1].is("(") && !line[at + 1].is_spaced && !line[at + 2].is("s es");
}

/// Returns whether the token is the article, and not a variable or a process of that name.
bool is_article(const Line& line, size_t at) {
  const Token& next = line[at + 1];
  return line[at].is("a") && is_word(next) &&
         !next.is("and is are has start starts initially holds reads writes wrote sees gets sets");
}

/// Returns whether the sentence begins with a process and is therefore likely to say what that process does.
bool begins_with_process(const Remark& sentence, const History& history) {
  Cursor cursor{sentence.line, sentence.first};
  cursor.take("|");
  const std::optional<LabelPhrase> label = take_label(cursor);
  if (!label || label->name.empty() || cursor.at >= sentence.last) return false;
  const bool is_known = is_among(history.processes, label->name);
  const bool is_alike = is_known || history.processes.empty() || history.processes[0][0] == label->name[0];
  if (!label->has_colon)
    return is_alike && !number_in(label->name).empty() && !cursor.peek().is("and , is are");
  if (is_known || is_verb(cursor.peek())) return true;
  if ((*sentence.line)[sentence.last - 1].is("?") && is_word((*sentence.line)[sentence.last - 2]))
    return false;
  return label->is_plain ? label->name[0] != 'Q' : sentence.last - cursor.at < 6;
}

/// Sets the initial values that a sentence gives. Returns whether it gave any.
Result<bool> read_initial_values(const Remark& sentence, History& history, std::string& common_value) {
  const Line& line = *sentence.line;
  const bool is_explicit = contains(sentence, kInitialWords);
  const bool comes_first = history.operations.empty() || line.number <= history.operations[0].line;
  const bool is_equation =
      comes_first && (line[sentence.first + 1].is("=") || contains(sentence, "assume let"));
  const bool is_implied =
      is_equation || contains(sentence, "start starts starting begin begins beginning default outset");
  if (!is_explicit && (!is_implied || contains(sentence, "written"))) return false;
  const bool names_all = (is_explicit && sentence.last - sentence.first <= 4) ||
                         contains(sentence,
                                  "variable variables register registers value values memory location "
                                  "locations key keys item items object objects everything");
  std::string other_words;
  std::vector<std::string> subjects, values;
  for (const Operation& operation : history.operations) intern(values, operation.phrase.value);
  bool has_set = false, has_set_other_than_zero = false, is_unclear = false, has_loose_number = false;
  for (Cursor cursor{&line, sentence.first}; cursor.at < sentence.last;) {
    const Token &token = cursor.peek(), &before = line[cursor.at - 1];
    const bool is_linked =
        before.is(
            "= := <- : is are at to of with as be value values hold holds contain contains "
            "equal equals all both") ||
        before.is(kInitialWords);
    const bool is_variable = (is_among(history.variables, token.text) && !is_article(line, cursor.at)) ||
                             (is_word(token) && cursor.peek(1).is("= :=") &&
                              !token.is("value values variables") && !token.is(kInitialWords));
    Cursor next = cursor;
    std::string value = is_variable ? "" : take_value(next, true);
    if (token.is("zero zeros")) value = "0";
    if (is_word(token) && value != "0" && !is_nil(value) &&
        ((is_word(next.peek()) && !next.peek().is("and initially")) ||
         (!before.is("= :=") && !is_among(values, value))))
      value.clear();
    // The 3 of "3 processes" is a count.
    if (value.empty() || !is_linked || next.peek().is("processes clients variables registers points")) {
      if (is_variable || (is_word(token) && token.text.size() == 1 && !token.is("a i")))
        subjects.push_back(token.text);
      has_loose_number = has_loose_number || (is_number(token) && cursor.at > sentence.first + 1);
      is_unclear = is_unclear || (is_number(token) && has_set && before.is("and , or"));
      if (token.kind != notation::TokenKind::mark && !is_among(history.variables, token.text) &&
          !token.is(kInitialValueWords) && !token.is(kInitialWords))
        append_item(other_words, " ", token.text);
      ++cursor.at;
      continue;
    }
    cursor = next;
    if (subjects.empty() && names_all) {
      is_unclear = is_unclear || (!common_value.empty() && common_value != value);
      common_value = value;
    } else if (subjects.empty()) {
      is_unclear = is_unclear || is_explicit;
      append_item(other_words, " ", value);
      continue;
    }
    for (size_t i = 0; i < history.variables.size(); ++i) {
      if (!is_among(subjects, history.variables[i]) && (subjects.empty() || !history.variables[i].empty()))
        continue;
      if (!history.initial_values[i].empty() && history.initial_values[i] != value)
        return line.refuse(concat(history.variable_name(i), " has two initial values; remove one"));
      history.initial_values[i] = value;
    }
    // The value of a variable that no operation uses is skipped with it.
    if (!history.variables.empty() && !history.variables[0].empty() && !subjects.empty() &&
        std::none_of(subjects.begin(), subjects.end(),
                     [&](const std::string& name) { return is_among(history.variables, name); }))
      append_item(other_words, " ", value);
    subjects.clear();
    has_set = true;
    has_set_other_than_zero = has_set_other_than_zero || value != "0";
  }
  for (const std::string& subject : subjects)
    is_unclear = is_unclear ||
                 (is_among(history.variables, subject) && (has_set ? has_set_other_than_zero : is_explicit));
  is_unclear = is_unclear || (has_set && contains(sentence, "not never no except unless ?"));
  if (is_unclear || (is_explicit && !has_set && has_loose_number))
    return line.refuse(
        "the initial values are unclear; type them like x starts at 5, or initially x = y = 0");
  if (has_set) add_skipped(history.skipped, line.number, other_words);
  return has_set;
}

/// Refuses a sentence that may hold an operation or its times.
Result<void> check_sentence(const Remark& sentence, const History& history, bool sets_values) {
  const Line& line = *sentence.line;
  if (!sets_values && begins_with_process(sentence, history)) {
    Cursor cursor{&line, sentence.first};
    while (cursor.at < sentence.last &&
           (take_operation(cursor) || take_label(cursor) || cursor.take("| - -- ---"))) {
    }
    return refuse_phrase(line, cursor.done() ? sentence.first : cursor.at);
  }
  bool has_word = false;
  for (size_t at = sentence.first; at < sentence.last; ++at) has_word = has_word || is_word(line[at]);
  for (size_t at = sentence.first; at < sentence.last; ++at) {
    Cursor cursor{&line, at};
    const Token &token = line[at], &before = line[at - 1], &after = line[at + 1];
    const std::optional<OperationPhrase> operation = take_operation(cursor);
    if (!operation && is_call(line, at)) return refuse_phrase(line, at);
    const bool follows_process = (is_among(history.processes, before.text) && !is_article(line, at - 1)) ||
                                 (is_word(before) && !number_in(before.text).empty());
    const bool is_action = (is_verb(token) || token.is("sees observes prints")) &&
                           (is_number(after) || follows_process ||
                            (is_among(history.variables, after.text) && !is_article(line, at + 1))) &&
                           !line[sentence.last - 1].is("?");
    const bool is_assignment =
        operation ? operation->style == Style::assignment
                  : is_among(history.variables, token.text) && !is_article(line, at) &&
                        (after.is("= :=") || is_number(line[after.is("is :") ? at + 2 : at + 1]));
    if (is_assignment ? !sets_values : operation || is_action)
      return line.refuse(
          concat(quote(line.text(at, sentence.last)),
                 " may be an operation; type it like P1: W(x)1, or put # before the line to skip it"));
    if (token.is("duration") || (!has_word && at == 0 && take_time(cursor, false) && cursor.done()))
      return line.refuse("put each operation's start and end beside it, as in P1: write(x,1) 0-2");
  }
  return {};
}

bool differ_only_in_case(const std::string& a, const std::string& b) {
  return a != b && ascii_lowercase(a) == ascii_lowercase(b) && !is_nil(a);
}

/// Numbers the variables.
Result<void> resolve_variables(History& history) {
  bool has_unnamed_read = false;
  for (const Operation& operation : history.operations)
    has_unnamed_read = has_unnamed_read || (!operation.phrase.is_write && operation.phrase.variable.empty());
  for (Operation& operation : history.operations) {
    OperationPhrase& phrase = operation.phrase;
    // Beside "read()=a", the a of "write(a)" is a value.
    if (has_unnamed_read && phrase.is_write && phrase.value.empty()) phrase.value.swap(phrase.variable);
    if (phrase.value.empty())
      return Line{operation.line}.refuse(
          phrase.is_write ? "a write has no value; add it, as in W(x)1 or write(x,1)"
                          : "a read has no result; add the value to test, as in R(x)1 or read(x)=1");
    operation.variable = intern(history.variables, phrase.variable);
    if (phrase.variable.empty() != history.variables[0].empty())
      return Line{operation.line}.refuse(
          "only some operations name a variable; name it in all, as in write(x,1)");
  }
  for (const Operation& operation : history.operations)
    for (const Operation& other : history.operations) {
      const OperationPhrase &a = operation.phrase, &b = other.phrase;
      if (a.style == Style::assignment && a.value == b.variable)
        return Line{operation.line}.refuse(concat(
            "the assignment reads ", a.value, "; type that read and its result, as in R(", a.value, ")1"));
      const bool is_variable = differ_only_in_case(a.variable, b.variable);
      if (other.line <= operation.line && (is_variable || differ_only_in_case(a.value, b.value)))
        return Line{operation.line}.refuse(concat(is_variable ? a.variable : a.value, " and ",
                                                  is_variable ? b.variable : b.value,
                                                  " differ only in case; spell them alike, or rename one"));
    }
  return {};
}

/// A variable starts at 0 unless the text says otherwise, reads NIL from it, finds it missing or appends to
/// it.
Result<void> settle_initial_value(History& history, size_t variable) {
  std::string& initial = history.initial_values[variable];
  const auto is_written = [&](const std::string& value) {
    return value == initial ||
           std::any_of(history.operations.begin(), history.operations.end(), [&](const Operation& other) {
             return other.variable == variable && other.phrase.is_write && other.phrase.value == value;
           });
  };
  for (Operation& operation : history.operations) {
    if (operation.variable != variable) continue;
    std::string& value = operation.phrase.value;
    const bool may_be_empty = initial.empty() || is_nil(initial);
    if (is_missing_key(value) && !is_written(value) && may_be_empty) value = "NIL";
    if (notation::is_listed(value, notation::kOutcomeWords) && !is_written(value))
      return Line{operation.line}.refuse(
          concat(quote(value), " is not a value; leave out a read that has no result"));
    if (!operation.phrase.is_append) continue;
    if (!may_be_empty)
      return Line{operation.line}.refuse(concat("an append needs ", history.variable_name(variable),
                                                " to start empty; write its first value as an operation"));
    if (initial.empty()) initial = "NIL";
  }
  std::string nil;
  bool writes_zero = false, reads_zero = false;
  for (const Operation& operation : history.operations) {
    if (operation.variable != variable) continue;
    if (is_nil(operation.phrase.value)) nil = operation.phrase.value;
    if (operation.phrase.value == "0") (operation.phrase.is_write ? writes_zero : reads_zero) = true;
  }
  const bool zero_is_initial = initial.empty() && !writes_zero;
  if (initial.empty() && nil.empty() && writes_zero && reads_zero)
    history.warn("a read of 0 may see the initial value, unless you add the line \"initially NIL\"");
  if (zero_is_initial && reads_zero && !nil.empty())
    history.warn(
        "reads of 0 and of NIL both see the initial value, unless you add a line such as \"initially 0\"");
  if (initial.empty()) initial = nil.empty() ? "0" : nil;
  for (Operation& operation : history.operations) {
    std::string& value = operation.phrase.value;
    if (operation.variable == variable && (is_nil(value) || (zero_is_initial && value == "0")))
      value = initial;
  }
  return {};
}

}  // namespace

bool is_legend(const Remark& remark) {
  Cursor cursor{remark.line, remark.first};
  const std::optional<LabelPhrase> label = take_label(cursor);
  return !(label && label->is_plain && label->has_colon) &&
         contains(remark, "means mean denotes denote represents indicates stands signifies notation");
}

tl::unexpected<Error> refuse_phrase(const Line& line, size_t at) {
  const size_t name = line[at + 1].is(".") ? at + 2 : at;
  const std::string typed = quote(line.text(at));
  if (line[name].is("enq deq enqueue dequeue push pop cas add remove inc increment lock unlock acq rel"))
    return line.refuse(concat(typed, " is not supported; a history can have only reads, writes and appends"));
  if (is_word(line[at]) && line[at + 1].is("="))
    return line.refuse(concat(
        typed,
        " could be a read or a write; type it like R(x)1 or W(x)1, or a first value like initially x = 1"));
  return line.refuse(concat(typed,
                            " is not understood; type operations like P1: W(x)1 R(x)1 or P1: write(x,1) "
                            "0.5-2, with plain numbers as times. A write "
                            "that timed out needs times, such as 2-?. Put # before a remark"));
}

Result<void> resolve_values(const std::vector<Remark>& remarks, History& history) {
  if (Result<void> resolved = resolve_variables(history); !resolved) return resolved;
  history.initial_values.resize(history.variables.size());
  std::string common_value;
  for (const Remark& remark : remarks) {
    const Line& line = *remark.line;
    for (Remark sentence{&line, remark.first, remark.first}; sentence.last < remark.last;) {
      ++sentence.last;
      if (sentence.last < remark.last &&
          !(line[sentence.last - 1].is(". ? !") && line[sentence.last].is_spaced))
        continue;
      const bool explains_notation = is_legend(sentence);
      Result<bool> sets_values = false;
      if (!explains_notation || contains(sentence, kInitialWords))
        sets_values = read_initial_values(sentence, history, common_value);
      if (!sets_values) return tl::unexpected<Error>(sets_values.error());
      if (Result<void> checked = check_sentence(sentence, history, *sets_values); !checked) {
        if (!explains_notation) return checked;
        history.warn("the operations in a sentence that explains the notation are skipped");
      }
      bool has_text = false;
      for (size_t at = sentence.first; at < sentence.last; ++at)
        has_text = has_text || line[at].kind != notation::TokenKind::mark;
      if (has_text && !*sets_values)
        add_skipped(history.skipped, line.number, line.text(sentence.first, sentence.last));
      sentence.first = sentence.last;
    }
  }
  for (size_t i = 0; i < history.variables.size(); ++i) {
    if (history.initial_values[i].empty()) history.initial_values[i] = common_value;
    if (Result<void> settled = settle_initial_value(history, i); !settled) return settled;
  }
  return {};
}

}  // namespace paxoscope::solve::history
