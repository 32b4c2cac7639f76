#include "notation/log_parser.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/text.h"
#include "notation/log_layout.h"
#include "notation/log_names.h"
#include "notation/log_pairs.h"
#include "notation/log_steps.h"
#include "notation/log_tuples.h"
#include "view/observation.h"
#include "world/action.h"

namespace paxoscope::log_syntax {
namespace {

constexpr std::string_view kDecimalDigits = "0123456789";

/// Words that begin a row of a copied table, but do not name a server.
constexpr std::string_view kRowLabels =
    "total sum average logs terms ballots note notes committed decided nextindex matchindex lastapplied "
    "index indexes indices slot slots";
/// Saved files may have servers with these names.
constexpr std::string_view kOtherLabels = "answer example hint result";

class InitialLogParser {
 public:
  InitialLogParser(std::span<const Line> lines, LogDialect dialect, LogReading& reading,
                   std::set<uint32_t>& understood)
      : lines_(lines), dialect_(dialect), reading_(reading), understood_(understood), pairs_(lines) {}

  ParsedLogs parse() {
    for (size_t i = 0; i < lines_.size() && parsed_.error.empty(); ++i) {
      const Result<void> read = read_line(lines_[i]);
      note(read, place_);
    }
    check_first_slot();
    assign_letters(parsed_.logs);
    for (AcceptorStep& step : reading_.steps) step.ballot /= has_owners_ ? 1 : 10;
    if (has_owners_ && dialect_.is_new_text)
      warn("a ballot such as 3.1 is shown as 31, which keeps the order");
    if (reading_.first_index > 1)
      warn(concat("every server is taken to have the same entries before index ", reading_.first_index,
                  ", from term 1"));
    for (size_t i = 0; i < parsed_.logs.size(); ++i)
      note(finish(parsed_.logs[i], details_[i]), details_[i].place);
    return std::move(parsed_);
  }

 private:
  /// What was typed for a log and can be resolved only when all lines have been read.
  struct Details {
    Place place = {};
    bool has_colon = false;        ///< A colon follows the name.
    bool begins_with_gap = false;  ///< Its first slot is empty only if a dash or an empty cell means that.
    std::string candidate = {};
    std::optional<uint32_t> term_owner = {};  ///< The 1 of the ballot "3.1".
    std::optional<uint32_t> accepted_owner = {};
  };

  void note(const Result<void>& result, Place place) {
    if (result || !parsed_.error.empty()) return;
    if (place.line != 0) parsed_.error = concat("line ", place.line, " of this text: ");
    parsed_.error += result.error().text;
    parsed_.error_line = place.text;
  }
  void warn(const std::string& warning) {
    if (parsed_.warning.empty()) parsed_.warning = warning;
  }
  [[nodiscard]] const Token& peek(size_t ahead = 0) const {
    static constexpr Token kEnd;
    return at_ + ahead < tokens_.size() ? tokens_[at_ + ahead] : kEnd;
  }
  std::string_view take() { return at_ < tokens_.size() ? tokens_[at_++].text : std::string_view(); }
  void skip(std::string_view words) {
    while (is_listed(peek().text, words)) ++at_;
  }
  InitialLog& log() { return parsed_.logs.back(); }
  static std::string name_of(const InitialLog& log) {
    return log.name.empty() ? server_label(log.server) : log.name;
  }

  /// Says that the next two numbers could be one entry or two, and how to write each.
  std::string pair_ambiguity(const char* outcome) {
    const std::string_view first = peek().text, second = peek(1).text;
    return concat("'", first, ",", second, "' in ", name_of(log()), "'s log could be one entry or two",
                  outcome, "; write '", first, ".", second, "' for one, or '", first, " ", second,
                  "' for two, without brackets");
  }

  Result<void> read_line(const Line& line) {
    tokens_ = line.tokens;
    at_ = 0;
    place_ = line.place;
    is_table_row_ = line.is_table_row;
    if (!line.error.empty()) return fail(line.error);
    if (dialect_.single_value && reading_.first_index > 1)
      return fail("an acceptor has no indexes; remove the heading");
    if (const auto numbering = numbering_named(peek().text)) {
      numbering_ = *numbering;
      ++at_;
    }
    shares_logs_ = at_ < tokens_.size() && !shared_line(tokens_.subspan(at_)).names.empty();
    while (at_ < tokens_.size()) {
      const SharedLine shared = shared_line_here();
      if (auto read = shared.names.empty() ? read_log() : read_shared_log(shared); !read) return read;
    }
    return {};
  }

  /// In "A: 1, B, C: 2", the commas may only separate three logs.
  [[nodiscard]] SharedLine shared_line_here() const {
    return shares_logs_ || !peek().follows_comma ? shared_line(tokens_.subspan(at_)) : SharedLine{};
  }

  Result<void> read_log() {
    place_ = peek().place;
    const size_t logs = parsed_.logs.size();
    if (auto read = read_name(); !read) return read;
    const auto begins_next = [&] {
      return !is_table_row_ && (begins_log() || !shared_line_here().names.empty());
    };
    const auto is_content = [](const Token& token) { return token.has_colon || is_entry(token.text); };
    if (dialect_.is_new_text && parsed_.logs.size() > logs && !details_.back().has_colon &&
        at_ < tokens_.size() && peek().cell[kSemicolon] == tokens_[at_ - 1].cell[kSemicolon] &&
        begins_next() &&
        std::any_of(tokens_.begin() + static_cast<ptrdiff_t>(at_), tokens_.end(), is_content))
      return fail(concat(name_of(log()), " could be empty, or share the next log; write '", name_of(log()),
                         ":' for an empty log, or 'A, B: 1 1' for a shared one"));
    // In "p1: maxseen=(2, x)", the unknown field is not another server.
    if (dialect_.is_new_text && parsed_.logs.size() > logs && is_short_name(name_of(log())) &&
        peek().has_colon && peek().keyword == Keyword::none && begins_with_letter(peek().text) &&
        !is_short_name(peek().text) && peek().cell == tokens_[at_ - 1].cell && begins_next())
      return neither(peek().text, "");
    while (at_ < tokens_.size() && !begins_next()) {
      place_ = peek().place;
      if (auto read = read_item(); !read) return read;
    }
    return {};
  }

  /// Reads what follows the names once for each of them.
  Result<void> read_shared_log(const SharedLine& shared) {
    const std::span<const Token> line = tokens_;
    const size_t last_name = at_ + shared.length - 1;
    std::vector<Token> own(line.begin() + static_cast<ptrdiff_t>(last_name), line.end());
    own[0].has_colon = true;
    Result<void> read;
    for (size_t i = 0; read && i < shared.names.size(); ++i) {
      own[0].text = shared.names[i];
      tokens_ = own;
      at_ = 0;
      read = read_log();
    }
    tokens_ = line;
    at_ += last_name;
    return read;
  }

  /// Within a line, only a letter, a name with a colon, or the next name of a series begins another log.
  [[nodiscard]] bool begins_log() const {
    const Token& token = peek();
    if (token.keyword != Keyword::none) return token.keyword == Keyword::server;
    if (!begins_with_letter(token.text)) return token.has_colon && whole_number(parsed_.logs.back().name);
    const auto name = numbered_name(token.text), previous = numbered_name(parsed_.logs.back().name);
    if (token.bracket != 0 && !token.closes) return false;  // "[a, b]" is a list of commands.
    return token.has_colon || lettered_server(token.text) != 0 ||
           (name && previous && name->prefix == previous->prefix && !is_item_in_series());
  }

  /// In "P1: p3 a3x" and "T1: t1 t2", a promise or a term looks like the next server.
  [[nodiscard]] bool is_item_in_series() const {
    const InitialLog& log = parsed_.logs.back();
    const std::string_view word = peek().text;
    if (!(is_entry(word) || (is_acceptor_step(word) && log.terms.empty())) || begins_with_digit(peek(1).text))
      return false;
    const std::string_view previous = tokens_[at_ - 1].text;
    const bool follows_item = previous != log.name && begins_with_letter(previous) &&
                              (is_entry(previous) || is_acceptor_step(previous));
    if (word[0] != log.name[0] ||
        (follows_item && ((is_entry(word) && is_entry(previous)) || peek().cell == tokens_[at_ - 1].cell)))
      return true;
    const bool has_more_steps = is_acceptor_step(peek(1).text) && !numbered_name(peek(1).text);
    return (peek(1).keyword == Keyword::none || (is_entry(word) && log.terms.empty() && !log.term)) &&
           (details_.back().has_colon || lines_.size() > 1 || has_more_steps);
  }

  Result<void> read_name() {
    std::string name;
    const bool is_in_column = peek().is_name;
    const bool has_title = peek().keyword == Keyword::server && !peek().has_colon;
    if (has_title && whole_number(peek(1).text)) name = peek().text;  // "Server 1" is Server1.
    if (has_title && !peek(1).text.empty()) ++at_;
    const bool has_colon = peek().has_colon, is_marked = has_colon || is_in_column;
    name += take();
    if ((!begins_with_letter(name) && !(is_marked && whole_number(name))) ||
        keyword_of(name) != Keyword::none)
      return fail(dialect_.single_value
                      ? "a state must begin with its acceptor, as in 'A: promised 5 accepted 3 x'"
                      : "a log must begin with its server, as in 'A: 1 1 2'");
    if (dialect_.is_new_text && is_down_word(name))
      return fail(concat("write ", quote(name), " at the end of that server's line"));
    if (dialect_.single_value && dialect_.is_new_text && peek().text == "->" && is_short_name(peek(1).text) &&
        (peek(1).has_colon || !is_acceptor_step(peek(1).text)))
      return fail(
          "only Solve reads messages such as 'Q -> A1: prepare(1)'; give each acceptor a line with its "
          "steps, as in 'A1: prepare(1) accept(1, x)'");
    if (is_listed(name, kRowLabels) || (dialect_.is_new_text && (is_listed(name, kOtherLabels) ||
                                                                 is_listed(name, notation::kQuestionLabels))))
      return fail(concat(quote(name), " is not a server; remove it, or put '# ' before the line"));
    const ServerId letter = lettered_server(name);
    const bool is_plain = std::all_of(name.begin(), name.end(), is_name_character);
    if (!is_plain ||
        (letter == 0 && !is_marked && !numbered_name(name) && !is_listed(name, "leader primary")))
      return neither(name, parsed_.logs.empty() ? ", and begin a title with '# '" : "");
    if (name.size() > kMaxTypedNameBytes)
      return fail(concat("the name ", quote(name), " is longer than ", kMaxTypedNameBytes, " characters"));
    const InitialLog added{.server = letter, .name = letter != 0 ? "" : name};
    for (InitialLog& other : parsed_.logs) {
      if (ascii_lowercase(name_of(other)) != ascii_lowercase(name)) continue;
      const bool mentions_down = other.is_down ? other.terms.empty() : is_down_word(tokens_.back().text);
      skip("is are has have");  // "S5 is down" may follow the logs.
      other.is_down = is_down_word(take());
      if (other.is_down && at_ == tokens_.size()) return {};
      return fail(concat(
          "server ", name_of(added), " has two logs; remove one",
          mentions_down ? ", and write 'down' at the end of the line of each server that is down" : ""));
    }
    if (parsed_.logs.size() == kMaxServers)
      return fail(concat("a cluster can have at most ", kMaxServers, " servers"));
    parsed_.logs.push_back(added);
    log().terms.assign(reading_.first_index - 1, 1);
    parsed_.lines.push_back(place_.text);
    reads_pairs_ = false;
    holes_ = 0;
    if (!has_colon && peek().bracket != 0 && lettered_server(peek().text) == 0 &&
        !is_acceptor_step(peek().text) && !(tuple_here() != 0 && peek(1).follows_comma)) {
      const size_t words = remark_length(0);  // "S1 (leader)"
      for (size_t i = 0; i < words; ++i) read_remark_word(words);
    }
    const bool ends_with_colon = tokens_[at_ - 1].has_colon;
    const bool has_dash = peek().text == "-" && peek().typed != "-" && peek().cell == tokens_[at_ - 1].cell;
    details_.push_back(
        {.place = place_,
         .has_colon = ends_with_colon,
         .begins_with_gap = !ends_with_colon && !is_in_column && (has_dash || peek().empty_cells > 0)});
    return {};
  }

  /// Saved files may have the remark "(down)", which has no effect in them.
  void read_remark_word(size_t remark_words) {
    const uint32_t id = peek().id;
    const std::string_view word = take();
    if (is_down_word(word) && dialect_.is_new_text && remark_words == 1) {
      log().is_down = true;
      return;
    }
    understood_.erase(id);
    if (is_down_word(word))
      warn(concat("the remark ", quote(word), " is ignored; if ", name_of(log()),
                  " is down, write 'down' at the end of its line"));
  }

  [[nodiscard]] size_t tuple_here() const {
    return dialect_.single_value ? tuple_length(tokens_.subspan(at_)) : 0;
  }

  /// Reads "(3, x)" or "(x, 3)", or a triple that also has the promise, which is its higher ballot.
  Result<void> read_tuple(size_t length) {
    std::string typed;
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
               begins_with_numbers = !is_plain_word(0) && !is_plain_word(1);
    // In "((3, 1), x)", the first two numbers are a ballot.
    if (numbers == length &&
        (length == 3 ? !is_grouped
                     : peek().is_nested && peek(2).closes && peek(2).bracket == 0 && !is_absent(peek(2))))
      return ambiguous();
    if (log().accepted != 0)
      return fail(concat(name_of(log()), " has two accepted proposals; type only the last"));
    std::pair<uint32_t, std::optional<uint32_t>> ballots[2];
    size_t count = 0;
    for (size_t i = 0; i < length; ++i) {
      Result<void> read;
      if (is_absent(peek())) {
        ++at_;
      } else if (begins_with_digit(peek().text) && (numbers < length || i + 1 < length)) {
        read = read_ballot("ballot", ballots[count].first, ballots[count].second);
        ++count;
      } else {
        read = read_value();
      }
      if (!read) return read;
    }
    if (ballots[0] < ballots[1]) {
      if (begins_with_numbers && ballots[0].first != 0) return ambiguous();
      std::swap(ballots[0], ballots[1]);
    }
    if (numbers == length && ballots[count - 1].first == 0 && log().value == "0") log().value.clear();
    const bool has_value = !log().value.empty(), has_promise = count == 2 || !has_value;
    if (has_promise && ballots[0].first != 0) {
      if (log().term) return twice("promised");
      log().term = ballots[0].first;
      details_.back().term_owner = ballots[0].second;
    }
    log().accepted = ballots[has_promise ? 1 : 0].first;
    details_.back().accepted_owner = ballots[has_promise ? 1 : 0].second;
    if (has_value && log().accepted == 0)
      return fail(concat("ballots count from 1, so ", typed, " cannot be accepted; add 1 to every ballot"));
    if (ballots[0].first != 0 && (has_promise || numbers == length) && !(is_grouped && has_value))
      warn(concat(typed, " was read as ", has_promise ? concat("promise ", ballots[0].first, ", with ") : "",
                  has_value ? concat("value ", log().value, " accepted in ballot ", log().accepted)
                            : "nothing accepted"));
    return {};
  }

  [[nodiscard]] bool is_plain_word(size_t ahead) const {
    const std::string_view text = peek(ahead).text;
    return begins_with_letter(text) && peek(ahead).keyword == Keyword::none && !is_entry(text);
  }

  /// Returns the number of tokens up to the closing bracket, if they begin with a plain word and have no
  /// keyword; otherwise 0.
  [[nodiscard]] size_t remark_length(size_t ahead) const {
    if (!is_plain_word(ahead)) return 0;
    for (size_t end = ahead; !peek(end).text.empty() && peek(end).keyword == Keyword::none; ++end)
      if (peek(end).closes) return end + 1 - ahead;
    return 0;
  }

  /// Returns false if no step of an acceptor's history comes next.
  bool read_acceptor_step() {
    // After a state, "P1" is more likely a proposer than a promise.
    const bool is_history = (!log().term && log().value.empty()) ||
                            (!reading_.steps.empty() && reading_.steps.back().log + 1 == parsed_.logs.size());
    const TypedStep step =
        step_at(tokens_.subspan(at_), dialect_.single_value && dialect_.is_new_text && is_history);
    if (step.length == 0) return false;
    at_ += step.length;
    has_owners_ |= step.owner.has_value();
    reading_.steps.push_back(
        {parsed_.logs.size() - 1, step.round * 10 + step.owner.value_or(0), std::string(step.value)});
    Details& details = details_.back();
    AcceptorStep& added = reading_.steps.back();
    const uint32_t promised = log().term.value_or(0) * 10 + details.term_owner.value_or(0);
    // Some lectures write "a3x" for a message that arrives, and others for one that is accepted.
    added.is_rejected =
        step.value.empty() ? added.ballot <= promised : added.ballot < promised && step.length > 1;
    if (added.is_rejected) return true;
    if (added.ballot > promised) {
      log().term = step.round;
      details.term_owner = step.owner;
    }
    if (step.value.empty() || step.round < log().accepted) return true;
    log().accepted = step.round;
    details.accepted_owner = step.owner;
    log().value = step.value;
    return true;
  }

  Result<void> neither(std::string_view word, const char* advice = "") const {
    if (dialect_.single_value)
      return fail(concat(quote(word),
                         " is neither an acceptor nor a part of its state; write 'A: (3, x)', 'A: empty' or ",
                         "'A: promised 5 accepted 3 x'", advice));
    return fail(concat(quote(word), " is neither a server nor a term; write a log as 'A: 1 1 2', ",
                       "'S1: 1.1 2.1 term 3 voted S2' or 'A: promised 5 accepted 3 x'", advice));
  }

  Result<void> read_item() {
    if (peek().remark_words != 0) {
      read_remark_word(peek().remark_words);
      return {};
    }
    holes_ += peek().empty_cells;
    // These words may come before a keyword, as in "S5 is down" and "leader for term 8".
    if (is_listed(peek().text, "is are has have for") &&
        (is_down_word(peek(1).text) || peek(1).keyword == Keyword::term))
      ++at_;
    if (is_down_word(peek().text)) {
      log().is_down = true;
      ++at_;
      return {};
    }
    if (const size_t length = tuple_here(); length != 0) return read_tuple(length);
    if (dialect_.single_value && begins_with_digit(peek().text) && is_plain_word(1) && !peek(1).has_colon &&
        !is_short_name(peek(1).text) && !is_down_word(peek(1).text))
      return read_tuple(2);  // "20 x"
    // Among cells, R's "NA" is a missing value rather than the keyword "na".
    const bool is_missing =
        peek().text == "NA" && !peek().has_colon && peek().cell != tokens_[at_ - 1].cell && !log().term;
    const Keyword keyword = is_missing ? Keyword::nothing : peek().keyword;
    if (read_acceptor_step()) return {};
    if (keyword == Keyword::none) return read_entry();
    const std::string_view word = take();
    switch (keyword) {
      case Keyword::term:
        if (log().term) return twice(word);
        skip("ballot number");
        return read_ballot(word, log().term.emplace(0), details_.back().term_owner);
      case Keyword::vote:
        if (!details_.back().candidate.empty()) return twice(word);
        return read_vote(word);
      case Keyword::accepted:
        if (log().accepted != 0) return twice(word);
        return read_accepted(word);
      case Keyword::nothing:
        ++holes_;
        return {};
      case Keyword::commit:
        return fail(concat("remove ", quote(word),
                           ": servers start with nothing committed, and the answers say what is safe"));
      case Keyword::value:
        return read_value(true);
      case Keyword::server:
        return fail("each server needs a row of its own in a table");
      default:
        return {};
    }
  }

  Result<void> twice(std::string_view word) {
    return fail(concat(name_of(log()), " has ", quote(word), " twice; remove one"));
  }

  /// Reads "2", "t2", "3.2" or the pair "<3,2>". A command may follow, as in "2:x", "(2, x=1)" or
  /// "<3,2,add>".
  Result<void> read_entry() {
    const Token& token = peek();
    std::vector<uint32_t>& terms = log().terms;
    if (token.index != 0) {
      if (token.index <= terms.size())
        return fail(concat(name_of(log()), " has several entries in a cell before index ", token.index,
                           "; give each entry a cell of its own"));
      holes_ = token.index - 1 - terms.size();
    }
    const size_t index = terms.size() + holes_ + 1;
    const bool is_triple =
        begins_with_two_numbers(tokens_.subspan(at_)) && !peek(1).closes && remark_length(2) != 0;
    const PairReading reading =
        is_triple ? PairReading::entry : pairs_.reading(tokens_.subspan(at_), index, reads_pairs_);
    if (reading == PairReading::ambiguous) return fail(pair_ambiguity(""));
    if (reading == PairReading::presumed_terms) warn(pair_ambiguity(", and was read as two"));
    reads_pairs_ = reading == PairReading::entry;
    if (!reads_pairs_ && token.has_colon && !token.closes && is_entry(peek(1).text))
      return fail(concat(quote(concat(token.text, ":", peek(1).text)),
                         " could be index:term or term:command; write only the term"));
    const std::string_view word = take();
    const size_t dot = word.find('.');
    std::string_view place = reads_pairs_ ? word : word.substr(0, dot);
    std::string_view term_text = reads_pairs_ ? take() : word.substr(dot + 1);
    if (const auto name = numbered_name(word); name && name->prefix == "t") term_text.remove_prefix(1);
    if (kDecimalDigits.find(word[0]) == std::string_view::npos && word[0] != '-' && term_text == word)
      return neither(word);
    // The brackets of "[1:x 2:y]" and "[1 x 2 y]" hold the whole log, rather than one entry.
    const bool opens_log =
        is_entry(peek(1).text) && !peek().closes && !peek().has_colon &&
        (peek(1).has_colon || (token.bracket == '[' && !peek(1).closes && is_plain_word(2)));
    const size_t before_command = at_;
    if (is_triple || (token.bracket != 0 && !token.closes && !reads_pairs_ && !opens_log)) {
      at_ += remark_length(0);
    } else if (token.has_colon && is_plain_word(0)) {
      // In "1:x = 3", x is no server and 3 is no term.
      if (peek().has_colon) return neither(peek().text, ", and a command without spaces");
      ++at_;
    }
    std::string command;
    for (size_t i = before_command; i < at_; ++i)
      append_item(command, tokens_[i - 1].has_colon ? "=" : " ", tokens_[i].text);
    if (!command.empty()) reading_.commands.push_back({parsed_.logs.size() - 1, index, command});

    const bool has_place = reads_pairs_ || dot != std::string_view::npos;
    const std::string written = concat(place, ".", term_text);
    if (has_place && numbering_ != EntryNumbering::index_term) std::swap(place, term_text);
    const uint32_t term = whole_number(term_text).value_or(0);
    if (term == 0 || term > kMaxInitialTerm)
      return fail(concat("the term ", quote(term_text), has_place ? concat(" in ", quote(written)) : "",
                         " must be a whole number from 1 to ", kMaxInitialTerm));
    if (index > kMaxInitialEntries)
      return fail(concat("an initial log can have at most ", kMaxInitialEntries, " entries"));
    const auto nth = static_cast<size_t>(std::count(terms.begin(), terms.end(), term)) + 1;
    if (has_place && whole_number(place) != (numbering_ == EntryNumbering::term_nth ? nth : index))
      return fail(
          concat("the entry ", quote(written), " is at index ", index, " of ", name_of(log()),
                 "'s log; write every entry as ", kNumberingNames[static_cast<size_t>(numbering_)],
                 numbering_ == EntryNumbering::index_term
                     ? ", or put 'term.index', 'term.nth' or a heading such as 'index 7 8 9' before the logs"
                     : ""));
    terms.insert(terms.end(), std::exchange(holes_, 0), 0);
    terms.push_back(term);
    return {};
  }

  /// Reads "3", "none", or a round and its proposer: "3.1", "3.A" or "3·A".
  Result<void> read_ballot(std::string_view keyword, uint32_t& number, std::optional<uint32_t>& owner) {
    const bool is_nothing = dialect_.single_value ? is_absent(peek()) : peek().keyword == Keyword::nothing;
    const std::string_view word = take();
    if (is_nothing) return {};
    const std::string_view round = word.substr(0, word.find_first_not_of(kDecimalDigits));
    std::string_view rest = word.substr(round.size());
    number = whole_number(round).value_or(UINT32_MAX);
    for (const std::string_view dot : {".", "·"}) {
      if (!rest.starts_with(dot) || owner) continue;
      rest.remove_prefix(dot.size());
      owner = lettered_server(rest) != 0 ? lettered_server(rest) : whole_number(rest).value_or(UINT32_MAX);
      // A spreadsheet may format every whole number as "5.0".
      has_owners_ |= owner != 0U || !is_table_row_;
    }
    if (number > kMaxInitialTerm || (!rest.empty() && !owner))
      return fail(concat(quote(keyword), " needs a whole number from 0 to ", kMaxInitialTerm,
                         word.empty() ? "" : concat(", not ", quote(word))));
    if (owner > 9U)
      return fail(concat("the proposer in the ballot ", quote(word), " must be 0 to 9, or A to I"));
    return {};
  }

  Result<void> read_vote(std::string_view keyword) {
    skip("for");
    std::string& candidate = details_.back().candidate;
    if (peek().keyword == Keyword::server) ++at_;
    candidate = peek().keyword == Keyword::nothing ? "none" : peek().text;
    take();
    if (candidate.empty()) return fail(concat(quote(keyword), " needs a server, or 'none'"));
    return {};
  }

  /// Reads "3 x", "x in 3" or "7 at ballot 3". After entries, it reads only the ballot.
  Result<void> read_accepted(std::string_view keyword) {
    constexpr std::string_view kPrepositions = "in at with for under", kBallotWords = "ballot round proposal";
    skip("in at ballot view round proposal value");
    const auto is_value = [&] {
      return log().terms.empty() && !peek().text.empty() && !peek().has_colon &&
             peek().keyword == Keyword::none &&
             !(dialect_.is_new_text && is_down_word(peek().text) && !peek().is_quoted);
    };
    // In "accepted 3 with 7", the ballot comes first.
    const bool ballot_follows = is_listed(peek(1).text, kPrepositions) &&
                                (is_listed(peek(2).text, kBallotWords) ||
                                 (begins_with_digit(peek(2).text) && peek(1).text != "with"));
    // In "accepted -1 in 3", the -1 is a value.
    const bool has_no_ballot = dialect_.single_value && is_absent(peek()) &&
                               !begins_with_digit(peek(1).text) &&
                               !is_listed(peek(1).text, "in at with ballot round");
    const bool is_announced = tokens_[at_ - 1].keyword == Keyword::value;
    if (is_value() && !has_no_ballot && (!begins_with_digit(peek().text) || ballot_follows || is_announced)) {
      if (auto read = read_value(is_announced); !read) return read;
      skip(kPrepositions);
      skip(kBallotWords);
      skip("number");
      if (dialect_.single_value && begins_with_two_numbers(tokens_.subspan(at_)) && peek(1).closes)
        return fail("either number of this ballot could be the round; write round 3 of proposer 1 as '3.1'");
    }
    if (auto read = read_ballot(keyword, log().accepted, details_.back().accepted_owner); !read) return read;
    if (!log().value.empty()) return {};
    skip("with");
    return log().accepted != 0 && is_value() ? read_value() : Result<void>();
  }

  /// `is_announced` says that the word "value" precedes it.
  Result<void> read_value(bool is_announced = false) {
    const Token& token = peek();
    take();
    if (token.keyword == Keyword::nothing) return {};
    // A full stop ends the sentence, not the value.
    const std::string_view value = token.typed.substr(0, token.typed.find_last_not_of('.') + 1);
    if (keyword_of(value) == Keyword::nothing) return {};
    if (!log().value.empty()) return twice("value");
    if (dialect_.is_new_text && !is_announced && !token.is_quoted && is_reserved(value))
      return fail(
          concat(quote(value), " is not read as a value; write 'accepted 3 value x', with any word for x"));
    const bool has_controls = std::any_of(
        value.begin(), value.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; });
    if (value.empty() || value.size() > Command::kMaxText || has_controls)
      return fail(concat("a value must be one word of 1 to ", Command::kMaxText, " bytes"));
    log().value = value;
    return {};
  }

  /// In "A – 1 2" and "A,,1,2", the first slot is empty if another log fills it. Otherwise the dash may be
  /// punctuation, and the empty column may be a margin. A plain hyphen is always an empty slot.
  void check_first_slot() {
    const Details* first = nullptr;
    for (size_t i = parsed_.logs.size(); i-- > 0;) {
      if (parsed_.logs[i].terms.empty()) continue;
      if (!details_[i].begins_with_gap) return;
      first = &details_[i];
    }
    if (first != nullptr)
      note(fail("every log begins with a dash or an empty cell, which could be an empty slot; write 'A: - 2' "
                "if it is, and otherwise 'A: 2'"),
           first->place);
  }

  Result<void> finish(InitialLog& log, const Details& details) const {
    if (has_owners_) {
      // The ballot 3.1 becomes 31, which keeps the order.
      if (!log.terms.empty()) return fail("the ballots of a log are whole numbers; write 31 instead of 3.1");
      if (log.term) log.term = *log.term * 10 + details.term_owner.value_or(0);
      log.accepted = log.accepted * 10 + details.accepted_owner.value_or(0);
      if (std::max(log.term.value_or(0), log.accepted) > kMaxInitialTerm)
        return fail(concat("a ballot such as 3.1 can have at most the round ", kMaxInitialTerm / 10));
    }
    if (!log.value.empty()) {
      if (log.accepted == 0 || !log.terms.empty())
        return fail(concat("write ", name_of(log), "'s value with its ballot and without a log, as in ",
                           "'A: promised 5 accepted 3 x'"));
      log.terms = {std::exchange(log.accepted, 0)};
    }
    if (keyword_of(details.candidate) == Keyword::nothing) {
      log.voted_for = 0;
    } else if (!details.candidate.empty()) {
      log.voted_for = find_named_server(parsed_.logs, details.candidate);
      if (!log.voted_for)
        return fail(concat(name_of(log), " voted for ", quote(details.candidate), ", which is not a server"));
    }
    return check_initial_log(log);
  }

  std::span<const Line> lines_;
  LogDialect dialect_;
  LogReading& reading_;  ///< Until the end, ballot 3 is 30 in its steps, and 3.1 is 31.
  std::set<uint32_t>& understood_;
  PairStyle pairs_;
  ParsedLogs parsed_;
  std::vector<Details> details_;   ///< One for each log.
  std::span<const Token> tokens_;  ///< Those of the current line.
  size_t at_ = 0;
  Place place_;       ///< Where the name or item that is being read stands.
  size_t holes_ = 0;  ///< The empty cells since the last entry. At the end of a log they mean nothing.
  EntryNumbering numbering_ = EntryNumbering::index_term;
  bool is_table_row_ = false;
  bool shares_logs_ = false;  ///< The line begins with several names.
  bool reads_pairs_ = false;
  bool has_owners_ = false;
};

}  // namespace

ParsedLogs parse_logs(std::span<const Line> lines, LogDialect dialect, LogReading& reading,
                      std::set<uint32_t>& understood) {
  return InitialLogParser(lines, dialect, reading, understood).parse();
}

}  // namespace paxoscope::log_syntax
