#include "notation/translator/log_items.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "notation/translator/log_steps.h"
#include "notation/translator/log_tuples.h"

namespace paxoscope::log_syntax {

void ItemTranslator::begin_row(const Row& row, WordCursor& words) {
  is_table_row_ = row.is_table_row;
  const std::optional<EntryNumbering> numbering = numbering_named(words.peek().text);
  numbering_ = numbering.value_or(numbering_);
  if (numbering) ++words.at;
}

void ItemTranslator::begin_log(WordCursor& words, LogDraft& log) {
  words_ = &words;
  log_ = &log;
  holes_ = state_size_ = late_size_ = promised_ = 0;
  has_steps_ = has_value_ = reads_pairs_ = false;
  remark_or_log_ = {};
  if (words.previous().has_colon || peek().bracket == 0 || lettered_server(peek().text) != 0 ||
      is_acceptor_step(peek().text) || (tuple_here() != 0 && peek(1).follows_comma))
    return;
  // "A [x] na=2" has a log in its brackets, and "A [leader] 1 1 accepted 2" a remark.
  const size_t length = remark_length(0);
  const bool precedes_log = peek(length - 1).has_colon || is_entry(peek(length).text);
  if (begins_commands() && !precedes_log) {
    if (peek(1).follows_comma || std::any_of(words.words.begin(), words.words.end(), is_accepted_round))
      return;
    const auto remark = words.rest().first(length);
    if (std::none_of(remark.begin(), remark.end(), [](const Word& word) {
          return is_listed(word.text, kRoleWords) || is_down_word(word.text);
        }))
      remark_or_log_ = peek().text;
  }
  for (size_t count = length; count > 0; --count) skip_remark_word();
}

void ItemTranslator::end_log() {
  if (!remark_or_log_.empty() && log_->entries.empty() && log_->accepted != 0)
    doubt(concat(quote(remark_or_log_), " could be a remark or ", log_->name,
                 "'s log; write a remark in parentheses, or a log after ", quote(concat(log_->name, ":"))));
}

void ItemTranslator::warn(const std::string& warning) {
  if (result_.warning.find(warning) == std::string::npos) append_item(result_.warning, "; ", warning);
}

tl::unexpected<Error> ItemTranslator::not_understood(std::string_view word, const char* advice) const {
  if (subject_ == StateSubject::acceptors)
    return fail(concat(quote(word),
                       " is neither an acceptor nor a part of its state; write 'A: (3, x)', 'A: empty' or ",
                       "'A: promised 5 accepted 3 x', with 3.1 for proposer 1's ballot 3, or in Solve a "
                       "message such as 'Q -> A, B: prepare(5)'",
                       advice));
  return fail(concat(quote(word), " is neither a server nor a term; write a log as 'A: 1 1 2', ",
                     "'S1: 1:x=3 2:y=1 term 3 voted S2 down' or 'A: [x, y] acceptedRnd 2'", advice));
}

size_t ItemTranslator::remark_length(size_t ahead) const {
  if (!is_plain_word(peek(ahead))) return 0;
  for (size_t end = ahead; !peek(end).text.empty() && peek(end).keyword == Keyword::none; ++end)
    if (peek(end).closes) return end + 1 - ahead;
  return 0;
}

bool ItemTranslator::has_decided_index() const {
  return std::any_of(words_->words.begin(), words_->words.end(),
                     [](const Word& word) { return word.keyword == Keyword::decided; });
}

size_t ItemTranslator::tuple_here() const {
  return subject_ == StateSubject::acceptors ? tuple_length(words_->rest()) : 0;
}

void ItemTranslator::skip_remark_word() {
  const Word& word = words_->take();
  understood_.erase(word.id);
  if (is_down_word(word.text))
    doubt(concat(quote(word.text), " could be a remark or ", log_->name,
                 "'s state; remove it, or write 'down' ", "at the end of the line"),
          true);
}

Result<void> ItemTranslator::translate() {
  if (peek().remark_words != 0) {
    skip_remark_word();
    return {};
  }
  holes_ += peek().empty_cells;
  // These words may come before a keyword, as in "S5 is down" and "leader for term 8".
  if (is_listed(peek().text, "is are has have for") &&
      (is_down_word(peek(1).text) || peek(1).keyword == Keyword::term))
    ++words_->at;
  if (is_down_word(peek().text)) return translate_keyword(Keyword::down);
  if (begins_commands()) return translate_commands();
  if (const size_t length = tuple_here(); length != 0) return translate_tuple(length);
  if (subject_ == StateSubject::acceptors && begins_with_digit(peek().text) && is_plain_word(peek(1)) &&
      !peek(1).has_colon && !is_short_name(peek(1).text) && !is_down_word(peek(1).text))
    return translate_tuple(2);  // "20 x"
  // Among cells, R's "NA" is a missing value rather than the keyword "na".
  if (peek().text == "NA" && !peek().has_colon && peek().cell != words_->previous().cell && promised_ == 0)
    return translate_keyword(Keyword::nothing);
  if (translate_step()) return {};
  return peek().keyword == Keyword::none ? translate_entry() : translate_keyword(peek().keyword);
}

Result<void> ItemTranslator::translate_keyword(Keyword keyword) {
  const Word& word = words_->take();
  log_->has_details |= is_state(keyword) || is_listed(word.text, "empty log");
  const bool is_omnipaxos_ballot = is_listed(word.text, "acceptedrnd promisedrnd");
  const bool is_accepted_log = keyword == Keyword::accepted && (log_->lists_commands || has_decided_index());
  log_->has_omnipaxos_terms |= is_omnipaxos_ballot || keyword == Keyword::decided;
  if ((is_omnipaxos_ballot || is_accepted_log) && peek().bracket != 0 && !peek().closes)
    return fail(
        concat("write ", word.text, " as one number that keeps the ballots' order, such as 21 for (2, 1)"));
  switch (keyword) {
    case Keyword::term: {
      words_->skip("ballot number");
      const Word& number = peek();
      add_ballot(is_listed(word.text, "term currentterm view") ? "term" : "promised", take_ballot());
      if (log_->entries.empty() && !number.has_colon && !number.closes && peek().bracket == 0 &&
          peek().index == 0 && (peek().cell == number.cell || number.cell != word.cell) && !is_table_row_ &&
          whole_number(number.text) > 0U && whole_number(peek().text) >= whole_number(number.text))
        doubt(concat(quote(word.text),
                     " could label the next number or all entries; write 'A: 2 2 term 2' or 'A: 2 2 2'"),
              true);
      return {};
    }
    case Keyword::vote:
      words_->skip("for");
      if (peek().keyword == Keyword::server) ++words_->at;
      log_->state += concat(" voted \"", peek().keyword == Keyword::nothing ? "none" : peek().text, "\"");
      words_->take();
      return {};
    case Keyword::accepted:
      return translate_accepted();
    case Keyword::value:
      // Sequence Paxos calls a whole log va.
      if (subject_ == StateSubject::logs && is_listed(word.text, "va v_a") &&
          (peek().bracket != 0 || words_->done() || is_state(peek().keyword) ||
           (is_entry(peek().text) && (is_entry(peek(1).text) || has_decided_index()))))
        return translate_commands();
      if (subject_ == StateSubject::logs && has_decided_index())
        return fail("put a log's commands in brackets, as in 'va=[x, y]'");
      if (words_->done()) return fail(concat(quote(word.text), " needs a word after it, or 'none'"));
      if (const std::string value = take_value(true); !value.empty())
        log_->state += concat(" value \"", value, "\"");
      return {};
    case Keyword::decided:
      log_->state += concat(" decidedIdx \"", take_ballot(), "\"");
      return {};
    case Keyword::down:
      log_->state += " down";
      return {};
    case Keyword::nothing:
      ++holes_;
      return {};
    case Keyword::commit:
      return fail(concat("remove ", quote(word.text),
                         ": servers start with nothing committed, and the answers say what is safe"));
    case Keyword::server:
      return fail("each server needs a row of its own in a table");
    default:
      if (is_listed(word.text, "current last") && peek().keyword == Keyword::none)
        doubt(concat(quote(concat(word.text, " ", peek().text)),
                     " could be an entry or something else; write 'A: 1 1 2' or 'A: 1 1 term 2'"));
      return {};
  }
}

/// Reads "2", "t2", "3.2" or the pair "<3,2>". A command may follow, as in "2:x", "(2, x=1)" or "<3,2,add>".
Result<void> ItemTranslator::translate_entry() {
  const Word& first = peek();
  std::vector<DraftEntry>& entries = log_->entries;
  const size_t length = first_index_ - 1 + entries.size();
  if (log_->lists_commands) return not_understood(first.text);
  if (first.index != 0 && first.index <= length)
    return fail(concat(log_->name, " has several entries in a cell before index ", first.index,
                       "; give each entry a cell of its own"));
  if (first.index != 0) holes_ = first.index - 1 - length;
  const size_t index = length + holes_ + 1;
  if (index > kMaxInitialEntries)
    return fail(concat("an initial log can have at most ", kMaxInitialEntries, " entries"));
  const bool is_triple = begins_with_two_numbers(words_->rest()) && !peek(1).closes && remark_length(2) != 0;
  const PairReading reading =
      is_triple ? PairReading::entry : pairs_.reading(words_->rest(), index, reads_pairs_);
  if (reading == PairReading::ambiguous || reading == PairReading::presumed_terms) {
    const std::string ambiguity =
        concat("'", first.text, ",", peek(1).text, "' in ", log_->name,
               "'s log could be two entries or one; ", "write '", first.text, " ", peek(1).text,
               "' for two, or '", first.text, ".", peek(1).text, "' for one, without brackets");
    if (reading == PairReading::ambiguous) return fail(ambiguity);
    doubt(ambiguity, true);
  }
  reads_pairs_ = reading == PairReading::entry;
  if (!reads_pairs_ && first.has_colon && !first.closes && is_entry(peek(1).text))
    return fail(concat(quote(concat(first.text, ":", peek(1).text)),
                       " could be index:term or term:command; write only the term"));
  const std::string_view word = words_->take().text;
  const size_t dot = word.find('.');
  std::string_view place = reads_pairs_ ? word : word.substr(0, dot);
  std::string_view term_text = reads_pairs_ ? words_->take().text : word.substr(dot + 1);
  if (const auto name = numbered_name(word); name && name->prefix == "t") term_text.remove_prefix(1);
  if (subject_ == StateSubject::logs && is_listed(word, kRoleWords))
    return fail(concat("put the role ", quote(word),
                       " in brackets of its own, and the current term after the ", "log, as in '", log_->name,
                       " (", word, "): 1 1 2 term 3'"));
  if (!begins_with_digit(word) && word[0] != '-' && term_text == word)
    return not_understood(word,
                          first.bracket != 0 && !entries.empty() ? ", and put '# ' before a remark" : "");

  // The brackets of "[1:x 2:y]" and "[1 x 2 y]" hold the whole log, rather than one entry.
  const bool opens_log =
      is_entry(peek(1).text) && !peek().closes && !peek().has_colon &&
      (peek(1).has_colon || (first.bracket == '[' && !peek(1).closes && is_plain_word(peek(2))));
  const bool is_in_brackets =
      is_triple || (first.bracket != 0 && !first.closes && !reads_pairs_ && !opens_log);
  const size_t command_words = is_in_brackets                             ? remark_length(0)
                               : first.has_colon && is_plain_word(peek()) ? 1
                                                                          : 0;
  // In "1:x = 3", x is no server and 3 is no term.
  if (!is_in_brackets && command_words != 0 && peek().has_colon)
    return not_understood(peek().text, ", and a command without spaces");
  std::string command;
  for (size_t i = 0; i < command_words; ++i, ++words_->at)
    append_item(command, words_->previous().has_colon ? "=" : " ", peek().text);

  const bool has_place = reads_pairs_ || dot != std::string_view::npos;
  const std::string written = has_place ? concat(place, ".", term_text) : "";
  if (has_place && numbering_ != EntryNumbering::index_term) std::swap(place, term_text);
  const Result<uint32_t> term = parse_entry_term(term_text, written);
  if (!term) return fail(term.error().text);
  size_t nth = *term == 1 ? first_index_ : 1;
  for (const DraftEntry& entry : entries) nth += entry.term == *term ? 1 : 0;
  if (has_place && whole_number(place) != (numbering_ == EntryNumbering::term_nth ? nth : index))
    return fail(concat("the entry ", quote(written), " is at index ", index, " of ", log_->name,
                       "'s log; write every entry as ", kNumberingNames[static_cast<size_t>(numbering_)],
                       numbering_ == EntryNumbering::index_term
                           ? ", or put 'term.index', 'term.nth' or a heading such as 'index 7 8 9' alone on "
                             "the line before the logs"
                           : ""));
  entries.resize(entries.size() + std::exchange(holes_, 0));
  entries.push_back({*term, command});
  log_->has_details |= has_place || !command.empty();
  if (has_place || !command.empty() || first.index != 0) return {};
  Word& term_word = log_->bare_terms.emplace_back(first);
  term_word.follows_state = std::exchange(state_size_, log_->state.size()) != log_->state.size();
  if (is_table_row_) term_word.cell = {};  // A log may continue under the empty cells beside its heading.
  return {};
}

bool ItemTranslator::begins_commands() const {
  const auto is_accepted = [](const Word& word) { return word.keyword == Keyword::accepted; };
  return subject_ == StateSubject::logs && log_->entries.empty() && is_plain_word(peek()) &&
         (peek().bracket == '[' || peek().bracket == '<') &&
         std::any_of(words_->words.begin(), words_->words.end(), is_accepted);
}

Result<void> ItemTranslator::translate_commands() {
  if (!log_->entries.empty()) return fail(concat(log_->name, " has two logs; remove one"));
  log_->lists_commands = true;
  const Word &first = peek(), &second = peek(1);
  const bool has_brackets = first.bracket != 0;
  if (has_brackets ? words_->done() || is_state(first.keyword) : !is_entry(first.text)) return {};
  for (bool is_open = true; is_open;) {
    const Word &previous = words_->previous(), &word = words_->take();
    // Only a comma can tell the two commands of "[put, x]" from the one of "[put x]".
    const auto is_brief = [](const Word& one) {
      return !is_plain_word(one) || one.text.size() == 1 || numbered_name(one.text) ||
             one.text.find('=') != std::string_view::npos;
    };
    const bool is_separate = word.bracket == 0 && word.cell[0] == first.cell[0] &&
                             word.follows_comma == second.follows_comma &&
                             (word.follows_comma || (is_brief(previous) && is_brief(word)));
    if (word.text.empty() || word.keyword != Keyword::none || word.has_colon ||
        !is_ascii_alphanumeric(word.text[0]) || (&word != &first && (!is_separate || word.empty_cells != 0)))
      return fail(concat(
          word.text.empty() ? "the list has no closing bracket"
                            : concat(quote(word.text), " is not read as a command of its own"),
          "; write each command as one word, with commas, as in '[x, y=1] acceptedRnd 2 decidedIdx 1'"));
    // A number after an entry's colon would look like its term.
    log_->entries.push_back({0, concat(is_plain_word(word) ? "" : "c", word.text)});
    is_open = has_brackets ? !word.closes : is_entry(peek().text);
  }
  return {};
}

/// Reads "(3, x)" or "(x, 3)", or a triple that also has the promise, which is its higher ballot.
Result<void> ItemTranslator::translate_tuple(size_t length) {
  std::string typed, value;
  size_t numbers = 0;
  for (size_t i = 0; i < length; ++i) {
    append_item(typed, ", ", peek(i).typed);
    numbers += begins_with_digit(peek(i).text) ? 1 : 0;
  }
  typed = quote(concat("(", typed, ")"));
  const auto ambiguous = [&] {
    return fail(
        concat("it is unclear what each number in ", typed,
               " means; write it as in 'promised 5 accepted 3 x', or a ballot with its proposer as '3.1'"));
  };
  const bool is_grouped = peek(1).bracket != 0,
             begins_with_numbers = !is_plain_word(peek()) && !is_plain_word(peek(1));
  // In "((3, 1), x)", the first two numbers are a ballot.
  if (numbers == length &&
      (length == 3 ? !is_grouped
                   : peek().is_nested && peek(2).closes && peek(2).bracket == 0 && !is_absent(peek(2))))
    return ambiguous();
  if (log_->accepted != 0) return fail(concat(log_->name, " has two accepted proposals; type only the last"));
  std::vector<std::pair<uint32_t, std::string>> ballots;  // In tenths, and in the plain notation.
  for (size_t i = 0; i < length; ++i) {
    if (is_absent(peek())) {
      ++words_->at;
    } else if (begins_with_digit(peek().text) && (numbers < length || i + 1 < length)) {
      const std::string ballot = take_ballot();
      const Result<uint32_t> tenths = parse_ballot_in_tenths("ballot", ballot);
      if (!tenths) return fail(tenths.error().text);
      ballots.emplace_back(*tenths, ballot);
    } else {
      value = take_value(false);
    }
  }
  if (numbers == length && ballots.back().first == 0 && value == "0") value.clear();
  const bool has_promise = ballots.size() == 2 || value.empty();
  ballots.resize(2, {0, "0"});
  if (ballots[0].first < ballots[1].first) {
    if (begins_with_numbers && ballots[0].first != 0) return ambiguous();
    std::swap(ballots[0], ballots[1]);
  }
  if (has_promise && ballots[0].first != 0) add_ballot("promised", ballots[0].second);
  const std::string& accepted = ballots[has_promise ? 1 : 0].second;
  add_ballot("accepted", accepted);
  if (!value.empty() && log_->accepted == 0)
    return fail(concat("ballots count from 1, so ", typed, " cannot be accepted; add 1 to every ballot"));
  if (!value.empty()) log_->state += concat(" value \"", value, "\"");
  if (ballots[0].first == 0 || (is_grouped && !value.empty())) return {};
  if (!has_promise && numbered_name(value).value_or(NumberedName()).prefix == "p")
    doubt(concat(typed, " could be an accepted value or a ballot with its proposer; write 'accepted ",
                 accepted, " value ", value, "' or 'promised ", accepted, ".", value.substr(1), "'"),
          true);
  else if ((has_promise || numbers == length) && result_.warning.empty())
    warn(concat(
        typed, " was read as ", has_promise ? concat("promise ", ballots[0].second, ", with ") : "",
        value.empty() ? "nothing accepted" : concat("value ", value, " accepted in ballot ", accepted)));
  return {};
}

bool ItemTranslator::translate_step() {
  // After a state, "P1" is more likely a proposer than a promise.
  const bool is_history = has_steps_ || (promised_ == 0 && !has_value_);
  const TypedStep step = step_at(words_->rest(), subject_ == StateSubject::acceptors && is_history);
  if (step.length == 0) return false;
  words_->at += step.length;
  has_steps_ = log_->has_details = true;
  const std::string ballot = step.owner ? concat(step.round, ".", *step.owner) : concat(step.round);
  const std::string request = step.value.empty() ? concat(" prepare(", ballot, ")")
                                                 : concat(" accept(", ballot, ", \"", step.value, "\")");
  const uint32_t tenths = step.round * 10 + step.owner.value_or(0);
  // Some lectures write "a3x" for a message that arrives, and others for one that is accepted.
  const bool is_late = step.length == 1 && !step.value.empty() && tenths < promised_;
  if (is_late)
    doubt(concat(quote(words_->previous().text),
                 " follows a higher promise, so it could be an earlier acceptance or a rejected message; ",
                 "move it before the promise, or write 'accept(", ballot, ", ", step.value, ")'"));
  log_->state.insert(is_late ? late_size_ : log_->state.size(), request);
  late_size_ += is_late ? request.size() : 0;
  promised_ = std::max(promised_, tenths);
  if (!step.value.empty()) log_->accepted = step.round;
  return true;
}

/// Reads "3 x", "x in 3" or "7 at ballot 3". After entries, it reads only the ballot.
Result<void> ItemTranslator::translate_accepted() {
  constexpr std::string_view kPrepositions = "in at with for under", kBallotWords = "ballot round proposal";
  words_->skip("in at ballot view round proposal value");
  const auto is_value = [&] {
    return log_->entries.empty() && first_index_ == 1 && !words_->done() && !peek().has_colon &&
           peek().keyword == Keyword::none && !begins_commands() &&
           !(subject_ == StateSubject::logs && is_entry(peek().text) && peek().bracket == '[' &&
             !peek().closes && words_->previous().keyword == Keyword::none);
  };
  // In "accepted 3 with 7", the ballot comes first.
  const bool ballot_follows =
      is_listed(peek(1).text, kPrepositions) &&
      (is_listed(peek(2).text, kBallotWords) || (begins_with_digit(peek(2).text) && peek(1).text != "with"));
  // In "accepted -1 in 3", the -1 is a value.
  const bool has_no_ballot = subject_ == StateSubject::acceptors && is_absent(peek()) &&
                             !begins_with_digit(peek(1).text) &&
                             !is_listed(peek(1).text, "in at with ballot round");
  const bool is_announced = words_->previous().keyword == Keyword::value;
  std::string value;
  if (is_value() && !has_no_ballot && (!begins_with_digit(peek().text) || ballot_follows || is_announced)) {
    value = take_value(is_announced);
    for (const std::string_view words : {kPrepositions, kBallotWords, std::string_view("number")})
      words_->skip(words);
    if (subject_ == StateSubject::acceptors && begins_with_two_numbers(words_->rest()) && peek(1).closes)
      return fail("either number of this ballot could be the round; write round 3 of proposer 1 as '3.1'");
  }
  const std::string ballot = take_ballot();
  if (const Result<uint32_t> read = parse_ballot_in_tenths("acceptedRnd", ballot);
      !read && log_->lists_commands)
    return fail(read.error().text);
  add_ballot("accepted", ballot);
  if (!has_value_) words_->skip("with");
  if (!has_value_ && log_->accepted != 0 && is_value()) value = take_value(false);
  if (!value.empty()) log_->state += concat(" value \"", value, "\"");
  return {};
}

std::string ItemTranslator::take_ballot() {
  const Word& word = words_->take();
  if (subject_ == StateSubject::acceptors ? is_absent(word) : word.keyword == Keyword::nothing) return "0";
  std::string_view proposer =
      word.text.substr(std::min(word.text.find_first_not_of("0123456789"), word.text.size()));
  const std::string_view round = word.text.substr(0, word.text.size() - proposer.size());
  // A spreadsheet may format every whole number as "5.0".
  if (is_table_row_ && proposer.starts_with('.') && whole_number(proposer.substr(1)) == 0U)
    return std::string(round);
  if (!take_prefix(proposer, ".") && !take_prefix(proposer, "·")) return std::string(word.text);
  return lettered_server(proposer) != 0 ? concat(round, ".", lettered_server(proposer))
                                        : concat(round, ".", proposer);
}

void ItemTranslator::add_ballot(const char* keyword, const std::string& ballot) {
  const bool is_accepted = keyword[0] == 'a';
  const uint32_t tenths = parse_ballot_in_tenths(keyword, ballot).value_or(0);
  if (is_accepted && ballot == "0") return;
  if (is_accepted)
    log_->accepted = tenths / 10;
  else
    promised_ = std::max({promised_, tenths, 1U});
  log_->state += concat(" ", keyword, " \"", ballot, "\"");
}

std::string ItemTranslator::take_value(bool is_announced) {
  const Word& word = words_->take();
  // A full stop ends the sentence, not the value.
  std::string value(word.typed.substr(0, word.typed.find_last_not_of('.') + 1));
  if (word.keyword == Keyword::nothing || keyword_of(value) == Keyword::nothing) return {};
  has_value_ = true;
  if (!is_announced && !word.is_quoted && is_reserved(value))
    doubt(concat(quote(value), " could be a value or a remark; write 'accepted 3 value ", value,
                 "' for a value, 'accepted none' for no proposal, or remove it"));
  return value;
}

}  // namespace paxoscope::log_syntax
